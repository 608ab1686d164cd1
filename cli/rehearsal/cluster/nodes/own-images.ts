import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isOnLoopback } from "../../../../stack-file/image-names";
import { commandLine } from "../../../shared/command-line";
import { engineBuilders } from "./engine-images";
import { messageOf, UserError } from "../../../shared/errors";
import { provideTools } from "../../toolchain";
import type { Image } from "./image-archive";
import { containerdCommands, copyImages, importImages, type NodeTools } from "./nodes";
import { postgresBuilders } from "./postgres-images";
import { answers, fullName, ownRegistry, registryOf } from "./registries";

/** Images that can be made here, by name without a tag. Others than ours are only made if their registry can't be reached. */
const builders: Record<string, (name: string) => Promise<Omit<Image, "name">>> = {
  ...engineBuilders,
  ...postgresBuilders,
  "ghcr.io/stefanprodan/podinfo": async () => ({
    files: { "/home/app/podinfo": (await provideTools(["podinfo"])).podinfo },
    command: ["./podinfo"],
    workingFolder: "/home/app",
    user: "100",
  }),
  "docker.io/library/busybox": async () => {
    const { busybox } = await provideTools(["busybox"]);
    // Older packages have it in /bin.
    const usual = join(busybox, "usr/bin/busybox");
    return { files: { "/bin/busybox": existsSync(usual) ? usual : join(busybox, "bin/busybox") } };
  },
  "docker.io/envoyproxy/ratelimit": async () => ({
    files: { "/bin/ratelimit": (await provideTools(["ratelimit"])).ratelimit },
  }),
  "ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-k8s": async () => ({
    files: { "/otelcol": (await provideTools(["opentelemetry-collector"]))["opentelemetry-collector"] },
    command: ["/otelcol"],
  }),
  "docker.io/valkey/valkey": async () => {
    const { valkey } = await provideTools(["valkey"]);
    return {
      files: { "/usr/local/bin/valkey-server": valkey, "/usr/local/bin/valkey-cli": join(valkey, "../valkey-cli") },
    };
  },
  [`${ownRegistry}/istio/pilot`]: async () => ({
    files: { "/usr/local/bin/pilot-discovery": (await provideTools(["istiod"])).istiod },
    command: ["/usr/local/bin/pilot-discovery"],
    user: "1337:1337",
  }),
  [`${ownRegistry}/istio/proxyv2`]: async () => {
    const tools = await provideTools(["pilot-agent", "envoy", "istio-bootstrap"]);
    const bootstrap = join(tools["istio-bootstrap"], "tools/packaging/common/envoy_bootstrap.json");
    return {
      files: {
        "/usr/local/bin/pilot-agent": tools["pilot-agent"],
        "/usr/local/bin/envoy": tools.envoy,
        "/var/lib/istio/envoy/envoy_bootstrap_tmpl.json": bootstrap,
      },
      command: ["/usr/local/bin/pilot-agent"],
    };
  },
  [`${ownRegistry}/istio/install-cni`]: async () => {
    const tools = await provideTools(["install-cni", "istio-cni"]);
    return {
      files: { "/usr/local/bin/install-cni": tools["install-cni"], "/opt/cni/bin/istio-cni": tools["istio-cni"] },
      command: ["/usr/local/bin/install-cni"],
    };
  },
  [`${ownRegistry}/metrics-server`]: async () => ({
    files: { "/metrics-server": (await provideTools(["metrics-server"]))["metrics-server"] },
    command: ["/metrics-server"],
  }),
  [`${ownRegistry}/cert-manager`]: async () => ({
    files: { "/controllers": (await provideTools(["cert-manager-controller"]))["cert-manager-controller"] },
    command: ["/controllers"],
  }),
};

const withoutImages = `${commandLine("rehearse up", { nodes: "simulated" })} needs no images.`;

/** Undefined for all other images. */
export function builtImage(name: string): (() => Promise<Image>) | undefined {
  const build = builders[name.replace(/[:@][^/]*$/, "")];
  return build && (async () => ({ name, ...(await build(name)) }));
}

/**
 * Gives images to the nodes: from their registries, or made here where a registry can't be reached. The nodes themselves reach no
 * registry.
 */
export async function provideImages(
  folder: string,
  names: readonly string[],
  tools: NodeTools,
  log: (line: string) => void,
): Promise<void> {
  const commands = containerdCommands(folder, tools);
  const known = commands.map(([command = "", ...args]) =>
    execFileSync(command, [...args, "images", "list", "--quiet"], { encoding: "utf8" }).split("\n"),
  );
  const onAll = (name: string): boolean => known.every((images) => images.includes(fullName(name)));
  const missing = [...new Set(names)].filter((name) => !onAll(name));
  // Another node was added since.
  const onSome = missing.map(fullName).filter((name) => known.some((images) => images.includes(name)));
  if (onSome.length > 0) {
    const source = known.findIndex((images) => onSome.every((name) => images.includes(name)));
    copyImages(folder, onSome, source, tools);
  }
  const built: Image[] = [];
  for (const name of missing.filter((each) => !onSome.includes(fullName(each)))) {
    const build = builtImage(name);
    const isOwn = registryOf(name) === ownRegistry;
    if (build !== undefined && (isOwn || !(await answers(registryOf(name))))) {
      const why = isOwn
        ? ""
        : `, because ${registryOf(name)} can't be reached. Its program may be another version, or an emulator`;
      log(`${name} is made here${why}`);
      built.push(await build());
      continue;
    }
    if (isOwn) {
      throw new UserError(
        `the nodes have no image ${name}, and ${ownRegistry} is no registry. Give the service a build, or the name of an image that Docker, Podman or a registry has.\n${withoutImages}`,
      );
    }
    log(`pulling ${name}`);
    for (const ctr of commands) pull(ctr, name);
  }
  if (built.length > 0) importImages(folder, built, tools);
}

function pull([command = "", ...args]: string[], name: string): void {
  // ctr prints its progress ten times a second, which soon exceeds the default buffer.
  const ctrPull = (...options: string[]): string =>
    execFileSync(command, [...args, "images", "pull", ...options], {
      encoding: "utf8",
      stdio: "pipe",
      maxBuffer: Infinity,
    });
  const options = isOnLoopback(name) ? ["--plain-http"] : [];
  // Otherwise containerd 2 downloads in its daemon, whose network reaches no registry. Version 1.6 doesn't have the option.
  if (ctrPull("--help").includes("--local ")) options.push("--local");
  try {
    ctrPull(...options, fullName(name));
  } catch (error) {
    throw new UserError(`${name} can't be pulled: ${messageOf(error)}\n${withoutImages}`);
  }
}
