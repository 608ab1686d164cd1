import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { ApiError } from "../../cluster/api/client";
import { segments, withValueOf } from "../../../plan/shared/property-path";
import type { Operation } from "../stand-in";
import { type Properties, hasUnknown } from "../../../plan/shared/properties";
import { explain, isNotFound, KindMissingError, type KubernetesClient } from "./client";
import { withoutInvented } from "./difference";
import { kindOf } from "./kinds";
import { isObject, listAt, objectAt, stringAt, withMetadata } from "./objects";

const dryRun = { dryRun: "All" };

/** By the operation by which they have set fields. */
const takenManagers: Record<string, RegExp> = {
  Apply: /^kubectl/,
  Update: /^(kubectl|before-first-apply|pulumi-kubernetes|pulumi-resource-kubernetes)/,
};

/** Of two sets of fields, in the form of `managedFields`: nested objects. */
const union = (one: Properties, other: Properties): Properties => ({
  ...one,
  ...Object.fromEntries(Object.keys(other).map((key) => [key, union(objectAt(one, key), objectAt(other, key))])),
});

/** As Kubernetes' own generator makes names. */
function randomName(object: Properties): string {
  const letters = "bcdfghjklmnpqrstvwxz2456789";
  const addition = Array.from({ length: 5 }, () => letters[randomInt(letters.length)]);
  return stringAt(object, "metadata", "name").slice(0, 58) + addition.join("");
}

const isForbiddenChange = (error: unknown): boolean =>
  error instanceof ApiError &&
  error.reason === "Invalid" &&
  /immutable|updates to .* are forbidden/i.test(error.message);

/** Writes objects by server-side apply, and says what would become of them. */
export class Cluster {
  constructor(
    readonly client: KubernetesClient,
    /** Take fields away from other managers. */
    private readonly force: boolean,
  ) {}

  /** A missing namespace or kind may be on its way: a CRD that an operator installs, say. */
  async create(object: Properties, fieldManager: string, operation: Operation): Promise<Properties> {
    for (let wait = 1; ; wait *= 2) {
      try {
        // It takes over what exists already, as Pulumi's own provider does.
        return await this.apply(object, fieldManager);
      } catch (error) {
        if (!isNotFound(error) || wait > 16 || operation.signal.aborted) throw error;
        operation.report(`Retry: creation failed: ${explain(error, kindOf(object).kind)}`);
        await sleep(wait * 1000);
      }
    }
  }

  async update(object: Properties, fieldManager: string, operation: Operation): Promise<Properties> {
    await this.takeOver(object, fieldManager);
    return this.apply(await this.withIgnored(object, operation), fieldManager);
  }

  /** What create would give; undefined where only the update can tell. */
  async previewCreate(object: Properties, operation: Operation): Promise<Properties | undefined> {
    if (!(await this.canDryRun(object, operation))) return undefined;
    const create = async (wanted: Properties) =>
      withoutInvented(await this.apply(wanted, "pulumi-kubernetes", { ...dryRun, force: "true" }), wanted);
    try {
      return await create(object);
    } catch (error) {
      // The server knows no dry run of a replacement. Pulumi's own provider tries another name too, and reports it.
      if (isForbiddenChange(error)) return create(withMetadata(object, { name: randomName(object) }));
      if (!isNotFound(error)) throw error;
      operation.report(`not validated: namespace ${stringAt(object, "metadata", "namespace")} doesn't exist yet`);
      return undefined;
    }
  }

  async previewUpdate(object: Properties, fieldManager: string, operation: Operation): Promise<Properties | undefined> {
    if (!(await this.canDryRun(object, operation))) return undefined;
    return this.apply(await this.withIgnored(object, operation), fieldManager, dryRun);
  }

  private async canDryRun(object: Properties, operation: Operation): Promise<boolean> {
    const { kind } = kindOf(object);
    const apiVersion = stringAt(object, "apiVersion");
    const isInstalled = (await this.client.type(apiVersion, kind)) !== undefined;
    if (!isInstalled) operation.report(`not validated: ${apiVersion} ${kind} isn't installed yet`);
    else if (hasUnknown(object)) operation.report("not validated: some values aren't known yet");
    else return true;
    return false;
  }

  private async apply(object: Properties, fieldManager: string, options = {}): Promise<Properties> {
    return this.client.apply(await this.scoped(object), fieldManager, { force: String(this.force), ...options });
  }

  /** Fields that somebody has set by kubectl become this provider's: what the program doesn't set, the next apply removes. */
  private async takeOver(object: Properties, fieldManager: string): Promise<void> {
    const path = await this.client.pathOf(object);
    const entries = listAt(await this.client.request(path), "metadata", "managedFields").filter(isObject);
    const isOwn = ({ manager, operation }: Properties) => manager === fieldManager && operation === "Apply";
    const isTaken = ({ manager, operation, subresource }: Properties) =>
      subresource === undefined && takenManagers[String(operation)]?.test(String(manager)) === true;
    const taken = entries.filter((entry) => !isOwn(entry) && isTaken(entry));
    if (taken.length === 0) return;
    const [first, ...others] = [...entries.filter(isOwn), ...taken];
    const fieldsV1 = others.reduce(
      (fields, entry) => union(fields, objectAt(entry, "fieldsV1")),
      objectAt(first, "fieldsV1"),
    );
    const own = { ...first, manager: fieldManager, operation: "Apply", fieldsV1 };
    const value = [...entries.filter((entry) => !isOwn(entry) && !taken.includes(entry)), own];
    await this.client.request(path, {
      method: "PATCH",
      contentType: "application/json-patch+json",
      body: [{ op: "replace", path: "/metadata/managedFields", value }],
    });
  }

  /** Repeats what others made of ignored fields: left out, they would be reset; as last written, they would conflict. */
  private async withIgnored(object: Properties, { ignoreChanges = [] }: Operation): Promise<Properties> {
    if (ignoreChanges.length === 0) return object;
    const live = await this.client.request(await this.client.pathOf(object));
    const merged = ignoreChanges.reduce<unknown>((each, path) => withValueOf(each, live, segments(path)), object);
    return objectAt({ merged }, "merged");
  }

  /** Before its CRD exists a custom resource is taken for namespaced; if it isn't, the namespace goes. */
  private async scoped(object: Properties): Promise<Properties> {
    const [apiVersion, kind] = [stringAt(object, "apiVersion"), stringAt(object, "kind")];
    const type = await this.client.type(apiVersion, kind);
    if (type === undefined) throw new KindMissingError(apiVersion, kind);
    return type.namespaced ? object : withMetadata(object, { namespace: undefined });
  }
}
