import type { Severity } from "@pulumi/policy";
import type { Excuse } from "../resources/chart-excuses";
import { providerOf, withinClusters } from "../resources/clusters";
import { isPlatformRelease } from "../resources/platform-charts";
import { withDataWarning } from "../resources/replacements";
import {
  type ChartOrigin,
  type Finding,
  type ForeignChart,
  isLater,
  later,
  type Resource,
  type Version,
} from "../resources/resource";
import { append, isRecord, matchesPattern, toValue, unknown } from "../resources/values";
import { isReadForWorkloads } from "../workload-kinds";
import { chartsSince, fixFor, markingCharts } from "./chart-findings";
import type { WorkloadRow } from "../workload-kinds/kind";
import {
  assertConfig,
  defaultsOf,
  type Exemption,
  exemptionsSetting,
  type Level,
  type Schema,
  type Settings,
} from "./config";
import { fingerprintOf, isSameViolation } from "./fingerprint";
import { markingNewTypes } from "./new-types";
import type { PackSettings } from "./pack-settings";
import { isInEachPreset } from "./presets";
import type { Principle } from "./principles";

export type { Finding, Resource };

/** Groups of policies whose level can be set together. */
export const families = ["workloads", "traffic", "data", "edge", "tenants", "aws"] as const;

/** The texts and the classification of a policy. */
export interface Metadata {
  readonly name: string;
  readonly family: (typeof families)[number];
  /** The default level, if it isn't mandatory. */
  readonly level?: Level;
  /** The version that added the policy. It is advisory until the setting `enforceVersion` reaches that version. */
  readonly since?: Version;
  /** A policy that reports some of the same properties. While this one is advisory, it leaves those out. */
  readonly yieldsTo?: string;
  readonly principle: Principle;
  readonly severity: Severity;
  /** What the policy requires, in one sentence. */
  readonly description: string;
  /** What the policy protects from, without "Protects from". */
  readonly protects: string;
  readonly fix: string;
  readonly url: string;
}

/** A resource from the engine, an exported state or a mocked program. */
export interface ResourceUnderTest {
  type: string;
  name: string;
  urn: string;
  props: Record<string, unknown>;
  /** Whether the option `protect` is on. Leave it out if you don't know. */
  isProtected?: boolean;
  /** The same resource with its inputs, if `props` are its outputs. */
  declared?: ResourceUnderTest;
  /** Paths in the option `ignoreChanges`. */
  ignoreChanges?: readonly string[];
  /** For each property the URNs of the resources that its value comes from. */
  propertyDependencies?: Record<string, readonly string[] | null>;
  /** Its parent, or that one's URN. A chart or another component whose children are known has no row of its own. */
  parent?: string | { urn: string };
  /** The version of its provider's plug-in. Leave it out if you don't know. */
  providerVersion?: string;
  /** Whether all that it creates is among the resources, e.g. the rendered objects of a Helm release. */
  isOpened?: boolean;
  /** Why what it creates isn't among the resources, in a few words for its row. */
  whyUnopened?: string;
  /** What lets the pack see what it creates. */
  howToOpen?: string;
  /** Only the objects of a rendered chart have it. */
  release?: ChartOrigin;
  /** Only the objects of somebody else's chart have it. */
  foreignChart?: ForeignChart;
}

/** Marks findings of a check that this version added. */
export const addedIn = (since: Version, findings: readonly Finding[]): Finding[] =>
  findings.map((finding) => ({ ...finding, since: later(finding.since, since) }));

export interface Violation {
  policy: string;
  resource: string;
  type: string;
  urn: string;
  path: string;
  /** Names the policy, the resource, the path, the reason and the fix. */
  message: string;
  fix: string;
  /** Identifies what is wrong with the resource, whatever its position in lists. */
  fingerprint: string;
  /** The version that added the check, if it wasn't the first. */
  since?: Version;
  /** The version that dropped the check. */
  until?: Version;
  /** Whether the preset `recommended` leaves it out, although it runs its policy. */
  isDetail?: boolean;
  /** The violations that this one sums up. Exemptions name their paths and fingerprints. */
  parts?: Violation[];
  /** The same for all violations of a policy that one action ends. */
  cause?: string;
  /** For an object of a chart. The stack has only its release. */
  release?: ChartOrigin;
}

export const partsOf = (violation: Violation): Violation[] => violation.parts ?? [violation];

/** Gets each violation that isn't reported, with the exemption that covers it or with its chart's excuse. */
export type OnExempt = (violation: Violation, why: Exemption | Excuse) => void;

/** A policy as its file defines it. `C` is the type of its settings. */
export interface PolicyDefinition<C> extends Metadata {
  settings: Record<keyof C & string, Schema>;
  /** Checks each resource before it is created. */
  resource?: (resource: Resource, config: C) => Finding[];
  /** Checks all resources of a stack together, at the end. */
  stack?: (resources: Resource[], config: C) => Finding[];
  /** Checks each row of the table of workloads, which the other rules have decided. */
  row?: (row: WorkloadRow, workload: Resource, config: C) => Finding[];
  /** Says why the user of a chart can't put a finding right. */
  excuse?: (finding: Finding) => Excuse | undefined;
}

/** A policy without the type of its settings, so that all fit into one list. */
export interface Policy {
  metadata: Metadata;
  settings: Settings;
  /** Throws if the configuration is invalid. */
  validate: (config: object) => void;
  resource?: Rule<ResourceUnderTest>;
  stack?: Rule<readonly ResourceUnderTest[]>;
  table?: Rule<Table>;
}

type Rule<Subject> = (
  subject: Subject,
  config: object,
  today: Date,
  onExempt?: OnExempt,
  pack?: PackSettings,
) => Violation[];

/** The table of workloads, with the resources that it was made from. */
export interface Table {
  rows: readonly WorkloadRow[];
  resources: readonly ResourceUnderTest[];
}

export function definePolicy<C>(definition: PolicyDefinition<C>): Policy {
  const { settings: own, resource, stack, row, excuse, ...metadata } = definition;
  const withoutExcused = (findings: Finding[], onExempt?: OnExempt, pack?: PackSettings): Finding[] =>
    findings.filter((finding) => {
      // An excuse is a guess, and lets no broken promise pass. Only the platform's own charts are known.
      const breaksPromise = pack !== undefined && isInEachPreset(metadata.name, pack) && !finding.isDetail;
      if (breaksPromise && !isPlatformRelease(finding.resource.release)) return true;
      const reason = excuse?.(finding);
      if (reason !== undefined) onExempt?.(violationOf(metadata, finding), reason);
      return reason === undefined;
    });
  const settings: Settings = { ...own, exemptions: exemptionsSetting };
  // The same configuration is used for all resources.
  const parsed = new WeakMap<object, C & { exemptions: Exemption[] }>();
  const parse = (given: object): C & { exemptions: Exemption[] } => {
    const before = parsed.get(given);
    if (before !== undefined) return before;
    const config: unknown = { ...defaultsOf(settings), ...given };
    assertConfig<C & { exemptions: Exemption[] }>(metadata.name, settings, config);
    parsed.set(given, config);
    return config;
  };
  return {
    metadata,
    settings,
    validate: parse,
    ...(resource && {
      resource: (subject, given, today, onExempt, pack) => {
        const config = parse(given);
        const subjects = isSupported(subject) ? [toResource(subject)] : [];
        const findings = markingNewTypes(subjects, (one) => one.flatMap((each) => resource(each, config)));
        return toViolations(metadata, withoutExcused(findings, onExempt, pack), config.exemptions, today, onExempt);
      },
    }),
    ...(stack && {
      stack: (subjects, given, today, onExempt, pack) => {
        const config = parse(given);
        const rule = (resources: Resource[]): Finding[] => markingNewTypes(resources, (all) => stack(all, config));
        const findings = markingCharts(toResources(subjects), (all) => withinClusters(all, rule));
        return toViolations(metadata, withoutExcused(findings, onExempt, pack), config.exemptions, today, onExempt);
      },
    }),
    ...(row && {
      table: ({ rows, resources }, given, today, onExempt) => {
        const config = parse(given);
        const byUrn = new Map(resources.map((each) => [each.urn, each]));
        const findings = rows.flatMap((each) => {
          const workload = byUrn.get(each.urn);
          return workload === undefined ? [] : row(each, toResource(workload), config);
        });
        return toViolations(metadata, findings, config.exemptions, today, onExempt);
      },
    }),
  };
}

/** Whether rules can check the resource. They know Kubernetes, AWS and Cloudflare, the AWS provider itself, and clusters and workloads in other clouds. */
export function isSupported(resource: ResourceUnderTest): boolean {
  return (
    /^((kubernetes|aws|awsx|cloudflare):|pulumi:providers:aws$|gcp:container\/cluster:Cluster$)/.test(resource.type) ||
    isReadForWorkloads(resource)
  );
}

/** Caches, because every policy checks the same resources. Nobody may change a list that was checked. */
const converted = new WeakMap<ResourceUnderTest, Resource>();
const convertedLists = new WeakMap<readonly ResourceUnderTest[], Resource[]>();

export function toResources(subjects: readonly ResourceUnderTest[]): Resource[] {
  const before = convertedLists.get(subjects);
  if (before !== undefined) return before;
  const resources = subjects.filter(isSupported).map(toResource);
  convertedLists.set(subjects, resources);
  return resources;
}

export function toResource(subject: ResourceUnderTest): Resource {
  const before = converted.get(subject);
  if (before !== undefined) return before;
  const { type, name, urn, props, isProtected = unknown } = subject;
  // If its cluster doesn't exist yet, an object has no outputs: all of its properties are unknown.
  const given = toValue(props);
  const known = isRecord(given) && Object.keys(given).length > 0 ? given : unknown;
  const declared = subject.declared && toResource(subject.declared);
  const resource: Resource = {
    type,
    name,
    urn,
    props: known,
    isProtected,
    declared,
    ignoreChanges: subject.ignoreChanges,
    provider: providerOf(subject),
    providerVersion: subject.providerVersion,
    propertyDependencies: subject.propertyDependencies,
    parent: typeof subject.parent === "object" ? subject.parent?.urn : subject.parent,
    isOpened: subject.isOpened,
    whyUnopened: subject.whyUnopened,
    howToOpen: subject.howToOpen,
    release: subject.release,
    foreignChart: subject.foreignChart,
  };
  converted.set(subject, resource);
  return resource;
}

function toViolations(
  metadata: Metadata,
  findings: readonly Finding[],
  exempt: readonly Exemption[],
  today: Date,
  onExempt: OnExempt | undefined,
): Violation[] {
  if (findings.length === 0) return [];
  const day = today.toISOString().slice(0, 10);
  const groups = new Map<string | Finding, Reported[]>();
  for (const finding of findings) {
    const { resource, path, group } = finding;
    const violation = violationOf(metadata, finding);
    const { fingerprint, since } = violation;
    const matching = exempt.filter(
      (exemption) =>
        isSameViolation(exemption.fingerprint ?? fingerprint, fingerprint) &&
        [path, group?.path ?? path].some((place) => applies(exemption, resource, place)),
    );
    const valid = matching.find((exemption) => day <= exemption.expires);
    if (valid !== undefined) onExempt?.(violation, valid);
    else append(groups, group ? `${resource.urn} ${group.path} ${since}` : finding, { finding, expired: matching });
  }
  return withoutDuplicates([...groups.values()].flatMap((members) => summedUp(metadata, members)));
}

interface Reported {
  finding: Finding;
  expired: Exemption[];
}

function summedUp(metadata: Metadata, members: readonly Reported[]): Violation[] {
  const parts = members.map(({ finding, expired }) => violationOf(metadata, finding, expired));
  const findings = members.map(({ finding }) => finding);
  const [first] = findings;
  if (first?.group === undefined || parts.length === 1) return parts;
  const { resource, group, since, cause, isDetail } = first;
  const sum = { resource, path: group.path, since, cause, isDetail, ...group.sumUp(findings) };
  const expired = members.flatMap((member) => member.expired);
  return [{ ...violationOf(metadata, sum, expired), parts }];
}

function violationOf(metadata: Metadata, finding: Finding, expired: readonly Exemption[] = []): Violation {
  const { resource, path, reason } = finding;
  const { type, name, urn, release } = resource;
  const fix = fixFor(finding, withDataWarning(finding, finding.fix ?? metadata.fix));
  const notes = new Set(expired.map((each) => ` Its exemption ("${each.reason}") expired on ${each.expires}.`));
  const message = `${metadata.name}: ${name} (${type}) ${path}: ${reason}.${[...notes].join("")} Fix: ${fix}.`;
  const fingerprint = fingerprintOf(finding);
  const since = later(later(finding.since, metadata.since), release && chartsSince);
  return {
    policy: metadata.name,
    resource: name,
    type,
    urn,
    path,
    message,
    fix,
    fingerprint,
    since,
    // A joined violation would hide the note that its exemption has expired.
    ...(finding.cause !== undefined && expired.length === 0 && { cause: `${finding.cause}: ${reason}` }),
    ...(finding.until && { until: finding.until }),
    ...(finding.isDetail && { isDetail: true }),
    ...(release && { release }),
  };
}

/** Leaves out the violations at places where the policy `yieldsTo` has found one. */
export function withoutRepeats<V extends Violation>(own: V[], { yieldsTo }: Metadata, others: () => Violation[]): V[] {
  if (yieldsTo === undefined || own.length === 0) return own;
  // The containers of a pod are one place.
  const placeOf = ({ urn, path }: Violation): string => `${urn} ${path.replace(/\w*[cC]ontainers\[\d+\]/, "")}`;
  const yieldedTo = others().filter(({ policy }) => policy === yieldsTo);
  const taken = new Set(yieldedTo.flatMap(partsOf).map(placeOf));
  return own.filter((violation) => !taken.has(placeOf(violation)));
}

/** If an old and a new check report the same violation, it counts as old. */
export function withoutDuplicates(violations: readonly Violation[]): Violation[] {
  const kept = new Map<string, Violation>();
  for (const violation of violations) {
    const key = `${violation.urn} ${violation.message} ${violation.fingerprint}`;
    if (!kept.has(key) || isLater(kept.get(key)?.since, violation.since)) kept.set(key, violation);
  }
  return [...kept.values()];
}

/** Whether the name of the resource's stack matches one of the patterns. */
export function isInStacks(resource: Resource, patterns: readonly string[]): boolean {
  const stack = stackOf(resource);
  return patterns.some((pattern) => matchesPattern(pattern, stack));
}

export const stackOf = ({ urn }: { urn: string }): string => /^urn:pulumi:([^:]+)::/.exec(urn)?.[1] ?? "";

/** Whether the exemption is for this place. One for a Helm release is for the objects of its chart too. */
export function applies(
  { resource: pattern, path: property }: Exemption,
  resource: Pick<Resource, "name" | "urn" | "release">,
  path: string,
): boolean {
  const names = [resource, resource.release ?? resource].flatMap(({ name, urn }) => [name, urn]);
  const isIt = names.some((name) => matchesPattern(pattern, name));
  return isIt && (property === undefined || matchesPattern(property, path));
}
