/** What visitors send as `Authorization`. */

import { TokenIssuer } from "../../../../examples/shop/run/tokens";
import { forgedToken, token } from "../stacks";
import type { Dice } from "./dice";
import type { Claims, Credentials } from "./model";

const tomorrow = Math.floor(Date.now() / 1000) + 86_400;

function valid(name: string, claims: Claims, scheme = "Bearer"): Credentials {
  const signed = token({ sub: undefined, exp: tomorrow, ...claims });
  return { name, kind: "valid", headers: [`${scheme} ${signed}`], claims };
}

function unverified(kind: Credentials["kind"], name: string, ...headers: string[]): Credentials {
  return { name, kind, headers };
}

const allRights = { scope: "openid read write", roles: ["staff", "admin"] };
const admin = { sub: "ada", tenant: "acme", tier: "enterprise", ...allRights };
const genuine = token({ ...admin, exp: tomorrow });
const forged = forgedToken(admin);
const ofOtherIssuer = new TokenIssuer("https://id.other.example").sign({ aud: "books", ...admin });

export const nobody = unverified("none", "nobody");

const withValidToken = [
  valid("an admin", admin),
  valid("bearer", admin, "bearer"),
  valid("BEARER", admin, "BEARER"),
  valid("no tier and no rights", { sub: "auth0|bob", tenant: "acme" }),
  valid("a higher tier than declared", { sub: "cy", tenant: "globex", tier: "enterprise", scope: "write read" }),
  valid("one scope and one role", { sub: "di", tenant: "globex", tier: "pro", scope: "read", roles: "owner" }),
  valid("rights with similar names", {
    sub: "ed",
    tenant: "acme",
    scope: "read:all rewrite",
    roles: ["Admin", "admins"],
  }),
  valid("no tenant", { sub: "flo", ...allRights }),
  valid("a suspended tenant", { ...admin, tenant: "hooli" }),
  valid("an unlisted tenant", { ...admin, tenant: "initech" }),
  valid("no sub", { ...admin, sub: undefined }),
  valid("an empty sub", { ...admin, sub: "" }),
];

const withoutValidToken = [
  unverified("invalid", "expired", `Bearer ${token({ ...admin, exp: 1000 })}`),
  unverified("invalid", "another audience", `Bearer ${token({ ...admin, aud: "films" })}`),
  unverified("invalid", "forged", `Bearer ${forged}`),
  unverified("invalid", "forged after bearer", `bearer ${forged}`),
  unverified("ambiguous", "forged, then genuine", `bearer ${forged} Bearer ${genuine}`),
  unverified("ambiguous", "genuine, then forged", `Bearer ${genuine} ${forged}`),
  unverified("ambiguous", "two headers, the second genuine", `Token ${forged}`, `Bearer ${genuine}`),
  unverified("ambiguous", "two headers, the first genuine", `Bearer ${genuine}`, `Bearer ${forged}`),
  unverified("ambiguous", "Basic, then genuine", "Basic YTpi", `Bearer ${genuine}`),
  unverified("misplaced", "forged after Token", `Token ${forged}`),
  unverified("misplaced", "forged after a tab", `Bearer\t${forged}`),
  unverified("misplaced", "forged without a scheme", forged),
  unverified("basic", "Basic", "Basic YTpi"),
  unverified("foreign", "a webhook's key", "Bearer key-123"),
  unverified("foreign", "another issuer", `Bearer ${ofOtherIssuer}`),
];

export function generateCredentials(dice: Dice): Credentials {
  if (dice.chance(0.45)) return nobody;
  return dice.pick(dice.chance(0.65) ? withValidToken : withoutValidToken);
}
