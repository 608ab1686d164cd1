import { field, inTags } from "./fields";
import { checkMinimum, notChecked, passed, type WorkloadKind } from "./kind";

export const lightsail: WorkloadKind = {
  titles: { "aws:lightsail/containerService:ContainerService": "Lightsail service" },
  exceptions: inTags,
  replicas: (service, context) => checkMinimum(service, field(service, "scale"), 1, context),
  health: () => notChecked("in its deployment"),
  bulkhead: () => passed("own machine"),
};
