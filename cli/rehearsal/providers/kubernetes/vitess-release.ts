/** A rehearsal neither downloads nor installs Vitess' operator. Its clusters have a CRD and an emulator of our own instead. */

import { basename } from "node:path";
import type { Properties } from "../../../shared/properties";
import { stringAt } from "./objects";

export const kustomizeFunction = "kubernetes:kustomize:directory";

/** Whether a call of a provider's function would download the operator's release. */
export const downloadsVitess = (token: string, given: Properties): boolean =>
  token === kustomizeFunction && basename(stringAt(given, "directory")).startsWith("vitess-operator-");

/** Whether it is the platform's chart, which installs what was downloaded. */
export const isVitessChart = (chart: string): boolean => chart.endsWith("/foundation/operators/vitess-operator");
