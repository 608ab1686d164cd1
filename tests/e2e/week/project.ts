import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parse } from "yaml";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { builderWithBaseImage } from "../../harness/images";
import { provideTools } from "../../harness/tools";
import { install, installedModules, pack } from "../packed";
import { type Outcome, run, succeeded } from "../support";

interface KubernetesObject {
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    uid: string;
    labels?: Record<string, string>;
    deletionTimestamp?: string;
  };
  spec?: { restartPolicy?: string; containers?: { name: string; image: string }[] };
}

/** Asks once a second, so that the pods keep the processors. */
export const eventually = (what: string, condition: () => Promise<boolean>, seconds = 180): Promise<void> =>
  waitFor(what, async () => (await condition()) || sleep(1000, false), seconds);

/** A new user's folder and shell, on a machine with a builder. */
export class Project {
  private readonly folder = mkdtempSync(join(tmpdir(), "omega-week-"));
  readonly root = join(this.folder, "notes");
  readonly cluster = join(this.root, ".rehearsal/control-planes", realCluster);
  private archive = "";
  readonly variables: NodeJS.ProcessEnv = {
    ...process.env,
    ...{ KUBECONFIG: undefined, OMEGA_REHEARSAL_DIR: undefined, OMEGA_NODES: "real" },
    ...{ GIT_AUTHOR_NAME: "test", GIT_COMMITTER_NAME: "test", EMAIL: "test@example.com" },
  };

  async prepare(): Promise<void> {
    mkdirSync(this.root);
    this.archive = await pack(this.folder);
    const omega = join(await installedModules(this.archive), "omega-platform");
    const dockerfile = readFileSync(join(omega, "templates/service/app/Dockerfile"), "utf8");
    const builder = await builderWithBaseImage(this.folder, /^FROM (\S+)/.exec(dockerfile)?.[1] ?? "");
    Object.assign(this.variables, builder, { omega });
  }

  /** In place of `npm install`. */
  async install(): Promise<void> {
    await install(this.archive, this.root);
  }

  readonly attempt = (line: string): Promise<Outcome> =>
    run("bash", ["-e", "-o", "pipefail", "-c", line], { cwd: this.root, env: this.variables });

  /** What a command line prints. @throws with that if it fails */
  readonly type = (line: string): Promise<string> => succeeded(this.attempt(line));

  read(file: string): string {
    return readFileSync(join(this.root, file), "utf8");
  }

  write(file: string, text: string): void {
    writeFileSync(join(this.root, file), text);
  }

  async kubectl(...argv: string[]): Promise<string> {
    const { kubectl } = await provideTools(["kubectl"]);
    const flags = ["--kubeconfig", join(this.root, ".rehearsal/kubeconfig")];
    return succeeded(run(kubectl, [...flags, ...argv]));
  }

  /** @param kinds with commas between them */
  private async objects(kinds: string, ...flags: string[]): Promise<KubernetesObject[]> {
    const listed = await this.kubectl("get", kinds, "--all-namespaces", "--output=json", ...flags);
    // Warnings about deprecated kinds come first.
    return (JSON.parse(listed.replace(/^Warning: .*$/gm, "")) as { items: KubernetesObject[] }).items;
  }

  /** The image that a stack's file names. */
  released(stack: string): string {
    return parse(this.read(`Pulumi.${stack}.yaml`)).config["omega:images"].web;
  }

  /** The different images of web and worker in a namespace. */
  async imagesOf(namespace: string): Promise<string[]> {
    await this.settled();
    const pods = await this.objects("pods", `--field-selector=metadata.namespace=${namespace},status.phase=Running`);
    const containers = pods.flatMap(({ spec }) => spec?.containers ?? []);
    return [...new Set(containers.filter(({ name }) => ["web", "worker"].includes(name)).map(({ image }) => image))];
  }

  /** Waits until no pod is ending. */
  settled(): Promise<unknown> {
    const ending = ["get", "pods", "--all-namespaces", "--output=jsonpath={..deletionTimestamp}"];
    return eventually("the end of old pods", async () => (await this.kubectl(...ending)) === "");
  }

  /** `<namespace>/<workload>` by UID, without jobs. Pods that an autoscaler may take away count as one for each revision. */
  async lastingPods(): Promise<Map<string, string>> {
    const scaled = (await this.objects("horizontalpodautoscalers")).map(({ metadata }) => metadata);
    const pods = (await this.objects("pods")).flatMap(({ metadata: { uid, name, namespace, labels }, spec }) => {
      const isScaled = scaled.some((each) => each.namespace === namespace && name.startsWith(`${each.name}-`));
      const workload = `${namespace}/${labels?.["app.kubernetes.io/name"] ?? name}`;
      const key = isScaled ? `${namespace}/${labels?.["pod-template-hash"]}` : uid;
      return spec?.restartPolicy === "Always" ? [[key, workload] as const] : [];
    });
    return new Map(pods);
  }

  /** In any field. Of all kinds but events and CRDs. */
  async objectsThatMention(pattern: RegExp): Promise<string[]> {
    const kinds = (await this.kubectl("api-resources", "--verbs=list,delete", "--output=name")).trim().split("\n");
    const objects = await this.objects(
      kinds.filter((kind) => !/^(events|customresourcedefinitions)\b/.test(kind)).join(),
    );
    return objects
      .filter((object) => pattern.test(JSON.stringify(object)))
      .map(({ kind, metadata }) => `${kind} ${metadata.namespace ?? ""}/${metadata.name}`);
  }

  async remove(): Promise<void> {
    await this.attempt("node_modules/.bin/omega-platform rehearse stop");
    rmSync(this.folder, { recursive: true, force: true });
  }
}
