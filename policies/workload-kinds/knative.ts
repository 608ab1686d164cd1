import { checkLiveness, field, inAnnotations } from "./fields";
import { checkMaximum, checkWarmMinimum, type WorkloadKind } from "./kind";

const scaling = (name: string): string => `spec.template.metadata.annotations["autoscaling.knative.dev/${name}"]`;

/** By default Knative scales from zero without a limit. A cluster's own defaults can't be seen. */
export const knative: WorkloadKind = {
  titles: {
    "serving.knative.dev:Service": "Knative Service",
    "serving.knative.dev:Configuration": "Knative Configuration",
  },
  exceptions: inAnnotations,
  replicas: (service, context) =>
    checkWarmMinimum(service, field(service, scaling("min-scale"), scaling("minScale")), 0, context),
  health: (service) => checkLiveness(service, "spec.template.spec.containers"),
  bulkhead: (service, context) =>
    checkMaximum(service, field(service, scaling("max-scale"), scaling("maxScale")), context),
};
