import { isDeepStrictEqual } from "node:util";
import type { PlannedResource } from "../../cli/plan/plan";
import { isRecord } from "../../cli/shared/records";
import { kindOf } from "../../cli/shared/urn";
import { immutableInputs } from "./immutable-inputs";
import type { StackPlan } from "./released-plans";

/** Where today's plan of a stack isn't that of a release. */
export interface Difference {
  /** Of the resource, e.g. `Deployment`. `Stack` for the stack itself. */
  kind: string;
  name: string;
  /** `gone`, `new`, `replaced`, `refused`, or the path of an input, of an option (`options.…`) or of an output. */
  what: string;
  detail: string;
  /** No reason excuses it. */
  losesData?: boolean;
}

/** They hold data, although no released stack file protects one. */
const unprotectedData = [
  "aws:ecr/repository:Repository",
  "aws:rds/instance:Instance",
  "kubernetes:core/v1:Namespace",
  "kubernetes:core/v1:PersistentVolumeClaim",
  "kubernetes:dragonflydb.io/v1alpha1:Dragonfly",
  "kubernetes:planetscale.com/v2:VitessCluster",
];

/** Types that hold data: those that any of these plans protects. So they count in samples that protect nothing, too. */
export function dataTypesIn(plans: readonly StackPlan[]): Set<string> {
  const resources = plans.flatMap((plan) => ("resources" in plan ? plan.resources : []));
  const held = resources.filter(({ isComponent, isProtected }) => isProtected && !isComponent);
  return new Set([...unprotectedData, ...held.map(({ type }) => type)]);
}

/** Empty if the release refused the stack. */
export function differencesOf(released: StackPlan, today: StackPlan, dataTypes: ReadonlySet<string>): Difference[] {
  if ("refusal" in released) return [];
  const ofStack = { kind: "Stack", name: "stack" };
  if ("refusal" in today) return [{ ...ofStack, what: "refused", detail: today.refusal }];
  // A resource's own URN counts more than another one's alias.
  const byUrn = new Map([
    ...today.resources.flatMap((each) => each.formerUrns.map((urn) => [urn, each] as const)),
    ...today.resources.map((each) => [each.urn, each] as const),
  ]);
  const kept = new Set(released.resources.map(({ urn }) => byUrn.get(urn)));
  const named = ({ type, name }: PlannedResource) => ({ kind: kindOf(type), name });
  return [
    ...released.resources.flatMap((before): Difference[] => {
      const now = byUrn.get(before.urn);
      const losesData = dataTypes.has(before.type);
      if (now === undefined) return [{ ...named(before), what: "gone", detail: before.urn, losesData }];
      const changed = changes(comparedOf(before), comparedOf(now), "");
      const forcing = [
        ...changes(immutableInputs(before), immutableInputs(now), "").filter(
          ({ what }) => !now.ignoreChanges?.some((path) => isAt(what, path)),
        ),
        ...changed.filter(({ what }) => now.replaceOnChanges?.some((path) => path === "*" || isAt(what, path))),
      ];
      const detail = forcing.map((each) => `${each.what}: ${each.detail}`).join("; ");
      const replaced = forcing.length > 0 ? [{ what: "replaced", detail, losesData }] : [];
      return [...replaced, ...changed].map((each) => ({ ...named(before), ...each }));
    }),
    ...today.resources.filter((each) => !kept.has(each)).map((each) => ({ ...named(each), what: "new", detail: "" })),
    ...changes(released.outputs, today.outputs, "outputs").map((each) => ({ ...ofStack, ...each })),
  ];
}

const isAt = (path: string, start: string): boolean => path === start || path.startsWith(`${start}.`);

function comparedOf(resource: PlannedResource): object {
  const {
    urn: _,
    engineUrn: _same,
    formerUrns: _former,
    parent: _parent,
    propertyDependencies: _sources,
    type: _type,
    name: _name,
    ...rest
  } = resource;
  const { props, ...options } = rest;
  return { ...props, options };
}

function changes(before: unknown, now: unknown, path: string): Pick<Difference, "what" | "detail">[] {
  if (isDeepStrictEqual(before, now)) return [];
  const areNamed = [before, now].every((list) => list === undefined || hasNames(list));
  const old = entriesOf(before, areNamed);
  const fresh = entriesOf(now, areNamed);
  const below =
    old && fresh
      ? [...new Set([...Object.keys(old), ...Object.keys(fresh)])].flatMap((key) =>
          changes(old[key], fresh[key], path === "" ? key : `${path}.${key}`),
        )
      : [];
  // Nothing below differs if only the order does.
  return below.length > 0 ? below : [{ what: path, detail: `${shown(before)} → ${shown(now)}` }];
}

const hasNames = (list: unknown): boolean =>
  Array.isArray(list) &&
  new Set(list.flatMap((item) => (isRecord(item) && typeof item.name === "string" ? [item.name] : []))).size ===
    list.length;

/** Items with names, such as variables, go by these. So a new one doesn't shift the others. */
function entriesOf(value: unknown, areNamed: boolean): Record<string, unknown> | undefined {
  if (!Array.isArray(value)) return isRecord(value) ? value : undefined;
  return Object.fromEntries(value.map((item: { name: string }, index) => [areNamed ? item.name : index, item]));
}

const shown = (value: unknown): string => (value === undefined ? "not set" : JSON.stringify(value).slice(0, 200));
