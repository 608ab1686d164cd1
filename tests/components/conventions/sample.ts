import type * as pulumi from "@pulumi/pulumi";

/** Marks a value inside an argument that may be an Output. */
export type Mark = <Value>(value: Value) => pulumi.Input<Value>;

type TakesOutput<Field> = [Extract<Field, Promise<unknown>>] extends [never] ? false : true;

/**
 * Another value for each argument that is no Input. It must change which children there are, their names, or their protection.
 */
type Others<Args> = {
  [Key in keyof Required<Args> as TakesOutput<Args[Key]> extends true ? never : Key]: Args[Key] | undefined;
};

export interface Sample {
  component: new (name: string, args: never, options?: pulumi.ComponentResourceOptions) => pulumi.ComponentResource;
  args: (mark: Mark) => object;
  /** Has a key for each argument that is no Input. */
  others: object;
  /** Changes for further runs, with arguments that exclude those of the first one. */
  variants: ((mark: Mark) => object)[];
}

/** Arguments with a value for as many Inputs as go together. The compiler asks for `others`. */
export const sample = <Args extends object>(
  component: new (name: string, args: Args, options?: pulumi.ComponentResourceOptions) => pulumi.ComponentResource,
  args: (mark: Mark) => NoInfer<Args>,
  others: NoInfer<Others<Args>>,
  ...variants: ((mark: Mark) => Partial<NoInfer<Args>>)[]
): Sample => ({ component, args, others, variants });
