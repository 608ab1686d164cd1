import * as pulumi from "@pulumi/pulumi";
import { defaultRunbooksUrl } from "../observability/alerts";
import { PrometheusRule } from "../observability/prometheus-operator";
import { derived, type FieldInputs } from "../shared/inputs";
import { disposable, disposableByDefault } from "../shared/protection";
import { type EventAlertRulesArgs, eventAlertGroups } from "./alert-rules";
import type { EventBus } from "./event-bus";

export interface EventAlertsArgs extends FieldInputs<
  Pick<EventAlertRulesArgs, "groups" | "sleepingGroups" | "delayedTopics" | "mirroredRegions">
> {
  bus: EventBus;
  /** Address at which docs/runbooks.md is served. @default its path in the repository */
  runbooksUrl?: pulumi.Input<string>;
}

/**
 * Metrics of a bus and its consumers, with alerts. Needs Prometheus and its operator.
 *
 * @see `EventStream`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { EventAlerts } from "omega-platform";
 *
 * new EventAlerts("alerts", { bus, groups: ["payment"], mirroredRegions: [] });
 */
export class EventAlerts extends pulumi.ComponentResource {
  readonly rules: PrometheusRule;

  constructor(name: string, args: EventAlertsArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:EventAlerts", name, {}, disposableByDefault(options));
    const { bus, runbooksUrl = defaultRunbooksUrl, ...watched } = args;
    bus.createMonitor(name, { parent: this });
    this.rules = new PrometheusRule(
      `${name}-rules`,
      {
        metadata: { name: "omega-events", namespace: bus.monitored.namespace },
        spec: { groups: derived({ ...bus.monitored, ...watched, runbooksUrl }, eventAlertGroups) },
      },
      // Some alerts would fire while the brokers are being created.
      { parent: this, ...disposable, dependsOn: [bus] },
    );
    this.registerOutputs({});
  }
}
