import { callsTo } from "./calls";
import { healthTestOf } from "./health";
import type { Item } from "./item";
import type { Part } from "./parts";

const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port < 65_536;

/** In Compose every port of a container can be reached. A Service needs a list, so this looks wherever one may stand. */
export function portsOf(part: Part, parts: Part[]): number[] {
  const { item } = part;
  const entries = [...item.get("ports").list, ...item.get("expose").list];
  const declared = entries.flatMap((entry) => declaredPort(entry) ?? []);
  const likely = likelyPort(part);
  const called = callsTo(part, parts).map(({ port }) => Number(port));
  const ports = [...new Set([...declared, ...called])].filter(isPort);
  // That one may be closed to other services, so it is the last resort.
  if (ports.length === 0 && isPort(likely)) ports.push(likely);
  if (ports.length === 0) item.guessed("no port is known, so NOBODY CAN CALL IT: set port if it has one");
  else if (declared.length < ports.length) item.guessed("has only the ports that callers, image or health check show");
  return ports;
}

/** The image's usual port, or that of the health check. NaN without either. */
function likelyPort({ item, known }: Part): number {
  const test = healthTestOf(item.get("healthcheck")) ?? [];
  const checked = /(?:localhost|127\.0\.0\.1):(\d+)/.exec(test.join(" "))?.[1];
  return known?.port ?? Number(checked);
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
    const fix = "Try it with kubectl port-forward. For visitors add routes, and omega:ingress (docs/services.md)";
    at.leftOut(`isn't published. ${fix}`);
  }
  return Number(port);
}
