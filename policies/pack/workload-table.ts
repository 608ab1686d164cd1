import { kindOf } from "../resources/kubernetes";
import type { Resource } from "../resources/resource";
import { count, printable } from "../resources/values";
import { neighboursOf, outcomeOf, promiseDefaults, promises, workloadKindOf } from "../workload-kinds";
import { inputsOf } from "../workload-kinds/fields";
import type { Cell, Context, PromiseName, Status, WorkloadKind, WorkloadRow } from "../workload-kinds/kind";
import { isOpaque } from "../workload-kinds/opaque";
import type { PackConfig } from "./config";
import type { Unreported } from "./exemptions";
import { settingsOf } from "./levels";
import { isInStacks, partsOf, type ResourceUnderTest, toResource, toResources, type Violation } from "./policy";
import type { Production } from "./production";

/** What a run of the policies has found. */
export interface Results extends Unreported {
  config: PackConfig;
  productions: readonly Production[];
  /** Names of the policies that aren't disabled. */
  enabled: ReadonlySet<string>;
  violations: readonly Violation[];
}

export function workloadRows(subjects: readonly ResourceUnderTest[], results: Results): WorkloadRow[] {
  const resources = toResources(subjects);
  const violated = new Set(results.violations.flatMap(partsOf).map(placeOf));
  const exempted = new Map<string, string>();
  for (const each of results.excused ?? []) exempted.set(placeOf(each), each.excuse);
  for (const each of results.exempt) exempted.set(placeOf(each), "exemption");
  const production = results.productions.filter(({ isProduction }) => isProduction).map(({ stack }) => stack);

  const contextOf = (promise: PromiseName, workload: Resource): Context => {
    const settings = {
      ...promiseDefaults,
      stacks: production,
      ...settingsOf(results.config, promises[promise].policy),
    };
    return {
      ...settings,
      resources: neighboursOf(workload, resources),
      isProduction: isInStacks(workload, settings.stacks),
    };
  };

  const cellOf = (promise: PromiseName, kind: WorkloadKind, workload: Resource): Cell => {
    const { policy } = promises[promise];
    if (!results.enabled.has(policy)) return { status: "not checked", note: "disabled" };
    const context = contextOf(promise, workload);
    const { status, note, findings = [] } = outcomeOf(promise, kind, workload, context);
    const parts = [workload, ...(kind.partsOf?.(workload, context) ?? []), ...findings.map(({ resource }) => resource)];
    const places = parts.map(({ urn }) => `${policy} ${urn}`);
    if (places.some((place) => violated.has(place))) return { status: "failed" };
    const [reason] = places.flatMap((place) => exempted.get(place) ?? []);
    return reason === undefined ? { status, note } : { status: "exempt", note: reason };
  };

  const all = subjects.map(toResource).map(inputsOf);
  const rows = all.flatMap((workload): WorkloadRow[] => {
    const kind = workloadKindOf(workload);
    if (kind === undefined) return isOpaque(workload, all) ? [opaqueRow(workload)] : [];
    if (kind.isPart?.(workload, contextOf("replicas", workload))) return [];
    return [
      {
        name: workload.name,
        kind: kind.titles[kindOf(workload)] ?? workload.type,
        urn: workload.urn,
        replicas: cellOf("replicas", kind, workload),
        health: cellOf("health", kind, workload),
        bulkhead: cellOf("bulkhead", kind, workload),
      },
    ];
  });
  return rows.sort((one, other) => rankOf(one) - rankOf(other) || one.name.localeCompare(other.name));
}

const placeOf = ({ policy, urn }: Violation): string => `${policy} ${urn}`;

function opaqueRow(workload: Resource): WorkloadRow {
  const unseen: Cell = { status: "not checked", note: workload.whyUnopened };
  const kind = kindOf(workload).replace(/\/\w+:/, ":");
  return {
    name: workload.name,
    kind,
    urn: workload.urn,
    isUnopened: true,
    replicas: unseen,
    health: unseen,
    bulkhead: unseen,
  };
}

const cellsOf = ({ replicas, health, bulkhead }: WorkloadRow): Cell[] => [replicas, health, bulkhead];

const worstFirst: Status[] = ["failed", "not checked", "exempt", "passed"];

const rankOf = (row: WorkloadRow): number => Math.min(...cellsOf(row).map(({ status }) => worstFirst.indexOf(status)));

export const tableHeader = ["workload", "kind", "replicas", "health check", "bulkhead"];

export const statusTexts = (row: WorkloadRow): string[] =>
  cellsOf(row).map(({ status, note }, index, cells) => {
    // A component's reason is that of all its cells, and may be long.
    const isRepeated = row.isUnopened === true && index < cells.length - 1;
    return note === undefined || isRepeated ? status : `${status} (${printable(note)})`;
  });

/** A longer table would hide the violations below it. */
export const shownRows = 50;

/** Counts the rows that a table leaves out, each by its worst status. */
export function describeOtherRows(rows: readonly WorkloadRow[]): string[] {
  const sums = worstFirst.flatMap((status, rank) => {
    const { length } = rows.filter((row) => rankOf(row) === rank);
    return length === 0 ? [] : [`${length} ${status}`];
  });
  return rows.length === 0 ? [] : [`and ${count(rows.length, "more workload")}: ${sums.join(", ")}`];
}

/** The table as lines for a terminal. A stack without workloads has none. */
export function describeWorkloads(rows: readonly WorkloadRow[], most = shownRows): string[] {
  if (rows.length === 0) return [];
  const body = rows.slice(0, most).map((row) => [printable(row.name), printable(row.kind), ...statusTexts(row)]);
  const table = [tableHeader, ...body];
  const widths = tableHeader.map((_, column) => Math.max(...table.map((texts) => texts[column]?.length ?? 0)));
  const lines = table.map((texts) => texts.map((text, column) => text.padEnd(widths[column] ?? 0)).join("  "));
  return [...lines.map((line) => line.trimEnd()), ...describeOtherRows(rows.slice(most))];
}
