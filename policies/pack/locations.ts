import { join, relative, resolve, sep } from "node:path";
import { isMap, isScalar, isSeq, LineCounter, parseDocument } from "yaml";
import type { Origin } from "./input";
import { readText } from "./json-file";

export interface Location {
  /** Relative to the working directory, with forward slashes. */
  file: string;
  line: number;
  column?: number;
}

/** A Pulumi project's files, as far as they say where the resources of one stack are declared. */
export interface Project {
  /** `omega:environment` of the stack file. */
  environment?: string;
  locate(urn: string, origins: ReadonlyMap<string, Origin>): Location | undefined;
  /** For formats that need a location for each violation. */
  projectFile: Location;
}

export function readProject(directory: string, stack: string): Project {
  const pathOf = (file: string): string => relative(".", resolve(directory, file)).replaceAll(sep, "/");
  const read = (name: string): StackFile => readStackFile(pathOf(join(".", `Pulumi.${name}.yaml`)));
  const chain = new Map([[stack, read(stack)]]);
  for (const { inherits } of chain.values()) {
    if (inherits !== undefined && !chain.has(inherits)) chain.set(inherits, read(inherits));
  }
  const files = [...chain.values()];
  const places = new Map([...files].reverse().flatMap((file) => [...file.places]));
  return {
    environment: files.find((file) => file.environment !== undefined)?.environment,
    projectFile: { file: pathOf("Pulumi.yaml"), line: 1 },
    locate: (urn, origins) => {
      const chain = ancestorsOf(urn, origins);
      const declared = placeKeys(chain).map((key) => places.get(key));
      const calls = chain.flatMap((each) => origins.get(each)?.positions ?? []).map(ownPosition);
      const call = calls.find((position) => position !== undefined);
      return declared.find((place) => place !== undefined) ?? (call && { ...call, file: pathOf(call.file) });
    },
  };
}

/** The resource and its parents, without the stack. */
function ancestorsOf(urn: string, origins: ReadonlyMap<string, Origin>): string[] {
  const chain = new Set([urn]);
  for (const each of chain) chain.add(origins.get(each)?.parent ?? urn);
  return [...chain].filter((each) => !each.includes("::pulumi:pulumi:Stack::"));
}

/** A position in the project's own code, not in a dependency. */
function ownPosition(position: string): Location | undefined {
  const [, path, line, column] = /^project:\/\/\/([^#]+)#([1-9]\d*)(?:,([1-9]\d*))?$/.exec(position) ?? [];
  if (path === undefined || /(^|\/)(node_modules|site-packages|pkg\/mod|node:\w+)\//.test(path)) return undefined;
  const file = path.replace(/(%[\dA-F]{2})+/gi, (bytes) => Buffer.from(bytes.replaceAll("%", ""), "hex").toString());
  return { file, line: Number(line), column: column === undefined ? undefined : Number(column) };
}

/** The sections of the stack file from which the platform's components come, by a word in their type. */
const sectionsByType: [type: RegExp, section: string][] = [
  [/Gateway/, "gateway"],
  [/EventArchive/, "eventArchive"],
  [/SchemaRegistry/, "schemaRegistry"],
  [/Event/, "events"],
  [/Edge|Asset|RetryQueue/, "edge"],
  [/Database/, "database"],
  [/Cache/, "cache"],
  [/Chaos/, "chaos"],
  [/Tenant/, "tenants"],
  [/Observability/, "observability"],
  [/Operators|ServiceMesh/, "operators"],
  [/Cluster|Nodes/, "cluster"],
  [/Network/, "regions"],
  [/Backup|Trail|Account|Budget|Keys/, "foundation"],
];

/** Keys of the places that may declare a resource, the most exact first. */
function placeKeys(chain: readonly string[]): string[] {
  const [, , type = "", name = ""] = chain.at(-1)?.split("::") ?? [];
  if (!type.startsWith("omega:")) return [];
  const sections = sectionsByType.filter(([pattern]) => pattern.test(type)).map(([, section]) => section);
  return [...(/AgenticService|ServiceJob/.test(type) ? [`workload ${name}`, "services"] : sections), anySection];
}

const anySection = "*";

interface StackFile {
  /** Lines of the platform's sections and of each service and job. */
  places: Map<string, Location>;
  inherits?: string;
  environment?: string;
}

function readStackFile(file: string): StackFile {
  const places = new Map<string, Location>();
  const lineCounter = new LineCounter();
  const config = parseDocument(textOrNothing(file), { lineCounter }).get("config");
  if (!isMap(config)) return { places };
  const add = (key: string, offset = 0): unknown => places.set(key, { file, line: lineCounter.linePos(offset).line });
  for (const { key, value } of config.items) {
    if (!isScalar(key) || !String(key.value).startsWith("omega:")) continue;
    const section = String(key.value).slice("omega:".length);
    if (places.size === 0) add(anySection, key.range?.[0]);
    add(section, key.range?.[0]);
    const workloads = isSeq(value) && ["services", "jobs"].includes(section) ? value.items.filter(isMap) : [];
    for (const workload of workloads) add(`workload ${String(workload.get("name"))}`, workload.range?.[0]);
  }
  const [inherits, environment] = ["omega:inherits", "omega:environment"].map((key) => {
    const value = config.get(key);
    return typeof value === "string" ? value : undefined;
  });
  return { places, inherits, environment };
}

/** A stack needs no file, and an export can be checked far from its project. */
function textOrNothing(file: string): string {
  try {
    return readText(file);
  } catch {
    return "";
  }
}
