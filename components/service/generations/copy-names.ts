import { createHash } from "node:crypto";
import type { Content, StoredObject } from "./stored-objects";

const inOrder = (texts: Record<string, string> = {}): string =>
  JSON.stringify(Object.entries(texts).sort(([left], [right]) => (left < right ? -1 : 1)));

/** The end of the name of a ConfigMap's copy. */
export const contentDigest = ({ data, binaryData }: Content): string =>
  createHash("sha256").update(inOrder(data)).update(inOrder(binaryData)).digest("hex").slice(0, 16);

/** A Secret's values as the API server stores them. */
function encoded({ data, stringData = {} }: Content): string {
  const ofTexts = Object.entries(stringData).map(([key, text]) => [key, Buffer.from(text).toString("base64")]);
  return inOrder({ ...data, ...Object.fromEntries(ofTexts) });
}

/**
 * The end of the name of a Secret's copy: the number of the stored copy with these values, or the next one. From a digest a weak value
 * could be guessed.
 *
 * @param prefix what the copies' names in the stack have before the number
 */
export function secretNumber(
  content: Content,
  prefix: string,
  stored: Pick<StoredObject, "resourceName" | "kind" | "data">[],
): number {
  const copies = stored
    .filter(({ kind, resourceName }) => kind === "Secret" && resourceName.startsWith(prefix))
    .map(({ resourceName, data }) => ({ number: Number(resourceName.slice(prefix.length)), data }))
    .filter(({ number }) => Number.isInteger(number));
  const same = copies.find(({ data }) => encoded({ data }) === encoded(content));
  return same?.number ?? Math.max(0, ...copies.map(({ number }) => number)) + 1;
}
