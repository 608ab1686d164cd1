import { PodSecurityLevel } from "../../components/service/pod";
import { portProblems } from "../../components/service/ports";
import { releaseProblems } from "../../components/service/release";
import {
  concurrencyProblems,
  singleProblems,
  targetConcurrencyProblems,
} from "../../components/service/argument-problems";
import { isSingle } from "../../components/service/autoscaling";
import { claimNameOf } from "../../components/service/files";
import { workloadProblems } from "../../components/service/workload";
import { placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isDedicated, namespaceOf } from "../configuration/isolation";
import { isJob, isServing } from "../configuration/job-sections";
import { ClusterSource, type PlatformSections, type Workload } from "../schema";
import { secretStoreErrors } from "../secrets/external-secrets";
import { dependsOnErrors } from "./depends-on";
import { scaleToZeroErrors } from "./scale-to-zero";
import { sharedVolumeErrors } from "./shared-volumes";

/** Problems of the services' settings, and calls to services that accept none. */
export function workloadErrors(sections: PlatformSections, isProduction: boolean): ConfigurationError[] {
  const { services, cluster, observability, namespace } = sections;
  const workers = services.filter((service) => !isServing(service)).map(({ name }) => name);
  const claims = new Map<string, string>();
  return services.flatMap((service, index) => {
    const { awsPolicies, dependencies, routes } = service;
    const errors = [
      ...(isJob(service) ? [] : problemsOf(service, isProduction)),
      ...secretStoreErrors(service, sections),
      ...scaleToZeroErrors(service, sections),
      ...dependsOnErrors(service, sections),
      ...tierPoolProblems(service),
      ...sharedVolumeErrors(service, sections),
    ];
    if (
      service.podSecurity === PodSecurityLevel.Baseline &&
      (sections.platform !== undefined || isDedicated(service))
    ) {
      errors.push({
        path: "podSecurity",
        reason: "must be restricted in the namespace of a team or a dedicated service",
      });
    }
    if (awsPolicies !== undefined && cluster.source !== ClusterSource.Eks) {
      errors.push({ path: "awsPolicies", reason: "need a cluster on AWS: set cluster.source to eks" });
    }
    if (service.release !== undefined && observability === undefined) {
      errors.push({ path: "release", reason: "needs the section observability, which measures errors" });
    }
    // A pool has the volumes of its service.
    (service.pool === undefined ? (service.volumes ?? []) : []).forEach((volume, position) => {
      const claim = `${namespaceOf(service.name, { namespace, services })}/${claimNameOf(service.name, volume)}`;
      const first = claims.get(claim);
      if (first === undefined) claims.set(claim, `services[${index}].volumes[${position}]`);
      else
        errors.push({
          path: `volumes[${position}]`,
          reason: `would share the claim ${claim} with ${first}: set another claimName`,
        });
    });
    const isCalled = (path: string, name: string) => {
      if (workers.includes(name))
        errors.push({
          path,
          reason: `"${name}" has no port, so it can't be called: give it one, or remove the dependency`,
        });
    };
    dependencies.forEach((dependency, position) => {
      isCalled(`dependencies[${position}].service`, dependency.service);
    });
    routes.forEach(({ backends }, position) => {
      if (backends === undefined && !isServing(service)) {
        errors.push({
          path: `routes[${position}]`,
          reason: "needs a port, and the service has none: set port, or routes: []",
        });
      }
      backends?.forEach((backend, place) => {
        isCalled(`routes[${position}].backends[${place}].service`, backend.service);
      });
    });
    return placed(`services[${index}]`, errors);
  });
}

function problemsOf(service: Workload, isProduction: boolean): ConfigurationError[] {
  const { replicas } = service;
  return [
    ...(replicas.max < replicas.min
      ? [{ path: "replicas.max", reason: `must be at least replicas.min, which is ${replicas.min}` }]
      : []),
    ...(isProduction && replicas.min === 1 && !isSingle(replicas)
      ? [{ path: "replicas.min", reason: "must be at least 2 in production. For exactly one replica, set replicas: 1" }]
      : []),
    ...portProblems(service),
    ...singleProblems(service),
    ...concurrencyProblems(service),
    ...targetConcurrencyProblems(service),
    ...releaseProblems(service),
    ...workloadProblems(service, service.name),
  ];
}

/** A tier's quota is counted in replicas with a `size`. */
const tierPoolProblems = ({ tierPools, resources }: Workload): ConfigurationError[] =>
  resources !== undefined && Object.keys(tierPools).length > 0
    ? [{ path: "resources", reason: "can't be counted against a tier's compute units: set size instead" }]
    : [];
