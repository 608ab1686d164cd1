// Stands in for an OpenID provider: `keys` prints the JWKS for the gateway, and `customer` a token that is valid for an hour.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { newSigningKey, TokenIssuer } from "./run/tokens";

const wanted = process.argv[2];
if (wanted !== "keys" && wanted !== "customer") {
  console.error("Usage: npx tsx examples/shop/token.ts keys|customer");
  process.exit(1);
}
const keyFile = join(__dirname, "../../shop-tokens.key");
if (!existsSync(keyFile)) writeFileSync(keyFile, newSigningKey(), { mode: 0o600 });
const issuer = new TokenIssuer("shop", readFileSync(keyFile, "utf8"));
console.log(wanted === "keys" ? issuer.jwks : issuer.sign({ aud: "shop", tenant: "acme", tier: "enterprise" }));
