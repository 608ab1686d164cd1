import type {
  PolicyPackConfig,
  PolicyResource,
  ReportViolation,
  ResourceValidationPolicy,
  StackValidationPolicy,
} from "@pulumi/policy";
import { AnalyzerService } from "@pulumi/pulumi/proto/analyzer_grpc_pb";
import { Charts } from "./helm";
import { directoriesOfProject } from "./helm/directories";
import type { Level, PackConfig, Settings } from "./pack/config";
import { configIn, setLevels, unsetLevels } from "./pack/engine-levels";
import { exemptCollector, staleBaselineWarnings } from "./pack/exemptions";
import { assertLevels, levelOf, packSettingsIn, uncheckedTypesName } from "./pack/levels";
import { advisoryUntil, isDropped, isEnforced, packName, packSettings } from "./pack/pack-settings";
import { type Policy, type ResourceUnderTest, stackOf, type Violation, withoutRepeats } from "./pack/policy";
import { nameOf, withGivenNames } from "./pack/preview-names";
import {
  describeProduction,
  type Environments,
  inProduction,
  type Production,
  productionOf,
  type Runner,
  withEnvironmentsOf,
} from "./pack/production";
import { withoutProxy } from "./pack/properties";
import { announcePack, demandsOf } from "./pack/running-packs";
import { joinedByCause, repeatsReplicas } from "./pack/shared-causes";
import { describeUnchecked, describeUnreadTypes, uncheckedIn } from "./pack/unchecked";
import { describeWorkloads, workloadRows } from "./pack/workload-table";
import { printable } from "./resources/values";
import { policies, sumUp, unreadTypes, type WorkloadRow } from "./rules";

/** The engine starts one process for each run, and configures it once. */
let config: PackConfig = {};
let pack = packSettingsIn(config);
let charts = new Charts(pack, directoriesOfProject);
/** By stack. */
const environments = new Map<string, Environments>();
let { onExempt, all: unreported } = exemptCollector(pack);
/** For the summary. */
const reported = new Map<string, Violation>();
/** What the rules for single resources have refused. */
const refused: Violation[] = [];
/** Names of the policies whose rule for the stack has run. */
const enabled = new Set<string>();
const configuredEnvironment = readEnvironment();

const productionIn = (stack: string): Production =>
  productionOf(stack, configuredEnvironment, pack, environments.get(stack));

function readEnvironment(): string | undefined {
  const value: unknown = Reflect.get(Object(JSON.parse(process.env.PULUMI_CONFIG || "{}")), "omega:environment");
  return typeof value === "string" ? value : undefined;
}

/** Converts a policy for CrossGuard. If it has both kinds of rules, CrossGuard calls both. */
export function crossGuard(policy: Policy): ResourceValidationPolicy | StackValidationPolicy {
  const { metadata, settings, resource, stack, table } = policy;
  // The SDK copies the settings for each resource, and each copy would be validated again.
  const runners = new Map<string, Runner>();
  const runnerFor = (stacks: readonly string[], given: () => object): Runner => {
    const productions = stacks.map(productionIn);
    const key = productions.map((each) => `${each.stack} ${each.isProduction} ${each.overruled}`).join();
    const runner = runners.get(key) ?? inProduction(policy, given(), productions, pack);
    runners.set(key, runner);
    return runner;
  };
  // Both rules may find the same violation, which the engine would print twice.
  const ofResources = new Set<string>();
  const keyOf = ({ urn, message, since }: Violation): string => `${urn} ${since} ${message}`;
  return {
    name: metadata.name,
    description: metadata.description,
    enforcementLevel: metadata.level ?? "mandatory",
    severity: metadata.severity,
    tags: [metadata.principle, metadata.family],
    remediationSteps: metadata.fix,
    url: metadata.url,
    configSchema: { properties: withoutDefaultStacks(settings) },
    ...(resource && {
      validateResource: (args, report) => {
        const subject = toInputs(args);
        const run = runnerFor([stackOf(subject)], () => args.getConfig());
        const subjects = charts.subjectsOf(subject);
        const found = run((given) => subjects.flatMap((each) => resource(each, given, new Date(), onExempt, pack)));
        for (const violation of found) ofResources.add(keyOf(violation));
        const fresh = found.filter((violation) => !repeatsReplicas(violation, refused));
        if (fresh.length > 0 && levelOf(config, metadata) === "mandatory") {
          refused.push(...fresh.filter(({ since }) => isEnforced(since, pack)));
        }
        reportAll(fresh, report);
      },
    }),
    ...(stack && {
      validateStack: (args, report) => {
        const subjects = toStack(args.resources);
        const run = runnerFor([...new Set(subjects.map(stackOf))], () => args.getConfig());
        const found = run((given) => stack(subjects, given, new Date(), onExempt, pack));
        const others = (): Violation[] =>
          levelOf(config, metadata) === "mandatory"
            ? []
            : [...reported.values(), ...Object.values(unreported()).flat()];
        const fresh = withoutRepeats(found, metadata, others).filter((violation) => !ofResources.has(keyOf(violation)));
        reportAll(fresh, report);
        ofResources.clear();
        enabled.add(metadata.name);
      },
    }),
    ...(table && {
      validateStack: (args, report) => {
        const resources = toStack(args.resources);
        const found = table({ rows: rowsOf(resources), resources }, args.getConfig(), new Date(), onExempt);
        reportAll(found, report);
      },
    }),
  };
}

/** The table of workloads, by the violations of the policies that have run. */
function rowsOf(stack: readonly ResourceUnderTest[]): WorkloadRow[] {
  const productions = [...new Set(stack.map(stackOf))].map(productionIn);
  return workloadRows(stack, { config, productions, enabled, violations: [...reported.values()], ...unreported() });
}

/** The engine would fill in the default, which then looks as if the user had set it. */
function withoutDefaultStacks(settings: Settings): Settings {
  const { stacks } = settings;
  if (stacks?.type !== "array") return settings;
  // The SDK can't send a key whose value is undefined.
  const { default: _, ...optional } = stacks;
  return { ...settings, stacks: optional };
}

export const uncheckedTypesPolicy: StackValidationPolicy = {
  name: uncheckedTypesName,
  description: "Reports the types of resources that no policy checks.",
  enforcementLevel: "advisory",
  severity: "low",
  validateStack: ({ resources }, report) => {
    const subjects = resources.map(toResourceUnderTest);
    const lines = describeUnreadTypes(uncheckedIn(subjects, unreadTypes(subjects)), printable);
    // The CLI's `policy analyze` crashes on a violation without a resource, so this one belongs to the stack.
    const [owner] = [...resources.filter(({ type }) => type === "pulumi:pulumi:Stack"), ...resources];
    for (const line of lines) report(line, owner?.urn);
  },
};

/** The engine accepts settings only under the name of a policy. This one finds no violations: the engine shows what it prints. */
export const packPolicy: StackValidationPolicy = {
  name: packName,
  description: "Has the settings of the whole pack, and says what wasn't checked.",
  enforcementLevel: "advisory",
  severity: "low",
  configSchema: { properties: packSettings },
  validateStack: ({ resources }) => {
    const outputs = toStack(resources);
    const subjects = outputs.map(inputsOf);
    const [first] = subjects;
    if (first === undefined) return;
    const name = stackOf(first);
    const violations = [...reported.values()];
    const notes = [
      ...describeWorkloads(rowsOf(outputs)),
      ...sumUp(subjects, { verdicts: violations, ...unreported() }, config, {
        outputs,
        environment: configuredEnvironment,
      }),
      describeProduction(productionIn(name), printable),
      ...staleBaselineWarnings(config, name).map((warning) => `Warning: ${warning}`),
      ...describeUnchecked(uncheckedIn(subjects, unreadTypes(subjects)), printable),
    ];
    console.log(notes.map((note) => `omega-policies: ${note}`).join("\n"));
  },
};

/**
 * Reads the settings of the whole pack, and makes unknown names in `--policy-pack-config` an error. The SDK gives each policy only its own part, so a misspelt name would have no
 * effect. This reads the engine's request before the SDK does, and throws as the SDK itself would.
 *
 * @returns the initial configuration of the pack
 */
export function readConfiguration(): PolicyPackConfig | undefined {
  const { configure } = AnalyzerService;
  if (typeof configure?.requestDeserialize !== "function") {
    console.error(`omega-policies: with this version of Pulumi's SDK the settings under "${packName}" aren't read.`);
    return undefined;
  }
  const { requestDeserialize } = configure;
  configure.requestDeserialize = (bytes) => {
    const request = requestDeserialize(bytes);
    const sent = request.getPolicyconfigMap();
    request.getPolicyconfigMap = () => {
      configureWith(configIn(sent, policies));
      setLevels(sent, config, policies);
      return sent;
    };
    return request;
  };
  return unsetLevels(policies);
}

function configureWith(given: PackConfig): void {
  assertLevels(given, policies);
  const groups = Object.keys(given).filter((name) => name.includes(":"));
  if (groups.length > 0) {
    throw new Error(
      `${groups.join(", ")}: the Pulumi CLI doesn't support groups of policies; expand them with omega-policies config`,
    );
  }
  config = given;
  pack = packSettingsIn(config);
  charts = new Charts(pack, directoriesOfProject);
  ({ onExempt, all: unreported } = exemptCollector(pack));
  announcePack(demandsOf(config, policies));
}

type Delivered = Pick<PolicyResource, "type" | "name" | "urn" | "props" | "opts" | "provider">;

/** By URN. The engine sends the inputs of each resource before the whole stack. */
const inputs = new Map<string, ResourceUnderTest>();
/** Names of Kubernetes objects in their inputs, by URN. */
const givenNames = new Map<string, string>();
const known = new WeakMap<object, ResourceUnderTest>();
let latest: { subjects: ResourceUnderTest[]; stack: readonly ResourceUnderTest[] } = { subjects: [], stack: [] };

/** The same object for each policy, because the rules keep what they have made of it. */
function toResourceUnderTest({ type, name, urn, props, opts, provider }: Delivered): ResourceUnderTest {
  const properties = withoutProxy(props);
  const before = known.get(properties);
  if (before?.isProtected === opts.protect) return before;
  // The SDK's proxy would throw for a value that isn't known yet.
  const version: unknown = provider && withoutProxy(provider.props).version;
  const subject = {
    type,
    name,
    urn,
    props: properties,
    isProtected: opts.protect,
    ignoreChanges: opts.ignoreChanges,
    parent: opts.parent || undefined,
    provider: provider?.urn,
    providerVersion: typeof version === "string" ? version : undefined,
  };
  known.set(properties, subject);
  return subject;
}

function toInputs(delivered: Delivered): ResourceUnderTest {
  const subject = toResourceUnderTest(delivered);
  if (inputs.get(subject.urn) === subject) return subject;
  inputs.set(subject.urn, subject);
  environments.set(stackOf(subject), withEnvironmentsOf(subject, environments.get(stackOf(subject))));
  const name = nameOf(subject);
  if (name !== undefined) givenNames.set(subject.urn, name);
  return subject;
}

const inputsOf = (subject: ResourceUnderTest): ResourceUnderTest => subject.declared ?? subject;

/** The same list for each policy, with the objects of charts. */
function toStack(resources: readonly PolicyResource[]): readonly ResourceUnderTest[] {
  const subjects = resources.map(toResourceUnderTest);
  const isLatest =
    subjects.length === latest.subjects.length && subjects.every((each, index) => each === latest.subjects[index]);
  if (!isLatest) {
    const stack = withGivenNames(subjects, givenNames).map((each, index) => {
      // The engine sends these only with the whole stack.
      const whole = resources[index];
      const further = {
        propertyDependencies: sourcesOf(whole),
        provider: whole?.provider?.urn,
        parent: whole?.parent?.urn,
      };
      const declared = inputs.get(each.urn);
      return { ...each, ...further, declared: declared && { ...declared, ...further } };
    });
    latest = { subjects, stack: charts.addTo({ inputs: stack.map(inputsOf), outputs: stack }).outputs };
  }
  return latest.stack;
}

function sourcesOf(resource: PolicyResource | undefined): Record<string, string[]> {
  const properties = Object.entries(resource?.propertyDependencies ?? {});
  return Object.fromEntries(properties.map(([property, sources]) => [property, sources.map(({ urn }) => urn)]));
}

function reportAll(violations: readonly Violation[], report: ReportViolation): void {
  const current = violations.filter((violation) => !isDropped(violation, pack));
  for (const violation of joinedByCause(current, pack)) {
    const { message, urn, since } = violation;
    reported.set(`${urn} ${message}`, violation);
    const owner = violation.release?.urn ?? urn;
    if (since !== undefined && !isEnforced(since, pack)) {
      reportAs(report, { message: `${message} ${advisoryUntil(since)}`, urn: owner, enforcementLevel: "advisory" });
    } else if (pack.preset === "recommended") reportAs(report, { message: withoutHeading(violation), urn: owner });
    else report(message, owner);
  }
}

/** The engine's own heading names the policy and the resource. For an object of a chart it names only the release. */
function withoutHeading({ message, policy, resource, type, release }: Violation): string {
  const text = message.replace(`${policy}: ${resource} (${type}) `, "");
  return release === undefined ? text : `${resource} ${text}`;
}

/** Reports without the policy's description, and at any level. The SDK accepts this form, although its types leave it out. */
function reportAs(
  report: ReportViolation,
  violation: { message: string; urn: string; enforcementLevel?: Level },
): void {
  Reflect.apply(report, undefined, [violation]);
}
