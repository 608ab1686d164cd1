import type { Properties } from "../../../shared/properties";
import { isDowngrade } from "../../../plan/tables/aws-facts";
import type { Refusal } from "./refusal";

const type = "aws:rds/instance:Instance";

/** A refusal of RDS for PostgreSQL. `old` is undefined at a creation. */
const refusal = (source: string, problem: (inputs: Properties, old?: Properties) => string | undefined): Refusal => ({
  type,
  source,
  problem({ inputs }, existing) {
    if (inputs.engine !== "postgres") return undefined;
    const old = existing(type).find(({ properties }) => properties.identifier === inputs.identifier);
    const reason = problem(inputs, old?.properties);
    return reason && `InvalidParameterCombination: ${reason}`;
  },
});

const isSmallGp3 = (inputs?: Properties) => inputs?.storageType === "gp3" && Number(inputs.allocatedStorage) < 400;

export const instanceRefusals: readonly Refusal[] = [
  refusal("https://github.com/crossplane-contrib/provider-aws/issues/1630", (inputs, old) =>
    // The provider doesn't send what an instance has already.
    isSmallGp3(inputs) &&
    ["iops", "storageThroughput"].some((key) => inputs[key] !== undefined && inputs[key] !== old?.[key])
      ? "You can't specify IOPS or storage throughput for engine postgres and a storage size less than 400"
      : undefined,
  ),
  refusal("https://github.com/hashicorp/terraform-provider-aws/issues/28382", (inputs, old) => {
    if (inputs.storageType !== "gp3" || isSmallGp3(inputs)) return undefined;
    // Without a number the provider sends the one that the instance has.
    const iops = Number(inputs.iops ?? (isSmallGp3(old) ? 3000 : 12_000));
    return iops < 12_000 ? `Invalid iops value for engine name postgres and storage type gp3: ${iops}` : undefined;
  }),
  refusal("https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/USER_PIOPS.Autoscaling.html", (inputs, old) => {
    const most = Number(inputs.maxAllocatedStorage);
    // With 0 there is no autoscaling. Storage never shrinks.
    return most > 0 && most < Number(old?.allocatedStorage)
      ? `Invalid max storage size for engine name postgres and storage type ${String(inputs.storageType)}: ${most}`
      : undefined;
  }),
  refusal("https://github.com/hashicorp/terraform-provider-aws/issues/39579", ({ engineVersion }, old) =>
    isDowngrade(old?.engineVersion, engineVersion)
      ? `Cannot upgrade postgres from ${String(old?.engineVersion)} to ${String(engineVersion)}`
      : undefined,
  ),
];
