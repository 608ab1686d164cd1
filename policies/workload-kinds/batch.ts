import { aws } from "../resources/aws";
import { inTags } from "./fields";
import { passed, runsToCompletion, type WorkloadKind } from "./kind";

export const batchJob: WorkloadKind = {
  titles: { [aws.batchJob]: "Batch job" },
  exceptions: inTags,
  replicas: runsToCompletion,
  health: runsToCompletion,
  // Batch starts no job without its size, and no more jobs than its compute environment holds.
  bulkhead: () => passed("by AWS"),
};
