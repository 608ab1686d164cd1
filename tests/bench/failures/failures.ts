import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { build } from "esbuild";
import { stringify } from "yaml";
import { run } from "../../../cli/rehearsal/shared/outcome";
import { messageOf } from "../../../cli/shared/errors";
import { Network } from "../../../cli/rehearsal/cluster/nodes/network";
import { realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { ProjectCopy, succeeded } from "../../e2e/support";

/**
 * `make bench-failures`: how many of 40 requests a second fail while a part of the platform fails. Real pods on three nodes: two
 * replicas of a service, behind the platform's gateway.
 */
const seconds = 30;
/** Of the load, before the failure begins. */
const secondsBefore = 5;
const host = "api.example.com";
const image = "omega.local/failures:1";
const cachedImage = "omega.local/cached:1";
const stack = "failures";
const sections = {
  ...{ scope: "single", environment: "test", regions: [{ name: "local" }] },
  operators: { highlyAvailable: false, prometheus: false, keda: false },
  gateway: { hosts: [host], sources: ["10.88.0.0/16"], size: "small", replicas: { min: 2, max: 2 } },
  cache: {},
  services: [
    {
      ...{ name: "cached", version: "1.0.0", image: cachedImage, capabilities: ["testing"] },
      ...{ cache: {}, replicas: { min: 2, max: 2 }, routes: [{ path: "/cached", isPublic: true }] },
    },
    {
      ...{ name: "api", version: "1.0.0", image, capabilities: ["testing"], replicas: { min: 2, max: 2 } },
      health: { path: "/health" },
      routes: [
        { path: "/items", isPublic: true },
        { path: "/hedged", isPublic: true, hedgeMilliseconds: 1000 },
      ],
    },
  ],
};
const namespace = "shop";
const gatewayNamespace = "gateway";

const project = new ProjectCopy();
const network = new Network(join(project.rehearsal, "control-planes", realCluster));
const kubectl = async (...argv: string[]): Promise<string> => (await project.kubectl(...argv)).trim();

async function start(): Promise<void> {
  const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
  writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stringify({ config }));
  const nodes = (...argv: string[]): Promise<string> => {
    const command = ["--require", "tsx/cjs", "scripts/nodes.ts", ...argv];
    return succeeded(run(process.execPath, command, { cwd: project.root, env: project.environment() }));
  };
  await nodes("start", "3");
  const cached = join(project.root, "cached.js");
  const entryPoints = [join(__dirname, "cached.ts")];
  await build({ entryPoints, outfile: cached, bundle: true, platform: "node", external: ["pg-native"] });
  const files = {
    "/cached.js": cached,
    "/server.js": join(__dirname, "server.js"),
    "/usr/local/bin/node": process.execPath,
    "/bin/sh": "/bin/sh",
  };
  const pairs = Object.entries(files).map((pair) => pair.join("="));
  await nodes("image", image, ...pairs, "--", "/usr/local/bin/node", "/server.js");
  await nodes("image", cachedImage, ...pairs, "--", "/usr/local/bin/node", "/cached.js");
  await succeeded(project.omega("up", { stack, environment: { OMEGA_NODES: "real" } }));
}

interface Pod {
  metadata: { name: string; deletionTimestamp?: string };
  spec: { nodeName: string };
}

/** The service's replica on the last node, because the first node has the load's sender. */
async function pod(): Promise<Pod> {
  const selector = ["-l", "app.kubernetes.io/name=api", "--sort-by=.spec.nodeName"];
  const { items } = await project.json<{ items: Pod[] }>("-n", namespace, "get", "pods", ...selector);
  const last = items.filter(({ metadata }) => metadata.deletionTimestamp === undefined).at(-1);
  if (last === undefined) throw new Error("The service has no pod.");
  return last;
}

/** One replica misbehaves. A new one takes its place afterwards. */
const replica = (name: string, mode: string): Failure => ({
  name,
  begin: async () =>
    void (await kubectl(
      "-n",
      namespace,
      "exec",
      (await pod()).metadata.name,
      "-c",
      "api",
      "--",
      "/bin/sh",
      "-c",
      `echo ${mode} > /tmp/mode`,
    )),
  end: () => restart(namespace, "api"),
});

async function restart(of: string, deployment: string): Promise<void> {
  await kubectl("-n", of, "rollout", "restart", `deployment/${deployment}`);
  await kubectl("-n", of, "rollout", "status", `deployment/${deployment}`, "--timeout=300s");
}

/** @param controller with its kind */
const away = (name: string, of: string, controller: string, replicas: number, path?: string): Failure => {
  const scale = (count: number): Promise<string> => kubectl("-n", of, "scale", controller, `--replicas=${count}`);
  return {
    ...{ name, path },
    begin: async () => void (await scale(0)),
    end: async () => {
      await scale(replicas);
      await kubectl("-n", of, "rollout", "status", controller, "--timeout=300s");
    },
  };
};

interface Failure {
  name: string;
  /** Default: `/items`. */
  path?: string | undefined;
  begin(): Promise<void>;
  end(): Promise<void>;
}

let node = "";
const link = (state: string): void => {
  const index = node.charCodeAt(node.length - 3) - "a".charCodeAt(0) + 1;
  execFileSync("ip", ["-n", network.name, "link", "set", `node${index}`, state]);
};

const alsoHedged = (failure: Failure): Failure[] => [
  failure,
  { ...failure, name: `${failure.name}, with hedging`, path: "/hedged" },
];

const failures: Failure[] = [
  { name: "nothing", begin: async () => undefined, end: async () => undefined },
  { name: "rolling update of the service", begin: () => restart(namespace, "api"), end: async () => undefined },
  replica("one replica ends", "ends"),
  ...alsoHedged(replica("one replica hangs", "hangs")),
  replica("one replica takes 2 s for each answer", "slow"),
  replica("one replica answers 500", "fails"),
  {
    name: "a node is drained",
    begin: async () => {
      node = (await pod()).spec.nodeName;
      await kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=120s");
    },
    end: async () => void (await kubectl("uncordon", node)),
  },
  ...alsoHedged({
    name: "a node is lost",
    begin: async () => {
      node = (await pod()).spec.nodeName;
      link("down");
    },
    end: async () => {
      link("up");
      await kubectl("wait", `node/${node}`, "--for=condition=Ready", "--timeout=120s");
      await restart(namespace, "api");
    },
  }),
  {
    name: "rolling update of the gateway",
    begin: () => restart(gatewayNamespace, "gateway"),
    end: async () => undefined,
  },
  away("istiod is away", "istio-system", "deployment/istiod", 1),
  away("the rate limiter is away", gatewayNamespace, "deployment/rate-limiter", 2),
  away("the rate limiter's store is away", "cache", "statefulset/counters", 1),
  away("the service's cache is away", "cache", "statefulset/cache", 1, "/cached"),
];

type Results = Record<"reads" | "writes", { sent: number; failed: Record<string, number> }>;

async function measure({ path = "/items", begin, end }: Failure): Promise<Results> {
  // Autoscalers add the second replicas after the update, and a failure before may have left one missing.
  const hasTwo = ["--for=jsonpath={.status.readyReplicas}=2", "--timeout=300s"];
  await kubectl("-n", namespace, "wait", "deployments", "--all", ...hasTwo);
  await kubectl("-n", gatewayNamespace, "wait", "deployment/gateway", ...hasTwo);
  const balancer = 'jsonpath={.items[?(@.spec.type=="LoadBalancer")].status.loadBalancer.ingress[0].ip}';
  const address = await kubectl("-n", gatewayNamespace, "get", "services", "-o", balancer);
  const load = [join(__dirname, "load.js"), `https://${host}${path}`, address, String(seconds)];
  // The first node takes the load balancer's traffic. From elsewhere only those nodes answer that have a gateway.
  const [command = "", ...argv] = Network.within(network.node(0));
  const results = succeeded(run(command, [...argv, process.execPath, ...load]));
  await sleep(secondsBefore * 1_000);
  await begin();
  const measured = JSON.parse(await results) as Results;
  await end();
  return measured;
}

const failed = ({ sent, failed: reasons }: Results["reads"]): string => {
  const count = Object.values(reasons).reduce((sum, each) => sum + each, 0);
  return count === 0 ? `0 of ${sent}` : `${count} of ${sent} (${Object.keys(reasons).join(", ")})`;
};

async function main(chosen: string[]): Promise<void> {
  try {
    await start();
    const rows: Record<string, object> = {};
    for (const failure of failures.filter(({ name }) => chosen.length === 0 || chosen.includes(name))) {
      const { reads, writes } = await measure(failure);
      rows[failure.name] = { "failed reads": failed(reads), "failed writes": failed(writes) };
      console.log(failure.name, rows[failure.name]);
    }
    console.table(rows);
  } finally {
    await project.remove();
  }
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(messageOf(error));
  process.exitCode = 1;
});
