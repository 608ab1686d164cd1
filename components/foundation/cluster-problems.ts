import type * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, ifKnown } from "../shared/arguments";
import { apiSourceProblems } from "./api-sources";
import { AccessLevel, type ClusterAccess, principalName } from "./cluster-access";
import { type LogKeeping, retentionProblems } from "./log-retention";

interface Checked {
  clusterName: pulumi.Input<string>;
  access?: ClusterAccess[];
  apiSources?: string[];
  logs?: pulumi.Input<LogKeeping>;
  kubernetesVersion?: pulumi.Input<string>;
}

/** Of an access entry. It doesn't match the ARN of a session, which EKS would accept without any effect. */
export const principal = /^arn:aws:iam::\d{12}:(role|user)\/[\w+=,.@/-]+$/;

/** Names that EKS accepts. */
export const clusterNames = /^[0-9A-Za-z][\w-]{0,99}$/;

export function accessProblems(path: string, access: ClusterAccess[]): ArgumentProblem[] {
  const names = access.map(({ principalArn }) => principalName(principalArn));
  return access.flatMap(({ principalArn, level, namespaces }, index): ArgumentProblem[] => {
    const at = `${path}[${index}]`;
    const first = names.indexOf(names[index] ?? "");
    return [
      ...(principal.test(principalArn)
        ? []
        : [{ path: `${at}.principalArn`, reason: `is "${principalArn}", must be the ARN of an IAM role or user` }]),
      ...(first === index ? [] : [{ path: `${at}.principalArn`, reason: `is that of ${path}[${first}]` }]),
      ...(namespaces === undefined || level === AccessLevel.View
        ? []
        : [{ path: `${at}.namespaces`, reason: `must be left out: ${level} applies to the whole cluster` }]),
      ...(namespaces?.length === 0 ? [{ path: `${at}.namespaces`, reason: "must have at least one entry" }] : []),
    ];
  });
}

export function clusterProblems({
  clusterName,
  access = [],
  apiSources = [],
  logs,
  kubernetesVersion,
}: Checked): ArgumentProblem[] {
  return [
    ...ifKnown(clusterName, (known) =>
      clusterNames.test(known)
        ? []
        : [{ path: "clusterName", reason: `is "${known}", must be 1 to 100 letters, digits, _ and -` }],
    ),
    ...ifKnown(kubernetesVersion, (version) =>
      version === undefined || /^1\.\d+$/.test(version)
        ? []
        : [{ path: "kubernetesVersion", reason: `is "${version}", must be a minor version such as 1.35` }],
    ),
    ...accessProblems("access", access),
    ...apiSourceProblems("apiSources", apiSources),
    ...retentionProblems("logs.retentionDays", logs),
  ];
}
