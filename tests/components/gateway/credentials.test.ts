import { credentialPatches } from "../../../components/gateway/credentials";
import { gatewayProblems } from "../../../components/gateway/gateway-problems";
import { tokensOf } from "../../../components/builder/edge";

const authentication = { issuer: "https://login.example.com", audiences: ["shop"], jwks: "{}" };
const backends = [{ service: "web" }];
const routes = [
  { name: "open", path: "/open", isPublic: true, backends },
  { name: "closed", path: "/open/closed", backends },
];

test("foreign tokens pass on public routes, unless services get verified tokens", () => {
  const forwarding = { ...authentication, forwardsToken: true };
  expect(tokensOf(authentication, routes).publicPaths).toEqual(["/open"]);
  expect(tokensOf(forwarding, routes).publicPaths).toEqual([]);
  expect(JSON.stringify(credentialPatches(authentication))).toContain("header_mutation.foreign_credentials");
  expect(JSON.stringify(credentialPatches(forwarding))).not.toContain("header_mutation.foreign_credentials");
});

test("a raw path may have no route below it", () => {
  const place = { namespace: "gateway", routesNamespace: "shop", hosts: ["a.example.com"], sources: ["10.0.0.0/8"] };
  const args = { ...place, certificateSecretName: "tls", authentication, routes, rawPaths: ["/open/files", "/open"] };
  expect(gatewayProblems(args, false)).toEqual([
    { path: "rawPaths[1]", reason: expect.stringContaining("/open/closed") },
  ]);
});
