import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { CORE_SCHEMA, loadAll } from "js-yaml";
import type { KubernetesObject } from "../api/client";

interface Container {
  env?: { name: string }[];
}

/** What replaces the images of a manifest's Deployment. */
export interface ManifestImages {
  image: string;
  /** Variables that name further images. */
  variables: Record<string, string>;
}

/**
 * Writes a chart with the manifest that a project publishes, for a chart that no package registry has. It has no values. Its
 * namespace is the stack's to create.
 */
export function writeManifestChart(folder: string, manifest: string, images: ManifestImages): void {
  const write = (path: string, content: object): void => {
    mkdirSync(join(folder, path, ".."), { recursive: true });
    writeFileSync(join(folder, path), JSON.stringify(content));
  };
  write("Chart.yaml", { apiVersion: "v2", name: basename(folder), version: "1.0.0" });
  const objects = loadAll(readFileSync(manifest, "utf8"), null, { schema: CORE_SCHEMA }) as KubernetesObject[];
  for (const object of objects.filter(({ kind }) => kind !== "Namespace")) {
    const { kind, metadata } = object;
    const place = kind === "CustomResourceDefinition" ? "crds" : "templates";
    write(`${place}/${kind}-${metadata.name}.yaml`, kind === "Deployment" ? withImages(object, images) : object);
  }
}

function withImages(deployment: object, { image, variables }: ManifestImages): object {
  const replaced = (container: Container): object => ({
    ...container,
    image,
    imagePullPolicy: "IfNotPresent",
    env: container.env?.map((each) =>
      each.name in variables ? { name: each.name, value: variables[each.name] } : each,
    ),
    // The manifest's limit of a tenth of a core would slow each update.
    resources: { requests: { cpu: "10m", memory: "64Mi" } },
  });
  return JSON.parse(JSON.stringify(deployment), (key, value) => (key === "containers" ? value.map(replaced) : value));
}
