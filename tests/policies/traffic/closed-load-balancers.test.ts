import { closedLoadBalancers } from "../../../policies/policies";
import { tables } from "../cases";
import { childOfChart, ofChart } from "../chart-objects";
import { one } from "../defects";
import { object } from "../reliability-fixture";
import { testReworded } from "../reworded";

const balancers = tables("closed-load-balancers");
const entry = (...ports: number[]) =>
  object("core/v1:Service", "entry", { spec: { type: "LoadBalancer", ports: ports.map((port) => ({ port })) } });
const ingressClass = ofChart(object("networking.k8s.io/v1:IngressClass", "nginx", {}));
const webEntry = ofChart(entry(80, 443));
const sourceRanges = "Service/entry spec.loadBalancerSourceRanges";
balancers.accepts("the web's ports of a chart's ingress controller", [webEntry, ingressClass]);
balancers.adds("an ingress controller with a further port", [ofChart(entry(443, 9000)), ingressClass], sourceRanges);
balancers.adds("another chart's web ports", [ofChart(entry(80, 443), "dashboard"), ingressClass], sourceRanges);
balancers.finds("the program's own web ports", [entry(80, 443), ingressClass], sourceRanges);
balancers.finds("the web's ports of a Chart's child", [childOfChart(entry(80, 443)), ingressClass], sourceRanges);

const controller = [webEntry, ingressClass];
const record = (proxied: boolean) => one("cloudflare:index/dnsRecord:DnsRecord", "shop", { proxied });
const distribution = (domainName: string) =>
  one("aws:cloudfront/distribution:Distribution", "shop", {
    origins: [{ domainName, customOriginConfig: { httpsPort: 443 } }],
  });
const namespace = object("core/v1:Namespace", "shop", {});
const ofPlatform = { ...namespace, urn: namespace.urn.replace("::kub", () => "::omega:index:MeshNamespace$kub") };

balancers.adds("an ingress controller beside a proxied record", [...controller, record(true)], sourceRanges);
balancers.adds("an ingress controller behind CloudFront", [...controller, distribution("example.org")], sourceRanges);
balancers.adds("an ingress controller in a stack of the platform", [...controller, ofPlatform], sourceRanges);
balancers.accepts("an ingress controller whose record isn't proxied", [...controller, record(false)]);
for (const bucket of ["files.r2.cloudflarestorage.com", "files.s3-website.eu-west-1.amazonaws.com"]) {
  balancers.accepts(`an ingress controller beside a distribution for ${bucket}`, [...controller, distribution(bucket)]);
}

test("closed-load-balancers refuses the program's own web ports before they are created", () => {
  expect(closedLoadBalancers.resource?.(entry(80, 443), {}, new Date())).toHaveLength(1);
});

testReworded("closed-load-balancers", {
  type: "kubernetes:core/v1:Service",
  props: { metadata: { name: "app", namespace: "shop" }, spec: { type: "LoadBalancer", ports: [{ port: 80 }] } },
  words: "an edge if there is one",
  fingerprint: "d34edf2d38ae5934",
});
