import { apiRelease } from "../../components/kubernetes/api-types";
import { type Plan, planStack } from "../plan/plan";
import { counted } from "../plan/report";
import { messageOf, UserError, warnAbout } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { checkedStack, checkStackFiles } from "../plan/stack-checks";
import { lineOf } from "../../stack-file/errors";
import type { Stack } from "../../stack-file/stack";
import type { Settings } from "../../stack-file/values";
import { Kubectl } from "../operate/kubectl";
import { at, type Case, distinct, type Finding, mapsIn, paths, type Rule, textAt } from "./case";
import { ingressRules } from "./ingress";
import { apiServer, loadBalancers } from "./network";
import { placement, processors, storage } from "./nodes";
import { needRules, unansweredPath } from "./operator-needs";
import { istioCni, kindRules, operators, ownNamespace, twice } from "./operators";
import { ignoredSections, meshesIn } from "../plan/classes";
import { examinedCluster, programCase, programFix } from "./program";

export const supported = [apiRelease, "1.37"] as const;
/** The API server's answers, by their paths. */
export type Answers = Record<string, Settings | Error>;

/** All that speaks against a stack in a cluster, each once. A rule that reads a refused answer has no verdict. */
export function findings(given: Case, answers: Answers): Finding[] {
  const all = versionFindings(given.version);
  const others = [ownNamespace, istioCni, placement, processors, storage, loadBalancers, ...ingressRules, apiServer];
  for (const rule of [...twice, ...kindRules(given), ...needRules(given), ...others])
    all.push(...applyRule(rule, given, answers));
  const byContent = new Map(all.map((each) => [JSON.stringify(each), each]));
  return [...byContent.values()];
}

const minorOf = (version: string): number => Number(version.split(".")[1]);

function versionFindings(version: string): Finding[] {
  const [oldest, newest] = supported;
  if (minorOf(version) >= minorOf(oldest) && minorOf(version) <= minorOf(newest)) return [];
  return [{ level: "warning", reason: `the platform supports only Kubernetes ${oldest} to ${newest}` }];
}

function applyRule(rule: Rule, given: Case, answers: Answers): Finding[] {
  const refusals: Finding[] = [];
  const found = rule(given, (path) => {
    const answer = answers[path] ?? {};
    if (!(answer instanceof Error)) return answer;
    refusals.push({ level: "unknown", reason: `can't read ${path}: ${answer.message}` });
    return {};
  });
  return refusals.length > 0 ? refusals : found;
}

/** What a plan puts into the stack's own cluster. A program may export the platform's outputs under any name. */
export function caseOf({ resources, outputs }: Plan, { name, sections, images }: Stack, version: string): Case {
  const own = resources.filter(({ type, provider }) => /^kubernetes:/.test(type) && /^$|::kubernetes$/.test(provider));
  const objects = own.map(({ props, type, urn }) => ({ kind: type.split(":").at(-1), ...props, urn }));
  const { namespace = name, region = "default" } = mapsIn(outputs).find((each) => each.outputsVersion) ?? sections;
  return { sections, images, objects, version, namespace: String(namespace), region: String(region) };
}

/** Reads the cluster that a stack would use. Exit code 1 if something wouldn't work there. */
export async function doctor(name: string, given: string | undefined): Promise<void> {
  const subject = (await programOf(name, given)) ?? (await stackFileOf(name, given));
  const { context } = subject;
  const kubectl = new Kubectl("kubectl", context === undefined ? [] : [`--context=${context}`]);
  const version = textAt(await get(kubectl, "/version"), "gitVersion");
  const plan = await subject.caseAt(version);
  const found = findings(plan, await answersFor(plan, kubectl));
  const place = context === undefined ? "this pod's cluster" : `the context ${context}`;
  console.log(`Stack ${name} in ${place}, Kubernetes ${version}: ${counted(found.length, "finding")}`);
  for (const finding of found) console.log(`\n${describe(finding, subject)}`);
  console.log("\nNot examined: capacity, your rights to write, whether operators run. See docs/guides/clusters.md");
  if (found.some(({ level }) => level === "error")) process.exitCode = 1;
}

/** What is examined: a stack file, or a program with the classes. */
interface Subject {
  context: string | undefined;
  caseAt: (version: string) => Promise<Case>;
  /** @param path of a stack file's key */
  fixOf: (path: string, value: unknown) => string;
}

/** Undefined if the stack's file describes a platform, or its program has no mesh. */
async function programOf(name: string, given: string | undefined): Promise<Subject | undefined> {
  const { stack } = checkStackFiles(projectRoot, name);
  const { services, scope, platform } = stack.sections;
  if ((services ?? scope ?? platform) !== undefined || stack.errors.length > 0) return undefined;
  const plan = await planStack(projectRoot, name);
  const meshes = meshesIn(plan);
  if (meshes.length === 0) return undefined;
  warnAbout(ignoredSections(plan, stack));
  const cluster = examinedCluster(meshes, plan, given);
  return {
    context: await contextOf(given ?? cluster.context),
    caseAt: async (version) => programCase(plan, cluster, version),
    fixOf: (path, value) => programFix(path, value, plan),
  };
}

async function stackFileOf(name: string, given: string | undefined): Promise<Subject> {
  const stack = await checkedStack(projectRoot, name);
  const { sections } = stack;
  if (sections.scope === "global" || at(sections, "cluster.source") === "eks")
    throw new UserError(`stack ${name} uses no existing cluster: it is shared by regions, or creates its own`);
  if (given === undefined && (sections.platform ?? at(sections, "cluster.stack")) !== undefined)
    throw new UserError(`stack ${name} gets its cluster from another stack: name that cluster with --context`);
  return {
    context: await contextOf(given ?? textAt(sections, "cluster.context")),
    caseAt: async (version) => caseOf(await planStack(projectRoot, name), stack, version),
    fixOf: (path, value) => lineOf(stack.located({ path, reason: `set it to ${JSON.stringify(value)}` })),
  };
}

/**
 * Undefined in a pod without a current context, where kubectl uses the ServiceAccount.
 *
 * @param chosen empty for the current one
 */
async function contextOf(chosen: string): Promise<string | undefined> {
  // Pulumi's provider takes the content too. kubectl would quote it, with its credentials.
  if (/[\n{]/.test(process.env.KUBECONFIG ?? "")) throw new UserError("KUBECONFIG must name a file for kubectl");
  if (chosen !== "") return chosen;
  try {
    return (await new Kubectl("kubectl", []).ask(["config", "current-context"])).trim();
  } catch (error) {
    if (process.env.KUBERNETES_SERVICE_HOST && messageOf(error).includes("is not set")) return undefined;
    throw error;
  }
}

async function get(kubectl: Kubectl, path: string): Promise<Settings> {
  return JSON.parse(await kubectl.ask(["get", "--raw", path])) as Settings;
}

/** Asks for all that a rule may read. */
async function answersFor(given: Case, kubectl: Kubectl): Promise<Answers> {
  const ofOperators = Object.values(operators).map(([, api]) => api);
  const ofObjects = given.objects.map((each) => textAt(each, "apiVersion"));
  const apis = distinct([...ofOperators, ...ofObjects]).map((api) => `/apis/${api}`);
  const answers: Answers = {};
  const answerTo = (path: string): Promise<Settings | Error> =>
    get(kubectl, path).catch((error: Error) => (error.message.includes("(NotFound)") ? {} : error));
  for (const path of [...Object.values(paths), ...apis]) answers[path] = await answerTo(path);
  for (let path = unansweredPath(given, answers); path !== undefined; path = unansweredPath(given, answers))
    answers[path] = await answerTo(path);
  return answers;
}

function describe({ level, reason, set = {} }: Finding, { fixOf }: Subject): string {
  const fixes = Object.entries(set).map(([path, value]) => fixOf(path, value));
  return [`${level}: ${reason}`, ...fixes].join("\n  ");
}
