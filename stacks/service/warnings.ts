import type { StoreConnection } from "../../components";
import { callersOf } from "../../components/service/contract-graph";
import { referencesIn } from "../../components/service/environment";
import { variableNames } from "../../components/service/workload";
import { placed } from "../../components/shared/arguments";
import { suggestion } from "../../components/shared/suggestion";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isServing } from "../configuration/job-sections";
import { hasMesh } from "../configuration/operator-needs";
import type { PlatformConfig } from "../configuration/platform-config";
import { sagaEnvironment } from "../events/sagas";
import { isRouted } from "../gateway";
import type { Workload } from "../schema";
import { secretVariablesOf } from "../secrets/secret-variables";
import { placedOnce } from "../tenancy/tier-pools";

/**
 * Valid settings that can't work.
 *
 * @param stores with the databases, caches, brokers and links of each service
 */
export function serviceWarnings(
  config: PlatformConfig,
  stores: {
    connectionsOf: (service: Workload) => StoreConnection[];
    linkedSecretsOf: (service: Workload) => Record<string, unknown>;
  },
): string[] {
  const { services } = config;
  const found = services.flatMap((service, index) => {
    // A pool has the settings of its service, which are already reported.
    if (service.pool !== undefined) return [];
    const { secrets = [] } = service;
    const given = variableNames({ stores: stores.connectionsOf(service), secrets });
    return placed(`services[${index}]`, [
      ...variableWarnings(
        service,
        [...given, ...Object.keys(sagaEnvironment(config, service.name))],
        Object.keys({ ...stores.linkedSecretsOf(service), ...secretVariablesOf(service, config.stack) }),
      ),
      ...eventWarnings(service, config),
      ...volumeWarnings(service, services.slice(0, index)),
      ...(isReachable(service, config)
        ? []
        : [
            {
              path: "",
              reason:
                "nobody can call it: name it in the dependencies of a service, or give it routes; " +
                "if it takes no requests, set port: none",
            },
          ]),
    ]);
  });
  return placedOnce(services, found).map(({ path, reason }) => `${path}: ${reason}`);
}

/** Variables that Kubernetes always sets, and those of each Service that is older than the pod. */
const ofKubernetes = /^KUBERNETES_SERVICE_(HOST|PORT)$/;
const ofServices = /_SERVICE_(HOST|PORT)$/;

function variableWarnings(
  { configuration = {}, command = [], args = [], pod, secrets = [] }: Workload,
  given: readonly string[],
  secret: readonly string[],
): ConfigurationError[] {
  const known = new Set([...given, ...secret, ...Object.keys(configuration)]);
  const isSet = pod?.spec?.enableServiceLinks === true ? ofServices : ofKubernetes;
  const texts = [
    ...Object.entries(configuration).map(([name, text]) => ({ path: `configuration.${name}`, text })),
    ...command.map((text, index) => ({ path: `command[${index}]`, text })),
    ...args.map((text, index) => ({ path: `args[${index}]`, text })),
  ];
  return [
    ...texts.flatMap(({ path, text }) =>
      referencesIn(text)
        .filter((name) => !known.has(name) && !isSet.test(name))
        .map((name) => {
          const near = suggestion(name, [...known]);
          const advice = ofServices.test(name)
            ? ": write the name and the port of the service"
            : near === undefined
              ? ""
              : `; did you mean ${near}?`;
          return { path, reason: `$(${name}) isn't defined, so it isn't replaced${advice}` };
        }),
    ),
    ...Object.keys(configuration)
      .filter((name) => given.includes(name))
      .map((name) => ({
        path: `configuration.${name}`,
        reason: secrets.some(({ variable }) => variable === name)
          ? "is ignored, because secrets has this variable: list the secrets without it"
          : "is ignored, for the platform sets this variable",
      })),
    ...Object.keys(configuration)
      .filter((name) => secret.includes(name))
      .map((name) => ({
        path: `configuration.${name}`,
        reason: "is ignored, because omega:secrets sets this variable",
      })),
  ];
}

const eventWarnings = (service: Workload, { events }: PlatformConfig): ConfigurationError[] =>
  events !== undefined
    ? []
    : (["publishes", "consumes"] as const)
        .filter((key) => service[key].length > 0)
        .map((key) => ({ path: key, reason: "does nothing without the section events" }));

/** In Compose a worker often shares a folder with its web service. Two copies of one program, such as two databases, don't. */
function volumeWarnings(service: Workload, earlier: readonly Workload[]): ConfigurationError[] {
  const roleOf = (each: Workload) => JSON.stringify([each.command, each.args, isServing(each)]);
  const related = earlier.filter((other) => other.image === service.image && roleOf(other) !== roleOf(service));
  return (service.volumes ?? []).flatMap(({ path, claimName }, index) => {
    const other = related.find(({ volumes = [] }) => volumes.some((volume) => volume.path === path));
    if (other === undefined || claimName !== undefined) return [];
    const reason =
      `is a disk of its own, and doesn't have the files of "${other.name}" at ${path}: ` +
      "use sharedVolumes, keep shared files in a bucket, or set claimName if two disks are right";
    return [{ path: `volumes[${index}]`, reason }];
  });
}

/** A service that consumes events has work even if nobody calls it. */
function isReachable(service: Workload, config: PlatformConfig): boolean {
  const { services } = config;
  if (!hasMesh(config) || !isServing(service) || service.consumes.length > 0 || service.callers.length > 0) return true;
  return callersOf(service.name, services).length > 0 || isRouted(service.name, services);
}
