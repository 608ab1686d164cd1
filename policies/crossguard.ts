import type { PolicyResource, ReportViolation, ResourceValidationPolicy, StackValidationPolicy } from "@pulumi/policy";
import { AnalyzerService } from "@pulumi/pulumi/proto/analyzer_grpc_pb";
import { policies, unreadTypes } from "./rules";
import { assertLevels, uncheckedTypesName } from "./pack/levels";
import { isEnforced, packName, packSettings, parsePackSettings } from "./pack/pack-settings";
import type { Policy, ResourceUnderTest, Violation } from "./pack/policy";
import { nameOf, withGivenNames } from "./pack/preview-names";
import { withoutProxy } from "./pack/properties";

/** Converts a policy for CrossGuard. If it has both kinds of rules, CrossGuard calls both. */
export function crossGuard({
  metadata,
  settings,
  resource,
  stack,
}: Policy): ResourceValidationPolicy | StackValidationPolicy {
  return {
    name: metadata.name,
    description: metadata.description,
    enforcementLevel: metadata.level ?? "mandatory",
    severity: metadata.severity,
    tags: [metadata.principle, metadata.family],
    remediationSteps: metadata.fix,
    url: metadata.url,
    configSchema: { properties: settings },
    ...(resource && {
      validateResource: (args, report) => {
        const subject = toResourceUnderTest(args);
        const name = nameOf(subject);
        if (name !== undefined) givenNames.set(subject.urn, name);
        resource(subject, args.getConfig(), new Date()).forEach(reportTo(report));
      },
    }),
    ...(stack && {
      validateStack: (args, report) => {
        stack(toStack(args.resources), args.getConfig(), new Date()).forEach(reportTo(report));
      },
    }),
  };
}

export const uncheckedTypesPolicy: StackValidationPolicy = {
  name: uncheckedTypesName,
  description: "Reports the types of resources that no policy checks.",
  enforcementLevel: "advisory",
  severity: "low",
  validateStack: ({ resources }, report) => {
    const types = unreadTypes(resources.map(toResourceUnderTest));
    // The CLI's `policy analyze` crashes on a violation without a resource, so this one belongs to the stack.
    const [owner] = [...resources.filter(({ type }) => type === "pulumi:pulumi:Stack"), ...resources];
    if (types.length > 0) report(`No policy looks at ${types.join(", ")}.`, owner?.urn);
  },
};

/** The engine accepts settings only under the name of a policy. */
export const packPolicy: StackValidationPolicy = {
  name: packName,
  description: "Has the settings that apply to all policies.",
  enforcementLevel: "advisory",
  severity: "low",
  configSchema: { properties: packSettings },
  validateStack: () => {},
};

let pack = parsePackSettings({});

/**
 * Reads the settings of the whole pack, and makes unknown names in `--policy-pack-config` an error. The SDK gives each policy only its own part, so a misspelt name would have no
 * effect. This reads the engine's request before the SDK does, and throws as the SDK itself would.
 */
export function readConfiguration(): void {
  const { configure } = AnalyzerService;
  const { requestDeserialize } = configure;
  configure.requestDeserialize = (bytes) => {
    const request = requestDeserialize(bytes);
    const names = [...request.getPolicyconfigMap().keys()];
    const given = request.getPolicyconfigMap().get(packName)?.getProperties()?.toJavaScript() ?? {};
    request.getPolicyconfigMap = new Proxy(request.getPolicyconfigMap, {
      apply: (method, target, argv) => {
        assertLevels(Object.fromEntries(names.map((name) => [name, {}])), policies);
        pack = parsePackSettings(given);
        const groups = names.filter((name) => name.includes(":"));
        if (groups.length === 0) return Reflect.apply(method, target, argv);
        throw new Error(
          `${groups.join(", ")}: the Pulumi CLI doesn't support groups of policies; expand them with omega-policies config`,
        );
      },
    });
    return request;
  };
}

type Delivered = Pick<PolicyResource, "type" | "name" | "urn" | "props" | "opts">;

/** Names of Kubernetes objects in their inputs, by URN. The engine sends the inputs of each resource before the whole stack. */
const givenNames = new Map<string, string>();
const known = new WeakMap<object, ResourceUnderTest>();
let latest: { subjects: ResourceUnderTest[]; stack: readonly ResourceUnderTest[] } = { subjects: [], stack: [] };

/** The same object for each policy, because the rules keep what they have made of it. */
function toResourceUnderTest({ type, name, urn, props, opts }: Delivered): ResourceUnderTest {
  const properties = withoutProxy(props);
  const before = known.get(properties);
  if (before?.isProtected === opts.protect) return before;
  const subject = { type, name, urn, props: properties, isProtected: opts.protect };
  known.set(properties, subject);
  return subject;
}

/** The same list for each policy. */
function toStack(resources: readonly Delivered[]): readonly ResourceUnderTest[] {
  const subjects = resources.map(toResourceUnderTest);
  const isLatest =
    subjects.length === latest.subjects.length && subjects.every((each, index) => each === latest.subjects[index]);
  if (!isLatest) latest = { subjects, stack: withGivenNames(subjects, givenNames) };
  return latest.stack;
}

function reportTo(report: ReportViolation): (violation: Violation) => void {
  return ({ message, urn, since }) => {
    if (isEnforced(since, pack)) report(message, urn);
    else advise(report, `${message} This check is advisory until ${packName}.enforceVersion is ${since}.`, urn);
  };
}

/** Reports an advisory violation whatever the policy's level. The SDK accepts this form, although its types leave it out. */
function advise(report: ReportViolation, message: string, urn: string | undefined): void {
  Reflect.apply(report, undefined, [{ message, urn, enforcementLevel: "advisory" }]);
}
