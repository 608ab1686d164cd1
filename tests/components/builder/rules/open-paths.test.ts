import { ApiGateway, Edge, Mesh, Service } from "../../../../components";
import { ruleWarnings } from "../../../stacks/rule-warnings";
import { checkOf } from "../next-update";

const image = "registry.example.com/app:1.0.0";
const www = "www.shop.example";
const hosts = [www, "api.shop.example"];
const authentication = { issuer: "https://id.example.com", audiences: ["web"], jwksUri: "https://id.example.com/keys" };
const open = { path: "/", isPublic: true };
const admin = { path: "/admin", hosts: [www] };

function warningsOf(...routesOfServices: object[][]): string[] {
  const services = routesOfServices.map((routes, index) => ({ name: `web-${index}`, image, routes }));
  const gateway = { hosts, sources: ["internet"], authentication };
  return ruleWarnings({ environment: "dev", regions: [{ name: "here" }], gateway, services }, /open at/);
}

test("a path that is protected at only one host gets a warning", () => {
  expect(warningsOf([open, admin])).toEqual([
    expect.stringMatching(
      /services\[0\].routes\[1\].hosts.*leaves \/admin open at api.shop.example, where.*: remove hosts/,
    ),
  ]);
});

test.each<[string, object[][]]>([
  ["it names all hosts", [[open, { ...admin, hosts }]]],
  ["the public route has only that host", [[{ ...open, hosts: [www] }, admin]]],
  ["the other hosts have a protected route", [[open, admin, { path: "/admin" }]]],
  ["it is declared public at the other hosts", [[open, admin, { path: "/admin", isPublic: true }]]],
  ["another service has it", [[open], [admin]]],
])("but not if %s", (_, routes) => {
  expect(warningsOf(...routes)).toEqual([]);
});

test("a program gets it too, also for tenants' hosts", async () => {
  const { warnings } = await checkOf(() => {
    const mesh = new Mesh("shop");
    const service = new Service("web", { mesh, image });
    const routes = [open, admin].map((route) => ({ ...route, service }));
    const gateway = new ApiGateway("gateway", {
      mesh,
      hosts: [www],
      routes,
      authentication,
      certificateSecretName: "tls",
    });
    const zone = { id: "0".repeat(32), name: "shop.example" };
    new Edge("edge", { gateway, zone, accountId: "1".repeat(32), location: { latitude: 50, longitude: 8 } });
  });
  expect(warnings).toMatch(/ApiGateway "gateway": routes\[1\].hosts: leaves \/admin open at the edge's host/);
});
