// Makes the TypeScript compiler of this process read less of the providers' SDKs. Their declarations have 48 MB, and would take most
// of a generator's time. In JavaScript, because TypeDoc loads it too.
const { readdirSync, readFileSync } = require("node:fs");
const { join } = require("node:path");
const { sys } = require("typescript");

const folder = join(__dirname, "../../components");
const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
const sources = files.map((file) => readFileSync(join(folder, file), "utf8"));
const usedOfAws = new Set(sources.flatMap((source) => source.match(/(?<=\baws\.)\w+/g) ?? []));

const { readFile } = sys;
sys.readFile = (path, encoding) => {
  const awsService = /\/@pulumi\/aws\/(?!types\/)(\w+)\/index\.d\.ts$/.exec(path)?.[1];
  if (awsService !== undefined && !usedOfAws.has(awsService)) return "export {};";
  const text = readFile(path, encoding);
  // The provider's schema quotes these comments.
  if (path.endsWith("/@pulumi/kubernetes/types/input.d.ts")) return text;
  const isOfProvider = /\/@pulumi\/(aws|cloudflare|kubernetes)\/.*\.d\.ts$/.test(path);
  return isOfProvider ? text?.replace(/^ *\/\*\*[^]*?\*\//gm, "") : text;
};
