/**
 * Resources that wait for each other are never registered. Node then runs out of work, the SDK tells the engine that the program has
 * ended, and the engine deletes those resources. So such a program must fail first.
 */

import * as pulumi from "@pulumi/pulumi";
import { reachedFrom } from "../shared/reached";
import { runError } from "../shared/run-error";
import { perRun, runState } from "../shared/run-state";
import { kindOf } from "../shared/stored-state";
import { rawValueOf } from "../updates/engine";
import { transformLast, withAncestors, withDescendants } from "../updates/resource-tree";
import { waitsOf } from "../updates/waits";

/** A failed run never registers its last resources, so the next run takes its listeners away. */
let latest: Registrations | undefined;

export const registrations = perRun((): Registrations => {
  latest?.stopListening();
  latest = new Registrations(runState());
  return latest;
});

/** The resources of one run from its first mesh on, with what each waits for. */
class Registrations {
  private readonly members = new Set<pulumi.Resource>();
  /** Without those that are given as an Output or a promise. */
  private readonly dependencies = new Map<pulumi.Resource, pulumi.Resource[]>();
  private readonly unregistered = new Set<pulumi.Resource>();
  private wasIdle = false;

  constructor(private readonly run: object) {}

  /** Follows an object of the classes, and all that is created below it or below one of its parents from now on. */
  addMember(member: pulumi.Resource, options: pulumi.ResourceOptions): void {
    this.members.add(member);
    this.add({ resource: member, opts: options });
    for (const parent of withAncestors(member)) transformLast(parent, this.add);
  }

  /** What a resource waits for by its own options and by those of its parents. */
  awaitedBy(resource: pulumi.Resource): pulumi.Resource[] {
    return withAncestors(resource).flatMap((waiter) => {
      const named = [...(this.dependencies.get(waiter) ?? []), ...waitsOf(waiter)];
      // A resource may depend on its own parent.
      return named.flatMap(withDescendants).filter((each) => !withAncestors(each).includes(waiter));
    });
  }

  private readonly add = ({
    resource,
    opts,
  }: Pick<pulumi.ResourceTransformationArgs, "resource" | "opts">): undefined => {
    if (this.dependencies.has(resource)) return;
    const named: unknown[] = [opts.dependsOn].flat();
    this.dependencies.set(
      resource,
      named.filter((each) => pulumi.Resource.isInstance(each)),
    );
    void this.follow(resource);
  };

  private async follow(resource: pulumi.Resource): Promise<void> {
    if (this.unregistered.size === 0) this.listen();
    this.unregistered.add(resource);
    // A transformation runs before the resource has its `urn`.
    await Promise.resolve();
    await rawValueOf(resource.urn).catch(() => undefined);
    this.unregistered.delete(resource);
    if (this.unregistered.size === 0) this.stopListening();
  }

  /** After another error the engine deletes nothing, and that error says why resources are missing. */
  private listen(): void {
    process.prependListener("beforeExit", this.onIdle);
    process.on("uncaughtExceptionMonitor", this.stopListening);
    // As the only listener it would keep Node from reporting the rejection.
    if (process.listenerCount("unhandledRejection") > 0) process.on("unhandledRejection", this.stopListening);
  }

  readonly stopListening = (): void => {
    process.off("beforeExit", this.onIdle);
    process.off("uncaughtExceptionMonitor", this.stopListening);
    process.off("unhandledRejection", this.stopListening);
  };

  /** The SDK leaves the first round of `beforeExit` to the program, and tells the engine in the second, after this listener. */
  private readonly onIdle = (): void => {
    // The engine has ended the run, e.g. after a failed resource.
    if (runState() !== this.run) return;
    if (!this.wasIdle) {
      this.wasIdle = true;
      setImmediate(() => undefined);
      return;
    }
    this.stopListening();
    throw runError(this.explanation());
  };

  private explanation(): string {
    const awaited = this.awaitedByComponent();
    const edgesOf = (title: string): Iterable<string> => awaited.get(title) ?? [];
    const all = [...awaited.keys()];
    const inCycles = all.filter((title) => reachedFrom(title, edgesOf).has(title));
    // A cycle through an Output can't be followed.
    const shown = inCycles.length > 0 ? inCycles : all;
    const lines = shown.map((title) => {
      const others = [...edgesOf(title)].filter((other) => shown.includes(other));
      return `  ${title} waits for ${others.join(", ") || "an Output or a promise in its arguments or options"}`;
    });
    return [
      "These components wait for each other, or for a value that never comes. The update stops, and deletes nothing:",
      ...lines,
      "A dependsOn also waits for each component that has its target as parent.",
      "Remove a dependsOn or an Output between them. docs/guides/reuse.md#order says what each component waits for by itself.",
    ].join("\n");
  }

  /** By their titles. A resource below an object of the classes counts as that object. */
  private awaitedByComponent(): Map<string, Set<string>> {
    const awaited = new Map<string, Set<string>>();
    for (const resource of this.unregistered) {
      const title = this.titleOf(resource);
      const others = awaited.get(title) ?? new Set<string>();
      for (const other of this.awaitedBy(resource)) {
        if (this.unregistered.has(other)) others.add(this.titleOf(other));
      }
      others.delete(title);
      awaited.set(title, others);
    }
    return awaited;
  }

  private titleOf(resource: pulumi.Resource): string {
    const owner = withAncestors(resource).find((each) => this.members.has(each)) ?? resource;
    return `${kindOf(pulumi.resourceType(owner))} "${pulumi.resourceName(owner)}"`;
  }
}
