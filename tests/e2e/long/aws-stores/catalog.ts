import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import { projectRoot } from "../../../../cli/shared/paths";
import { get } from "../../../../examples/shop/run/http";
import { writeEventSchemas } from "../../../../scripts/generate/event-schema-files";
import { bundleWith } from "../../../harness/libraries";
import { servicePort } from "../../../harness/mesh/adapt";
import type { Planned } from "../two-regions/planned";
import { password, type Site } from "../two-regions/site";
import { catalogOf, stack } from "./plans";
import { inPod } from "./sidecar";

/** The shop's `catalog` behind its sidecar. Of its planned variables only the credentials and the CA are replaced. */
export class Catalog {
  private program: RunningProgram | undefined;
  private readonly schemas: string;

  constructor(
    private readonly site: Site,
    private readonly planned: Planned,
  ) {
    this.schemas = join(site.place.root, "event-schemas");
    writeEventSchemas(stack, this.schemas);
  }

  /** @param library `current`, or a commit */
  start(library: string, changes: Record<string, string> = {}): void {
    const authority = join(this.site.certificates, "ca.crt");
    const environment = {
      ...catalogOf(this.planned).variables,
      EVENT_SCHEMAS: this.schemas,
      NODE_EXTRA_CA_CERTS: authority,
      DATABASE_CA_FILE: authority,
      DATABASE_PASSWORD: password,
      CACHE_PASSWORD: password,
      KAFKA_SASL_MECHANISM: "SCRAM-SHA-512",
      KAFKA_PASSWORD: password,
      ...changes,
    };
    const args = inPod(bundleWith(library, join(projectRoot, "examples/shop/catalog/index.ts")));
    rmSync(this.site.logOf("catalog"), { force: true });
    this.program = this.site.start({ name: "catalog", command: "env", args, environment });
  }

  get log(): string {
    return readFileSync(this.site.logOf("catalog"), "utf8");
  }

  /** @throws with the log's end if the service ends first */
  async until(condition: () => boolean | Promise<boolean>): Promise<void> {
    await this.program?.until(condition);
  }

  /** Undefined unless the status is 200. */
  async read<Body>(path: string): Promise<Body | undefined> {
    const answer = await get(servicePort, path).catch(() => undefined);
    return answer?.status === 200 ? (JSON.parse(answer.body) as Body) : undefined;
  }

  /** Waits until the service is ready, with these states of its dependencies. */
  async untilReady(wanted: Record<string, "healthy" | "degraded">): Promise<void> {
    await this.until(async () => {
      const health = await this.read<{ dependencies: Record<string, string> }>("/health/ready");
      return Object.entries(wanted).every(([name, state]) => health?.dependencies[name] === state);
    });
  }

  async stop(): Promise<void> {
    await this.program?.stop();
  }
}
