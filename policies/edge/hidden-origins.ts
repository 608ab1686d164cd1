import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { cloudflare, hasReasonIn, isInZone, servedZones } from "../resources/cloudflare";
import { ofKind } from "../resources/kubernetes";
import { checkRequirements, isTrue } from "../resources/requirements";
import { type Answer, at, equal, every, list, not, some, textOf, unknown, type Value } from "../resources/values";

export const hiddenOrigins = definePolicy<object>({
  name: "hidden-origins",
  family: "edge",
  principle: "Ω6",
  severity: "high",
  description: "Every address is proxied by the edge, and the edge identifies itself to origins with a certificate.",
  protects: "callers that bypass the firewall, rate limits and caches, and attacks that reach the origins directly",
  fix: "set proxied, and enable authenticated origin pulls; for a record that can't be proxied, say why in its comment: omega-policies/unproxied: …",
  url: "https://developers.cloudflare.com/fundamentals/security/protect-your-origin-server/",
  settings: {},
  resource: (resource) => [
    ...checkRequirements(resource, { [cloudflare.loadBalancer]: [["proxied", isTrue, exposedReason]] }),
    ...ofKind([resource], cloudflare.dnsRecord)
      .filter(
        (record) => every([isAddress(record), not(isVerificationName(record)), not(isCloudFront(record))]) === true,
      )
      .filter((record) => hasReasonIn(at(record.props, "comment"), "unproxied") === false)
      .flatMap((record) =>
        checkRequirements(
          record,
          { [cloudflare.dnsRecord]: [["proxied", isTrue, exposedReason]] },
          unproxiedExplanation,
        ),
      ),
  ],
  stack: (resources) =>
    servedZones(resources)
      .filter(({ zone }) => every([hasOrigins(resources, zone), not(presentsCertificate(resources, zone))]) === true)
      .map(({ by }): Finding => ({
        resource: by,
        path: "zoneId",
        reason: "sends its origins no client certificate, so they can't distinguish the edge from other callers",
        fix: "add an AuthenticatedOriginPullsSettings with its zoneId and enabled: true",
      })),
});

const unproxiedExplanation = "for a record that can't be proxied, say why in its comment: omega-policies/unproxied: …";

const exposedReason = "so everybody can see the origin's address and bypass the edge";

function isAddress({ props }: Resource): Answer {
  return some(["A", "AAAA", "CNAME"].map((type) => equal(at(props, "type"), type)));
}

/** Names with an underscore prove ownership, so their records can't be proxied. */
function isVerificationName({ props }: Resource): Answer {
  const name = at(props, "name");
  return name === unknown ? unknown : /(^|\.)_/.test(textOf(name));
}

/** A CloudFront distribution is an edge itself, so its name shows no origin. */
function isCloudFront({ props }: Resource): Answer {
  if (at(props, "type") !== "CNAME") return false;
  const content = at(props, "content");
  return content === unknown ? unknown : /\.cloudfront\.net\.?$/i.test(textOf(content));
}

/** Whether a zone has origin servers, and not only Workers and tunnels. */
function hasOrigins(resources: readonly Resource[], zone: Value): Answer {
  return some([
    ...ofKind(resources, cloudflare.loadBalancer).map((balancer) => isInZone(balancer, zone)),
    ...ofKind(resources, cloudflare.dnsRecord).map((record) =>
      every([isInZone(record, zone), equal(at(record.props, "proxied"), true), not(isServerless(record))]),
    ),
  ]);
}

/** Whether the record needs no origin server: tunnels connect from the inside, Workers and Pages run at Cloudflare, and 100:: and 192.0.2.0/24 are placeholders. */
function isServerless({ props }: Resource): Answer {
  const content = at(props, "content");
  if (content === unknown) return unknown;
  return /\.(cfargotunnel\.com|workers\.dev|pages\.dev)$|^100::$|^192\.0\.2\./.test(textOf(content));
}

function presentsCertificate(resources: readonly Resource[], zone: Value): Answer {
  return some([
    ...ofKind(resources, cloudflare.originPullsSettings).map((pulls) =>
      every([isInZone(pulls, zone), equal(at(pulls.props, "enabled"), true)]),
    ),
    ...ofKind(resources, cloudflare.originPulls).map((pulls) =>
      every([isInZone(pulls, zone), some(originPullConfigs(pulls).map((each) => equal(at(each, "enabled"), true)))]),
    ),
    ...ofKind(resources, cloudflare.zoneSetting).map((setting) =>
      every([
        isInZone(setting, zone),
        equal(at(setting.props, "settingId"), "tls_client_auth"),
        equal(at(setting.props, "value"), "on"),
      ]),
    ),
  ]);
}

/** The configurations. An unknown list becomes one with an unknown value. */
function originPullConfigs({ props }: Resource): Value[] {
  const given = at(props, "configs");
  return given === unknown ? [{ enabled: unknown }] : list(given);
}
