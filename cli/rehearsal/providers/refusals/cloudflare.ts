import { type Properties, isObject } from "../../../shared/properties";
import type { ExistingResources } from "../../../plan/tables/table";
import type { Refusal } from "./refusal";

const workerVersion = "cloudflare:index/workerVersion:WorkerVersion";
const deployment = "cloudflare:index/workersDeployment:WorkersDeployment";
const worker = "cloudflare:index/worker:Worker";

const listOf = (value: unknown): Properties[] => (Array.isArray(value) ? value.filter(isObject) : []);

/** Classes of the Worker's versions that were deployed: only then Cloudflare makes their namespaces. */
function deployedClasses({ workerId }: Properties, existing: ExistingResources): string[] {
  const names = existing(worker)
    .filter(({ id, properties }) => [id, properties.name].includes(workerId))
    .map(({ properties }) => properties.name);
  const deployed = existing(deployment)
    .filter(({ properties }) => names.includes(properties.scriptName))
    .flatMap(({ properties }) => listOf(properties.versions).map(({ versionId }) => versionId));
  return existing(workerVersion)
    .filter(({ id }) => deployed.includes(id))
    .flatMap(({ properties }) => (isObject(properties.exports) ? Object.keys(properties.exports) : []));
}

const maxVariableBytes = 5 * 1024;
const variableText = ({ type, json, text }: Properties): string =>
  type === "json" ? String(json) : type === "plain_text" ? String(text) : "";

export const cloudflareRefusals: readonly Refusal[] = [
  {
    type: workerVersion,
    source: "https://developers.cloudflare.com/workers/platform/infrastructure-as-code/",
    problem: ({ inputs }, existing) => {
      const declared = isObject(inputs.exports) ? Object.keys(inputs.exports) : [];
      const there = deployedClasses(inputs, existing);
      const early = listOf(inputs.bindings).find(
        ({ className, scriptName }) =>
          scriptName === undefined && declared.includes(String(className)) && !there.includes(String(className)),
      );
      return (
        early &&
        `100406: Durable Object binding '${String(early.name)}' references class '${String(early.className)}', which is declared in exports but not yet provisioned`
      );
    },
  },
  {
    type: workerVersion,
    source: "https://developers.cloudflare.com/workers/platform/limits/#environment-variables",
    problem: ({ inputs }) => {
      const large = listOf(inputs.bindings).find((each) => Buffer.byteLength(variableText(each)) > maxVariableBytes);
      return large && `the variable ${String(large.name)} has more than ${maxVariableBytes} bytes`;
    },
  },
  {
    type: "cloudflare:index/loadBalancerPool:LoadBalancerPool",
    source: "https://developers.cloudflare.com/load-balancing/monitors/#health-monitor-regions",
    // The simulated account has no Enterprise plan.
    problem: ({ inputs: { monitor, checkRegions } }) => {
      const regions: unknown[] = Array.isArray(checkRegions) ? checkRegions : [];
      return monitor !== undefined && (regions.length === 0 || regions.includes("ALL_REGIONS"))
        ? "1002: Probing from every data centre is not allowed with this subscription. Please choose regions to probe from."
        : undefined;
    },
  },
];
