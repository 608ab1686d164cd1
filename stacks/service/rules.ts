import { isSingle } from "../../components/service/autoscaling";
import { placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformSections, Workload } from "../schema";
import { secretStoreErrors } from "../secrets/external-secrets";
import { sharedVolumeErrors } from "./shared-volumes";

/** Rules of the services' keys that only a stack file has, and of production. */
export function workloadErrors(sections: PlatformSections, isProduction: boolean): ConfigurationError[] {
  const { services } = sections;
  return services.flatMap((service, index) => {
    const { name, replicas } = service;
    const errors = [
      ...secretStoreErrors(service, sections),
      ...tierPoolProblems(service),
      ...sharedVolumeErrors(service, sections),
    ];
    if (name === "chaos-traffic") {
      errors.push({ path: "name", reason: `"${name}" is reserved for chaos experiments: choose another name` });
    }
    if (isProduction && replicas.min === 1 && !isSingle(replicas)) {
      const reason = "must be at least 2 in production. For exactly one replica, set replicas: 1";
      errors.push({ path: "replicas.min", reason });
    }
    return placed(`services[${index}]`, errors);
  });
}

/** A tier's quota is counted in replicas with a `size`. */
const tierPoolProblems = ({ tierPools, resources }: Workload): ConfigurationError[] =>
  resources !== undefined && Object.keys(tierPools).length > 0
    ? [{ path: "resources", reason: "can't be counted against a tier's compute units: set size instead" }]
    : [];
