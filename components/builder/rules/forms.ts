/** Values that a stack file's schema refuses, and a program's types can't. Releases have left them to the cluster. */

import { imageReason, imageReference } from "../../kubernetes/image-reference";
import { isDnsSubdomain } from "../../kubernetes/names";
import { variableName } from "../../kubernetes/variable-name";
import { type ArgumentProblem, ifKnown, ifUnwrapped } from "../../shared/arguments";
import type { DatabaseModel, Workload } from "../model";
import { below, type Subject } from "./rule";

export function formWarnings({ model, source }: Subject): ArgumentProblem[] {
  if (source.frontEnd !== "program") return [];
  const { workloads, databases, gateway } = model;
  return [
    ...workloads.flatMap((workload, index) => below(`workloads[${index}]`, containerProblems(workload))),
    ...databases.flatMap((database, index) => below(`databases[${index}]`, backupKeyProblems(database))),
    ...ifKnown(gateway?.acme?.email, emailProblems),
  ];
}

function containerProblems({ settings }: Workload): ArgumentProblem[] {
  const { image, configuration = {}, secrets = [] } = settings;
  return [
    ...ifKnown(image, (known) => (imageReference.test(known) ? [] : [{ path: "image", reason: imageReason }])),
    ...ifUnwrapped(configuration, (variables) =>
      Object.keys(variables).flatMap((name) => variableProblems(`configuration.${name}`, name)),
    ),
    ...ifKnown(secrets, (known) =>
      known.flatMap(({ variable, secretName }, index) => [
        ...variableProblems(`secrets[${index}].variable`, variable),
        ...secretNameProblems(`secrets[${index}].secretName`, secretName),
      ]),
    ),
  ];
}

const variableProblems = (path: string, name: string): ArgumentProblem[] =>
  variableName.pattern.test(name) ? [] : [{ path, reason: variableName.reason }];

const secretNameProblems = (path: string, name: string): ArgumentProblem[] =>
  isDnsSubdomain(name) ? [] : [{ path, reason: "must be lower-case letters, digits, dashes and dots" }];

function emailProblems(email: string | undefined): ArgumentProblem[] {
  if (email === undefined || /^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(email)) return [];
  return [{ path: "gateway.acme.email", reason: "must be an email address, or the CA refuses the account" }];
}

/** `config.getSecret()` gives undefined for a key that isn't set. */
function backupKeyProblems({ settings: { postgres } }: DatabaseModel): ArgumentProblem[] {
  const { accessKeyId, secretAccessKey } = postgres?.backups ?? {};
  if ((accessKeyId === undefined) === (secretAccessKey === undefined)) return [];
  const missing = accessKeyId === undefined ? "accessKeyId" : "secretAccessKey";
  const reason = "is missing, so the backups get no Secret with the bucket's key: set both parts of the key";
  return [{ path: `postgres.backups.${missing}`, reason }];
}
