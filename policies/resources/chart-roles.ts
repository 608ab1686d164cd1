/** Objects of a chart that need less, or more, than a service. Only charts get these allowances: your own objects can say why. */

import { kindOf, ofKind } from "./kubernetes";
import { containersOf, podOf, portsOf, runsToItsEnd } from "./pods";
import { valuesAt } from "./requirements";
import type { Resource } from "./resource";
import { holdsData } from "./single-stores";
import { at, isMissing, list, textOf, type Value } from "./values";

/** The children of a `Chart` count only if `pack.helm.render` is set, and the chart is somebody else's. */
export const isOfChart = ({ release, foreignChart }: Resource): boolean =>
  release !== undefined || foreignChart !== undefined;

/** A Job or a pod that Helm runs once in an installation or an upgrade. */
export function isChartHook(resource: Resource): boolean {
  const hook = at(resource.props, "metadata", "annotations", "helm.sh/hook");
  const runsOnce = runsToItsEnd(resource) && kindOf(resource) !== "batch:CronJob";
  return isOfChart(resource) && !isMissing(hook) && runsOnce;
}

export const isChartDaemonSet = (resource: Resource): boolean =>
  isOfChart(resource) && kindOf(resource).endsWith(":DaemonSet");

/** Where the kubelet looks for the drivers of devices and disks, and the runtime for those of networks. */
const driverDirectories = /\/kubelet\/(device-plugins|plugins|plugins_registry)(\/|$)/;
const networkDirectories = /\/cni\/(bin|net\.d)\/?$/;

const mounts = (podSpec: Value, directories: RegExp): boolean =>
  valuesAt(podSpec, "volumes[].hostPath.path").some(({ value }) => directories.test(textOf(value)));

export const installsNetwork = (podSpec: Value): boolean => mounts(podSpec, networkDirectories);

/** A driver that installs itself on each node. It can't work without rights there. */
export function isNodePlugin(resource: Resource): boolean {
  if (!isChartDaemonSet(resource)) return false;
  const spec = podOf(resource)?.spec;
  return mounts(spec, driverDirectories) || installsNetwork(spec);
}

const portForOperators = /^(https?-)?(metrics|prometheus|monitoring|healthz?|health-?check|probes?|pprof)$/;

/** Most controllers take the address of their metrics or probes from one of these options. */
const addressForOperators = /^--(?:health-probe|metrics)-(?:bind-)?addr(?:ess)?=.*:(\d+)$/;

const argumentsOf = (container: Value): string[] =>
  ["command", "args"].flatMap((field) => list(at(container, field))).map(textOf);

/** Whether each port of a container is for metrics or probes, by its name or by the option that opens it. */
function hasOnlyPortsForOperators(container: Value): boolean {
  const numbers = argumentsOf(container).flatMap((argument) => addressForOperators.exec(argument)?.[1] ?? []);
  return portsOf(container).every(
    (port) => portForOperators.test(textOf(at(port, "name"))) || numbers.includes(textOf(at(port, "containerPort"))),
  );
}

const leaderOption = /^--(enable-)?leader-elect(ion)?(=true|-namespace=.*|-id=.*)?$/;

const electsLeader = (container: Value): boolean => argumentsOf(container).some((each) => leaderOption.test(each));

/** A controller whose ports are all for metrics and probes. No request waits for it, and none overloads it. */
export function servesNoRequests(resource: Resource, container: Value): boolean {
  return isOfChart(resource) && portsOf(container).length > 0 && hasOnlyPortsForOperators(container);
}

function containersIn(workload: Resource): Value[] {
  const pod = podOf(workload);
  return pod === undefined ? [] : containersOf(pod).map(({ container }) => container);
}

/** The ports that the containers of a workload declare. */
export const portsOfPod = (workload: Resource): Value[] => containersIn(workload).flatMap(portsOf);

/** A Deployment of somebody else's chart for which no request waits. One without ports may be any worker, unless it elects a leader or its chart manages the cluster. */
export function isController(workload: Resource): boolean {
  const { foreignChart } = workload;
  if (foreignChart === undefined || kindOf(workload) !== "apps:Deployment" || holdsData(workload)) return false;
  const containers = containersIn(workload);
  if (portsOfPod(workload).length > 0) return containers.every(hasOnlyPortsForOperators);
  return foreignChart.isOperator || foreignChart.isNetworkPlugin || containers.some(electsLeader);
}

/** A Service whose only ports are those of HTTP and HTTPS. */
export function isChartWebService(resource: Resource): boolean {
  if (resource.release === undefined || kindOf(resource) !== "core:Service") return false;
  const ports = list(at(resource.props, "spec", "ports")).map((port) => at(port, "port"));
  return ports.length > 0 && ports.every((port) => port === 80 || port === 443);
}

/** Whether the object's chart has an IngressClass. */
export function isOfIngressController(resource: Resource, resources: readonly Resource[]): boolean {
  const chartOf = (each: Resource): string | undefined => each.release?.urn ?? each.parent;
  const classes = ofKind(resources, "networking.k8s.io:IngressClass");
  return isOfChart(resource) && classes.some((each) => chartOf(each) === chartOf(resource));
}
