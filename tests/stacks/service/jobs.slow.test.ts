import { planned } from "../planned";

interface JobSpec {
  podFailurePolicy?: { rules: { action: string; onExitCodes?: object; onPodConditions?: { type: string }[] }[] };
  activeDeadlineSeconds?: number;
  backoffLimit?: number;
  template: {
    metadata: { annotations?: Record<string, string> };
    spec: { restartPolicy: string; activeDeadlineSeconds?: number };
  };
}

/** Every Job of a stack, and what its CronJobs make. */
async function jobsOf(stack: string): Promise<[name: string, namespace: string, spec: JobSpec][]> {
  const { resources } = await planned(stack, {}, false);
  return resources.flatMap(({ type, name, props }) => {
    const { namespace } = (props.metadata ?? {}) as { namespace: string };
    const spec = props.spec as JobSpec & { jobTemplate: { spec: JobSpec } };
    if (type.endsWith(":CronJob")) return [[name, namespace, spec.jobTemplate.spec]];
    return type.endsWith(":Job") ? [[name, namespace, spec]] : [];
  });
}

const ignores = ({ podFailurePolicy }: JobSpec) =>
  (podFailurePolicy?.rules ?? []).map(({ action, onExitCodes, onPodConditions = [] }) => [
    action,
    ...onPodConditions.map(({ type }) => type),
    ...(onExitCodes === undefined ? [] : [onExitCodes]),
  ]);

const lostWithNode = ["Ignore", "DisruptionTarget"];
const beforeMesh = ["Ignore", { operator: "In", values: [126] }];

test.each(["dev", "saas-dev", "prod-us-east"])("no Job of %s fails for a node that goes, or is new", async (stack) => {
  const jobs = await jobsOf(stack);
  expect(jobs.length).toBeGreaterThan(2);
  for (const [name, , spec] of jobs) {
    expect([name, spec.template.metadata.annotations?.["karpenter.sh/do-not-disrupt"]]).toEqual([name, "true"]);
    expect([name, spec.template.spec.restartPolicy]).toEqual([name, "Never"]);
    // A pod that is made again and again must end one day.
    expect([name, spec.activeDeadlineSeconds]).toEqual([name, expect.any(Number)]);
    const isInMesh = "sidecar.istio.io/nativeSidecar" in (spec.template.metadata.annotations ?? {});
    const expected = isInMesh ? [lostWithNode, beforeMesh] : [lostWithNode];
    expect([name, ignores(spec)]).toEqual([name, expected]);
  }
});
