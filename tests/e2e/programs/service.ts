import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { AgenticService, Gateway, gatewayCaller, MeshNamespace } from "omega-platform";

const zone = new aws.route53.Zone("zone", { name: "example.com" });
const shop = new MeshNamespace("shop", { name: "shop" }).namespaceName;
const entry = new MeshNamespace("gateway", { name: "gateway" }).namespaceName;
new AgenticService("api", { namespace: shop, image: "ghcr.io/acme/api:1.2.3", callers: [gatewayCaller(entry)] });
export const { address } = new Gateway("gateway", {
  namespace: entry,
  hosts: [pulumi.interpolate`api.${zone.name}`],
  sources: ["internet"],
  certificateSecretName: "api-certificate",
  priorityClassName: "",
  routesNamespace: shop,
  routes: [{ name: "api", path: "/", isPublic: true, backends: [{ service: "api" }] }],
});
