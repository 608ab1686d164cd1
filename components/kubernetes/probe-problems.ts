import type { types } from "@pulumi/kubernetes";
import type { Event, Live, Pod } from "./live";

type Container = Live<types.output.core.v1.Container>;
type Probe = Live<types.output.core.v1.Probe>;

const stages = ["startup", "readiness", "liveness"] as const;
type Stage = (typeof stages)[number];

/** What a failed probe asks for, and for a service the keys that change it. The kubelet's event has neither. Undefined for other events. */
export function probeProblemOf(pod: Live<Pod>, { message = "", involvedObject }: Live<Event>): string | undefined {
  const stage = stages.find((each) => message.toLowerCase().startsWith(`${each} probe `));
  const container = pod.spec?.containers?.find(({ name }) => involvedObject?.fieldPath === `spec.containers{${name}}`);
  if (stage === undefined || container === undefined) return undefined;
  const live = container[`${stage}Probe`];
  if (live === undefined) return undefined;
  const declared = declaredProbe(pod, live);
  const { action, fix } = describe(declared, container, stage);
  const maySidecarHaveFailed = declared !== live && message.includes("statuscode: 500");
  const ofSidecar = maySidecarHaveFailed ? "The sidecar also answers 500 while nothing listens. " : "";
  const summary = `${ofSidecar}The probe ${action}`;
  if (!isService(pod, container)) return summary;
  const forSlowStart = stage === "startup" ? ". For a slow start, raise health.startupSeconds" : "";
  return `${summary}. If that is wrong, set ${fix}${forSlowStart}`;
}

function describe(
  { httpGet, tcpSocket, grpc }: Probe,
  { ports }: Container,
  stage: Stage,
): { action: string; fix: string } {
  const given = (httpGet ?? tcpSocket ?? grpc)?.port;
  // A command may hold a password, so it isn't shown.
  if (given === undefined) return { action: "runs a command", fix: "health.command" };
  const port = ports?.find(({ name }) => name === given)?.containerPort ?? given;
  if (tcpSocket !== undefined) return { action: `connects to port ${port}`, fix: "port or targetPort" };
  if (grpc !== undefined) return { action: `calls gRPC's health service at port ${port}`, fix: "port or health.tcp" };
  const [path] = (httpGet?.path ?? "/").split("?");
  return { action: `asks for ${path} at port ${port}`, fix: `health.path, health.${stage}Path or port` };
}

/** Istio leads each probe to its sidecar, which has the declared ones in a variable. */
function declaredProbe({ spec }: Live<Pod>, live: Probe): Probe {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const variable = containers.flatMap(({ env = [] }) => env).find(({ name }) => name === "ISTIO_KUBE_APP_PROBERS");
  try {
    const byPath: Record<string, Probe> = JSON.parse(variable?.value ?? "{}");
    return byPath[live.httpGet?.path ?? ""] ?? live;
  } catch {
    return live;
  }
}

/** The platform's own pods have no version, and those of charts and operators have an instance. */
function isService({ metadata }: Live<Pod>, { name }: Container): boolean {
  const label = (key: string): string | undefined => metadata?.labels?.[`app.kubernetes.io/${key}`];
  return label("name") === name && label("version") !== undefined && label("instance") === undefined;
}
