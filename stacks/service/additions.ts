import { inCluster } from "../../components/builder/placement";
import type { Site } from "../../components/builder/site";
import type { RegionStores } from "../../components/builder/stores";
import type { WorkloadExtensions } from "../../components/builder/workloads";
import { stackFileError } from "../configuration/configuration-error";
import type { PlatformConfig } from "../configuration/platform-config";
import type { LinkContext, PlatformArgs } from "../links/link";
import { buildLinks } from "../links/links";
import type { Workload } from "../schema";
import { storeVariableErrors } from "../secrets/secret-variables";
import { buildServiceSecrets } from "../secrets/service-secrets";
import { buildTiers } from "../tenancy/tier-pools";
import { buildTenantFiles } from "./settings";
import { buildSharedVolumes, sharesVolumes } from "./shared-volumes";

/**
 * Creates what only the workloads of a stack file have: tiers, secrets, links, shared volumes and the tenants' files.
 *
 * @throws pulumi.RunError with the errors of links, and of secrets whose variables a store sets
 */
export function buildAdditions(
  config: PlatformConfig,
  { site, stores }: { site: Site; stores: RegionStores },
  args: PlatformArgs,
  context: Omit<LinkContext, "namespace">,
): WorkloadExtensions {
  const { placement, namespaces } = site;
  const { shared } = namespaces;
  const options = inCluster(placement, {}, namespaces.resources);
  const tiers = buildTiers(config, shared, inCluster(placement, {}, [shared]));
  const secrets = buildServiceSecrets(config, namespaces, options);
  const place = { context: { ...context, namespace: shared.namespaceName }, namespaces, options };
  const links = buildLinks(stores, args, config, place);
  const claims = buildSharedVolumes(config, shared);
  const connectionsOf = ({ name }: Workload) => [...stores.connectionsOf(name), ...links.connectionsOf(name)];
  const errors = storeVariableErrors(config, { connectionsOf });
  if (errors.length > 0) throw stackFileError(config.stack, errors);
  buildTenantFiles(config, namespaces);
  const sharing = new Set(config.services.filter(sharesVolumes).map(({ name }) => name));
  return {
    ...links,
    dependsOn: [...tiers, ...secrets],
    requiredBy: (workload) => [...links.requiredBy(workload), ...(sharing.has(workload) ? claims : [])],
  };
}
