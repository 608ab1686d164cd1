import { aws } from "./aws";
import { ofKind } from "./kubernetes";
import { checkRequirements, describeValue, isLike, type Requirements, valuesAt } from "./requirements";
import type { Finding, Resource } from "./resource";
import {
  type Answer,
  at,
  empty,
  equal,
  every,
  isMissing,
  list,
  present,
  some,
  textOf,
  unknown,
  type Value,
} from "./values";

const outdatedReason = "so it accepts insecure versions of TLS";

const plainTextReason = "so it answers without encryption";

/** Checks the TLS settings of Ingresses, load balancers and CloudFront. */
export function checkTlsListener(resource: Resource): Finding[] {
  return [
    ...ofKind([resource], "networking.k8s.io:Ingress", "extensions:Ingress").flatMap(checkIngress),
    ...ofKind([resource], aws.listener, aws.albListener)
      .filter(({ props }) => ["HTTPS", "TLS"].includes(textOf(at(props, "protocol"))))
      .flatMap((listener) => checkRequirements(listener, tlsRequirements)),
    ...checkRequirements(resource, distributionRequirements),
    ...ofKind([resource], aws.distribution).flatMap(checkDistribution),
  ];
}

/** Reports listeners without TLS, unless their load balancer is internal. */
export function checkPlainListeners(resources: readonly Resource[]): Finding[] {
  const balancers = ofKind(resources, aws.loadBalancer, aws.albLoadBalancer);
  const isInternal = (listener: Resource): Answer =>
    some(
      balancers.map(({ props }) =>
        every([
          equal(at(props, "internal"), true),
          equal(at(props, "arn") ?? unknown, at(listener.props, "loadBalancerArn")),
        ]),
      ),
    );
  return [
    ...ofKind(resources, aws.listener, aws.albListener)
      .filter((listener) => isPlain(listener) && isInternal(listener) === false)
      .map((resource) => ({
        resource,
        path: "protocol",
        reason: "is HTTP, and it doesn't redirect to HTTPS",
        fix: "set protocol: HTTPS and a certificateArn, or redirect to HTTPS in defaultActions",
      })),
    ...ofKind(resources, aws.classicLoadBalancer)
      .filter(({ props }) => equal(at(props, "internal"), true) === false)
      .flatMap((resource) =>
        valuesAt(resource.props, "listeners[].lbProtocol")
          .filter(({ value }) => /^http$/i.test(textOf(value)))
          .map(({ path }) => ({
            resource,
            path,
            reason: `is HTTP, ${plainTextReason}`,
            fix: `set ${path}: https and a sslCertificateId`,
          })),
      ),
  ];
}

function isPlain({ props }: Resource): boolean {
  const protocol = at(props, "protocol") ?? (at(props, "port") === 80 ? "HTTP" : undefined);
  const serves = list(at(props, "defaultActions")).some((action) => {
    const leadsOn = equal(at(action, "redirect", "protocol"), "HTTPS");
    return at(action, "type") === "forward" || (at(action, "type") === "redirect" && leadsOn === false);
  });
  return protocol === "HTTP" && serves;
}

const isTls12Policy = isLike(
  "ELBSecurityPolicy-TLS13-1-2-2021-06",
  (value) => typeof value === "string" && !/TLS-1-[01]|TLS13-1-[01]|-201[56]-/.test(value),
);

const tlsRequirements: Requirements = {
  [aws.listener]: [["sslPolicy", isTls12Policy, outdatedReason]],
  [aws.albListener]: [["sslPolicy", isTls12Policy, outdatedReason]],
};

const distributionRequirements: Requirements = {
  [aws.distribution]: ["defaultCacheBehavior", "orderedCacheBehaviors[]"].map((behavior) => [
    `${behavior}.viewerProtocolPolicy`,
    isLike("redirect-to-https", (value) => value !== "allow-all"),
    plainTextReason,
  ]),
};

function checkDistribution(resource: Resource): Finding[] {
  const certificate = at(resource.props, "viewerCertificate");
  const version = at(certificate, "minimumProtocolVersion");
  // CloudFront's default certificate has a fixed minimum version.
  const isOwn = equal(at(certificate, "cloudfrontDefaultCertificate"), true) === false;
  const isOld = isOwn && version !== unknown && !/^TLSv1\.[23]/.test(textOf(version));
  const versionPath = "viewerCertificate.minimumProtocolVersion";
  const fix = `set ${versionPath}: TLSv1.2_2021`;
  return [
    ...(isOld ? [{ resource, path: versionPath, reason: `${describeValue(version)}, ${outdatedReason}`, fix }] : []),
    ...list(at(resource.props, "origins")).flatMap((origin, index): Finding[] => {
      const path = `origins[${index}].customOriginConfig.originProtocolPolicy`;
      const host = at(origin, "domainName");
      // S3 serves websites only over HTTP.
      const isWebsite = host === unknown || textOf(host).includes(".s3-website");
      const isOpen = at(origin, "customOriginConfig", "originProtocolPolicy") === "http-only" && !isWebsite;
      return isOpen
        ? [
            {
              resource,
              path,
              reason: "is http-only, so requests to the origin aren't encrypted",
              fix: `set ${path}: https-only`,
            },
          ]
        : [];
    }),
  ];
}

/** Annotations that give an Ingress its certificate. */
const certificateAnnotations = [
  "alb.ingress.kubernetes.io/certificate-arn",
  "appgw.ingress.kubernetes.io/appgw-ssl-certificate",
  "ingress.gcp.kubernetes.io/pre-shared-cert",
  "networking.gke.io/managed-certificates",
  "traefik.ingress.kubernetes.io/router.tls",
];

/** An Ingress with only hosts serves nothing. It makes external-dns create their records, for routes of another kind. */
function hasOnlyHosts({ props }: Resource): boolean {
  const rules = list(at(props, "spec", "rules"));
  const backends: Value[] = [
    at(props, "spec", "defaultBackend"),
    at(props, "spec", "backend"),
    ...rules.map((rule): Value => at(rule, "http")),
    at(props, "metadata", "annotations", "nginx.ingress.kubernetes.io/default-backend"),
    at(props, "metadata", "annotations", "nginx.ingress.kubernetes.io/server-snippet"),
  ];
  return rules.length > 0 && backends.every(isMissing);
}

function checkIngress(resource: Resource): Finding[] {
  if (hasOnlyHosts(resource)) return [];
  const annotations = at(resource.props, "metadata", "annotations");
  const tls = at(resource.props, "spec", "tls");
  const hasOther = some(certificateAnnotations.map((name) => present(at(annotations, name))));
  if (tls === unknown || hasOther !== false || isInternal(resource, annotations) !== false) return [];
  const fix = "set spec.tls to a secretName and the hosts of its certificate";
  const because = (fact: string): Pick<Finding, "reason" | "formerReason"> => ({
    reason: `${fact}, ${plainTextReason}, unless its controller or a proxy adds TLS`,
    formerReason: `${fact}, ${plainTextReason}`,
  });
  if (empty(tls) === true) return [{ resource, path: "spec.tls", ...because("is not set"), fix }];
  const covered = list(tls).flatMap((each): Value[] =>
    isMissing(at(each, "hosts")) ? [unknown] : list(at(each, "hosts")),
  );
  if (covered.includes(unknown)) return [];
  return list(at(resource.props, "spec", "rules")).flatMap((rule, index): Finding[] => {
    const host = at(rule, "host");
    const isCovered =
      typeof host !== "string" || covered.includes(host) || covered.includes(host.replace(/^[^.]+/, "*"));
    const reasons = because(`is ${textOf(host)}, which isn't in spec.tls`);
    const fix = "add it to the hosts of spec.tls";
    return isCovered ? [] : [{ resource, path: `spec.rules[${index}].host`, ...reasons, fix }];
  });
}

/** AWS's controller creates internal load balancers by default. */
function isInternal(resource: Resource, annotations: Value): Answer {
  const className = at(resource.props, "spec", "ingressClassName") ?? at(annotations, "kubernetes.io/ingress.class");
  const scheme = at(annotations, "alb.ingress.kubernetes.io/scheme") ?? "internal";
  return every([equal(className, "alb"), equal(scheme, "internal")]);
}
