/** The Deployments in the variable DEPLOYMENTS, a release of the chart in CHART, and a PostgreSQL cluster with INSTANCES pods. */

import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";

type NamedDeployment = kubernetes.apps.v1.DeploymentArgs & { metadata: { name: string } };

const { DEPLOYMENTS: deployments = "[]", CHART: chart, INSTANCES: instances } = process.env;

// As in a first preview, the cluster doesn't exist yet.
const provider = new kubernetes.Provider("cluster", { kubeconfig: pulumi.output(pulumi.runtime.unknownValue) });

for (const deployment of JSON.parse(deployments) as NamedDeployment[]) {
  new kubernetes.apps.v1.Deployment(deployment.metadata.name, deployment, { provider });
}
if (chart !== undefined) new kubernetes.helm.v3.Release("shop", { chart, version: "1.0.0" }, { provider });
if (instances !== undefined) {
  const cluster = { apiVersion: "postgresql.cnpg.io/v1", kind: "Cluster", spec: { instances: Number(instances) } };
  new kubernetes.apiextensions.CustomResource("notes", cluster, { provider });
}
