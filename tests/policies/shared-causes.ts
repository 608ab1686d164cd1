import { check } from "../../policies/check";
import { stackIn } from "../../policies/pack/input";
import type { PackConfig, Verdict } from "../../policies/rules";
import { alone, type Stack } from "./cases";

/** The violations of one policy as a report has them, with those of one cause joined. */
export const reported = (policy: string, stack: Stack, config: PackConfig = {}): Verdict[] =>
  check(stackIn(stack), { ...alone(policy), pack: { enforceVersion: "latest" }, ...config }).violations;
