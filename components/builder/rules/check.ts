/** The rules of a region. Stack files and programs both call `check` before the builder. It registers nothing. */

import type * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../../shared/arguments";
import { datedDefaults } from "../../shared/dated-defaults";
import { derived, isPending } from "../../shared/inputs";
import { Calls } from "../calls";
import { closedPaths } from "../guards/closed-paths";
import { impossibleEdits, riskyEdits } from "../guards/guards";
import type { History } from "../history/history";
import type { RegionModel } from "../model";
import { type Reporter, riskyChange } from "../reporter";
import { keptDefaultsHeadline, withStoreDefaults } from "../store-defaults";
import { globalDatabaseWarnings } from "./aurora-warnings";
import { cacheMistakes } from "./cache";
import { callWarnings } from "./call-warnings";
import { callMistakes } from "./calls";
import { databaseMistakes, databaseWarnings, weakKeys } from "./databases";
import { eventWarnings, partitionWarnings, userMoves } from "./event-warnings";
import { eventMistakes } from "./events";
import { existingMistakes, existingWarnings } from "./existing-workloads";
import { formMistakes } from "./forms";
import { gatewayMistakes, rewriteMistakes } from "./gateway";
import { libraryWarnings } from "./library-warnings";
import { accessWarnings } from "./access-warnings";
import { openPathWarnings } from "./open-paths";
import { originMistakes, originWarnings } from "./origin";
import { namespaceMistakes, regionMistakes } from "./regions";
import { isRefused, type Mistake, refusedSince, type Source, type Subject } from "./rule";
import { unusedWarnings } from "./unused";
import { jobWarnings, nameMistakes, unmeasuredWarnings, workloadMistakes } from "./workloads";

/** Paths begin at the model, e.g. `workloads[2].replicas.min`. */
export interface Findings {
  /** Settings that are wrong, whatever is deployed. */
  errors: ArgumentProblem[];
  /** Edits since the last update that are refused, because a store can't follow them or would lose data. */
  unsafe: ArgumentProblem[];
  warnings: ArgumentProblem[];
  /** Warnings about settings that are Outputs. */
  lateWarnings: pulumi.Input<ArgumentProblem[]>[];
  /** Edits that are allowed, and put data or running pods at risk. */
  risks: ArgumentProblem[];
  /** Dated defaults that a deployed store doesn't get. */
  keptDefaults: ArgumentProblem[];
}

/** These must cope with any model, so that all mistakes are reported at once. */
const mistakeRules: ((subject: Subject) => Mistake[])[] = [
  nameMistakes,
  callMistakes,
  existingMistakes,
  workloadMistakes,
  gatewayMistakes,
  rewriteMistakes,
  originMistakes,
  eventMistakes,
  cacheMistakes,
  databaseMistakes,
  namespaceMistakes,
  regionMistakes,
  formMistakes,
];

/** These get only a model without errors. */
const warningRules = [
  unusedWarnings,
  jobWarnings,
  existingWarnings,
  unmeasuredWarnings,
  databaseWarnings,
  globalDatabaseWarnings,
  eventWarnings,
  libraryWarnings,
  originWarnings,
  openPathWarnings,
  accessWarnings,
];

export function check(wanted: RegionModel, history: History, source: Source): Findings {
  const { model, keptDefaults } = withStoreDefaults(wanted, history);
  const subject: Subject = { model, history, source, calls: new Calls(model) };
  const first = mistakesOf(subject);
  if (first.errors.length > 0) return first;
  const edits = [riskyEdits(model, history), userMoves(subject), closedPaths(model, history, source)];
  const ofInputs = [...callWarnings(subject), partitionWarnings(subject)];
  const keys = judged(refusedSince(datedDefaults.strictKeys.since, weakKeys(subject)), subject);
  return {
    errors: keys.errors,
    unsafe: [...first.unsafe, ...edits.flatMap(({ refused }) => refused)],
    warnings: [
      ...first.warnings,
      ...keys.warnings,
      ...warningRules.flatMap((rule) => rule(subject)),
      ...ofInputs.flatMap((found) => (isPending(found) ? [] : found)),
    ],
    lateWarnings: ofInputs.filter(isPending),
    risks: edits.flatMap(({ risks }) => risks),
    keptDefaults,
  };
}

/** The first half of `check`, for a source that has errors already. There a misspelt key could look like a rename. */
export function checkMistakes(wanted: RegionModel, history: History, source: Source): Findings {
  const { model } = withStoreDefaults(wanted, history);
  return mistakesOf({ model, history, source, calls: new Calls(model) });
}

function mistakesOf(subject: Subject): Findings {
  const { model, history } = subject;
  const mistakes = mistakeRules.flatMap((rule) => rule(subject));
  return {
    ...judged(mistakes, subject),
    unsafe: impossibleEdits(model, history),
    lateWarnings: [],
    risks: [],
    keptDefaults: [],
  };
}

const judged = (mistakes: readonly Mistake[], subject: Subject): Pick<Findings, "errors" | "warnings"> => ({
  errors: mistakes.filter((mistake) => isRefused(mistake, subject)),
  warnings: mistakes.filter((mistake) => !isRefused(mistake, subject)),
});

export function reportWarnings(findings: Findings, reporter: Reporter): void {
  const warn = (problems: readonly ArgumentProblem[], headline?: string): void => {
    if (problems.length > 0) reporter.warn(problems, headline);
  };
  warn(findings.keptDefaults, keptDefaultsHeadline);
  warn(findings.risks, riskyChange);
  warn(findings.warnings);
  for (const late of findings.lateWarnings) void derived(late, (problems) => warn(problems));
}
