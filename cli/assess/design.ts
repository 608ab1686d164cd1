import { matchesSelector } from "../shared/selectors";
import { compareTexts, isRecord, type Properties, recordAt, textAt, unique } from "./values";

/** A resource of a plan or of a state, as data. */
export interface Resource {
  urn: string;
  /** Pulumi's type token in short: `aws:ec2/instance`, `kubernetes:Deployment`, `cloudflare:queue`. */
  kind: string;
  type: string;
  name: string;
  /** Its topmost component, or its own name without one. */
  group: string;
  /** Type of that component, if there is one. */
  component: string | undefined;
  /** Region by AWS' name, if the provider is AWS. `global` for resources without a region. */
  region: string;
  props: Properties;
  /** URNs of the resources in its inputs. A plan doesn't know them. */
  uses: string[];
}

/** The assessed stack, or several that belong together. */
export interface Design {
  name: string;
  resources: Resource[];
  /** Types of the resources' components, one for each component. */
  components: string[];
  /** Lines of configuration for these resources, if known. */
  configurationLines: number | undefined;
}

export interface RawResource {
  urn: string;
  type: string;
  name: string;
  parent: string | undefined;
  isComponent: boolean;
  props: Properties;
  uses: string[];
  /** Region of its provider, if known. */
  providerRegion: string | undefined;
}

export function kindOf(type: string): string {
  const [provider = "", module = "", name = ""] = type.split(":");
  if (provider === "kubernetes") return `kubernetes:${name}`;
  return `${provider}:${module.replace(/^index\//, "").replace(/V\d$/, "") || name}`;
}

const worldwide = /^(cloudflare|random|tls|null|time|command|local):|^aws:(iam|cloudfront|route53|globalaccelerator)\//;

/** @param home region of resources that name none */
export function designOf(name: string, raw: readonly RawResource[], home: string | undefined): Design {
  const byUrn = new Map(raw.map((resource) => [resource.urn, resource]));
  const topmost = (resource: RawResource): RawResource => {
    const parent = resource.parent === undefined ? undefined : byUrn.get(resource.parent);
    return parent === undefined || parent.type === "pulumi:pulumi:Stack" ? resource : topmost(parent);
  };
  const placeOf = (resource: RawResource): Pick<Resource, "group" | "component"> => {
    const { name: group, type, isComponent } = topmost(resource);
    return { group, component: isComponent ? type : undefined };
  };
  const provider = raw.find(({ type }) => type === "pulumi:providers:aws");
  const usual = textAt(provider?.props, "region") ?? home ?? "unknown region";
  const resources = raw
    .filter(({ type, isComponent }) => !isComponent && !type.startsWith("pulumi:"))
    .map((resource) => ({
      urn: resource.urn,
      kind: kindOf(resource.type),
      type: resource.type,
      name: resource.name,
      ...placeOf(resource),
      region: worldwide.test(kindOf(resource.type)) ? "global" : (ownRegion(resource) ?? usual),
      props: resource.props,
      uses: resource.uses,
    }))
    // Plans list resources in the order in which they became ready.
    .sort((one, other) => compareTexts(one.urn, other.urn) || compareTexts(one.name, other.name));
  const components = raw.filter(({ type, isComponent }) => isComponent && !type.startsWith("pulumi:"));
  return { name, resources, components: components.map(({ type }) => type).sort(), configurationLines: undefined };
}

function ownRegion({ type, props, providerRegion }: RawResource): string | undefined {
  if (!type.startsWith("aws:")) return undefined;
  const zone = textAt(props, "availabilityZone");
  const fromArn = /^arn:[^:]*:[^:]*:([a-z]{2}-[a-z-]+-\d):/.exec(textAt(props, "arn") ?? "")?.[1];
  return textAt(props, "region") ?? providerRegion ?? zone?.replace(/[a-z]$/, "") ?? fromArn;
}

export function merge(name: string, designs: readonly Design[]): Design {
  const lines = designs.map(({ configurationLines }) => configurationLines ?? 0);
  return {
    name,
    resources: designs.flatMap(({ resources }) => resources),
    components: designs.flatMap(({ components }) => components),
    configurationLines: Math.max(...lines) || undefined,
  };
}

export const ofKind = ({ resources }: Pick<Design, "resources">, ...kinds: string[]): Resource[] =>
  resources.filter(({ kind }) => kinds.includes(kind));

export const regionsOf = ({ resources }: Design): string[] =>
  unique(resources.map(({ region }) => region)).filter((region) => region !== "global");

export const metadata = ({ props }: Resource): { name: string; namespace: string } => ({
  name: textAt(props, "metadata.name") ?? "",
  namespace: textAt(props, "metadata.namespace") ?? "default",
});

export const labelsOf = (resource: Resource): Properties => recordAt(resource.props, "metadata.labels");

/** Whether the labels match a selector that is a map, as a Service has. An empty one matches nothing. */
export const selects = (matchLabels: unknown, labels: Properties): boolean =>
  isRecord(matchLabels) && Object.keys(matchLabels).length > 0 && matchesSelector({ matchLabels }, labels);
