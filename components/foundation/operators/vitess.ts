import type * as pulumi from "@pulumi/pulumi";
import type { OperatorDefinition } from "./definition";

// The project publishes no chart. Ours has no object of its own, and installs what `vitess-release.ts` downloads.
export const vitess: OperatorDefinition<{ vitessObjects?: pulumi.Input<string | undefined> }> = {
  title: "Vitess' operator",
  help: "Installs Vitess' operator, which database.engine vitess needs. false: the cluster already has it",
  isUsual: false,
  chart: "vitess-operator",
  // renovate: datasource=github-releases depName=planetscale/vitess-operator
  version: "2.17.0",
  namespace: "vitess-operator",
  podSecurity: "restricted",
  images: { "operator.registry": "docker.io", "etcd.registry": "quay.io", "mysqldExporter.registry": "docker.io" },
  after: [],
  values: (_, { vitessObjects }) => ({ objects: vitessObjects }),
};

/** The folder in `components` with the kustomization that names the release's files, and corrects them. */
export const vitessKustomization = "database/vitess/operator";

/** The address of each file in the kustomization begins with this, and goes on with the release's tag. */
export const defaultVitessSource = "https://raw.githubusercontent.com/planetscale/vitess-operator";
