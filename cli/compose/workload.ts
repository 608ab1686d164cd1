import type { Item } from "./item";
import { healthTestOf, type Part, postgres, redis } from "./parts";
import { type Context, imageOf, programOf } from "./program";

/** An entry of `omega:services` or `omega:jobs`. Keys that it doesn't need are undefined or empty. */
export function workloadOf(part: Part, context: Context): Record<string, unknown> & { name: string; image?: string } {
  const { name, item, isJob, known } = part;
  const [port, ...ports] = context.ports.get(part) ?? [];
  const [{ disks, scratch }, program] = [disksOf(part, context), programOf(part, context)];
  const { PGDATA } = program.configuration;
  const data = known === postgres && disks.find((path) => (PGDATA ? PGDATA === path : postgres.data?.startsWith(path)));
  if (data) program.configuration.PGDATA = item.changed("initdb needs PGDATA below its volume") ?? `${data}/pgdata`;
  const count = [item.get("deploy").get("replicas"), item.get("scale")].find(({ isSet }) => isSet);
  const replicas = (count && amount(count)) ?? 1;
  if (replicas > 1 && disks.length > 0) count?.changed("a service with a volume has one replica");
  if (isJob) item.guessed("is a job that runs before each release, at the same time as other such jobs");
  const { health, probe } = isJob ? {} : healthOf(item.get("healthcheck"), context);
  const container = { startupProbe: probe, readinessProbe: probe, livenessProbe: probe };
  const workingDir = item.get("working_dir").text;
  return {
    ...{ name, ...imageOf(part, context) },
    ...(isJob
      ? { runs: "before-update" }
      : { port: port ?? "none", replicas: disks[0] && replicas > 1 ? 1 : replicas }),
    ports: ports.map((each) => ({ name: `port-${each}`, port: each })),
    protocol: port !== undefined && known?.user !== undefined && known.port !== 80 ? "tcp" : undefined,
    database: part.urls[0] && {},
    ...{ dependsOn: awaitedBy(part, context), health, resources: resourcesOf(part), runAsUser: userOf(part) },
    ...{ volumes: disks.map((path) => ({ path, gibibytes: 10 })), writablePaths: scratch, ...program },
    pod: (probe ?? workingDir) && { spec: { containers: [{ name, workingDir, ...container }] } },
  };
}

function disksOf(part: Part, { parts }: Context): { disks: string[]; scratch: string[] } {
  const { known, isJob, item } = part;
  const others = parts.flatMap((other) => (other === part ? [] : other.disks.map(({ source }) => source)));
  for (const { source, at } of part.disks) {
    if (source && others.includes(source))
      at.leftOut("ISN'T SHARED with other services: keep shared files in a bucket");
    if (isJob) at.leftOut("a job gets an empty folder, and loses it when it ends");
    else at.guessed("is an empty volume of 10 GiB, without the files of this machine or of the image");
  }
  const paths = part.disks.map(({ path }) => path);
  const isKept = part.variables.has("PGDATA") || [...paths, ...part.scratch].some((at) => known?.data?.startsWith(at));
  if (known?.data && !isKept && !isJob) paths.push(item.guessed("has a volume of 10 GiB for its data") ?? known.data);
  const [disks, scratch] = [isJob ? [] : paths, new Set([...part.scratch, ...(known?.writes ?? []), ...paths])];
  return { disks, scratch: [...scratch].filter((path) => path !== "/tmp" && !disks.includes(path)) };
}

function awaitedBy(part: Part, { project, parts, ports }: Context): string[] {
  const names = part.needs.flatMap(([key, at]) => {
    const report = at.get("required").text === "false" ? at.leftOut : at.error;
    if (!project.services.some((each) => each.key === key)) return report("is no active service") ?? [];
    const other = parts.find((each) => each.key === key);
    if (other === undefined || (other.isJob && !part.isJob)) return [];
    return ports.get(other)?.length ? other.name : (at.leftOut("has no port to wait for") ?? []);
  });
  return part.urls.length > 0 && names.length > 0 ? ["database", ...names] : names;
}

function healthOf(check: Item, { secrets }: Context): { health?: object; probe?: object } {
  const [kind, ...rest] = healthTestOf(check) ?? [];
  if (kind === undefined) return {};
  const [interval = 30, timeout = 30, start = 0] = times.map((key) => amount(check.get(key), seconds));
  const patience = start + interval * (amount(check.get("retries")) ?? 3);
  if (secrets.isIn(rest.join(" "))) return check.leftOut("has a secret in it: a connection to the port counts") ?? {};
  if (!/^CMD(-SHELL)?$/.test(kind) || rest.length === 0) check.error("test must be CMD or CMD-SHELL with a command");
  check.changed("runs at least every 10 s, and six failures in a row restart the container");
  const argv = kind === "CMD" ? rest : ["/bin/sh", "-c", rest.join(" ")];
  const command = argv.map((word) => word.replace(/\$(?=[$(])/g, "$$$$"));
  const health = { command, intervalSeconds: within(1, interval, 10), startupSeconds: within(300, patience, 3600) };
  return { health, probe: { timeoutSeconds: within(1, timeout, 300) } };
}

const times = ["interval", "timeout", "start_period"];
const seconds = { us: 1e-6, ms: 0.001, s: 1, m: 60, h: 3600 };
const mebibytes = { "": 2 ** -20, k: 2 ** -10, m: 1, g: 2 ** 10, t: 2 ** 20 };
const within = (least: number, value: number, most: number): number =>
  Math.max(least, Math.min(Math.ceil(value), most));

/** Such as `2`, `1m30s` or `1.5gb`. */
function amount({ text, error }: Item, units: Record<string, number> = { "": 1 }): number | undefined {
  const terms = text?.toLowerCase().split(/(?<=[a-z])(?=\d)/);
  const parsed = terms?.map((term) => /^([\d.]+) ?([a-z]*?)(?:i?b)?$/.exec(term) ?? []);
  const sum = parsed?.reduce((total, [, number, unit = ""]) => total + Number(number) * (units[unit] ?? NaN), 0);
  return Number.isNaN(sum) ? error(`must be a number${"s" in units ? " with a unit, such as 1m30s" : ""}`) : sum;
}

function resourcesOf({ item, known }: Part): object {
  const given = item.get("deploy").get("resources");
  const limit = amount(given.get("limits").get("memory"), mebibytes) || amount(item.get("mem_limit"), mebibytes);
  const memory = `${Math.ceil(limit || (known === redis || known?.port === 80 ? 256 : 1024))}Mi`;
  if (!limit) item.guessed(`requests ${memory} of memory, and is killed above that: set resources`);
  return { cpu: `${Math.ceil((amount(given.get("reservations").get("cpus")) || 0.1) * 1000)}m`, memory };
}

function userOf({ item, known }: Part): number | undefined {
  const [user, group = user] = (item.get("user").text ?? "").split(":");
  if (Number(user) > 0 && group !== user) item.get("user").changed("its group has the user's number");
  if (Number(user) > 0) return Number(user);
  if (user) item.get("user").leftOut("is root or a name: runAsUser takes a number above 0");
  const needs = "runs as user 65532 on a read-only image: most need runAsUser and writablePaths (docs/move.md)";
  item.guessed(known?.user === undefined ? needs : "runs as the usual user of its image");
  return (item.get("image").text?.includes("alpine") && known?.alpine) || known?.user;
}
