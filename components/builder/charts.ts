import { prometheus, unpinnedPrometheus } from "../foundation/operators/monitoring";
import type { ArgumentProblem } from "../shared/arguments";
import { unwrapped } from "../shared/inputs";
import { fieldOf, isFields } from "../shared/patch";

/** A change of one of the Helm charts that the platform installs. */
export interface ChartChange {
  /** Version of the chart. That of istiod is also for istio-base and istio-cni. @default the platform's */
  version?: string;
  /** Merged into the platform's values. Lists are replaced, and null removes a value. @default none */
  values?: Record<string, unknown>;
}

type Fields = Record<string, unknown>;

/** Applies the setting `charts` to Helm releases, and finds the entries that fit none. */
export class ChartChanges {
  private readonly installed = new Set<string>();
  private readonly failures: ArgumentProblem[] = [];

  constructor(private readonly charts: Readonly<Record<string, ChartChange>>) {}

  applyTo(release: Fields): Fields {
    if (typeof release.name !== "string") return release;
    // The names that Istio's own instructions give to its releases.
    const name = release.name === "istio-istiod" ? "istiod" : release.name;
    this.installed.add(name);
    const ofIstio = ["istio-base", "istio-cni"].includes(name) ? this.charts.istiod?.version : undefined;
    const { version = ofIstio, values } = this.charts[name] ?? {};
    if (version !== undefined && typeof release.chart === "string" && /^\.{0,2}\//.test(release.chart)) {
      const reason =
        "can't be chosen, because the chart is a part of the package: turn it off in operators, and install your own";
      this.failures.push({ path: `charts.${name}.version`, reason });
    }
    // A chosen chart may have a newer Prometheus, which the platform's pin would downgrade.
    const isUnpinned = name === prometheus.chart && version !== undefined;
    const own = isUnpinned ? mergedValues(release.values, unpinnedPrometheus) : release.values;
    return {
      ...release,
      version: version ?? release.version,
      values: values === undefined ? own : mergedValues(own, values),
    };
  }

  errors(): ArgumentProblem[] {
    const names = [...this.installed].sort();
    const advice = names.length === 0 ? "remove it" : `remove it, or name one of ${names.join(", ")}`;
    const unknown = Object.keys(this.charts)
      .filter((name) => !this.installed.has(name))
      .map((name) => ({ path: `charts.${name}`, reason: `isn't installed by this stack: ${advice}` }));
    return [...this.failures, ...unknown];
  }
}

/** Null removes a value of the platform. Where that has none, Helm gets the null, and removes the chart's default. */
function mergedValues(own: unknown, changes: unknown): unknown {
  if (!isFields(changes)) return changes === null && own !== undefined ? undefined : changes;
  return unwrapped(own, (known) => {
    const changed = Object.entries(changes).map(([key, change]) => [key, mergedValues(fieldOf(known, key), change)]);
    return { ...(isFields(known) ? known : {}), ...Object.fromEntries(changed) };
  });
}
