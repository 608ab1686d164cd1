import { databaseRefusals } from "./aws-databases";
import { instanceRefusals } from "./aws-instances";
import { keyRefusals } from "./aws-keys";
import { waitRefusals } from "./aws-waits";
import type { Refusal } from "./refusal";

export const awsRefusals: readonly Refusal[] = [
  ...keyRefusals,
  ...databaseRefusals,
  ...instanceRefusals,
  ...waitRefusals,
];
