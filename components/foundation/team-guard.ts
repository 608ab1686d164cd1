import type * as pulumi from "@pulumi/pulumi";
import { Bulkhead, bulkheads, podPriority, priorityClassName } from "../mesh/bulkheads";
import { dedicatedNodesKey } from "../service/isolation";
import type { DeepInput, Plain } from "../shared/inputs";
import { isDeletion, isOf, isPrivate, text, trafficValidations, type Validation } from "./team-traffic-guard";

/** Hosts and a path that a team's routes may answer. */
export interface RoutePlace {
  path: string;
  hosts: string[];
  /** Paths below it that are others'. */
  except: string[];
}

export interface TeamLimits {
  /** Name of the namespace that is made for it. */
  namespace: pulumi.Input<string>;
  /** What its HTTPRoutes may answer. */
  routes: DeepInput<RoutePlace[]>;
  /** Classes of its services. Its pods can't have the priority of a higher one, or of the system. @default all classes */
  bulkheads?: DeepInput<Bulkhead[]>;
  /** Whether the cluster has nodes of dedicated services, from which its pods must stay away. @default false */
  hasDedicatedNodes?: pulumi.Input<boolean>;
  /**
   * Whether it can't have Services of type LoadBalancer or NodePort, which bypass the gateway, or Prometheus rules without its own label `namespace`.
   * @default false
   */
  restricted?: pulumi.Input<boolean>;
  /** Whether it may have Rollouts of Argo Rollouts, which release its Deployments. @default false */
  canaries?: pulumi.Input<boolean>;
}

/** Kinds that the validations look at, by API group. */
export const guardedResources: Record<string, string[]> = {
  "": ["services"],
  apps: ["deployments"],
  batch: ["cronjobs", "jobs"],
  "gateway.networking.k8s.io": ["httproutes"],
  "monitoring.coreos.com": ["prometheusrules"],
  "networking.istio.io": ["envoyfilters", "serviceentries", "virtualservices"],
  "networking.k8s.io": ["networkpolicies"],
  "security.istio.io": ["authorizationpolicies"],
};

/** The pods of a Rollout are those of a Deployment, which has been checked. With `trafficRouting`, Argo Rollouts would edit others' routes. */
const ownRollouts: Validation = {
  expression:
    `${isDeletion} || !(${isOf("rollouts")}) || (has(object.spec.workloadRef) && ` +
    "(!has(object.spec.strategy.canary) || !has(object.spec.strategy.canary.trafficRouting)))",
  message: "a Rollout must have a workloadRef, and no trafficRouting",
};

/** How the names of PriorityClasses begin that outrank the given classes. Jobs are standard, whatever their team's classes. */
export function outrankingPrefixes(given: readonly Bulkhead[]): string[] {
  const highest = Math.max(...[...given, Bulkhead.Standard].map(podPriority));
  return ["system-", ...bulkheads.filter((each) => podPriority(each) > highest).map(priorityClassName)];
}

/**
 * What a team's stack can't do in its own namespace, in CEL: open what is closed by default, answer for others at the gateway, route
 * others' requests, outrank others' pods, or run on their nodes.
 */
export function guardValidations(limits: Plain<TeamLimits>): Validation[] {
  const { routes, namespace, restricted = false, canaries = false } = limits;
  // An expression has at most 100,000 characters, and there can be many teams below a path.
  const below = (paths: string[]): string =>
    `${text(paths)}.exists(p, m.path.value == p || m.path.value.startsWith(p + "/"))`;
  const within = ({ path, hosts, except }: RoutePlace): string =>
    [
      ...(path === "/" ? [] : [below([path])]),
      ...(except.length === 0 ? [] : [`!${below(except)}`]),
      `object.spec.hostnames.all(h, h in ${text(hosts)})`,
    ].join(" && ");
  // An empty list stands for all hosts, or all paths.
  const mayAnswer =
    routes.length === 0
      ? "false"
      : "has(object.spec.hostnames) && size(object.spec.hostnames) > 0 && " +
        "object.spec.rules.all(r, has(r.matches) && size(r.matches) > 0 && " +
        `r.matches.all(m, has(m.path) && m.path.type == "PathPrefix" && (${routes.map((route) => `(${within(route)})`).join(" || ")})))`;
  const hasOwnLabel = `has(r.labels) && "namespace" in r.labels && r.labels["namespace"] == ${text(namespace)}`;
  const ownSeries = {
    expression:
      `${isDeletion} || !(${isOf("prometheusrules")}) || !has(object.spec.groups) || ` +
      `object.spec.groups.all(g, !has(g.rules) || g.rules.all(r, ${hasOwnLabel}))`,
    message: `each rule must have the label namespace: ${namespace}, because others' series decide on their alerts and releases`,
  };
  return [
    {
      expression: `!(${isOf("networkpolicies")} || ${isOf("authorizationpolicies")}) || request.name != "default-deny"`,
      message: "default-deny belongs to the region's stack",
    },
    {
      expression: `!(${isOf("envoyfilters")}) || request.name != "load-balancing"`,
      message: "load-balancing belongs to the region's stack",
    },
    {
      expression: `${isDeletion} || !(${isOf("httproutes")}) || (${mayAnswer})`,
      message: "this path or host isn't the team's: see omega:teams in the region's stack",
    },
    {
      expression: `${isDeletion} || !(${isOf("virtualservices")}) || (has(object.spec.gateways) && object.spec.gateways.all(g, g == "mesh"))`,
      message: "gateways must be [mesh]: only HTTPRoutes answer requests from outside",
    },
    {
      expression: `${isDeletion} || !(${isOf("serviceentries")}) || (${isPrivate})`,
      message: 'exportTo must be ["."]: other namespaces have their own entries',
    },
    {
      expression: `${isDeletion} || !(${isOf("services")}) || !has(object.spec.externalIPs) || size(object.spec.externalIPs) == 0`,
      message: "externalIPs must be empty: they take others' connections to these addresses",
    },
    ...(restricted ? [ownSeries] : []),
    ...(canaries ? [ownRollouts] : []),
    ...podValidations(limits),
    ...trafficValidations(namespace),
  ];
}

/** Templates are checked, not pods: a team can't create pods itself, and those of a running service can always be replaced. */
function podValidations({
  bulkheads: given = [...bulkheads],
  hasDedicatedNodes = false,
}: Plain<TeamLimits>): Validation[] {
  const ofPod = (condition: string): string =>
    `${isDeletion} || !(request.resource.group in ["apps", "batch"]) || ` +
    `[${isOf("cronjobs")} ? object.spec.jobTemplate.spec.template.spec : object.spec.template.spec].all(pod, ${condition})`;
  const priority = {
    expression: ofPod(
      `!has(pod.priorityClassName) || !${text(outrankingPrefixes(given))}.exists(p, pod.priorityClassName.startsWith(p))`,
    ),
    message: "priorityClassName outranks the team's classes: see bulkheads of omega:teams in the region's stack",
  };
  // A toleration without a key is for every taint.
  const isElsewhere = `(has(t.effect) && !(t.effect in ["", "NoSchedule"])) || (has(t.key) && !(t.key in ["", ${text(dedicatedNodesKey)}]))`;
  const placement = {
    expression: ofPod(`!has(pod.nodeName) && (!has(pod.tolerations) || pod.tolerations.all(t, ${isElsewhere}))`),
    message: `nodes of dedicated services take no other pods: remove nodeName, and tolerations without a key or for ${dedicatedNodesKey}`,
  };
  return hasDedicatedNodes ? [priority, placement] : [priority];
}
