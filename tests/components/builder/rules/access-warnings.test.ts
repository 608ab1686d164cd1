import { ApiGateway, Mesh, Service } from "../../../../components";
import { checkOf } from "../next-update";

const authentication = { issuer: "https://id.example.com", audiences: ["web"], jwksUri: "https://id.example.com/keys" };
const authorization = { scopes: ["admin"] };

async function warningsOf(routes: object[], further: object = {}) {
  const { warnings } = await checkOf(() => {
    const mesh = new Mesh("shop");
    const service = new Service("web", { mesh, image: "registry.example.com/app:1.0.0" });
    const own = routes.map((route) => ({ path: "/admin", service, ...route }));
    new ApiGateway("gateway", { mesh, hosts: ["www.shop.example"], routes: own, authentication, ...further });
  });
  return JSON.stringify(warnings);
}

test.each<[string, object[], object?]>([
  ["routes[0].authorisation: is ignored: did you mean authorization?", [{ authorisation: authorization }], {}],
  ["routes[0].roles: is ignored: give the route authorization", [{ roles: ["admin"] }], {}],
  ["authorization: is ignored: give the route", [{}], { authorization }],
  ["did you mean tenantClaim?", [{}], { authentication: { ...authentication, tenantclaim: "org" } }],
  ["did you mean suspended?", [{}], { tenants: [{ id: "acme", tier: "pro", suspend: true }] }],
  ["routes[1].path: takes every valid token", [{ authorization }, { path: "/admin/reports" }], {}],
])("a program is warned: %s", async (warning, routes, further) => {
  expect(await warningsOf(routes, further)).toContain(warning);
});

test("but not of a public route below one with authorization", async () => {
  const warnings = await warningsOf([{ authorization }, { path: "/admin/login", isPublic: true }]);
  expect(warnings).not.toMatch(/is ignored|every valid token/);
});
