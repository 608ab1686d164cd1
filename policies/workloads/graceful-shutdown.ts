import { definePolicy, type Finding } from "../pack/policy";
import { ifPathIsFixed } from "../resources/chart-excuses";
import { containersOf, podOf } from "../resources/pods";
import { at, list, textOf, type Value } from "../resources/values";

export const gracefulShutdown = definePolicy<object>({
  name: "graceful-shutdown",
  family: "workloads",
  principle: "Ω3",
  severity: "medium",
  description: "Every pod has time to finish its requests after the signal to stop.",
  protects: "requests and writes that fail during each rollout, drain and scale-down",
  fix: "set terminationGracePeriodSeconds to the preStop sleep plus the longest request",
  url: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination",
  settings: {},
  resource: (resource) => {
    const pod = podOf(resource);
    if (pod === undefined) return [];
    const grace = at(pod.spec, "terminationGracePeriodSeconds") ?? defaultGraceSeconds;
    if (typeof grace !== "number") return [];
    if (grace <= 0) {
      const reason = `is ${grace}, so running requests and writes fail`;
      return [{ resource, path: `${pod.path}.terminationGracePeriodSeconds`, reason }];
    }
    return containersOf(pod).flatMap(({ container, path }): Finding[] => {
      const hook = at(container, "lifecycle", "preStop");
      const sleep = at(hook, "sleep", "seconds");
      const killed = `so the container is killed after ${grace} s without a signal to stop`;
      if (typeof sleep === "number" && sleep >= grace) {
        return [{ resource, path: `${path}.lifecycle.preStop.sleep.seconds`, reason: `is ${sleep}, ${killed}` }];
      }
      const seconds = secondsSlept(at(hook, "exec", "command"));
      const reason = `sleeps for ${seconds} s, ${killed}`;
      return seconds >= grace
        ? [{ resource, path: `${path}.lifecycle.preStop.exec.command`, reason, since: "0.2.0" }]
        : [];
    });
  },
  excuse: ifPathIsFixed,
});

/** Kubernetes' default. */
const defaultGraceSeconds = 30;

const secondsByUnit: Record<string, number> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** How long a command or a shell script sleeps. In a script with branches only the longest sleep counts. */
function secondsSlept(command: Value): number {
  const script = list(command).map(textOf).join(" ");
  const sleeps = [...script.matchAll(/(?<![\w-])sleep\s+(\d+(?:\.\d+)?)([smhd])?\b(?!\s*&(?!&))/g)].map(
    ([, number, unit = "s"]) => Number(number) * (secondsByUnit[unit] ?? 1),
  );
  const hasBranches = /\b(if|case)\s|\|\|/.test(script);
  return sleeps.reduce((total, each) => (hasBranches ? Math.max(total, each) : total + each), 0);
}
