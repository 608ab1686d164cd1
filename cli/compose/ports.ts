import { callsTo } from "./calls";
import { healthTestOf } from "./health";
import type { Item } from "./item";
import type { Part } from "./parts";
import { literal } from "./secret-patterns";

const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port < 65_536;

/** In Compose every port of a container can be reached. A Service needs a list, so this looks wherever one may stand. */
export function portsOf(part: Part, parts: Part[]): number[] {
  const { item } = part;
  const entries = [...item.get("ports").list, ...item.get("expose").list];
  const declared = entries.flatMap((entry) => declaredPort(entry) ?? []);
  const likely = likelyPort(part, parts);
  const called = callsTo(part, parts).map(({ port }) => Number(port));
  const ports = [...new Set([...declared, ...called])].filter(isPort);
  // That one may be closed to other services, so it is the last resort.
  if (ports.length === 0 && isPort(likely)) ports.push(likely);
  if (ports.length === 0) item.guessed("no port is known, so its name leads to all ports of its pod. Routes need port");
  else if (declared.length < ports.length) item.guessed("has only the ports that callers, image or health check show");
  return ports;
}

/** The image's usual port, or that of the health check or the Dockerfile. NaN without any. */
function likelyPort(part: Part, parts: Part[]): number {
  const { item, known, stage, hosts } = part;
  const test = healthTestOf(item.get("healthcheck")) ?? [];
  const own = ["localhost", "127.0.0.1", ...hosts].map(literal).join("|");
  const checked = new RegExp(String.raw`\b(?:${own}):(\d+)`).exec(test.join(" "))?.[1];
  if (stage === undefined) return known?.port ?? Number(checked);
  return Number(checked ?? (runsAsBuilt(part, parts) ? (stage.ports[0] ?? known?.port) : undefined));
}

/** A worker often has the Dockerfile of its web service, and would never pass a check of that port. */
function runsAsBuilt(part: Part, parts: Part[]): boolean {
  const hasTwin = parts.some((other) => other !== part && other.dockerfile === part.dockerfile);
  return part.command === undefined && part.args === undefined && !hasTwin;
}

function shortForm(at: Item): string {
  if (typeof at.value === "string") return at.value;
  return `${at.get("target").text}/${at.get("protocol").text ?? "tcp"}`;
}

function declaredPort(at: Item): number | undefined {
  const [, port, range, protocol = "tcp"] = /(?:^|:)(\d+)(-\d+)?(?:\/(\w+))?$/.exec(shortForm(at)) ?? [];
  if (!isPort(Number(port))) {
    at.error("must end with a port from 1 to 65535");
    return undefined;
  }
  if (range !== undefined || !/tcp/i.test(protocol)) {
    at.leftOut("a service has only single TCP ports");
    return undefined;
  }
  if (at.path.endsWith(".ports")) {
    const fix =
      "Try it with kubectl port-forward. For visitors add routes, and omega:ingress (docs/guides/networking.md)";
    at.leftOut(`the port isn't published. ${fix}`);
  }
  return Number(port);
}
