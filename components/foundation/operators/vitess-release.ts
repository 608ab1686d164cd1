/** Downloads the release of Vitess' operator. The Kubernetes provider does that, so it needs no git and uses the proxy of the charts. */

import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getVersion } from "@pulumi/kubernetes/utilities";
import * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../../shared/arguments";
import { runError } from "../../shared/run-error";
import { sourceFolder } from "../../shared/sources";
import { hasEngine } from "../../updates/engine";
import { defaultVitessSource, vitess, vitessKustomization } from "./vitess";

export const vitessSourcePattern = /^https?:\/\/[^\s@?#]+$/;
export const vitessSourceRule = "must be an HTTP or HTTPS address without a password or a query";

export const vitessSourceProblems = (source: string): ArgumentProblem[] =>
  vitessSourcePattern.test(source) ? [] : [{ path: "vitessSource", reason: vitessSourceRule }];

/**
 * The corrected objects without their namespace, as JSON. The provider would drop empty fields from a structured value.
 *
 * @returns undefined in a plan, and in the preview of a cluster that doesn't exist yet
 */
export function vitessObjects(
  parent: pulumi.Resource,
  source: pulumi.Input<string> = defaultVitessSource,
): pulumi.Output<string | undefined> | undefined {
  if (!hasEngine()) return undefined;
  return pulumi.output(source).apply(async (address) => {
    const directory = await mkdtemp(join(tmpdir(), `${vitess.chart}-`));
    try {
      await writeKustomization(directory, address);
      const objects = await build(directory, address, parent);
      return objects && JSON.stringify(objects.filter(({ kind }) => kind !== "Namespace"));
    } finally {
      await rm(directory, { recursive: true, force: true });
    }
  });
}

async function writeKustomization(directory: string, source: string): Promise<void> {
  const original = join(sourceFolder, vitessKustomization);
  for (const file of await readdir(original)) {
    const text = await readFile(join(original, file), "utf8");
    await writeFile(join(directory, file), text.replaceAll(defaultVitessSource, source.replace(/\/$/, "")));
  }
}

async function build(
  directory: string,
  source: string,
  parent: pulumi.Resource,
): Promise<{ kind: string }[] | undefined> {
  try {
    const answer = await pulumi.runtime.invoke(
      "kubernetes:kustomize:directory",
      { directory },
      { parent, version: getVersion() },
    );
    return answer?.result;
  } catch (error) {
    const cause = error instanceof Error ? error.message : String(error);
    throw runError(
      `${vitess.title} ${vitess.version} can't be downloaded from ${source}. Try again, or name a mirror in ` +
        `omega:operators.vitessSource, or in vitessSource of the Mesh (docs/components/vitess.md, The operator).\n${cause}`,
    );
  }
}
