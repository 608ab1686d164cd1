import { generateKeyPairSync } from "node:crypto";
import { SignJWT } from "jose";
import { useBed } from "./bed";
import { type Member, settingsOf, shapes } from "./provider-shapes";
import { authentication, plan, type RegionSections, service, stack, tenant, token } from "./stacks";

const bed = useBed();
const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
const jwks = JSON.stringify({ keys: [{ ...publicKey.export({ format: "jwk" }), kid: "one", use: "sig" }] });

/** The tenant that the service got, or the status of the refusal. */
async function outcome(path: string, bearer: string): Promise<unknown> {
  const { status, seen } = await bed.ask(path, { token: bearer });
  if (seen === undefined) return status;
  return seen.headers["x-omega-tenant"] ?? "no tenant";
}

describe.each([
  { way: "without the edge", edge: undefined, forOtherAudience: 403 },
  { way: "with the edge", edge: {}, forOtherAudience: 401 },
])("$way", ({ edge, forOtherAudience }) => {
  async function deploy(sections: RegionSections): Promise<void> {
    const planned = await plan({ dev: stack({ ...sections, edge }) });
    await bed.deploy(planned);
  }

  test.each(shapes)("tokens of $name work with the manual's settings", async (shape) => {
    const { issuer, audience, audienceClaim, tenantClaim, externalId, rolesClaim } = settingsOf(shape);
    const authorization = { claims: [{ name: rolesClaim, values: ["admin"] }] };
    await deploy({
      gateway: { authentication: { issuer, audiences: [audience], audienceClaim, tenantClaim, jwks } },
      tenants: [tenant("acme", { externalId }), tenant("paused", { externalId: "org_Paused", suspended: true })],
      services: [service("web", [{ path: "/books" }, { path: "/admin", authorization }])],
    });
    function signed(member: Partial<Member> = {}): Promise<string> {
      const claims = shape.claims({ ...shape, role: "reader", ...member });
      const unsigned = new SignJWT({ iss: shape.iss, sub: shape.sub, ...claims }).setExpirationTime("1h");
      return unsigned.setProtectedHeader({ alg: "RS256", kid: "one" }).sign(privateKey);
    }

    const { seen } = await bed.ask("/books", { token: await signed() });
    expect(seen?.headers).toMatchObject({
      "x-omega-user": shape.sub,
      "x-omega-tenant": "acme",
      "x-omega-tier": "enterprise",
    });
    expect(await outcome("/admin", await signed())).toBe(403);
    expect(await outcome("/admin", await signed({ role: "admin" }))).toBe("acme");
    expect(await outcome("/books", await signed({ audience: "bank" }))).toBe(forOtherAudience);
    expect(await outcome("/books", await signed({ organisation: "org_Paused" }))).toBe(403);
    expect(await outcome("/books", await signed({ organisation: "org_Unknown" }))).toBe(403);
  });

  test("in a stack without tenants, only the defaults of 0.7.0 read a list or an object", async () => {
    const services = [service("web", [{ path: "/books" }])];
    const claims = [["acme"], ["acme", "globex"], { id: "acme" }];
    await deploy({ defaultsVersion: "0.6.0", services });
    for (const claim of claims) {
      expect(await outcome("/books", token({ tenant: claim }))).toBe(btoa(JSON.stringify(claim)));
    }

    await deploy({ defaultsVersion: "0.7.0", services });
    expect(await outcome("/books", token({ tenant: { id: "acme" } }))).toBe(403);

    await deploy({ defaultsVersion: "0.6.0", services, tenants: [tenant("acme")] });
    expect(await outcome("/books", token({ tenant: ["acme"] }))).toBe("acme");
    expect(await outcome("/books", token({ tenant: ["acme", "globex"] }))).toBe(403);
  });

  describe("with a tenant claim whose name is a URL, and azp for aud", () => {
    const tenantClaim = "https://books.example/org";
    beforeAll(() =>
      deploy({
        gateway: { authentication: { ...authentication, tenantClaim, audienceClaim: "azp" } },
        tenants: [
          tenant("acme"),
          tenant("globex", { externalId: "42" }),
          tenant("large", { externalId: String(2 ** 53) }),
        ],
        services: [service("web", [{ path: "/books" }])],
      }),
    );

    test.each<[unknown, string | number]>([
      ["acme", "acme"],
      [["acme"], "acme"],
      [{ acme: {} }, "acme"],
      [42, "globex"],
      [undefined, "no tenant"],
      [null, "no tenant"],
      ["", "no tenant"],
      [[], "no tenant"],
      [{}, "no tenant"],
      ["globex", 403],
      ["Acme", 403],
      [2 ** 53, 403],
      [1.5, 403],
      [[{ id: "acme" }], 403],
      [["acme", "42"], 403],
      [{ acme: {}, 42: {} }, 403],
      [{ id: "acme" }, 403],
    ])("the claim %j gives %s", async (claim, expected) => {
      expect(await outcome("/books", token({ [tenantClaim]: claim }))).toBe(expected);
    });

    test.each([{ aud: "bank", azp: "books" }, { aud: [], azp: "books" }, { aud: undefined }])(
      "%j is for another audience",
      async (claims) => {
        expect(await outcome("/books", token(claims))).toBe(forOtherAudience);
      },
    );

    test("a token with aud needs no fitting azp", async () => {
      expect(await outcome("/books", token({ azp: "bank" }))).toBe("no tenant");
    });
  });
});
