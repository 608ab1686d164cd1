import type * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { unknownIfMissing } from "./missing-values";
import { disposable } from "./protection";

/** A secret of random letters and digits, which every store and URL accepts. Replacing its resource rotates it. */
export function createPassword(
  name: string,
  length: number,
  options: pulumi.CustomResourceOptions,
): pulumi.Output<string> {
  const password = new random.RandomPassword(name, { length, special: false }, { ...options, ...disposable });
  return unknownIfMissing(password.result);
}
