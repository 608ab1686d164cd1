/** The Deployments in the variable DEPLOYMENTS, and a release of the chart in CHART. */

import * as kubernetes from "@pulumi/kubernetes";

const { DEPLOYMENTS: deployments = "[]", CHART: chart } = process.env;

for (const deployment of JSON.parse(deployments) as { metadata: { name: string } }[]) {
  new kubernetes.apps.v1.Deployment(deployment.metadata.name, deployment);
}
if (chart !== undefined) new kubernetes.helm.v3.Release("shop", { chart });
