import { copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { dump } from "js-yaml";
import { definitionsOf, type PublishedSet } from "../../cli/rehearsal/cluster/definitions";
import type { KubernetesObject } from "../../cli/rehearsal/cluster/api/client";
import { readManifests } from "../../cli/shared/manifest-files";
import { messageOf } from "../../cli/shared/errors";
import { screen } from "../../cli/rehearsal/shared/screen";
import { provideFrom } from "../../cli/rehearsal/toolchain/provide";
import { headingOf, publishedDefinitions } from "./published";

/** Writes a file for each published definition. Needs Go, Maven, Python and their registries. */
async function renew(): Promise<void> {
  const sets = Object.keys(publishedDefinitions) as PublishedSet[];
  const sources = await provideFrom(publishedDefinitions, sets, screen);
  for (const set of sets) write(set, sources[set]);
}

function write(set: PublishedSet, source: string): void {
  const folder = definitionsOf(set);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((name) => !name.includes("testdata"));
  for (const file of files.map((name) => join(source, name))) {
    if (basename(file) === "NOTICE") copyFileSync(file, join(folder, "NOTICE"));
    if (!file.endsWith(".yaml")) continue;
    for (const object of ["CustomResourceDefinition", "Stage"].flatMap((kind) => readManifests(file, kind))) {
      const written = withoutDescriptions(set === "gateway-api" ? kept(object) : object);
      const text = dump(written, { lineWidth: -1, noRefs: true });
      writeFileSync(join(folder, `${object.metadata.name}.yaml`), `${headingOf(set)}\n${text}`);
    }
  }
}

/** The platform installs it by Helm, whose deletion of it would delete all routes. */
function kept(object: KubernetesObject): object {
  const { metadata } = object;
  const annotations = { "helm.sh/resource-policy": "keep", ...metadata.annotations };
  return { ...object, metadata: { ...metadata, annotations } };
}

/** They are more than half of the text, and check nothing. A property with this name is an object, and stays. */
function withoutDescriptions(object: object): unknown {
  const keep = (key: string, value: unknown): unknown =>
    key === "description" && typeof value === "string" ? undefined : value;
  return JSON.parse(JSON.stringify(object, keep));
}

renew().catch((error: unknown) => {
  console.error(messageOf(error));
  process.exitCode = 1;
});
