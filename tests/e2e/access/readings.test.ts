/** Requests that can be read in two ways get the stricter reading. istiod, Envoy, workerd and Express are real. */

import { type Question, useBed } from "./bed";
import { withoutConnectionSettings } from "./planned-objects";
import {
  authentication,
  forgedToken,
  newestDefaults,
  plan,
  previews,
  service,
  stack,
  tenant,
  token,
  www,
} from "./stacks";

const bed = useBed();
const origin = "https://site.example";
const admin = { path: "/admin", cors: { origins: [origin] } };
const tenants = [tenant("acme"), tenant("globex"), tenant("hooli", { suspended: true })];

/** The status of a request that must not reach a service. */
async function refusalOf(path: string, question?: Question): Promise<number> {
  bed.log.length = 0;
  const { status } = await bed.ask(path, question);
  expect(bed.log).toEqual([]);
  return status;
}

function preflight(from: string, method: string): Question {
  return { method: "OPTIONS", headers: { origin: from, "access-control-request-method": method } };
}

async function expectOnlyWholePreflights(): Promise<void> {
  const { headers } = await bed.ask("/admin/users", preflight(origin, "GET"));
  expect(headers["access-control-allow-origin"]).toBe(origin);
  await refusalOf("/admin/users", preflight("", "GET"));
  await refusalOf("/admin/users", preflight(origin, ""));
}

describe.each([
  { defaultsVersion: "0.5.0", lacksToken: 403 },
  { defaultsVersion: newestDefaults, lacksToken: 401 },
])("with the defaults of $defaultsVersion", ({ defaultsVersion, lacksToken }) => {
  describe("a gateway with wildcards, previews and forwardsToken, in an Istio before 1.31", () => {
    beforeAll(async () => {
      const hosts = ["*.books.example", "*.pages.example"];
      const gateway = { hosts, previews, authentication: { ...authentication, forwardsToken: true } };
      const services = [
        service("web", [{ path: "/", hosts: [www], isPublic: true }, admin]),
        service("pages", [{ path: "/", hosts: ["*.pages.example"], isPublic: true }]),
      ];
      const planned = await plan({ dev: stack({ defaultsVersion, gateway, services, tenants }) });
      await bed.deploy(planned, { proxyConfig: withoutConnectionSettings, applications: { web: ["/", "/admin"] } });
    });

    test("protects a route without hosts at a host that another route names", async () => {
      expect(await refusalOf("/admin/users")).toBe(lacksToken);
      const { seen } = await bed.ask("/admin/users", { token: token() });
      expect(seen?.handler).toBe("/admin");
    });

    test.each([`${www}:1.${previews.domain}`, `${www}:a.pages.example`])("refuses the host %s", async (host) => {
      expect(await refusalOf("/admin/users", { method: "DELETE", host })).toBe(400);
    });

    test.each(["/Admin/users", "/ADMIN?a=b", "/%41dmin", "//admin/users"])("asks for a token at %s", async (path) => {
      expect(await refusalOf(path)).toBe(lacksToken);
    });

    test("passes no escaped slash", () => refusalOf("/admin%2Fusers"));

    test.each(["/Books/Aa", "/Administration"])("leaves the public %s as it is", async (path) => {
      const { seen } = await bed.ask(path);
      expect(seen).toMatchObject({ handler: "/", url: path });
    });

    test("takes no request with an empty header for a preflight", expectOnlyWholePreflights);

    test.each([
      ["after bearer", `bearer ${forgedToken()}`],
      ["before a valid one", `bearer ${forgedToken()} Bearer ${token()}`],
      ["in a header of its own", [`Token ${forgedToken()}`, `Bearer ${token()}`]],
    ])("refuses a forged token %s", async (_, authorization) => {
      expect(await refusalOf("/", { headers: { authorization } })).toBe(401);
      expect(await refusalOf("/admin", { headers: { authorization } })).toBe(401);
    });

    test("tells the service the token's user, and never the visitor's word", async () => {
      const headers = { "x-omega-user": "mallory", x_omega_user: "mallory", x_omega_tenant: "mallory" };
      const signedIn = await bed.ask("/admin", { token: token({ sub: "ada" }), headers });
      expect(signedIn.seen?.headers["x-omega-user"]).toBe("ada");
      const anonymous = await bed.ask("/", { headers });
      expect(anonymous.seen?.rawHeaders).not.toContain("mallory");
    });

    test.each([
      ["suspended", "hooli"],
      ["not listed", "initech"],
    ])("refuses a tenant that is %s", async (_, id) => {
      expect(await refusalOf("/admin", { method: "POST", token: token({ tenant: id }) })).toBe(403);
    });

    test("gives a hand-made route the access of the declared one above it", async () => {
      const matches = ["/extra", "/admin/extra"].map((value) => ({ path: { type: "PathPrefix", value } }));
      const spec = {
        parentRefs: [{ name: "gateway", namespace: "gateway", sectionName: "https" }],
        hostnames: [www],
        rules: [{ matches, backendRefs: [{ name: "pages", port: 8080 }] }],
      };
      const metadata = { name: "hand-made", namespace: "shop" };
      bed.apply([{ apiVersion: "gateway.networking.k8s.io/v1", kind: "HTTPRoute", metadata, spec }]);
      await bed.settle();
      expect(await bed.ask("/extra")).toMatchObject({ text: "pages" });
      expect(await bed.ask("/admin/extra", { token: token() })).toMatchObject({ text: "pages" });
      expect(await refusalOf("/admin/extra")).toBe(lacksToken);
    });
  });

  describe("a gateway behind a Worker that can't fetch the issuer's keys", () => {
    function planWith(keys: object) {
      const gateway = { clientAuthority: bed.authority, authentication: { ...authentication, ...keys } };
      const sections = { defaultsVersion, gateway, edge: {}, tenants, tenancy: { domain: "books.example" } };
      return plan({ dev: stack({ ...sections, services: [service("web", [admin])] }) });
    }

    beforeAll(async () => {
      const { objects } = await planWith({});
      // The Worker reaches only the gateway, which has no such host.
      const { resources } = await planWith({ jwks: undefined, jwksUri: "https://id.books.example/keys" });
      await bed.deploy({ objects, resources });
    });

    test("takes no request with an empty header for a preflight", expectOnlyWholePreflights);

    test("serves a tenant at its host, with its declared tier", async () => {
      const { seen } = await bed.ask("/admin", { host: "acme.books.example", token: token({ tenant: "acme" }) });
      expect(seen?.headers).toMatchObject({ "x-omega-tenant": "acme", "x-omega-tier": "enterprise" });
    });

    test.each([
      ["a suspended tenant", www, "hooli"],
      ["a tenant that isn't listed", www, "initech"],
      ["a tenant at another one's host", "acme.books.example", "globex"],
      ["a token without a tenant at a tenant's host", "acme.books.example", undefined],
    ])("refuses %s", async (_, host, id) => {
      expect(await refusalOf("/admin", { host, token: token({ tenant: id }) })).toBe(403);
    });
  });
});
