import * as pulumi from "@pulumi/pulumi";

/**
 * For a value that a provider computes. It is undefined, against its type, if `--target` leaves out a new resource, or if a unit
 * test's mocks return only the inputs. This makes it unknown, as in a preview, so that nothing is computed from it. The engine
 * still sees what depends on the resource, and names the missing target.
 */
export function unknownIfMissing<Value>(computed: pulumi.Output<Value>): pulumi.Output<Value>;
export function unknownIfMissing(computed: pulumi.OutputInstance<unknown>): pulumi.OutputInstance<unknown> {
  return computed.apply((value) => value ?? pulumi.unknown);
}
