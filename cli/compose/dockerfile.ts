/** What a service's local Dockerfile says about its image. */
import { resolve } from "node:path";
import { type Item, pathOf, readText } from "./item";
import type { Service } from "./project";

export interface Stage {
  /** The image that it is built on, through all its stages. */
  base: string;
  user: string | undefined;
  ports: number[];
  variables: Map<string, string>;
}

/** The service's own `build`, or that of another service with the same image. */
export function findBuild(service: Item, services: Service[]): Item | undefined {
  const image = service.get("image").text;
  const alike = image ? services.map(({ item }) => item).filter((other) => other.get("image").text === image) : [];
  return [service, ...alike].map((each) => each.get("build")).find(({ isSet }) => isSet);
}

export const dockerfilePath = (build: Item): string =>
  resolve(pathOf(build.get("context")), build.get("dockerfile").text ?? "Dockerfile");

/** The stage that a build ends with. Undefined without a readable Dockerfile. */
export function builtStage(build: Item): Stage | undefined {
  const given = new Map(build.get("args").entries.map(([name, { text }]) => [name, text]));
  const beforeStages = emptyStage("");
  const named = new Map<string, Stage>();
  let stage = beforeStages;
  for (const [keyword = "", ...written] of instructionsIn(readText(dockerfilePath(build)) ?? "")) {
    const instruction = keyword.toUpperCase();
    const { variables } = instruction === "FROM" ? beforeStages : stage;
    const words = written.filter((word) => !word.startsWith("--")).map((word) => expanded(word, variables));
    if (instruction === "FROM") {
      const [base = "", , name] = words;
      stage = structuredClone(named.get(base.toLowerCase())) ?? emptyStage(base);
      if (name !== undefined) named.set(name.toLowerCase(), stage);
    } else if (instruction === "ARG") {
      for (const [name = "", value] of words.map((word) => word.split("="))) {
        variables.set(name, given.get(name) ?? value ?? beforeStages.variables.get(name) ?? "");
      }
    } else {
      apply(instruction, words, stage);
    }
  }
  if (stage === beforeStages) return undefined;
  return named.get(build.get("target").text?.toLowerCase() ?? "") ?? stage;
}

const emptyStage = (base: string): Stage => ({ base, user: undefined, ports: [], variables: new Map() });

function apply(instruction: string, words: string[], stage: Stage): void {
  if (instruction === "USER") stage.user = words[0];
  if (instruction === "EXPOSE") {
    stage.ports.push(...words.filter((word) => /^\d+(\/tcp)?$/i.test(word)).map((word) => parseInt(word, 10)));
  }
  if (instruction === "ENV") {
    const pairs = words[0]?.includes("=") ? words.map((word) => word.split("=")) : [words];
    for (const [name = "", value = ""] of pairs) stage.variables.set(name, value);
  }
}

const comment = /^[ \t]*#.*\n/gm;
const continuation = /\\[ \t]*\n/g;
const hereDocument = /<<-?["']?(\w+)\b[^]*?\n\t*\1$/gm;

/** The words of each instruction. */
function instructionsIn(text: string): string[][] {
  const lines = text.replace(comment, "").replace(hereDocument, "").replace(continuation, " ").split("\n");
  return lines.map((line) => line.replace(/["']/g, "").trim().split(/\s+/));
}

/** No image, user or port is longer, and variables that double each other stay small. */
const longestWord = 500;

function expanded(word: string, variables: ReadonlyMap<string, string>): string {
  const valueOf = (_: string, name: string, fallback = ""): string => variables.get(name) || fallback;
  return word
    .slice(0, longestWord)
    .replace(/\$\{?(\w+)(?::-([^}]*))?\}?/g, valueOf)
    .slice(0, longestWord);
}
