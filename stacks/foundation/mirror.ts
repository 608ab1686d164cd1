import { basename } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { charts } from "../../components/foundation/operators/charts";

const istioImages = { "global.hub": "docker.io/istio" };

/** By chart, the values that say where its images come from. */
export const chartImages: Record<string, Record<string, string>> = {
  ...Object.fromEntries(Object.values(charts).map(({ chart, images }) => [basename(chart), images])),
  cni: istioImages,
  istiod: istioImages,
};

type Fields = Record<string, unknown>;

/**
 * Takes the platform's charts and images from a mirror, which has each of them under its whole address. Images that the stack file
 * names stay as they are.
 */
export function throughMirror(mirror: string, configuration: object): pulumi.ResourceTransformation {
  const given = new Set(imagesIn(configuration));
  const moved = (image: string): string => (image.includes("/") && !given.has(image) ? `${mirror}/${image}` : image);
  return ({ type, props, opts }) => {
    if (type === "kubernetes:helm.sh/v3:Release") return { props: releaseFrom(mirror, props), opts };
    // The keys of their data are names of users' files and variables.
    if (/:(ConfigMap|Secret)$/.test(type)) return undefined;
    return type.startsWith("kubernetes:") ? { props: fieldsWithImages(props, moved), opts } : undefined;
  };
}

const isImageKey = (key: string): boolean => /image/i.test(key);

const isPlain = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !pulumi.Output.isInstance(value);

function* imagesIn(value: unknown, isImage = false): Generator<string> {
  if (typeof value === "string" && isImage) yield value;
  if (!isPlain(value)) return;
  for (const [key, inner] of Object.entries(value)) yield* imagesIn(inner, isImage || isImageKey(key));
}

function withImages(value: unknown, moved: (image: string) => string, isImage: boolean): unknown {
  if (typeof value === "string") return isImage ? moved(value) : value;
  if (pulumi.Output.isInstance(value)) return value.apply((known) => withImages(known, moved, isImage));
  if (Array.isArray(value)) return value.map((item) => withImages(item, moved, isImage));
  return isPlain(value) ? fieldsWithImages(value, moved, isImage) : value;
}

function fieldsWithImages(fields: Fields, moved: (image: string) => string, isImage = false): Fields {
  const entries = Object.entries(fields);
  return Object.fromEntries(entries.map(([key, inner]) => [key, withImages(inner, moved, isImage || isImageKey(key))]));
}

/** Its chart comes from an OCI registry, also if its project has a repository of the older kind. */
function releaseFrom(mirror: string, { repositoryOpts, ...props }: Fields): Fields {
  const chart = String(props.chart);
  const repository = isPlain(repositoryOpts) ? `${String(repositoryOpts.repo)}/` : "";
  const address = `${repository}${chart}`.replace(/^\w+:\/\//, "");
  const images = Object.entries(chartImages[basename(address)] ?? {});
  const values = images.reduce(
    (all, [path, image]) => withValue(all, path.split("."), `${mirror}/${image}`),
    props.values,
  );
  const isInPackage = /^\.?\//.test(chart);
  return { ...props, chart: isInPackage ? chart : `oci://${mirror}/${address}`, values };
}

function withValue(values: unknown, [key = "", ...inner]: string[], value: string): Fields {
  const known = isPlain(values) ? values : {};
  return { ...known, [key]: inner.length === 0 ? value : withValue(known[key], inner, value) };
}
