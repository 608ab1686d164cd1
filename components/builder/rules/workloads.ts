/** Rules of services and jobs. */

import { defaultGatewayName } from "../../gateway/proxy";
import { objectiveProblems } from "../../observability/objectives";
import { argumentProblems } from "../../service/argument-problems";
import { scalesToZero } from "../../service/autoscaling";
import { egressProblems, httpHostPaths } from "../../service/egress";
import { claimNameOf } from "../../service/files";
import { imageDigest } from "../../service/image-version";
import { PodSecurityLevel } from "../../service/pod";
import { jobProblems } from "../../service/service-job";
import { type ArgumentProblem, placed } from "../../shared/arguments";
import { isPending } from "../../shared/inputs";
import { JobOrder, jobRuns, scheduleOf } from "../job-order";
import type { JobModel, RegionModel, Workload } from "../model";
import { objectiveOf } from "../observability";
import { isAutoscaled } from "../operator-needs";
import { below, duplicateNames, type Mistake, type Subject, toleratedIn } from "./rule";

/** What only one service may have: its name, its volumes' claims, and the data that it owns. */
export function nameMistakes({ model }: Subject): Mistake[] {
  const { workloads } = model;
  const reserved = reservedNames(model);
  const taken = workloads.flatMap(({ name }, index) => {
    const reason = `"${name}" is reserved for ${reserved.get(name)}: choose another name`;
    return reserved.has(name) ? { path: `workloads[${index}].name`, reason } : [];
  });
  return [
    ...duplicateNames("workloads", workloads),
    ...taken,
    ...toleratedIn("program", [...sharedClaims(workloads), ...sharedData(workloads)]),
  ];
}

/** Each with what has it. */
function reservedNames({ gateway }: RegionModel): Map<string, string> {
  const names = new Map(["default", "default-deny"].map((name) => [name, "the namespace's own policies"]));
  if (gateway !== undefined) names.set(defaultGatewayName, "the gateway");
  return names;
}

function sharedClaims(workloads: readonly Workload[]): ArgumentProblem[] {
  const claims = workloads.flatMap(({ name, namespace, poolOf, settings: { volumes = [] } }, index) => {
    // A tier's pool has the volumes of its service.
    if (poolOf !== undefined) return [];
    const owner = `workloads[${index}]`;
    return volumes.map((volume, position) => ({ owner, position, claim: `${namespace}/${claimNameOf(name, volume)}` }));
  });
  return claims.flatMap(({ owner, position, claim }, index) => {
    const first = claims.slice(0, index).find((other) => other.claim === claim);
    if (first === undefined) return [];
    const reason = `would share the claim ${claim} with ${first.owner}: set another claimName`;
    return { path: `${owner}.volumes[${position}]`, reason };
  });
}

function sharedData(workloads: readonly Workload[]): ArgumentProblem[] {
  return workloads.flatMap(({ contract: { owns = [] } }, index) =>
    owns.flatMap((datum, position) => {
      const first = workloads.findIndex(({ contract }) => contract.owns?.includes(datum));
      if (first === index && owns.indexOf(datum) === position) return [];
      const reason = `"${datum}" is owned by workloads[${first}]: one service writes it`;
      return { path: `workloads[${index}].owns[${position}]`, reason };
    }),
  );
}

export function workloadMistakes(subject: Subject): Mistake[] {
  return subject.model.workloads.flatMap((workload, index) => {
    const { job } = workload;
    const own = job === undefined ? serviceMistakes(workload, subject) : jobMistakes(workload, job);
    return below(`workloads[${index}]`, [...own, ...podProblems(workload, subject)]);
  });
}

function serviceMistakes(service: Workload, subject: Subject): Mistake[] {
  const { name, namespace, contract, replicas, consumerLag } = service;
  const { dependsOn: _dependsOn, ...settings } = service.settings;
  const { inMesh } = subject.model;
  const related = { namespace, inMesh, contract, replicas, consumerLag, isAutoscaled: isAutoscaled(service) };
  const ofReplicas = replicaProblems(service, subject);
  const ofArguments = argumentProblems({ ...settings, ...related }, name)
    // The component knows less about why the replicas are wrong.
    .filter(({ path }) => ofReplicas.length === 0 || !path.startsWith("replicas."))
    .map(({ path, reason }) => ({ path: path.replace(/^contract\./, ""), reason }));
  const ofObjective = placed({ "objectives[0]": "objective" }, objectiveProblems([objectiveOf(service, namespace)]));
  return [
    ...ofReplicas,
    ...ofArguments,
    ...toleratedIn("stack file", ofObjective),
    ...metricProblems(service, subject),
  ];
}

function replicaProblems(service: Workload, subject: Subject): ArgumentProblem[] {
  const { replicas } = service;
  if (replicas.max < replicas.min) {
    return [{ path: "replicas.max", reason: `must be at least replicas.min, which is ${replicas.min}` }];
  }
  const reasons = scalesToZero(replicas) ? reasonsToStayAwake(service, subject) : [];
  return reasons.map((reason) => ({ path: "replicas.min", reason: `is 0, but ${reason}: raise it` }));
}

function reasonsToStayAwake(service: Workload, { model, calls }: Subject): string[] {
  const reasons: string[] = [];
  if (service.consumerLag === undefined) {
    const lack = service.contract.consumes.length === 0 ? "it consumes none" : "it has no consumerLag";
    const ofTeam = "KEDA reads the lag only of services in the region's own stack";
    reasons.push(model.joined === undefined ? `only events wake a service, and ${lack}` : ofTeam);
  }
  const callers = new Set(calls.callersOf(service).map((caller) => `"${caller.service}"`));
  if (callers.size > 0) reasons.push(`it is called by ${[...callers].join(", ")}, and no request wakes it`);
  if (calls.routesTo(service).length > 0) reasons.push("the gateway has routes to it, and no request wakes it");
  if (service.library?.coordinatesSaga === true) {
    reasons.push("it coordinates a saga, whose deadline only its pods watch");
  }
  return reasons;
}

/** Settings that read the region's metrics. Without them, a canary would promote any version. */
function metricProblems({ settings }: Workload, { model, source }: Subject): ArgumentProblem[] {
  if (model.joined !== undefined || model.lacksRegion === true) {
    const reason = "is only for services of the region's own stack: leave it out";
    return settings.targetConcurrency === undefined ? [] : [{ path: "targetConcurrency", reason }];
  }
  const { release } = settings;
  if (release === undefined) return [];
  const unobserved = { path: "release", reason: `needs ${source.observability}, which measures errors` };
  const reason = `counts answers, which only the mesh measures: leave it out, or ${source.meshFix}`;
  const countsRequests = !isPending(release) && release.requests !== undefined;
  return [
    ...(model.observability === undefined ? [unobserved] : []),
    ...(countsRequests && !model.inMesh ? [{ path: "release.requests", reason }] : []),
  ];
}

/** Without the mesh Prometheus sees pods, and no requests. */
export function unmeasuredWarnings({ model, source }: Subject): ArgumentProblem[] {
  if (model.observability === undefined || model.inMesh) return [];
  const fix = `Only the mesh measures requests: ${source.meshFix}`;
  const ofRelease = `rolls back only if the new pods crash or don't get ready. ${fix}`;
  const ofObjective = `isn't watched, and the service pages only if none of its pods is ready. ${fix}`;
  return model.workloads.flatMap(({ settings }, index) => {
    const release = `workloads[${index}].release`;
    const objective = `workloads[${index}].objective`;
    return [
      ...(settings.release === undefined ? [] : [{ path: release, reason: ofRelease }]),
      ...(source.isSet(objective) ? [{ path: objective, reason: ofObjective }] : []),
    ];
  });
}

function jobMistakes({ name, settings, contract }: Workload, job: JobModel): Mistake[] {
  const args = { ...settings, ...job, jobName: name, schedule: scheduleOf(job), runsOnce: job.runs === "once" };
  const problems = jobRuns.pattern.test(job.runs)
    ? placed({ jobName: "name", schedule: "runs", runsOnce: "runs" }, jobProblems(args))
    : [{ path: "runs", reason: jobRuns.reason }];
  if (contract.consumes.length > 0) {
    problems.push({ path: "consumes", reason: "needs pods that stay: use a service without a port" });
  }
  const ofEgress = egressProblems(settings, httpHostPaths("externalHosts", contract.externalHosts));
  return [...problems, ...toleratedIn("program", ofEgress)];
}

/** What its namespace and its cluster don't allow. */
function podProblems(workload: Workload, { model, source }: Subject): ArgumentProblem[] {
  const { joined, deployment } = model;
  const { image, podSecurity } = workload.settings;
  const problems: ArgumentProblem[] = [];
  const needsDigest = deployment.needsDigests === true || joined?.platform.needsDigests === true;
  if (needsDigest && typeof image === "string" && !imageDigest.pattern.test(image)) {
    problems.push({ path: "image", reason: imageDigest.reason });
  }
  if (podSecurity === PodSecurityLevel.Baseline && (joined !== undefined || workload.isDedicated === true)) {
    const reason = "must be restricted in the namespace of a team or a dedicated service";
    problems.push({ path: "podSecurity", reason });
  }
  if (workload.awsPolicies !== undefined && !deployment.isOnAws) {
    problems.push({ path: "awsPolicies", reason: `need a cluster on AWS: ${source.awsFix}` });
  }
  return problems;
}

/** Two Outputs count as different images, even if they have the same value. */
export function jobWarnings({ model }: Subject): ArgumentProblem[] {
  const order = new JobOrder(model);
  const reason =
    "is an Output that no service has, so the job waits for no old pods: " +
    "pass the job and its service the same Output, or the same database";
  return model.workloads.flatMap(({ name, settings }, index) => {
    const followsNothing = order.servicesFollowedBy(name)?.length === 0;
    return followsNothing && typeof settings.image !== "string" ? { path: `workloads[${index}].image`, reason } : [];
  });
}
