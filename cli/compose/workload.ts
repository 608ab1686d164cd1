import { amount, mebibytes } from "./amounts";
import { callsTo } from "./calls";
import type { Context } from "./context";
import { disksOf } from "./disks";
import { type HealthCheck, healthOf } from "./health";
import { imageOf } from "./image";
import { nginx, postgres, redis } from "./known-images";
import type { Part } from "./parts";
import { programOf } from "./program";
import { asksForRoot, canBeHardened, userOf } from "./security";

export type Workload = Record<string, unknown> & { name: string; image?: string };

/** An entry of `omega:services` or `omega:jobs`. Keys that it doesn't need are undefined or empty. */
export function workloadOf(part: Part, context: Context): Workload {
  const { name, item, isJob, known } = part;
  const [port, ...otherPorts] = context.ports.get(part) ?? [];
  const isHardened = canBeHardened(part);
  const storage = disksOf(part, context.shared, isHardened);
  const disks = [...storage.volumes, ...storage.sharedVolumes].map(({ path }) => path);
  const program = programOf(part, context);
  if (known === postgres) movePostgresData(part, disks, program.configuration);
  const replicas = replicasOf(part, disks);
  if (isJob) item.guessed("is a job that runs before each release, at the same time as other such jobs");
  const check = isJob ? undefined : healthOf(item.get("healthcheck"), context);
  if (check === undefined && otherPorts.length > 0) {
    item.guessed("is ready only if its first port accepts connections: change port if nothing listens there");
  }
  const pod = podOf(part, check);
  const ofKind = isJob
    ? { runs: "before-update" }
    : { port: port ?? "none", headless: port === undefined || undefined, replicas };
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
    podSecurity: isHardened ? undefined : "baseline",
    ...storage,
    ...program,
    pod,
  };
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

/** The fields of the pod that a stack file has no other key for. */
function podOf(part: Part, check: HealthCheck | undefined): object | undefined {
  const { name, item } = part;
  const workingDir = item.get("working_dir").text;
  const probe = check?.probe;
  const sharedMemory = Math.ceil(amount(item.get("shm_size"), mebibytes) ?? 0);
  const volumeMounts = sharedMemory > 0 ? [{ name: "shm", mountPath: "/dev/shm" }] : undefined;
  const container = {
    name,
    workingDir,
    volumeMounts,
    startupProbe: probe,
    readinessProbe: probe,
    livenessProbe: probe,
  };
  // A Service leads only to ready pods. A pod's host name leads to itself from the start.
  const checked = check?.health.command.join(" ").split(/[^\w-]/) ?? [];
  const needsOwnName = checked.includes(name) || callsTo(part, [part]).length > 0 || item.get("hostname").isSet;
  const spec = {
    hostname: needsOwnName ? name : undefined,
    securityContext: asksForRoot(part) ? { runAsUser: 0 } : undefined,
    volumes: volumeMounts && [{ name: "shm", emptyDir: { medium: "Memory", sizeLimit: `${sharedMemory}Mi` } }],
    containers: probe || workingDir || volumeMounts ? [container] : undefined,
  };
  return Object.values(spec).some((field) => field !== undefined) ? { spec } : undefined;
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
