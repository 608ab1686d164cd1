/** The engine knows a Helm release as one resource. This adds the objects of its chart, which the policies then check like all others. */

import { providerOf } from "../resources/clusters";
import { helmDefaults, type HelmSettings } from "../pack/helm-settings";
import type { Origin, StackContent } from "../pack/input";
import { isEnforced, type PackSettings, presetsSince } from "../pack/pack-settings";
import { type ResourceUnderTest, toResource } from "../pack/policy";
import { isRelease, kindOf } from "../resources/kubernetes";
import { matchesPattern } from "../resources/values";
import { parentsIn } from "../workload-kinds/opaque";
import { hasChartLabels, isDownloadedChart, parentOf, unreadChart } from "./chart-children";
import { hostOf, localChart, remoteChart } from "./download";
import { withForeignChart } from "./foreign-chart";
import { argoApplication, asRelease, chartComponent, fluxRelease, isFluxSource, refersTo } from "./installers";
import { type Manifest, objectsOf } from "./manifests";
import { NotRendered, TimedOut } from "./not-rendered";
import { type Release, releaseOf } from "./release";
import { template } from "./template";
import { Workspace } from "./workspace";

interface Opened {
  result: Pick<ResourceUnderTest, "isOpened" | "whyUnopened" | "howToOpen">;
  objects: readonly ResourceUnderTest[];
}

const installsChart = (resource: ResourceUnderTest): boolean =>
  isRelease(resource) || [argoApplication, fluxRelease].includes(kindOf(resource));

/** The engine knows the children of a `v4.Chart`. A plan and the check in the program know only its inputs. */
function chartsWithoutChildren(resources: readonly ResourceUnderTest[]): ResourceUnderTest[] {
  const charts = resources.filter(({ type, props }) => type === chartComponent && props.chart !== undefined);
  if (charts.length === 0) return [];
  const parents = parentsIn(resources.map(toResource));
  // In a program, the only children that are seen are those that it hangs below the chart itself.
  return charts.filter(({ urn, whyUnopened }) => whyUnopened !== undefined || !parents.has(urn));
}

const isListed = ({ name, urn }: ResourceUnderTest, patterns: readonly string[]): boolean =>
  patterns.some((pattern) => matchesPattern(pattern, name) || matchesPattern(pattern, urn));

/** The charts of one run. Each is rendered once, however many policies ask. */
export class Charts {
  private readonly settings: HelmSettings;
  /** A version of a chart can be published again, and the provider would then install the new one. */
  private readonly usesCache: boolean;
  private readonly rendered = new Map<string, Manifest[] | NotRendered>();
  /** The same objects for each policy, because the rules keep what they have made of them. */
  private readonly objects = new WeakMap<ResourceUnderTest, readonly ResourceUnderTest[]>();
  /** Repositories that didn't answer in time, by host. Their other charts don't wait again. */
  private readonly silent = new Map<string | undefined, NotRendered>();
  /** Flux's repositories and releases, as `subjectsOf` has got them so far. */
  private readonly sources: ResourceUnderTest[] = [];
  private readonly fluxReleases: ResourceUnderTest[] = [];
  /** The URNs of others' `Chart`s, as far as they have come. */
  private readonly foreignCharts = new Set<string | undefined>();
  private readonly children = new WeakMap<ResourceUnderTest, ResourceUnderTest>();

  /** @param directories where the relative paths of a release may begin, the most likely first */
  constructor(
    pack: PackSettings,
    private readonly directories: (release: ResourceUnderTest) => readonly string[],
  ) {
    this.settings = { ...helmDefaults, ...pack.helm };
    this.usesCache = !isEnforced(presetsSince, pack);
  }

  /** What the rules for single resources check when a resource comes: itself, and the objects of its chart. */
  subjectsOf(resource: ResourceUnderTest): ResourceUnderTest[] {
    if (!this.settings.render) return [resource];
    this.noteChart(resource);
    if (!this.isForeignChild(resource)) return [resource, ...this.objectsOf(resource)];
    const child = this.children.get(resource) ?? { ...resource, foreignChart: unreadChart };
    this.children.set(resource, child);
    return [child, ...this.objectsOf(resource)];
  }

  private noteChart(resource: ResourceUnderTest): void {
    const { editable, skip } = this.settings;
    if (isDownloadedChart(resource) && !isListed(resource, [...editable, ...skip]))
      this.foreignCharts.add(resource.urn);
  }

  private isForeignChild(resource: ResourceUnderTest): boolean {
    return this.foreignCharts.has(parentOf(resource)) && hasChartLabels(resource);
  }

  /** The objects of a release, by its inputs. None for other resources, and for a release that isn't rendered. */
  private objectsOf(resource: ResourceUnderTest): readonly ResourceUnderTest[] {
    if (!installsChart(resource) && !isFluxSource(resource)) return [];
    const objects =
      this.objects.get(resource) ??
      this.releasesReadyWith(resource).flatMap((each) => this.open(each, this.sources).objects);
    this.objects.set(resource, objects);
    return objects;
  }

  /** Flux's release and its repository come in any order. The objects are checked with the later one. */
  private releasesReadyWith(resource: ResourceUnderTest): ResourceUnderTest[] {
    if (kindOf(resource) === fluxRelease) this.fluxReleases.push(resource);
    if (!isFluxSource(resource)) return [resource];
    this.sources.push(resource);
    return this.fluxReleases.filter((release) => refersTo(release, resource));
  }

  /** The same stack, in which each release says whether it was rendered, and its objects follow the stack's own resources. */
  addTo<Stack extends Pick<StackContent, "inputs" | "outputs"> & Partial<StackContent>>(stack: Stack): Stack {
    if (!this.settings.render) return stack;
    const outputs = new Map(stack.outputs.map((each) => [each.urn, each]));
    const releases = [...stack.inputs.filter(installsChart), ...chartsWithoutChildren(stack.inputs)];
    const sources = stack.inputs.filter(isFluxSource);
    const opened = new Map(releases.map((each) => [each.urn, this.open(each, sources, outputs.get(each.urn))]));
    const objects = [...opened].flatMap(([urn, { objects }]) => {
      const provider = providerOf(outputs.get(urn) ?? {});
      return objects.map((object) => ({ ...object, provider }));
    });
    for (const resource of stack.inputs) this.noteChart(resource);
    const children = new Set(stack.inputs.filter((each) => this.isForeignChild(each)).map(({ urn }) => urn));
    const marked = (resource: ResourceUnderTest): ResourceUnderTest => {
      const isChild = children.has(resource.urn);
      if (!isChild && !opened.has(resource.urn)) return resource;
      const result = { ...opened.get(resource.urn)?.result, ...(isChild && { foreignChart: unreadChart }) };
      return { ...resource, ...result, declared: resource.declared && { ...resource.declared, ...result } };
    };
    const origins = objects.map(({ urn, release }): [string, Origin] => [urn, { parent: release?.urn, positions: [] }]);
    return {
      ...stack,
      inputs: [...stack.inputs.map(marked), ...objects],
      outputs: [...stack.outputs.map(marked), ...objects],
      origins: new Map([...(stack.origins ?? []), ...origins]),
    };
  }

  private open(
    resource: ResourceUnderTest,
    sources: readonly ResourceUnderTest[],
    outputs?: ResourceUnderTest,
  ): Opened {
    try {
      if (isListed(resource, this.settings.skip)) throw new NotRendered("left out by pack.helm.skip");
      const release = releaseOf(asRelease(resource, sources), outputs);
      const key = JSON.stringify(release);
      const manifests = this.rendered.get(key) ?? this.tryToRender(release, resource);
      this.rendered.set(key, manifests);
      if (manifests instanceof NotRendered) throw manifests;
      // A postrender command can change any field.
      const isEditable = isListed(resource, this.settings.editable) || release.postrender !== "";
      const shown = isEditable ? manifests.map(({ text, content }): Manifest => ({ text, content })) : manifests;
      return { result: { isOpened: true }, objects: objectsOf(shown, release, resource) };
    } catch (error) {
      if (!(error instanceof NotRendered)) throw error;
      return { result: { whyUnopened: error.reason, howToOpen: error.fix }, objects: [] };
    }
  }

  private tryToRender(release: Release, resource: ResourceUnderTest): Manifest[] | NotRendered {
    if (release.postrender !== "" && !this.settings.postrender) {
      const fix = "if the check may run that command, set pack.helm.postrender to true";
      return new NotRendered("its postrender command changes the objects", fix);
    }
    let workspace: Workspace | undefined;
    try {
      workspace = new Workspace(this.settings.timeoutSeconds, this.directories(resource));
      const chart = localChart(release, workspace) ?? this.download(release, workspace);
      return withForeignChart(template(chart, release, this.settings, workspace), chart);
    } catch (error) {
      if (error instanceof NotRendered) return error;
      // Node's errors have a code. Their messages may quote an input.
      const code: unknown = Reflect.get(Object(error), "code");
      if (typeof code !== "string") throw error;
      return new NotRendered(`it ended with ${code}`, "check its inputs, and the folder for temporary files");
    } finally {
      workspace?.remove();
    }
  }

  private download(release: Release, workspace: Workspace): string {
    const host = hostOf(release);
    const assertAnswers = (): void => {
      const timeout = this.silent.get(host);
      if (timeout !== undefined) throw timeout;
    };
    try {
      return remoteChart(release, workspace, this.usesCache, assertAnswers);
    } catch (error) {
      if (error instanceof TimedOut && host !== undefined) this.silent.set(host, error);
      throw error;
    }
  }
}
