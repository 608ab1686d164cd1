import { textDigest } from "../../components/service/configuration-digest";
import type { PreviewParent } from "../configuration/platform-config";
import { dnsLabelOf } from "../configuration/small-stack";

/** Leaves room for the ends of the stores' namespaces, such as `-database`. */
const longest = 54;

/** Two different texts never give one label. */
function labelOf(text: string, most: number): string {
  const label = dnsLabelOf(text);
  return label === text && label.length <= most ? label : `${label.slice(0, most - 9)}-${textDigest(text).slice(0, 8)}`;
}

export const previewNamespace = (parent: Pick<PreviewParent, "namespace">, stack: string): string =>
  labelOf(`${parent.namespace}-${stack}`, longest);

/**
 * A preview's host in place of one of the gateway's: `pr-12.<domain>` for the first, and `api--pr-12.<domain>` for a further one such
 * as api.example.com. Teams share the gateway, so theirs start with the team's name.
 *
 * @param host Default: the first
 */
export function previewHost({ team, previews }: PreviewParent, stack: string, host?: string): string | undefined {
  if (previews === undefined) return undefined;
  const { domain, hosts } = previews.gateway;
  const own = labelOf(team === undefined ? stack : `${team}-${stack}`, 40);
  if (host === undefined || host === hosts[0]) return `${own}.${domain}`;
  const [first = ""] = host.split(".");
  const isAmbiguous = hosts.slice(1).some((other) => other !== host && other.startsWith(`${first}.`));
  return `${labelOf(isAmbiguous || first === "*" ? host : first, 21)}--${own}.${domain}`;
}

/** The first is its main one. */
export const hostsOfPreview = (parent: PreviewParent, stack: string): string[] =>
  (parent.previews?.gateway.hosts ?? []).flatMap((host) => previewHost(parent, stack, host) ?? []);
