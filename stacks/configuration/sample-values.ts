import { basename } from "node:path";
import { type FileLayer, isReplaced } from "../../stack-file/inheritance";
import { filtered } from "../../stack-file/values";

/** Reserved hosts, ids of zeros, the sample's zones, bucket and domain for Workers, and its certificates by a part of their issuer in Base64. */
const sample =
  /\.example\b|\bexample\.com\b|^0{32}$|:0{12}:|^shop\.workers\.dev$|^us-east[abc]$|^dev-database-backups$|c2FtcGxlIGF1dGhvcml0/;

/**
 * Warns about values that a real cluster can't work with, because they are still the sample's.
 *
 * @param layers the stack's own first. Of inherited files there is only a number, because their own plans list them
 */
export function sampleWarnings(layers: readonly FileLayer[]): string[] {
  const [own, ...inherited] = layers;
  const paths = samplePaths(own?.sections);
  return [
    ...(paths.length === 0 ? [] : [`still the sample's values: ${paths.join(", ")}`]),
    ...inherited.flatMap(({ stack, file, sections }, index) => {
      const nearer = layers.slice(0, index + 1);
      const { length } = samplePaths(filtered(sections, (key) => !isReplaced(key, nearer)));
      return length === 0
        ? []
        : [`${basename(file)} still has ${length} of the sample's values: a plan of ${stack} lists them`];
    }),
  ];
}

function samplePaths(value: unknown, path = ""): string[] {
  if (typeof value === "string") return sample.test(value) ? [path] : [];
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item, index) => samplePaths(item, `${path}[${index}]`));
  return Object.entries(value).flatMap(([key, item]) => samplePaths(item, path === "" ? key : `${path}.${key}`));
}
