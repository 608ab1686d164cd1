import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import type { PulumiFn } from "@pulumi/pulumi/automation";
import { madeUpImages } from "../../stack-file/images";
import { madeUpSecret, withMadeUpSecrets } from "../../stack-file/secrets";
import { readStack, withImages } from "../../stack-file/stack";
import { Answers, leftOpen, type Unchecked, uncheckedLines } from "./answers";
import { Monitor, type PlannedResource } from "./monitor";
import { loadProgram } from "./program";
import { readProject } from "./project";
import { withQuickMocks } from "./quick-mocks";
import { type Outputs, runProgram } from "./run-program";
import { messageOf, UserError } from "../shared/errors";
import { backendIn, projectRoot, rehearsalFolder } from "../shared/paths";
import { readStackFile, type StackFile } from "./stack-file";
import { storedOutputs } from "./stored-state";

export type { PlannedResource };

export interface Plan extends Outputs {
  resources: PlannedResource[];
  unchecked: Unchecked[];
  /** The same for two programs that register the same, with the same options and outputs. */
  fingerprint(): string;
}

/**
 * Plans a stack's program with mocks, whose answers come from the simulated clouds' tables. It needs no engine, no plug-in and no
 * cluster.
 *
 * @throws UserError if the program refuses its configuration
 */
export function planStack(
  directory: string,
  stack: string,
  areAnswersMadeUp = true,
  file = readStackFile(directory, stack),
): Promise<Plan> {
  // Outputs of other stacks, from their last update in this rehearsal. How its data is divided is no limit for a plan, nor
  // is its cluster.
  const outputsOf = (other: string) => {
    const outputs = storedOutputs({ state: backendIn(rehearsalFolder()) }, other);
    return outputs && { ...outputs, layout: undefined, clusterId: undefined };
  };
  return planProgram(loadProgram(directory), stack, file, true, outputsOf, areAnswersMadeUp);
}

/**
 * @param areAnswersMadeUp false: what only a cloud knows, such as an address, is unknown in the resources' properties, as in a
 *   preview of the engine
 */
export async function planProgram(
  program: PulumiFn,
  stack: string,
  file: StackFile,
  isPreview = true,
  outputsOf: (stack: string) => Record<string, unknown> | undefined = () => undefined,
  areAnswersMadeUp = true,
): Promise<Plan> {
  const { config, secrets, directory = projectRoot } = file;
  const { sections, images } = readStack(directory, stack, file);
  const madeUp = (path: string) => madeUpSecret(path, sections, placeholder);
  const complete = withImages(config, areAnswersMadeUp ? madeUpImages(images) : {});
  const values = Object.entries(withMadeUpSecrets(complete, madeUp)).map(([key, value]) => [key, encode(value)]);
  pulumi.runtime.setAllConfig(Object.fromEntries(values) as Record<string, string>, secrets);

  const isShared = sections.scope === "global";
  const answers = new Answers({ isPreview, areAnswersMadeUp, outputsOf, isShared });
  const monitor = new Monitor(answers, disabledDefaults(config));
  // The monitor's methods take the place of all that would call these.
  const unused = { newResource: () => ({ id: undefined, state: {} }), call: () => ({}) };
  await pulumi.runtime.setMocks(unused, readProject().name, stack, isPreview, "organization");
  Object.assign(pulumi.runtime.getMonitor() ?? {}, monitor.methods());
  const { resources, problems } = monitor;
  const { unchecked } = answers;
  const folder = process.cwd();
  const { outputs, shownOutputs } = await withQuickMocks(() => runProgram(program))
    .catch((error: unknown) => {
      throw new UserError([...problems.sort(), messageOf(error), ...possibleCauses(unchecked)].join("\n"));
    })
    .finally(() => {
      monitor.close();
      process.chdir(folder);
    });
  if (problems.length > 0) throw new UserError(problems.sort().join("\n"));
  return { resources, outputs, shownOutputs, unchecked, fingerprint: () => fingerprintOf(monitor, outputs) };
}

/** The platform's secrets are texts. A program may read its own as numbers or as JSON too. */
const placeholder = (path: string): string => (path.startsWith("omega:") ? "rehearsed" : "1".repeat(32));

/** A program may fail on a result that its provider would have given. */
function possibleCauses(unchecked: Unchecked[]): string[] {
  const lines = uncheckedLines(unchecked, (part) => (part.kind === "function" ? leftOpen(part) : undefined));
  const title = "A plan asks no provider. If the failure comes from one of these, call its form that ends with Output:";
  return lines.length === 0 ? [] : [[title, ...lines].join("\n  ")];
}

/** The order of registrations differs from run to run. */
function fingerprintOf({ requests, resources }: Monitor, outputs: Record<string, unknown>): string {
  const registered = requests.map((request) => JSON.stringify(request.toObject()));
  const planned = resources.map((resource) => JSON.stringify(resource));
  return createHash("sha256")
    .update(JSON.stringify([registered.sort(), planned.sort(), outputs]))
    .digest("hex");
}

/** Packages whose resources all need an explicit provider. */
function disabledDefaults(config: StackFile["config"]): string[] {
  const packages = config["pulumi:disable-default-providers"];
  return Array.isArray(packages) ? packages.map(String) : [];
}

function encode(value: unknown): string {
  // As the engine passes a key without a value.
  if (value === null) return "";
  return typeof value === "string" ? value : JSON.stringify(value);
}
