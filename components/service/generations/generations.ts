import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { copyAnnotation } from "../../kubernetes/copies";
import { disposable } from "../../shared/protection";
import { type StoredResources, storedResources } from "../../shared/stored-resources";
import { hasEngine } from "../../updates/engine";
import type { Source, SourceKind, SourceRole, Sources } from "./sources";
import { contentDigest, secretNumber } from "./copy-names";
import { type History, historyOf, reads, stableSpec } from "./history";
import { knownValue } from "./known-value";
import { type Content, contentFields, keep, type StoredObject } from "./stored-objects";

interface Service {
  /** Of the component. */
  name: string;
  metadata: { name: string; namespace: pulumi.Input<string>; labels: pulumi.Input<Record<string, string>> };
  child: { parent: pulumi.Resource };
  immutableConfiguration: boolean;
}

/** The inputs of a ConfigMap or Secret. */
interface Original extends Content {
  metadata?: { labels?: Record<string, string>; annotations?: Record<string, string> };
}

/** Objects beside the component that its earlier pods may read, and that the program no longer creates. */
export interface FormerObjects {
  find(resources: StoredResources): StoredObject[];
  options: pulumi.CustomResourceOptions;
}

const byService = new WeakMap<pulumi.Resource, Generations>();

/** Keeps these objects as long as the service's own old ones. Call it right after creating the service. */
export function keepWith(service: pulumi.Resource, former: FormerObjects): void {
  byService.get(service)?.formerObjects.push(former);
}

/** Old copies must be deleted, even if the service is protected or retained. */
const copyOptions = { ...disposable, retainOnDelete: false };

/**
 * Gives each release of a service immutable copies of its ConfigMaps and Secrets. The originals keep their names, for patches and for
 * other readers. Old copies stay in the stack while pods may need them, so a revert finds them, and Pulumi deletes them.
 */
export class Generations {
  readonly formerObjects: FormerObjects[] = [];
  /** Kinds and names in the stack of the originals and copies of this update. */
  private readonly current = new Set<string>();
  private readonly state: Promise<StoredResources>;
  private readonly history: Promise<History>;
  private stable: Promise<unknown> | undefined;

  constructor(private readonly service: Service) {
    const { name, child, immutableConfiguration } = service;
    const state = hasEngine() ? storedResources() : Promise.resolve({});
    // Other services only look for copies from before, which is no reason to fail.
    this.state = immutableConfiguration ? state : state.catch(() => ({}));
    this.history = Promise.all([this.state, knownValue(child.parent.urn)]).then(([resources, urn = ""]) =>
      historyOf(resources, name, urn),
    );
    byService.set(child.parent, this);
  }

  /** Undefined if its pods read the originals. */
  sourcesFor(account: kubernetes.core.v1.ServiceAccount): Sources | undefined {
    if (!this.service.immutableConfiguration) return undefined;
    return {
      create: (kind, role, create) => this.createWithCopy(kind, role, create, account),
      copyOfSecret: (name, stringData) => {
        const original = pulumi.output({ metadata: { labels: this.service.metadata.labels }, stringData });
        return this.createCopy("Secret", `secret.${name}`, name, original);
      },
    };
  }

  /**
   * Keeps what the stable pods and those of the last update read. The rest is deleted by the next update that changes the Deployment,
   * so that the end of a canary is no change in a preview.
   */
  async keepUsed(
    account: kubernetes.core.v1.ServiceAccount,
    deployment: kubernetes.apps.v1.Deployment | undefined,
  ): Promise<void> {
    const history = await this.history;
    if (deployment === undefined || history.deployment === undefined) return;
    if (!this.service.immutableConfiguration && history.copies.length === 0) return;
    const before = history.deployment;
    const stable = await this.stableSpec(account);
    // The Deployment waits for this update's copies, so all are registered now.
    const now = await knownValue(deployment.metadata);
    const keepsAll = stable === undefined || now?.generation === before.metadata.generation;
    const namespace = now?.namespace ?? before.metadata.namespace;
    const isKept = (object: StoredObject): boolean =>
      object.metadata.namespace === namespace &&
      (reads([stable, before.spec], object) || (keepsAll && !hasFailed(object)));
    const own = [...history.originals, ...history.copies].filter(
      ({ kind, resourceName }) => !this.current.has(`${kind}/${resourceName}`),
    );
    for (const object of own.filter(isKept))
      keep(object, { ...this.service.child, ...copyOptions, dependsOn: [account] });
    const resources = await this.state;
    for (const former of this.formerObjects) {
      for (const object of former.find(resources).filter(isKept))
        keep(object, { ...former.options, dependsOn: [account] });
    }
  }

  private stableSpec(account: kubernetes.core.v1.ServiceAccount): Promise<unknown> {
    const { name, child } = this.service;
    this.stable ??= this.history.then((history) => stableSpec(name, history, account, child));
    return this.stable;
  }

  /** Whether the stable pods are from before the service had copies. The originals then must not change either. */
  private async areOriginalsInUse(account: kubernetes.core.v1.ServiceAccount): Promise<boolean> {
    const { originals, copies, deployment } = await this.history;
    const spec = (await this.stableSpec(account)) ?? deployment?.spec;
    return originals.some((each) => reads(spec, each)) && !copies.some((each) => reads(spec, each));
  }

  private createWithCopy(
    kind: SourceKind,
    role: SourceRole,
    create: (options: pulumi.CustomResourceOptions) => Source,
    account: kubernetes.core.v1.ServiceAccount,
  ): pulumi.Output<string> {
    const { name, child } = this.service;
    this.current.add(`${kind}/${name}-${role}`);
    if (!hasEngine()) {
      const original = create(child);
      return this.createCopy(kind, role, original.metadata.name, echoedInputs(original));
    }
    const isHeld = this.areOriginalsInUse(account);
    // Only a transform sees the inputs with a stack's patches, and can set an option by what the cluster says.
    let inputs: Original = {};
    const hold: pulumi.ResourceTransform = async ({ props, opts }) => {
      inputs = props;
      const ignoreChanges = [...(opts.ignoreChanges ?? []), ...contentFields];
      return (await isHeld) ? { props, opts: { ...opts, ignoreChanges } } : undefined;
    };
    // The engine must not wait in the transform for a read that fails.
    const original = create({ ...child, transforms: [hold], dependsOn: isHeld.then<pulumi.Resource[]>(() => []) });
    return this.createCopy(
      kind,
      role,
      original.metadata.name,
      original.urn.apply(() => pulumi.output(inputs)),
    );
  }

  /** Returns its name. A preview that doesn't know the content shows no copy. */
  private createCopy(
    kind: SourceKind,
    role: string,
    originalName: pulumi.Input<string>,
    original: pulumi.Output<Original>,
  ): pulumi.Output<string> {
    const { name, metadata: ofService, child } = this.service;
    const options = { ...child, ...copyOptions };
    const copyName = original.apply(async (known) => {
      const { data, binaryData, stringData } = known;
      const { copies } = await this.history;
      const prefix = `${name}-${role}-`;
      const suffix = kind === "Secret" ? secretNumber(known, prefix, copies) : contentDigest(known);
      const resourceName = `${prefix}${suffix}`;
      const metadata = {
        name: `${ofService.name}.${role}-${suffix}`,
        namespace: ofService.namespace,
        labels: known.metadata?.labels,
        annotations: { ...known.metadata?.annotations, [copyAnnotation]: originalName },
      };
      this.current.add(`${kind}/${resourceName}`);
      // The class marks a Secret's values as secret.
      const copy =
        kind === "Secret"
          ? new kubernetes.core.v1.Secret(resourceName, { metadata, immutable: true, data, stringData }, options)
          : new kubernetes.core.v1.ConfigMap(resourceName, { metadata, immutable: true, data, binaryData }, options);
      return copy.metadata.name;
    });
    return pulumi.unsecret(pulumi.output(copyName));
  }
}

/** Pulumi would wait again for an ExternalSecret that never got ready, and fail each update. */
const hasFailed = ({ kind, status }: StoredObject): boolean =>
  kind === "ExternalSecret" && !status?.conditions?.some((each) => each.type === "Ready" && each.status === "True");

/** Without an engine the outputs are the inputs, and a field that isn't set may be unknown. */
function echoedInputs(original: Source): pulumi.Output<Original> {
  const { metadata } = original;
  return "stringData" in original
    ? pulumi.output({ metadata, stringData: original.stringData, data: knownValue(original.data) })
    : pulumi.output({ metadata, data: original.data, binaryData: knownValue(original.binaryData) });
}
