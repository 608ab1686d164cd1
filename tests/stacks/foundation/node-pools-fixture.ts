import type { Plan } from "../../../cli/plan/plan";
import { plannedSections } from "../planned";

export const cheap = { name: "cheap", capacity: "spot", architecture: "arm64" };

/** The smallest production on EKS with these services. */
export const plannedWithPools = (sections: object): Promise<Plan> =>
  plannedSections("prod", {
    ...{
      scope: "single",
      environment: "prod",
      allowDataDeletion: false,
      cost: { owner: "notes", costCenter: "notes" },
    },
    regions: [{ name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16" }],
    cluster: { source: "eks", nodePools: [cheap, { name: "arm", architecture: "arm64", cpuLimit: 8 }] },
    operators: { gatewayApi: false, prometheus: false, certManager: false, metricsServer: false, keda: false },
    ...sections,
  });

export const service = (name: string, settings: object = {}) => ({
  name,
  image: `${name}:1`,
  nodePool: "cheap",
  ...settings,
});
