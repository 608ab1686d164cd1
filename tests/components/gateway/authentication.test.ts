import { jwtRule } from "../../../components/gateway/authentication";

test("a token comes in a header alone, and says the tenant and its tier", () => {
  const rule = jwtRule({ issuer: "https://login.example.com", audiences: ["shop"], jwks: "{}", tenantClaim: "org.id" });
  expect(rule).toMatchObject({
    fromHeaders: [{ name: "Authorization", prefix: "Bearer " }],
    forwardOriginalToken: false,
    outputClaimToHeaders: [
      { header: "x-omega-tenant", claim: "org.id" },
      { header: "x-omega-tier", claim: "tier" },
    ],
  });
});
