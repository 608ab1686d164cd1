import { generateKeyPairSync, sign, X509Certificate } from "node:crypto";

/** A value in DER, of less than 64 KiB. */
function der(tag: number, ...parts: Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size = length < 128 ? [length] : length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}
const sequence = (...parts: Buffer[]) => der(0x30, ...parts);
const hex = (tag: number, digits: string) => der(tag, Buffer.from(digits, "hex"));
const time = (text: string) => der(0x17, Buffer.from(text));

/** A key and its own certificate for localhost and 127.0.0.1. Unit tests must not need openssl. */
export function selfSigned(): { key: string; cert: string } {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const ecdsaWithSha256 = sequence(hex(6, "2a8648ce3d040302"));
  const name = sequence(der(0x31, sequence(hex(6, "550403"), der(0x0c, Buffer.from("test")))));
  const hosts = sequence(der(0x82, Buffer.from("localhost")), hex(0x87, "7f000001"));
  const alternativeNames = sequence(hex(6, "551d11"), der(4, hosts));
  const [version, serial] = [der(0xa0, hex(2, "02")), hex(2, "01")];
  const validity = sequence(time("200101000000Z"), time("491231000000Z"));
  const signed = sequence(
    ...[version, serial, ecdsaWithSha256, name, validity, name],
    publicKey.export({ type: "spki", format: "der" }),
    der(0xa3, sequence(alternativeNames)),
  );
  const signature = der(3, Buffer.from([0]), sign("sha256", signed, privateKey));
  return {
    key: String(privateKey.export({ type: "pkcs8", format: "pem" })),
    cert: new X509Certificate(sequence(signed, ecdsaWithSha256, signature)).toString(),
  };
}
