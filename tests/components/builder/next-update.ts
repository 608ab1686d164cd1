import { setImmediate as nextTurn } from "node:timers/promises";
import { runInThisContext } from "node:vm";
import * as pulumi from "@pulumi/pulumi";
import { InvokeResponse } from "@pulumi/pulumi/proto/provider_pb";
import type * as messages from "@pulumi/pulumi/proto/resource_pb";
import { type Plan, planProgram, type PlannedResource } from "../../../cli/plan/plan";
import { structOf } from "../../../cli/plan/quick-mocks";
import { readStackFile } from "../../../cli/plan/stack-file";
import * as classes from "../../../components";
import { MeshComponent } from "../../../components/connected/member";
import { unprefixedError } from "../../../components/shared/run-error";
import { reachedFrom } from "../../../components/shared/reached";
import { rawValueOf } from "../../../components/updates/engine";
import { waitsOf } from "../../../components/updates/waits";
import { platform } from "../../../stacks";
import { projectOf, quietly } from "../../stacks/planned";
import { declare, sectionsOf, type Sketch } from "./front-ends";

export const frontEnds = ["stack file", "program"] as const;
export type FrontEnd = (typeof frontEnds)[number];

type Call<Request, Response> = (request: Request, answer: (error: unknown, response?: Response) => void) => void;
interface Monitor {
  invoke: Call<messages.ResourceInvokeRequest, InvokeResponse>;
  registerResource: Call<messages.RegisterResourceRequest, messages.RegisterResourceResponse>;
  registerResourceOutputs: Call<messages.RegisterResourceOutputsRequest, unknown>;
}

/** A planned update. As the state of the next one, its resources have their inputs as outputs. */
export interface Update extends Plan {
  state: Record<string, object>;
  warnings: string;
  /** By URN, the parent and the dependencies that the state would have. */
  dependencies: ReadonlyMap<string, string[]>;
  /** Names in the stack of all that the resource of this name waits for, directly or not. */
  awaitedBy(name: string): string[];
  named(name: string): PlannedResource | undefined;
}

type Source = (() => unknown) | object;
type Last = Pick<Update, "state" | "outputs">;

/**
 * Plans a program, or a stack file's sections, with the state that an earlier plan would have left.
 *
 * @param isPreview false: it also waits as an update does
 */
export const updateOf = (source: Source, last?: Last, isPreview = true): Promise<Update> =>
  run(source, last, { isPreview, warnings: [], mayBuild: true });

/** A stack of a project with several. */
export interface ProjectStack {
  folder: string;
  stack: string;
  /** The outputs of each stack's last update, by stack name. */
  outputs: Record<string, Record<string, unknown>>;
}

/** Like `updateOf`, for a team's stack, a preview, or the region that they join. */
export const planStackUpdate = (project: ProjectStack, last?: Last): Promise<Update> =>
  run({}, last, { isPreview: false, warnings: [], mayBuild: true, project });

export interface Verdict {
  /** Empty if the rules pass it. */
  refusal: string;
  warnings: string;
}

const passed = "The builder has begun.";

/** A stack file must mark these as secrets. */
const secretKeys = ["omega:edgeClientKey", "omega:acmeCloudflareToken"];

/** What the rules say. The run ends at the builder's first resource, so nothing is planned. */
async function verdictOf(source: Source, last?: Last): Promise<Verdict> {
  const warnings: string[] = [];
  const end = await run(source, last, { isPreview: true, warnings, mayBuild: false }).then(() => passed, String);
  return { refusal: end.includes(passed) ? "" : end, warnings: warnings.join("\n") };
}

/** Like `updateOf`, for a test that needs only the rules' warnings or their refusal. */
export async function checkOf(source: Source, last?: Last): Promise<Pick<Update, "warnings">> {
  const { refusal, warnings } = await verdictOf(source, last);
  if (refusal !== "") throw new Error(refusal);
  return { warnings };
}

async function run(
  source: Source,
  last: Last | undefined,
  options: { isPreview: boolean; warnings: string[]; mayBuild: boolean; project?: ProjectStack },
): Promise<Update> {
  const { isPreview, warnings, mayBuild, project } = options;
  const sections = typeof source === "function" ? {} : source;
  const directory = project?.folder ?? projectOf(sections);
  const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
  const dependencies = new Map<string, string[]>();
  const ofComponents: Record<string, object> = {};
  const created: pulumi.Resource[] = [];
  const program = async () => {
    pulumi.runtime.registerStackTransformation(({ resource }) => {
      if (!mayBuild && !(resource instanceof MeshComponent)) throw unprefixedError(passed, []);
      return void created.push(resource);
    });
    console.warn = (text: string) => warnings.push(text);
    const monitor = pulumi.runtime.getMonitor() as unknown as Monitor;
    const { invoke, registerResource, registerResourceOutputs } = monitor;
    monitor.invoke = (request, answer) => {
      if (request.getTok() !== "pulumi:pulumi:readStackResourceOutputs") return invoke(request, answer);
      const stored = Object.entries(last?.state ?? {}).map(([urn, outputs]) => [urn, { outputs }]);
      answer(null, new InvokeResponse().setReturn(structOf({ outputs: Object.fromEntries(stored) })));
    };
    monitor.registerResource = (request, answer) =>
      registerResource(request, (error, response) => {
        dependencies.set(response?.getUrn() ?? "", [request.getParent(), ...request.getDependenciesList()]);
        answer(error, response);
      });
    monitor.registerResourceOutputs = (request, answer) => {
      ofComponents[request.getUrn()] = request.getOutputs()!.toJavaScript();
      registerResourceOutputs(request, answer);
    };
    return typeof source === "function" ? void (await source()) : platform(directory);
  };
  const outputsOf = (stack: string) => (project === undefined ? last?.outputs : project.outputs[stack]);
  const file =
    project === undefined
      ? { config, secrets: secretKeys.filter((key) => key in config), directory }
      : readStackFile(directory, project.stack);
  const plan = await orRefusal(
    quietly(() => planProgram(program, project?.stack ?? "dev", file, isPreview, outputsOf)),
  );
  const named = (name: string) => plan.resources.find((each) => each.name === name && !each.isComponent);
  const waits = await waitsByUrn(created);
  const awaitedBy = (name: string): string[] => {
    const found = reachedFrom(named(name)!.urn, (urn) => [...(dependencies.get(urn) ?? []), ...(waits.get(urn) ?? [])]);
    return plan.resources.filter(({ urn }) => found.has(urn)).map((each) => each.name);
  };
  const stored = plan.resources.map(({ urn, isComponent, props }) => [
    urn,
    isComponent ? (ofComponents[urn] ?? {}) : props,
  ]);
  return {
    ...plan,
    state: JSON.parse(JSON.stringify(Object.fromEntries(stored))),
    warnings: warnings.join("\n"),
    dependencies,
    awaitedBy,
    named,
  };
}

async function waitsByUrn(resources: readonly pulumi.Resource[]): Promise<Map<string, string[]>> {
  const urnOf = async ({ urn }: pulumi.Resource): Promise<string> => String(await rawValueOf(urn));
  const waits = new Map<string, string[]>();
  for (const resource of resources) waits.set(await urnOf(resource), await Promise.all(waitsOf(resource).map(urnOf)));
  return waits;
}

/** A refusal fails many outputs, and some of them only after the next run has begun. */
const reported = new Set<unknown>();

/** A mesh refuses by failing its outputs, which nothing awaits. Jest's own listener would fail the test for that. */
export async function orRefusal<Result>(work: Promise<Result>): Promise<Result> {
  const host: NodeJS.Process = runInThisContext("process");
  const ofJest = host.listeners("unhandledRejection");
  host.removeAllListeners("unhandledRejection");
  const refusal = new Promise<never>((_, reject) =>
    host.on("unhandledRejection", (error) => {
      if (!reported.has(error)) reject(error);
      reported.add(error);
    }),
  );
  try {
    const result = await Promise.race([work, refusal]);
    await Promise.race([nextTurn(), refusal]);
    return result;
  } finally {
    await nextTurn();
    host.removeAllListeners("unhandledRejection");
    for (const listener of ofJest) host.on("unhandledRejection", listener);
  }
}

const sourceOf = (frontEnd: FrontEnd, sketch: Sketch): Source =>
  frontEnd === "program" ? () => declare(sketch, classes) : sectionsOf(sketch);

export const sketchUpdate = (frontEnd: FrontEnd, sketch: Sketch, last?: Update): Promise<Update> =>
  updateOf(sourceOf(frontEnd, sketch), last);

export const sketchVerdict = (frontEnd: FrontEnd, sketch: Sketch, last?: Update): Promise<Verdict> =>
  verdictOf(sourceOf(frontEnd, sketch), last);

export const sketchCheck = (frontEnd: FrontEnd, sketch: Sketch, last?: Update): ReturnType<typeof checkOf> =>
  checkOf(sourceOf(frontEnd, sketch), last);
