import { createPublicKey, createSign, generateKeyPairSync, type JsonWebKey } from "node:crypto";

/** A private key that tokens are signed with, in PEM form. */
export function newSigningKey(): string {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  return privateKey.export({ type: "pkcs8", format: "pem" }).toString();
}

/** Signs tokens. */
export class TokenIssuer {
  /** @param key default: one of its own */
  constructor(
    readonly name: string,
    private readonly key = newSigningKey(),
  ) {}

  /** JSON Web Key Set. */
  get jwks(): string {
    return JSON.stringify({ keys: [{ ...this.publicKey, kid: this.id, alg: "ES256", use: "sig" }] });
  }

  /** @param claims beside or instead of the usual ones, of a token that is valid for an hour. */
  sign(claims: Record<string, unknown>): string {
    const now = Math.floor(Date.now() / 1000);
    const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
    const usual = { iss: this.name, sub: "user-1", iat: now, exp: now + 3600 };
    const content = `${encode({ alg: "ES256", kid: this.id, typ: "JWT" })}.${encode({ ...usual, ...claims })}`;
    const key = { key: this.key, dsaEncoding: "ieee-p1363" as const };
    return `${content}.${createSign("sha256").update(content).sign(key, "base64url")}`;
  }

  private get publicKey(): JsonWebKey {
    return createPublicKey(this.key).export({ format: "jwk" });
  }

  /** Of the key: each has another one. */
  private get id(): string {
    return this.publicKey.x ?? "";
  }
}
