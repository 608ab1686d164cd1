/**
 * Grants before the pods that need something, and revokes after the last old pod is gone. An object is registered once in an update:
 *
 * - If it only grants, it comes before the pods.
 * - If it only revokes, it comes after them.
 * - If it does both, it comes before the pods and keeps its old rules. The next update revokes them.
 *
 * So the order of such an object and the pods changes between updates, and the state has no dependency between them.
 */

import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import { defaultGatewayName } from "../../gateway/proxy";
import { knownValue } from "../../service/generations/known-value";
import { derived } from "../../shared/inputs";
import { runError } from "../../shared/run-error";
import { kindOf, revealed, type StoredResource, textAt, valueAt } from "../../shared/stored-state";
import { ClusterAccess, providerOf } from "../../updates/cluster-access";
import { valuesOf } from "../../updates/engine";
import { hideFromParent } from "../../updates/resource-tree";
import { hasSucceeded, waitingFor } from "../../updates/waits";
import type { History } from "../history/history";
import type { RegionModel } from "../model";
import { untilOldPodsAreGone } from "./old-pods";
import { hadRouteTo } from "./routes";
import { digestOfRules, markOf, type RuleMark, withMark } from "./rule-marks";
import { compareRules, type RuleList, ruleLists, withStoredRules } from "./rules";

type Registration = pulumi.ResourceTransformationArgs;
type Changed = pulumi.ResourceTransformationResult;

/** An object with rules that the last update has too. */
interface Grant {
  /** A service, or the gateway. */
  owner: string;
  lists: readonly RuleList[];
  /** The input that has the rules. A `policy` is a text in JSON. */
  field: "spec" | "policy";
  stored: StoredResource;
  /** Whether a new object in another namespace takes its place. */
  isMoved: boolean;
}

interface Decision {
  timing: "before" | "after" | "next update";
  /** Those that must be done with the revoked rules: services, or the gateway. */
  users: string[];
  mark?: RuleMark;
}

interface Rollout {
  deployment: pulumi.Resource;
  cluster: ClusterAccess;
  stored: StoredResource | undefined;
}

/** Istio takes about a second to tell the gateway's proxies of a changed route. */
const routeDelayMilliseconds = 5000;

export class Revocations {
  /** For each resource of a service or of the gateway, the name of that owner. */
  private readonly owners = new WeakMap<pulumi.Resource, string>();
  private readonly decisions = new Map<pulumi.Resource, Promise<Decision>>();
  private readonly rollouts = new Map<string, Rollout>();
  private readonly routes: pulumi.Resource[] = [];
  private readonly waits = new Map<string, Promise<void>>();
  private readonly services: Map<string, RegionModel["workloads"][number]>;
  /** Objects that keep old rules, for the warning. */
  private readonly kept: string[] = [];

  /** @param serviceOf returns the service whose component has this name in the stack */
  constructor(
    private readonly model: RegionModel,
    private readonly history: History,
    private readonly serviceOf: (component: string) => string | undefined,
  ) {
    this.services = new Map(model.workloads.flatMap((each) => (each.job === undefined ? [[each.name, each]] : [])));
  }

  /** Gets each resource that the builder creates, with the one that it was in the last update. */
  apply(registration: Registration, stored: StoredResource | undefined): Changed {
    const { resource, type, props } = registration;
    const opts = this.afterEarlyGrants(registration);
    const owner = this.ownerOf(registration);
    if (owner === undefined) return { props, opts };
    this.owners.set(resource, owner);
    const kind = kindOf(type);
    if (kind === "HTTPRoute") this.routes.push(resource);
    if (kind === "Deployment" && this.services.has(owner)) {
      this.rollouts.set(owner, { deployment: resource, cluster: new ClusterAccess(providerOf(opts)), stored });
    }
    const lists = listsOf(kind, owner);
    if (lists === undefined) return { props, opts };
    // Whatever waits for the object's component may come before the pods. The pods wait for the object itself, unless it is late.
    hideFromParent(resource, opts.parent);
    if (stored === undefined) {
      this.decisions.set(resource, Promise.resolve({ timing: "before", users: [] }));
      return { props, opts };
    }
    const isMoved =
      kind === "KafkaUser" &&
      textAt(props, "metadata", "namespace") !== textAt(stored.outputs, "metadata", "namespace");
    const grant = {
      owner,
      lists,
      stored,
      isMoved,
      field: kind === "RolePolicy" ? ("policy" as const) : ("spec" as const),
    };
    return this.ordered(grant, { ...registration, opts });
  }

  /** What keeps old rules until the next update, once all objects have their inputs. */
  async keptObjects(): Promise<string[]> {
    await Promise.allSettled(this.decisions.values());
    return this.kept.sort();
  }

  /** Keeps the program running until these services' old pods are gone. Pulumi deletes resources only when the program has ended. */
  delayDeletions(users: readonly string[]): void {
    const done = pulumi.runtime.rpcKeepAlive();
    void this.untilDone(users).finally(done);
  }

  private ownerOf({ type, name, props, opts }: Registration): string | undefined {
    if (type === "omega:index:AgenticService" || type === "omega:index:PodRole") return this.serviceOf(name);
    if (type === "omega:index:Gateway") return defaultGatewayName;
    const user = kindOf(type) === "KafkaUser" ? textAt(props, "metadata", "name") : undefined;
    if (user !== undefined) return this.services.has(user) ? user : undefined;
    return opts.parent && this.owners.get(opts.parent);
  }

  private ordered(grant: Grant, { resource, props, opts }: Registration): Changed {
    const { field, lists } = grant;
    const given: unknown = props[field];
    const decision = this.decide(grant, given);
    this.decisions.set(resource, decision);
    const merged = (wanted: unknown): unknown => {
      const all = withStoredRules(lists, storedRules(grant), parsed(field, wanted));
      const value = field === "policy" ? JSON.stringify(all) : all;
      return hasSecret(grant.stored.outputs[field]) ? pulumi.secret(value) : value;
    };
    const rules = decision.then(({ timing }) => (timing === "next update" ? derived(given, merged) : given));
    const metadata = decision.then(({ mark }) =>
      mark === undefined ? props.metadata : derived(props.metadata, (known) => withMark(known, mark)),
    );
    const changed = field === "policy" ? { policy: rules } : { spec: rules, metadata };
    const late = decision.then(async ({ timing, users }) => {
      if (timing !== "after") return [];
      await this.untilDone(users);
      return users.flatMap((user) => this.releaseOf(user));
    });
    return { props: { ...props, ...changed }, opts: waitingFor({ resource, opts }, late) };
  }

  private async decide(grant: Grant, given: unknown): Promise<Decision> {
    const { owner, lists, field, stored } = grant;
    const wanted = await valuesOf(given);
    // The old pods read a Secret that is deleted with the old object.
    if (grant.isMoved) this.delayDeletions([owner]);
    if (wanted === undefined) return { timing: "before", users: [] };
    const digest = digestOfRules(wanted);
    const former = markOf(stored.outputs);
    const isUnchanged = former?.digest === digest && !grant.isMoved;
    if (isUnchanged && !former.keepsOldRules) return { timing: "before", users: [], mark: former };
    const { grants, revoked } = compareRules(lists, storedRules(grant), parsed(field, wanted));
    if (revoked.length === 0) return { timing: "before", users: [] };
    const users = [...new Set(revoked.map(({ caller = owner }) => caller))];
    // After an update with the same declaration, a rule is missing only because a transform has replaced it.
    const mustComeFirst = grant.isMoved || (grants && !isUnchanged);
    if (!mustComeFirst && users.every((user) => !this.endsWithUpdate(user, owner))) {
      const isSecondOfTwo = isUnchanged && !grants;
      return { timing: "after", users, mark: isSecondOfTwo ? undefined : { digest, keepsOldRules: false } };
    }
    this.kept.push(`${stored.kind} ${textAt(stored.outputs, "metadata", "name") ?? stored.name}`);
    this.delayDeletions(users);
    return { timing: "next update", users, mark: { digest, keepsOldRules: true } };
  }

  /** Whether it goes on using its rules until Pulumi deletes it: a service that is removed or stopped, or routes that others serve. */
  private endsWithUpdate(user: string, owner: string): boolean {
    if (this.rollouts.has(user)) return false;
    if (user === defaultGatewayName) return this.routes.length === 0 && hadRouteTo(owner, this.history);
    const namespaces = [this.model.namespace, `${this.model.namespace}-${user}`];
    return this.history.workloads.ofKind("Deployment").some(({ outputs }) => {
      const namespace = textAt(outputs, "metadata", "namespace") ?? "";
      return textAt(outputs, "metadata", "name") === user && namespaces.includes(namespace);
    });
  }

  /** Turns a `dependsOn` of objects with rules into a wait. A resource that waited for a late one would wait for its own release. */
  private afterEarlyGrants({ resource, opts }: Registration): pulumi.ResourceOptions {
    const { dependsOn } = opts;
    if (dependsOn === undefined || this.decisions.size === 0) return opts;
    const mayBeGrant = (each: unknown): boolean => !pulumi.Resource.isInstance(each) || this.decisions.has(each);
    if (![dependsOn].flat().some(mayBeGrant)) return opts;
    const named = pulumi.output(dependsOn).apply((known): pulumi.Resource[] => [known].flat());
    const others = named.apply((all) => all.filter((each) => !this.decisions.has(each)));
    const early = knownValue(named).then(async (all = []) => {
      const grants = all.filter((each) => this.decisions.has(each));
      const decisions = await Promise.all(grants.map(async (each) => this.decisions.get(each)));
      return grants.filter((_, index) => decisions[index]?.timing !== "after");
    });
    return waitingFor({ resource, opts: { ...opts, dependsOn: others } }, early);
  }

  private releaseOf(user: string): pulumi.Resource[] {
    const deployment = this.rollouts.get(user)?.deployment;
    if (deployment !== undefined) return [deployment];
    return user === defaultGatewayName ? this.routes : [];
  }

  private async untilDone(users: readonly string[]): Promise<void> {
    if (pulumi.runtime.isDryRun()) return;
    for (const user of users) this.waits.set(user, this.waits.get(user) ?? this.untilReleased(user));
    await Promise.all(users.map(async (user) => this.waits.get(user)));
  }

  /** @throws pulumi.RunError if a Deployment fails. With `--continue-on-error` Pulumi would delete the policies that admit its old pods */
  private async untilReleased(user: string): Promise<void> {
    const rollout = this.rollouts.get(user);
    if (rollout === undefined) {
      const registered = await Promise.allSettled(this.releaseOf(user).map(({ urn }) => knownValue(urn)));
      const hasRoutes = registered.length > 0 && registered.every(({ status }) => status === "fulfilled");
      if (hasRoutes) await sleep(routeDelayMilliseconds);
      return;
    }
    const { deployment, cluster, stored } = rollout;
    if ((await hasSucceeded(deployment)) === false) {
      throw runError(`The release of "${user}" has failed. The update stops, so that its old pods keep their rights.`);
    }
    const metadata = await valuesOf(Reflect.get(deployment, "metadata")).catch(() => undefined);
    const namespace = textAt(metadata, "namespace");
    const generation = valueAt(metadata, "generation");
    // An API server sets it. A provider that only writes files has started no pods.
    if (namespace === undefined || typeof generation !== "number") return;
    const grace = valueAt(stored?.outputs, "spec", "template", "spec", "terminationGracePeriodSeconds");
    const release = {
      name: user,
      namespace,
      generation,
      isChanged: generation !== valueAt(stored?.outputs, "metadata", "generation"),
      hasCanary: this.services.get(user)?.settings.release !== undefined,
      gracePeriodSeconds: typeof grace === "number" ? grace : undefined,
    };
    await untilOldPodsAreGone(release, cluster);
  }
}

function listsOf(kind: string, owner: string): readonly RuleList[] | undefined {
  if (kind === "NetworkPolicy") return owner === defaultGatewayName ? ruleLists.GatewayNetworkPolicy : ruleLists[kind];
  return kind === "Sidecar" || kind === "KafkaUser" || kind === "RolePolicy" ? ruleLists[kind] : undefined;
}

const parsed = (field: Grant["field"], value: unknown): unknown =>
  field === "policy" && typeof value === "string" ? JSON.parse(value) : value;

const storedRules = ({ field, stored }: Grant): unknown => parsed(field, revealed(stored.outputs[field]));

const hasSecret = (value: unknown): boolean => JSON.stringify(value).includes(pulumi.runtime.specialSecretSig);
