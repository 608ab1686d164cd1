import { installsNetwork } from "../resources/chart-roles";
import { at, textOf } from "../resources/values";
import { foreignFiles, hasDefinitions, inChart } from "./chart-files";
import { type Manifest, templateOf } from "./manifests";
import { Outlines } from "./outlines";

/** The kinds whose fields a policy may find fixed. Other templates aren't read. */
const outlinedKinds =
  /^(Deployment|StatefulSet|DaemonSet|Job|CronJob|Pod|PodDisruptionBudget|NetworkPolicy|(Cluster)?Role)$/;

/** Adds to each manifest what its user can't change, unless its template is the project's own. */
export function withForeignChart(manifests: Manifest[], chart: string): Manifest[] {
  const { files, isWholeChart } = foreignFiles(chart);
  const isForeign = ({ text }: Manifest): boolean => isWholeChart || files.has(inChart(templateOf(text) ?? ""));
  const foreign = manifests.filter(isForeign);
  const outlines = new Outlines(files);
  const isOperator = hasDefinitions(files) || foreign.some(({ content }) => content === undefined);
  const agents = foreign.filter(({ content }) => at(content, "kind") === "DaemonSet");
  const isNetworkPlugin = agents.some(({ content }) => installsNetwork(at(content, "spec", "template", "spec")));
  return manifests.map((manifest) => {
    if (!isForeign(manifest)) return manifest;
    const kind = textOf(at(manifest.content, "kind"));
    const own = outlinedKinds.test(kind) ? outlines.of(templateOf(manifest.text) ?? "", kind) : [];
    return { ...manifest, foreignChart: { isOperator, isNetworkPlugin, outlines: own } };
  });
}
