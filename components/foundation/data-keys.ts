import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, ifKnown, wholeNumberProblems } from "../shared/arguments";
import { dataOptions, type ProtectionArgs } from "../shared/protection";
import { type DeepInput, derived, text, withEntries } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { runError } from "../shared/run-error";
import { keyPolicy, KeyUser } from "./key-policy";

/** Sorted by the harm of a disclosure: from none to a breach that must be reported to card schemes. */
export enum DataClass {
  Public = "public",
  Internal = "internal",
  Confidential = "confidential",
  Payment = "payment",
}

export interface DataKeysArgs extends ProtectionArgs {
  /** Classes with a key: at least one, each once. @default internal, confidential and payment */
  classes?: DataClass[];
  /** Aliases have the form `alias/<prefix>/<class>`. Letters, digits, `_` and `-`. */
  aliasPrefix: pulumi.Input<string>;
  /** AWS services that use a class's key without an IAM principal. @default logs are internal */
  users?: DeepInput<Partial<Record<DataClass, KeyUser[]>>>;
  /** Days after which AWS rotates the key. From 90 to 2560 (KMS' own limits). @default 365 */
  rotationDays?: pulumi.Input<number>;
  tags?: pulumi.Input<Record<string, pulumi.Input<string>>>;
}

export const defaultDataClasses = [DataClass.Internal, DataClass.Confidential, DataClass.Payment];

/** Days in which a deleted key can be restored. 30 is the most that KMS allows. */
const deletionWindowInDays = 30;

/**
 * A KMS key for each class of data, so that access to a class is access to one key. Keys are rotated and have an alias. They stay
 * when the stack is destroyed, because the data that they encrypted would be lost with them.
 *
 * @see `Mesh` with `aws`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { DataClass, DataKeys } from "omega-platform";
 *
 * new DataKeys("keys", { aliasPrefix: "shop", classes: [DataClass.Confidential] });
 */
export class DataKeys extends pulumi.ComponentResource {
  /** By class. Classes that `classes` doesn't name are missing. */
  readonly keyArns: Partial<Record<DataClass, pulumi.Output<string>>> = {};
  readonly keys: Partial<Record<DataClass, aws.kms.Key>> = {};

  constructor(name: string, args: WithLiterals<DataKeysArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: DataKeysArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:DataKeys", name, {}, checked(`DataKeys "${name}"`, args, keyProblems, options));
    const { classes = defaultDataClasses, rotationDays = 365 } = args;
    const { users = classes.includes(DataClass.Internal) ? { [DataClass.Internal]: [KeyUser.Logs] } : {} } = args;
    const child = { parent: this };
    for (const dataClass of classes) {
      const key = new aws.kms.Key(
        `${name}-${dataClass}`,
        {
          description: text`Data of class ${dataClass}, ${args.aliasPrefix}`,
          enableKeyRotation: true,
          rotationPeriodInDays: rotationDays,
          deletionWindowInDays,
          policy: derived(users, (known: Partial<Record<DataClass, KeyUser[]>>) =>
            keyPolicy(known[dataClass] ?? [], child),
          ),
          tags: withEntries(args.tags, { "omega-platform:data-class": dataClass }),
        },
        { ...child, ...dataOptions(args) },
      );
      new aws.kms.Alias(
        `${name}-${dataClass}-alias`,
        { name: text`alias/${args.aliasPrefix}/${dataClass}`, targetKeyId: key.keyId },
        child,
      );
      this.keys[dataClass] = key;
      this.keyArns[dataClass] = key.arn;
    }
    this.registerOutputs({ keyArns: this.keyArns });
  }

  /** @throws pulumi.RunError if the class has no key */
  keyArn(dataClass: WithLiterals<DataClass>): pulumi.Output<string>;
  keyArn(dataClass: DataClass): pulumi.Output<string> {
    const found = this.keyArns[dataClass];
    if (found === undefined) throw runError(`there is no key for data of class ${dataClass}`);
    return found;
  }
}

function keyProblems({
  classes = defaultDataClasses,
  users = {},
  aliasPrefix,
  rotationDays,
}: DataKeysArgs): ArgumentProblem[] {
  const known: string[] = classes;
  return [
    ...(classes.length === 0 ? [{ path: "classes", reason: "must have at least one entry" }] : []),
    ...classes
      .filter((each, index) => classes.indexOf(each) !== index)
      .map((each) => ({ path: "classes", reason: `must name ${each} once` })),
    ...ifKnown(users, (given) =>
      Object.keys(given)
        .filter((each) => !known.includes(each))
        .map((each) => ({ path: `users.${each}`, reason: "must be one of the classes" })),
    ),
    ...ifKnown(aliasPrefix, (prefix) =>
      /^(?!aws$)[\w-]{1,200}$/.test(prefix)
        ? []
        : [{ path: "aliasPrefix", reason: `is "${prefix}", must be letters, digits, _ and -, and not "aws"` }],
    ),
    ...wholeNumberProblems("rotationDays", rotationDays, 90, 2560),
  ];
}
