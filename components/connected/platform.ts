/** What an application's stack knows of the platform's stack that it joins. */

import * as pulumi from "@pulumi/pulumi";
import { findRegion, type FoundRegion, relatedToTeam } from "../builder/teams/related-stacks";
import { stackName } from "../shared/other-stacks";
import { isPending } from "../shared/inputs";
import { runError, unprefixedError } from "../shared/run-error";
import { valueAt } from "../shared/stored-state";
import { type OtherService, ServiceOfOtherStack } from "./other-service";
import type { PlatformStore } from "./uses";

/** What the platform's stack offers this one. Give it to a `Mesh` as `platform`. */
export interface JoinedPlatform {
  /** Hosts of its gateway. Empty if it has none. */
  readonly hosts: string[];
  /** Of a cluster that the platform created, without credentials. The mesh uses it unless you give it a provider. */
  readonly kubeconfig: string | undefined;
  /** For `uses`: the keyspace that the platform gives a service or a job of that name. */
  readonly database: PlatformStore;
  /** For `uses`: the cache, with the profile that the platform gives that name. */
  readonly cache: PlatformStore;
  /** For `uses`: the events that the platform lets that name publish and consume. */
  readonly events: PlatformStore;
  /** For `uses`: a service of the platform's own stack, or of another team. */
  service(name: string, options?: { team?: string }): OtherService;
}

const regions = new WeakMap<JoinedPlatform, FoundRegion>();

/**
 * Reads the outputs of a platform's stack that has a `Team`, or an entry in `omega:teams`, for this stack.
 *
 * @param stack `<stack>`, `<project>/<stack>` or `<organization>/<project>/<stack>`
 * @throws pulumi.RunError if that stack has no place for this one
 *
 * @example
 * import { Mesh, readPlatform, Service } from "omega-platform";
 *
 * export = async () => {
 *   const platform = await readPlatform("platform/dev");
 *   const mesh = new Mesh("orders", { defaultsVersion: "0.7.1", platform });
 *   new Service("order", { mesh, image: "registry.example.com/order:1.0.0", uses: [platform.database] });
 *   return mesh.outputs;
 * };
 */
export async function readPlatform(stack: string): Promise<JoinedPlatform> {
  const region = stackName.pattern.test(stack)
    ? await findRegion(stack)
    : { refusal: `"${stack}" ${stackName.reason}` };
  if ("refusal" in region) throw unprefixedError("This stack can't join the platform:", [region.refusal]);
  const granted = (store: string): PlatformStore => ({ kind: "granted", targets: [], settings: { store } });
  const platform: JoinedPlatform = {
    hosts: region.joined.platform.gateway?.hosts ?? [],
    kubeconfig: region.joined.kubeconfig,
    database: granted("database"),
    cache: granted("cache"),
    events: granted("events"),
    service: (name, { team } = {}) =>
      new ServiceOfOtherStack(name, team, () => relatedToTeam(region, [team ?? []].flat())),
  };
  regions.set(platform, region);
  return platform;
}

/**
 * Undefined for a program's own key of that name, such as `platform: "gke"` in a spread object, which 0.4.0 ignored.
 *
 * @throws pulumi.RunError if it is meant to be a result of `readPlatform`, but is none
 */
export function regionOf(title: string, platform: JoinedPlatform): FoundRegion | undefined {
  const region = regions.get(platform);
  if (region !== undefined) return region;
  const rule = 'must be the result of await readPlatform("<project>/<stack>")';
  if (isMeantToJoin(platform)) throw runError(`${title}: platform: ${rule}`);
  void pulumi.log.warn(`${title}: platform: has no effect. To join another stack's mesh, it ${rule}`);
  return undefined;
}

/** A stack's name with its project, a result that wasn't awaited, or a copy of a result. */
function isMeantToJoin(platform: unknown): boolean {
  if (typeof platform === "string") return platform.includes("/");
  return isPending(platform) || typeof valueAt(platform, "service") === "function";
}
