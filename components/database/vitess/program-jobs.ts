import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { images } from "../../shared/images";
import { derived } from "../../shared/inputs";
import { disposable } from "../../shared/protection";
import type { WithInputs } from "../engine";
import { type DatabaseJob, envOf, initContainer } from "../jobs";
import { bundlePrograms, programFile } from "../program-bundle";
import type { VitessEngineArgs } from "./engine-args";
import { controlAddress, vitessUserId } from "./objects";
import type { ProgramName } from "./programs/all";

type Variables = Record<string, pulumi.Input<string>>;
type ProgramJob = Omit<DatabaseJob, "name"> & Required<Pick<DatabaseJob, "sidecars" | "volumes" | "volumeMounts">>;

export const copyContainerName = "copy-client";
const programsMount = { name: "programs", mountPath: "/programs", readOnly: true };
const toolsMount = { name: "tools", mountPath: "/tools" };

/** Pods that run the programs in `programs/`. */
export class ProgramJobs {
  /** A Job with such a pod must depend on it. */
  readonly configMap: kubernetes.core.v1.ConfigMap;
  private readonly configMapName: string;

  constructor(
    cluster: string,
    private readonly args: Pick<WithInputs<VitessEngineArgs>, "namespace" | "image">,
    options: pulumi.CustomResourceOptions,
  ) {
    // Pods get the plain name. With the ConfigMap's output, Pulumi would replace their Jobs along with it.
    this.configMapName = `${cluster}-programs`;
    const metadata = { name: this.configMapName, namespace: args.namespace };
    const data = { [programFile]: bundlePrograms("vitess") };
    this.configMap = new kubernetes.core.v1.ConfigMap(
      this.configMapName,
      { metadata, data },
      { ...options, ...disposable },
    );
  }

  /** For a program that needs only Node. */
  plain(program: ProgramName, variables: Variables): ProgramJob {
    return {
      image: images.node,
      script: `exec node "$PROGRAMS/${programFile}"`,
      env: envOf({ ...variables, PROGRAM: program, PROGRAMS: programsMount.mountPath }),
      terminationMessagePolicy: "FallbackToLogsOnError",
      sidecars: [],
      volumes: [{ name: programsMount.name, configMap: { name: this.configMapName } }],
      volumeMounts: [programsMount],
    };
  }

  /**
   * For a program that talks to vtctld. An init container copies vtctldclient from Vitess' image. Vitess builds it without cgo, so it
   * needs no C library and also runs on Alpine.
   */
  withClient(program: ProgramName, variables: Variables): ProgramJob {
    const { namespace, image } = this.args;
    const tools = { TOOLS: toolsMount.mountPath };
    const job = this.plain(program, { ...variables, ...tools, CONTROL: derived(namespace, controlAddress) });
    const copy = initContainer({
      name: copyContainerName,
      image,
      script: 'cp "$(command -v vtctldclient)" "$TOOLS"',
      env: envOf(tools),
      volumeMounts: [toolsMount],
    });
    return {
      ...job,
      script: `export PATH="$TOOLS:$PATH"; ${job.script}`,
      userId: vitessUserId,
      sidecars: [copy],
      volumes: [...job.volumes, { name: toolsMount.name, emptyDir: { sizeLimit: "512Mi" } }],
      volumeMounts: [...job.volumeMounts, { ...toolsMount, readOnly: true }],
    };
  }
}
