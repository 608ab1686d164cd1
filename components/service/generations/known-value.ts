import * as pulumi from "@pulumi/pulumi";

/** The value of an Output, or undefined if a preview doesn't know it. A callback of `apply` alone would then never run. */
export async function knownValue<Value>(output: pulumi.OutputInstance<Value>): Promise<Value | undefined> {
  let known: Value | undefined;
  const applied = output.apply((value) => {
    known = value;
  });
  // This settles when the callback has run or was skipped.
  await pulumi.isSecret(applied);
  return known;
}
