/** The Deployments in the variable DEPLOYMENTS, and a release of the chart in CHART. */

import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";

type NamedDeployment = kubernetes.apps.v1.DeploymentArgs & { metadata: { name: string } };

const { DEPLOYMENTS: deployments = "[]", CHART: chart } = process.env;

// As in a first preview, the cluster doesn't exist yet.
const provider = new kubernetes.Provider("cluster", { kubeconfig: pulumi.output(pulumi.runtime.unknownValue) });

for (const deployment of JSON.parse(deployments) as NamedDeployment[]) {
  new kubernetes.apps.v1.Deployment(deployment.metadata.name, deployment, { provider });
}
if (chart !== undefined) new kubernetes.helm.v3.Release("shop", { chart, version: "1.0.0" }, { provider });
