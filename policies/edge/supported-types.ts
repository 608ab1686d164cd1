import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { isMissing, isRecord } from "../resources/values";

export const supportedTypes = definePolicy<object>({
  name: "supported-types",
  family: "edge",
  principle: "Ω6",
  severity: "medium",
  description: "No Cloudflare resource has a deprecated type.",
  protects: "provider updates that can't be installed because they remove the type",
  fix: "replace it with the new type",
  url: "https://www.pulumi.com/registry/packages/cloudflare/",
  settings: {},
  resource: (resource): Finding[] => {
    const next = replacementByType.get(resource.type);
    if (next === undefined) return [];
    const finding = {
      resource,
      path: "type",
      cause: resource.type,
      reason: `is deprecated, in favour of ${next}`,
      fix: `replace it with ${next}`,
    };
    if (!addedInVersion6.includes(next)) return [finding];
    if (hasOlderProvider(resource)) return [];
    const reason = `is deprecated from version 6 of the provider on, in favour of ${next}`;
    return [
      { ...finding, reason, formerReason: finding.reason, fix: `with version 6 of the provider, ${finding.fix}` },
    ];
  },
});

/** Before version 6 the types that these replace were the only ones. */
const addedInVersion6 = ["DnsRecord", "ManagedTransforms"];

/** A default provider has its version in its name too. Without any version, the inputs may tell. */
function hasOlderProvider(resource: Resource): boolean {
  const { provider = "", providerVersion = "" } = resource;
  const major = /^v?(\d+)\./.exec(providerVersion)?.[1] ?? /:cloudflare::default_(\d+)_\d/.exec(provider)?.[1];
  return major === undefined ? isOlderRecord(resource) : Number(major) < 6;
}

/** Version 6 has neither `value` nor `allowOverwrite`, and requires `ttl`. */
function isOlderRecord({ type, props }: Resource): boolean {
  if (!type.endsWith(":Record") || !isRecord(props)) return false;
  return !isMissing(props.value) || !isMissing(props.allowOverwrite) || isMissing(props.ttl);
}

/** Types that @pulumi/cloudflare 6 or Cloudflare has deprecated, with their replacements. Types only for Zero Trust aren't included. */
const replacements: Record<string, string> = {
  "filter:Filter": "Ruleset",
  "firewallRule:FirewallRule": "Ruleset",
  "rateLimit:RateLimit": "Ruleset of phase http_ratelimit",
  "pageRule:PageRule": "Ruleset",
  "managedHeaders:ManagedHeaders": "ManagedTransforms",
  "record:Record": "DnsRecord",
  "workerCronTrigger:WorkerCronTrigger": "WorkersCronTrigger",
  "workerDomain:WorkerDomain": "WorkersCustomDomain",
  "workerScript:WorkerScript": "Worker with WorkerVersion and WorkersDeployment",
  "workersForPlatformsNamespace:WorkersForPlatformsNamespace": "WorkersForPlatformsDispatchNamespace",
  "tunnel:Tunnel": "ZeroTrustTunnelCloudflared",
  "tunnelConfig:TunnelConfig": "ZeroTrustTunnelCloudflaredConfig",
};

const replacementByType = new Map(
  Object.entries(replacements).map(([type, next]) => [`cloudflare:index/${type}`, next]),
);
