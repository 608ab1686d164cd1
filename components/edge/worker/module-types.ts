/** `omega-platform/worker`: the types of your own modules in the edge's Worker. It has no code, and needs no SDK. */

import type { FlagValue } from "../../flags/flag";

/** Default export of a module. */
export interface EdgeModule {
  /**
   * Answers a request of the module's route. `request.signal` is aborted at the route's timeout, and when the visitor leaves a
   * request that can't be cached. The response's body may be a stream of bytes.
   */
  fetch(request: Request, context: ModuleContext): Response | Promise<Response>;
}

/** What the edge knows about one request. */
export interface ModuleContext {
  /** By the token or the host. Undefined if neither names one. On a public route the caller needn't be one of its users. */
  readonly tenant: ModuleTenant | undefined;
  /** Claims of the verified token. `sub` is the user. Undefined without a token, which only public routes allow. */
  readonly claims: Readonly<Record<string, unknown>> | undefined;
  /** The module's `configuration` in the stack file. */
  readonly configuration: Readonly<Record<string, string>>;
  /** The nearest replica of `edge.database`. Connect anew for each request. Reading it throws if the stack has none. */
  readonly database: ModuleDatabase;
  /** Value of a flag for this tenant and user. Undefined if there is no such flag, or the flags can't be read. */
  flag(key: string): Promise<FlagValue | undefined>;
  /** Lets work go on for up to 30 seconds after the response has ended. A failure is logged. */
  waitUntil(work: Promise<unknown>): void;
}

export interface ModuleTenant {
  readonly id: string;
  readonly tier: string;
  /** Region that stores the tenant's data. */
  readonly dataRegion: string;
}

/** How a driver reaches Hyperdrive, which holds the connections to the database. */
export interface ModuleDatabase {
  readonly connectionString: string;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
}
