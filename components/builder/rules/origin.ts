/** Rules of a gateway that has an edge before it, in this stack or in another one. */

import { cloudflareNetworks } from "../../edge/networks";
import { parseBlock } from "../../foundation/address-plan";
import { isOpen } from "../../gateway/internet";
import { type ArgumentProblem, ifKnown } from "../../shared/arguments";
import { type Mistake, type Subject, toleratedIn } from "./rule";

export function originMistakes(subject: Subject): Mistake[] {
  const { settings, acme } = subject.model.gateway ?? {};
  if (settings?.edgeHost === undefined) return [];
  const mistakes: Mistake[] = [];
  if (isOpen(settings.sources)) {
    const reason =
      "must be the edge's networks, as https://www.cloudflare.com/ips lists them. With [internet] everybody could bypass the edge, its firewall and its limits";
    mistakes.push({ path: "gateway.sources", reason });
  }
  if (acme === undefined && settings.certificateSecretName === undefined) {
    const reason = `is missing, and Cloudflare refuses a private CA's certificate (error 526): set it, or ${subject.source.certificateKey}`;
    mistakes.push({ path: "gateway.acme", reason, toleratedIn: "stack file" });
  }
  return [...mistakes, ...toleratedIn("program", trustProblems(subject))];
}

/** The gateway must ask for the edge's certificate if, and only if, the edge has one. */
function trustProblems({ model, source }: Subject): ArgumentProblem[] {
  // A region's stack file inherits the edge's section. A program knows nothing of an edge in another stack.
  if (model.edge === undefined && !source.isSet("edge")) return [];
  const isAsked = model.gateway?.settings.clientAuthority !== undefined;
  if (isAsked === source.isSet("edge.client")) return [];
  if (isAsked) {
    const reason = "is missing: gateway.clientAuthority makes the gateways refuse callers without a certificate";
    return [{ path: "edge.client", reason }];
  }
  return [
    {
      path: "gateway.clientAuthority",
      reason: "is missing: without it the gateways don't check the edge's certificate",
    },
  ];
}

/** Cloudflare answers 524 after this time: https://developers.cloudflare.com/fundamentals/reference/connection-limits/ */
const proxyReadMilliseconds = 125_000;

/** An update succeeds with these settings, and the edge's requests to the gateway then fail. */
export function originWarnings({ model: { gateway, routes }, source }: Subject): ArgumentProblem[] {
  if (gateway?.settings.edgeHost === undefined) return [];
  const ofSources = ifKnown(gateway.settings.sources, (sources) => {
    const refused = cloudflareNetworks.filter((network) => !sources.some((each) => contains(each, network)));
    const fix = source.frontEnd === "program" ? "add them, or leave sources out" : "add the word cloudflare";
    const reason = `lacks ${refused.length} of the edge's networks, such as ${refused[0]}: ${fix}`;
    return refused.length === 0 ? [] : [{ path: "gateway.sources", reason }];
  });
  const ofRoutes = routes.flatMap(({ timeoutMilliseconds = 0 }, index) => {
    const reason = `Cloudflare waits only ${proxyReadMilliseconds} for an answer, unless the zone has Enterprise and a higher proxy_read_timeout`;
    return timeoutMilliseconds > proxyReadMilliseconds ? { path: `routes[${index}].timeoutMilliseconds`, reason } : [];
  });
  return [...ofSources, ...ofRoutes];
}

function contains(source: string, network: string): boolean {
  const outer = parseBlock(source);
  const inner = parseBlock(network);
  if (outer === undefined || inner === undefined || outer.prefix > inner.prefix) return false;
  return outer.base <= inner.base && inner.base < outer.base + 2 ** (32 - outer.prefix);
}
