import { amount, mebibytes } from "./amounts";
import type { Context } from "./context";
import { type HealthCheck, healthOf } from "./health";
import { imageOf } from "./image";
import { nginx, postgres, redis } from "./known-images";
import type { Part } from "./parts";
import { programOf } from "./program";

export type Workload = Record<string, unknown> & { name: string; image?: string };

/** An entry of `omega:services` or `omega:jobs`. Keys that it doesn't need are undefined or empty. */
export function workloadOf(part: Part, context: Context): Workload {
  const { name, item, isJob, known } = part;
  const [port, ...otherPorts] = context.ports.get(part) ?? [];
  const { disks, scratch } = disksOf(part, context);
  const program = programOf(part, context);
  if (known === postgres) movePostgresData(part, disks, program.configuration);
  const replicas = replicasOf(part, disks);
  if (isJob) item.guessed("is a job that runs before each release, at the same time as other such jobs");
  const check = isJob ? undefined : healthOf(item.get("healthcheck"), context.secrets);
  const pod = podOf(part, check);
  const ofKind = isJob ? { runs: "before-update" } : { port: port ?? "none", replicas };
  const isStore = known?.user !== undefined && known !== nginx;
  return {
    name,
    ...imageOf(part, context),
    ...ofKind,
    ports: otherPorts.map((each) => ({ name: `port-${each}`, port: each })),
    protocol: port !== undefined && isStore ? "tcp" : undefined,
    database: part.urls.length > 0 ? {} : undefined,
    dependsOn: awaitedBy(part, context),
    health: check?.health,
    resources: resourcesOf(part),
    runAsUser: userOf(part),
    volumes: disks.map((path) => ({ path, gibibytes: 10 })),
    writablePaths: scratch,
    ...program,
    pod,
  };
}

function disksOf(part: Part, { parts }: Context): { disks: string[]; scratch: string[] } {
  const { known, isJob, item } = part;
  const disksOfOthers = parts.filter((other) => other !== part).flatMap((other) => other.disks);
  for (const { source, at } of part.disks) {
    const isShared = source !== "" && disksOfOthers.some((other) => other.source === source);
    if (isShared) at.leftOut("ISN'T SHARED with other services: keep shared files in a bucket");
    if (isJob) at.leftOut("a job gets an empty folder, and loses it when it ends");
    else at.guessed("is an empty volume of 10 GiB, without the files of this machine or of the image");
  }
  const paths = part.disks.map(({ path }) => path);
  const isDataMounted = [...paths, ...part.scratch].some((path) => known?.data?.startsWith(path));
  if (known?.data && !isDataMounted && !part.variables.has("PGDATA") && !isJob) {
    item.guessed("has a volume of 10 GiB for its data");
    paths.push(known.data);
  }
  const disks = isJob ? [] : paths;
  const writable = new Set([...part.scratch, ...(known?.writes ?? []), ...paths]);
  const scratch = [...writable].filter((path) => path !== "/tmp" && !disks.includes(path));
  return { disks, scratch };
}

function movePostgresData({ item }: Part, disks: string[], configuration: Record<string, string>): void {
  const { PGDATA } = configuration;
  const volume = disks.find((path) => (PGDATA ? PGDATA === path : postgres.data?.startsWith(path)));
  if (volume === undefined) return;
  item.changed("initdb needs PGDATA below its volume");
  configuration.PGDATA = `${volume}/pgdata`;
}

function replicasOf({ item }: Part, disks: string[]): number {
  const given = [item.get("deploy").get("replicas"), item.get("scale")].find(({ isSet }) => isSet);
  if (given === undefined) return 1;
  const replicas = amount(given) ?? 1;
  if (replicas <= 1 || disks.length === 0) return replicas;
  given.changed("a service with a volume has one replica");
  return 1;
}

/** The fields of the container that a stack file has no other key for. */
function podOf({ name, item }: Part, check: HealthCheck | undefined): object | undefined {
  const workingDir = item.get("working_dir").text;
  const probe = check?.probe;
  if (probe === undefined && !workingDir) return undefined;
  const container = { name, workingDir, startupProbe: probe, readinessProbe: probe, livenessProbe: probe };
  return { spec: { containers: [container] } };
}

function awaitedBy(part: Part, { project, parts, ports }: Context): string[] {
  const names: string[] = [];
  for (const [key, at] of part.needs) {
    const isOptional = at.get("required").text === "false";
    if (!project.services.some((each) => each.key === key)) {
      at.note(isOptional ? "Left out" : "Error", "is no active service");
      continue;
    }
    const other = parts.find((each) => each.key === key);
    // An update has the platform's database and the jobs ready before its services.
    if (other === undefined || (other.isJob && !part.isJob)) continue;
    if (ports.get(other)?.length) names.push(other.name);
    else at.leftOut("has no port to wait for");
  }
  return part.urls.length > 0 && names.length > 0 ? ["database", ...names] : names;
}

function resourcesOf({ item, known }: Part): { cpu: string; memory: string } {
  const given = item.get("deploy").get("resources");
  const limit = amount(given.get("limits").get("memory"), mebibytes) || amount(item.get("mem_limit"), mebibytes);
  const usual = known === redis || known === nginx ? 256 : 1024;
  const memory = `${Math.ceil(limit || usual)}Mi`;
  if (!limit) item.guessed(`requests ${memory} of memory, and is killed above that: set resources`);
  const cores = amount(given.get("reservations").get("cpus")) || 0.1;
  return { cpu: `${Math.ceil(cores * 1000)}m`, memory };
}

function userOf({ item, known }: Part): number | undefined {
  const given = item.get("user");
  const [user, group = user] = (given.text ?? "").split(":");
  if (Number(user) > 0) {
    if (group !== user) given.changed("its group has the user's number");
    return Number(user);
  }
  if (user) given.leftOut("is root or a name: runAsUser takes a number above 0");
  if (known?.user === undefined) {
    item.guessed("runs as user 65532 on a read-only image: most need runAsUser and writablePaths (docs/move.md)");
    return undefined;
  }
  item.guessed("runs as the usual user of its image");
  const isAlpine = item.get("image").text?.includes("alpine");
  return isAlpine ? (known.alpineUser ?? known.user) : known.user;
}
