import { TokenIssuer } from "../../../../examples/shop/run/tokens";
import { mockedEdge } from "./mocked-edge";

afterEach(() => jest.restoreAllMocks());

const issuer = new TokenIssuer("https://issuer.test");
const authentication = { issuer: issuer.name, audiences: ["shop"], jwks: issuer.jwks, tenantClaim: "tenant" };
const services = [{ routes: [{ path: "/", isPublic: false }] }];

describe.each([[["acme"]], [["acme", "globex"]], [{ id: "acme" }]])(
  "the tenant claim %j, if no tenant is listed,",
  (tenant) => {
    test.each([
      [undefined, 200],
      [true, 403],
    ])("with readsTenantLists %s gets %i", async (readsTenantLists, status) => {
      const ask = mockedEdge({
        services,
        region: () => new Response(),
        behaviour: { authentication, readsTenantLists },
      });
      const authorization = `Bearer ${issuer.sign({ aud: "shop", tenant })}`;
      const answer = await ask("api.site.test/books", { headers: { authorization } });
      expect(answer.status).toBe(status);
    });
  },
);
