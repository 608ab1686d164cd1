import { images } from "../../components/shared/images";
import { UserError } from "../shared/errors";
import { selectorOf, type Workload, workloadNamed } from "./deployed";
import { ofKind } from "../../components/kubernetes/live";
import type { Kubectl } from "./kubectl";
import { claimsIn, type Template } from "./run-pod";
import { hasTerminal, inPod, warnOfOwnShell } from "./session";
import type { Target } from "./targets";

/** Runs a command, or a shell, in a pod of its own. The exit code is the command's. */
export async function run(
  target: Target,
  [given, ...words]: string[],
  flags: { stdin: boolean; tty: boolean },
): Promise<void> {
  const workload = workloadNamed(given, target.workloads);
  const { name, namespace, uid } = workload;
  if (target.withoutContainers !== undefined) throw new UserError(target.withoutContainers);
  const kubectl = target.kubectl.in(namespace);
  const template = await templateOf(workload, kubectl);
  if (claimsIn(template).length > 0) console.error(`The volumes of ${name} are left out. kubectl exec reaches them.`);
  const isShell = words.length === 0;
  const command = isShell ? ["sh"] : words;
  const busybox = await target.platformImage(images.busybox).catch((error: unknown) => warnOfOwnShell(error));
  const pod = { container: name, owner: { kind: "ServiceAccount", name, uid }, busybox } as const;
  await inPod(kubectl, template, pod, async (session) => {
    process.exitCode = await session.attach(command, {
      stdin: isShell || flags.stdin || flags.tty,
      tty: (isShell || flags.tty) && hasTerminal(),
    });
  });
}

async function templateOf(workload: Workload, kubectl: Kubectl): Promise<Template> {
  const objects = await kubectl.get("deployments,cronjobs,jobs", `--selector=${selectorOf(workload)}`);
  const [owner] = [
    ...ofKind("Deployment", objects),
    ...ofKind("CronJob", objects).map(({ spec }) => spec?.jobTemplate),
    ...ofKind("Job", objects),
  ];
  const template = owner?.spec?.template;
  if (template !== undefined) return template;
  throw new UserError(
    `${workload.name} has no pod template in the cluster: it is stopped, or no update has reached it`,
  );
}
