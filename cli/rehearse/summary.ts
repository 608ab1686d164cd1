import { basename } from "node:path";
import { stackFilePath } from "../../stack-file/project";
import { projectRoot } from "../shared/paths";
import { commandLine, kubectlLine } from "../shared/command-line";
import { ownKinds } from "../rehearsal/cluster/definitions";
import { assessCommand, counted } from "../plan/report";
import type { StoredResource } from "../plan/stored-state";
import type { Environment } from "../rehearsal/environment";
import { chartName } from "../rehearsal/cluster/definitions/charts";
import { hasRealNodes, isInstalled } from "../rehearsal/providers/kubernetes/helm-program";

interface ClusterInputs {
  chart?: string;
  spec?: { type?: string };
  metadata?: { name: string; namespace: string };
}

function builtHere(charts: string[]): string {
  const proxies = charts.includes("istiod") ? ". Proxies are stock Envoys, without Istio's own metrics" : "";
  return hasRealNodes() ? `. Their programs are built here from source${proxies}` : "";
}

/** What somebody could do by hand, beside the stack file. */
const patch = ({ name, namespace }: { name: string; namespace: string }): string =>
  `-n ${namespace} patch hpa ${name} --type merge -p '{"spec":{"maxReplicas":50}}'`;

/** The end of `rehearse up`: what runs, what is simulated, and what to try next. */
export function summary(
  stack: string,
  stored: readonly StoredResource[],
  { cluster, hasSimulatedNodes, kind }: Environment,
): string {
  const resources = stored
    .filter(({ custom, type }) => custom && !type.startsWith("pulumi:"))
    .map(({ type, inputs }) => ({ type, inputs: inputs as ClusterInputs | undefined }));
  const count = (prefix: string) => resources.filter(({ type }) => type.startsWith(prefix)).length;
  const releases = resources.flatMap(({ type, inputs }) => (type.endsWith(":Release") && inputs ? [inputs] : []));
  const chartsOf = (areInstalled: boolean) =>
    releases.filter((each) => isInstalled({ ...each }) === areInstalled).map(({ chart = "" }) => chartName(chart));
  const [recorded, installed] = [chartsOf(false), chartsOf(true)];
  const inCluster = count("kubernetes:") - releases.length;
  const simulated = [
    ...(inCluster > 0 && hasSimulatedNodes
      ? [
          "containers, and with them probes, metrics and traffic: no image was pulled",
          "load balancers' addresses, volumes, and what operators would answer: ready certificates, programmed gateways",
        ]
      : []),
    ...(kind && resources.some(({ inputs }) => inputs?.spec?.type === "LoadBalancer")
      ? ["load balancers: each has its Service's address"]
      : []),
    ...(recorded.length > 0
      ? [`what the charts ${recorded.join(", ")} contain, except their CRDs: these charts aren't installed`]
      : []),
    ...(hasRealNodes() && count("kubernetes:planetscale.com/") > 0
      ? ["Vitess' operator: an emulator starts the real servers, without replicas or backups"]
      : []),
    ...ownKinds()
      .filter(({ type }) => hasSimulatedNodes && count(type) > 0)
      .map(({ kind, writtenFrom }) => `what a ${kind} may be: ours, written from the reference of ${writtenFrom}`),
    ...(count("aws:") > 0 ? [`AWS: ${counted(count("aws:"), "resource")}`] : []),
    ...(count("cloudflare:") > 0 ? [`Cloudflare: ${counted(count("cloudflare:"), "resource")}`] : []),
  ];
  const real = [
    `the Pulumi engine, its state and the policy pack: ${counted(resources.length, "resource")} of stack ${stack}`,
    ...(inCluster > 0 ? [`Kubernetes (${cluster}): ${inCluster} objects, validated and stored`] : []),
    ...(installed.length > 0 ? [`the charts ${installed.join(", ")}, installed by Helm${builtHere(installed)}`] : []),
  ];
  const autoscaler = resources.find(({ type }) => type.endsWith(":HorizontalPodAutoscaler"))?.inputs?.metadata;
  const next =
    autoscaler !== undefined
      ? [
          kubectlLine(stack, "get deploy,hpa,pdb,netpol,destinationrule -A"),
          `${kubectlLine(stack, patch(autoscaler))}, then ${commandLine("rehearse refresh", { stack })} and ${commandLine("rehearse up", { stack })}: drift, found and undone`,
          `set replicas.min of a service to 0 and run ${commandLine("rehearse up", { stack })}: refused, with the path and the reason`,
        ]
      : [
          `change ${basename(stackFilePath(projectRoot, stack))}, and run ${commandLine("rehearse preview", { stack })}: what an update would do`,
          commandLine("rehearse down", { stack }),
        ];
  const onKind = `${commandLine("rehearse down", { stack })}, then ${commandLine("rehearse up", { stack, nodes: "kind" })}`;
  if (hasSimulatedNodes && count("aws:") === 0) next.push(`${onKind}: pods that answer, with Docker or Podman`);
  const list = (title: string, lines: string[]) =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  - ${line}`)];
  return [
    "",
    ...list("Real:", real),
    ...list("Simulated:", simulated),
    ...list("Next:", [...next, assessCommand(stack)]),
  ].join("\n");
}
