import { createServer, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import type { InnerScope } from "../../../runtime/service/scope";
import { neverAborted } from "../../../runtime/service/scope";
import type { CallSettings } from "../../../runtime/service/settings";

export const limits = { inFlight: 2, queued: 2, timeoutMilliseconds: 2_000 };
/** For what is no test of time: a busy machine is no failure. */
export const patientLimits = { ...limits, timeoutMilliseconds: 60_000 };

export const callTo = (urls: string[], changes: Partial<CallSettings> = {}): CallSettings => ({
  ...{ service: "catalog", bulkhead: "standard", ...patientLimits, urls, isExternal: false },
  deadlineMilliseconds: 600_000,
  breaker: { consecutiveFailures: 5, ejectionSeconds: 30 },
  ...changes,
});

export const scopeOf = (changes: Partial<InnerScope> = {}): InnerScope => ({
  ...{ tenant: "acme", tier: "pro", bulkhead: "standard", correlationId: "request-1", signal: neverAborted },
  ...changes,
});

/** What a stack says to a service that nobody but tests calls. */
export const settingsOf = (changes: Record<string, unknown> = {}) => ({
  ...{ name: "order", version: "1.0.0", port: 0, bulkhead: "standard", metricsPath: "/metrics", drainSeconds: 5 },
  health: {
    ...{ startupPath: "/health/startup", readinessPath: "/health/ready", livenessPath: "/health/live" },
    intervalSeconds: 5,
  },
  ...{ accepts: { standard: limits }, calls: [], entities: {} },
  ...changes,
});

/** Servers on loopback that end with the test. */
export class Servers {
  private readonly running: Server[] = [];

  async start(listener: RequestListener): Promise<string> {
    const server = createServer(listener);
    this.running.push(server);
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    for (const server of this.running) server.closeAllConnections();
    await Promise.all(this.running.splice(0).map((server) => new Promise((resolve) => server.close(resolve))));
  }
}

/** A promise with the function that resolves it. */
export function gate(): { opened: Promise<void>; open: () => void } {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { opened, open };
}
