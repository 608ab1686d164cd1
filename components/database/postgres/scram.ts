import { createHash, createHmac, pbkdf2Sync } from "node:crypto";

/** PostgreSQL's own number. */
const iterations = 4096;

/**
 * A password as PostgreSQL stores it (RFC 7677), so that the password itself is in no statement, and so in no log.
 *
 * @param password random ASCII. The salt follows from it, so that each update has the same result
 */
export function scramVerifier(password: string): string {
  const hmac = (key: Buffer | string, text: string) => createHmac("sha256", key).update(text).digest();
  const salt = hmac(password, "salt").subarray(0, 16);
  const salted = pbkdf2Sync(password, salt, iterations, 32, "sha256");
  const storedKey = createHash("sha256").update(hmac(salted, "Client Key")).digest("base64");
  const serverKey = hmac(salted, "Server Key").toString("base64");
  return `SCRAM-SHA-256$${iterations}:${salt.toString("base64")}$${storedKey}:${serverKey}`;
}
