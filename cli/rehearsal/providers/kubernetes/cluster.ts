import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { ApiError } from "../../cluster/api/client";
import { segments, withValueOf } from "../../../shared/property-path";
import type { Operation } from "../stand-in";
import { type Properties, hasUnknown } from "../../../shared/properties";
import { explain, isExisting, isNotFound, KindMissingError, type KubernetesClient } from "./client";
import type { Configuration } from "./configuration";
import { withoutInvented } from "./difference";
import { kindOf } from "./kinds";
import { annotation, isObject, listAt, objectAt, stringAt, withMetadata, without } from "./objects";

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

/** The real provider sends a Secret's `stringData` as `data`. Otherwise an apply would never remove a key. */
function withData(object: Properties): Properties {
  if (object.apiVersion !== "v1" || object.kind !== "Secret" || !isObject(object.stringData)) return object;
  const encoded = Object.entries(object.stringData).map(([key, text]) => [
    key,
    typeof text === "string" ? Buffer.from(text).toString("base64") : text,
  ]);
  return { ...without(object, ["stringData"]), data: { ...objectAt(object, "data"), ...Object.fromEntries(encoded) } };
}

const isInvalid = (error: unknown): error is ApiError => error instanceof ApiError && error.reason === "Invalid";

const isForbiddenChange = (error: unknown): boolean =>
  isInvalid(error) && /immutable|updates to .* are forbidden/i.test(error.message);

/** Owns an object's fields from its creation to its first update. */
const creator = "pulumi-kubernetes";

/**
 * Creates objects, updates them by server-side apply, and says what would become of them:
 * https://github.com/pulumi/pulumi-kubernetes/blob/master/provider/pkg/await/await.go
 */
export class Cluster {
  constructor(
    readonly client: KubernetesClient,
    private readonly settings: Pick<Configuration, "enablePatchForce" | "upsertExistingObjects">,
  ) {}

  /** A missing namespace or kind may be on its way: a CRD that an operator installs, say. */
  async create(object: Properties, fieldManager: string, operation: Operation): Promise<Properties> {
    for (let wait = 1; ; wait *= 2) {
      try {
        return await this.write(object, fieldManager);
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
  async previewCreate(object: Properties): Promise<Properties | undefined> {
    if (!(await this.canDryRun(object))) return undefined;
    const create = async (wanted: Properties) =>
      withoutInvented(await this.write(wanted, creator, dryRun, true), wanted);
    try {
      return await create(object);
    } catch (error) {
      // It may be a replacement, whose old object goes first. So a preview doesn't show that a name is taken.
      if (isExisting(error)) return undefined;
      // The server knows no dry run of an upsert that replaces. Pulumi's own provider tries another name too, and reports it.
      if (isForbiddenChange(error)) return create(withMetadata(object, { name: randomName(object) }));
      if (!isNotFound(error)) throw error;
      return undefined;
    }
  }

  async previewUpdate(object: Properties, fieldManager: string, operation: Operation): Promise<Properties | undefined> {
    if (!(await this.canDryRun(object))) return undefined;
    const managers = await this.managersOf(object);
    const isFirst = managers.some(({ manager, operation: by }) => manager === creator && by === "Update");
    // Only a real update takes the creator's fields over. So this dry run can't remove them, e.g. a probe's old handler.
    return this.apply(await this.withIgnored(object, operation), fieldManager, dryRun, isFirst);
  }

  private async canDryRun(object: Properties): Promise<boolean> {
    const type = await this.client.type(stringAt(object, "apiVersion"), kindOf(object).kind);
    return type !== undefined && !hasUnknown(object);
  }

  /** A new object. */
  private async write(object: Properties, fieldManager: string, options = {}, mustForce = false): Promise<Properties> {
    if (this.settings.upsertExistingObjects) return this.apply(object, fieldManager, options, mustForce);
    return this.client.create(await this.scoped(withData(object)), creator, options);
  }

  /** @param mustForce whether it takes fields away from other managers, even if neither the provider nor the object asks for that */
  private async apply(object: Properties, fieldManager: string, options = {}, mustForce = false): Promise<Properties> {
    const force = mustForce || this.settings.enablePatchForce || annotation(object, "pulumi.com/patchForce") === "true";
    return this.client.apply(await this.scoped(withData(object)), fieldManager, { force: String(force), ...options });
  }

  private async managersOf(object: Properties): Promise<Properties[]> {
    const live = await this.client.request(await this.client.pathOf(object));
    return listAt(live, "metadata", "managedFields").filter(isObject);
  }

  /** Fields of the creation, and those that somebody has set by kubectl, become this provider's: what the program doesn't set, the next apply removes. */
  private async takeOver(object: Properties, fieldManager: string): Promise<void> {
    const entries = await this.managersOf(object);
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
    await this.client.request(await this.client.pathOf(object), {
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
