import { CacheEngine, DatabaseEngine, Dialect, EventBusEngine } from "../../components";
import { engineFacts } from "../../components/database/engines";
import { operators } from "../../components/foundation/operators/charts";
import { isDedicated } from "./isolation";
import { ClusterSource, type PlatformSections, Scope, type Workload } from "../schema";

const { gatewayApi, certManager, ...others } = operators;
/** By the keys of `omega:operators`, in the order of the output `operators`. Istio has a component of its own. */
const definitions = { istio: { title: "Istio", isUsual: true }, gatewayApi, certManager, ...others };
export type OperatorName = keyof typeof definitions;
const isOperator = (name: string): name is OperatorName => name in definitions;

type Sections = Pick<
  PlatformSections,
  | "scope"
  | "cluster"
  | "platform"
  | "preview"
  | "operators"
  | "services"
  | "gateway"
  | "ingress"
  | "events"
  | "database"
  | "cache"
  | "chaos"
>;

/** Whether a service has an autoscaler. */
export const isAutoscaled = ({ replicas, consumerLag }: Pick<Workload, "replicas" | "consumerLag">): boolean =>
  consumerLag !== undefined || replicas.min < replicas.max;

/** Why an operator is needed, as the end of a sentence with "because". Undefined if it isn't. */
function reasonFor(operator: OperatorName, sections: Sections): string | undefined {
  const { services, events, database, cache } = sections;
  const isOnAws = sections.cluster.source === ClusterSource.Eks;
  const isForDatabase = database !== undefined && engineFacts(database, isOnAws).operators.includes(operator);
  const forEngine = isForDatabase ? `database.engine is ${database.engine}` : undefined;
  const section = (...names: ("gateway" | "events" | "database" | "cache" | "chaos")[]) => {
    const found = names.find((name) => (name === "database" ? isForDatabase : sections[name] !== undefined));
    return found === undefined ? undefined : `${found} needs it`;
  };
  const service = (matches: (service: Workload) => boolean, does: string) => {
    const index = services.findIndex(matches);
    const job = services[index]?.job;
    return index < 0 ? undefined : `${job === undefined ? `services[${index}]` : `jobs[${job.index}]`} ${does}`;
  };
  switch (operator) {
    case "istio":
      return (
        section("gateway") ??
        service(({ routes }) => sections.preview === true && !sections.ingress && routes.length > 0, "has routes") ??
        service(({ dependencies }) => dependencies.length > 0, "has dependencies") ??
        service(({ externalHosts }) => externalHosts.length > 0, "has externalHosts") ??
        service(isDedicated, "has the isolation dedicated") ??
        service(({ adaptive }) => Object.values(adaptive).includes(true), "is adaptive") ??
        section("events", "database", "cache", "chaos")
      );
    case "gatewayApi":
      return section("gateway");
    case "certManager":
      return section("gateway", "events", "database", "cache");
    case "prometheus":
      return section("chaos") ?? forEngine;
    case "metricsServer":
      return section("gateway") ?? service(isAutoscaled, "has an autoscaler");
    case "keda":
      return service(({ consumerLag }) => consumerLag !== undefined, "scales by consumerLag");
    case "chaosMesh":
      return section("chaos");
    case "argoRollouts":
      return service(({ release }) => release !== undefined, "has a release");
    case "strimzi":
      return events?.engine === EventBusEngine.Strimzi ? "events.engine is strimzi" : undefined;
    case "dragonfly":
      return cache?.engine === CacheEngine.Dragonfly ? "cache.engine is dragonfly" : undefined;
    case "cloudNativePg": {
      // Also where the stack's own PostgreSQL is outside the cluster.
      const isPostgres = database !== undefined && engineFacts(database, isOnAws).dialect === Dialect.PostgreSql;
      return (
        forEngine ??
        (isPostgres && (sections.gateway ?? sections.ingress)?.previews
          ? "previews need it for their databases"
          : undefined)
      );
    }
    case "barmanCloud":
      return (
        database?.postgres.backups &&
        (isOnAws ? undefined : reasonFor("cloudNativePg", sections)) &&
        "database.postgres has backups"
      );
  }
}

const isNeeded = (operator: OperatorName, sections: Sections): boolean =>
  (sections.scope !== Scope.Services && definitions[operator].isUsual) || reasonFor(operator, sections) !== undefined;

/** Whether the services are in a mesh, which the cluster may already have. */
export const hasMesh = (sections: Sections): boolean => sections.platform !== undefined || isNeeded("istio", sections);

/** Whether Prometheus watches the stores. */
export const isMonitored = (sections: Sections & Pick<PlatformSections, "observability">): boolean =>
  sections.observability !== undefined || (sections.scope === Scope.Services && isNeeded("prometheus", sections));

/** Whether Kafka gets alerts. Vitess and Aurora always have their own, and the policies then ask for those of consumers too. */
export function hasAlerts(sections: Sections & Pick<PlatformSections, "observability" | "entities">): boolean {
  const { database, services, entities } = sections;
  const hasRules = database?.engine === DatabaseEngine.Vitess || database?.engine === DatabaseEngine.Aurora;
  const hasConsumers =
    services.some(({ consumes }) => consumes.length > 0) || entities.some(({ hooks = [] }) => hooks.length > 0);
  return isMonitored(sections) || (hasRules && hasConsumers);
}

/** Whether the stack installs an operator: something needs it, and the cluster doesn't have it. */
export const installs = (operator: OperatorName, sections: Sections): boolean =>
  // In a stack that joins a region, the region has them.
  sections.platform === undefined &&
  isNeeded(operator, sections) &&
  sections.operators.install !== false &&
  sections.operators[operator];

/** The operators that a stack needs, whoever installs them, each with its title and reason. */
export const neededOperators = (sections: Sections): { name: OperatorName; title: string; because: string }[] =>
  Object.keys(definitions)
    .filter(isOperator)
    .filter((name) => isNeeded(name, sections))
    .map((name) => {
      const { title } = definitions[name];
      return { name, title, because: `${title}, because ${String(reasonFor(name, sections))}` };
    });

/**
 * Operators that a stack with the scope `services` installs, each with its reason: "KEDA, because services[0] scales by
 * consumerLag".
 */
export function operatorReasons(sections: Sections): string[] {
  return neededOperators(sections).flatMap(({ name, because }) => (installs(name, sections) ? [because] : []));
}
