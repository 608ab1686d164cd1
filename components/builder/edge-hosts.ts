import { originHost } from "../edge/region";
import type { ArgumentProblem } from "../shared/arguments";

/** Each host has one use, is in the zone, and is covered by the zone's own certificate. */
export function hostProblems(
  edge: { zone: { name: string }; flagsHost?: string; assetsHost?: string; otherHosts?: readonly string[] },
  hosts: readonly string[],
  regions: readonly { name: string }[],
): ArgumentProblem[] {
  const { zone, flagsHost, assetsHost, otherHosts = [] } = edge;
  const given: [path: string, host: string][] = [
    ...hosts.map((host, index): [string, string] => [`gateway.hosts[${index}]`, host]),
    ...(flagsHost === undefined ? [] : [["edge.flagsHost", flagsHost] satisfies [string, string]]),
    ...(assetsHost === undefined ? [] : [["edge.assetsHost", assetsHost] satisfies [string, string]]),
    ...otherHosts.map((host, index): [string, string] => [`edge.otherHosts[${index}]`, host]),
  ];
  const origins = regions.map(({ name }) => originHost(name, zone));
  return given.flatMap(([path, host], index) => {
    const [other] = given.slice(0, index).filter((each) => each[1] === host);
    const depth = host.split(".").length - zone.name.split(".").length;
    return [
      ...(host.includes("*")
        ? [{ path, reason: `${host} must be one host without a wildcard: the platform adds the tenants' hosts itself` }]
        : []),
      ...(other === undefined ? [] : [{ path, reason: `${host} is also in ${other[0]}: remove one of them` }]),
      ...(origins.includes(host) ? [{ path, reason: `${host} is reserved: the edge uses it to reach a region` }] : []),
      ...(path !== "edge.flagsHost" &&
      !path.startsWith("gateway") &&
      !(host === zone.name || host.endsWith(`.${zone.name}`))
        ? [{ path, reason: `${host} must be in the zone ${zone.name}` }]
        : []),
      ...(depth > 1 && host.endsWith(`.${zone.name}`)
        ? [
            {
              path,
              reason: `${host} has more than one level below ${zone.name}, which Cloudflare's certificate doesn't cover: choose a shorter host`,
            },
          ]
        : []),
    ];
  });
}
