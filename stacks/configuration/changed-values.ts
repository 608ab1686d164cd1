/** Values that releases before 0.2.0 took otherwise from the same stack files. */

import { basename } from "node:path";
import { parse } from "yaml";
import { unescaped } from "../../components/service/environment";
import { runError } from "../../components/shared/run-error";
import { lineOf } from "../../stack-file/errors";
import { type FileLayer, layerOf } from "../../stack-file/inheritance";
import { resolveChain } from "../../stack-file/overrides";
import { prefix, sectionsIn } from "../../stack-file/project";
import type { Stack } from "../../stack-file/stack";
import { isRecord, recordOf, workloadsIn } from "../../stack-file/values";
import { readYaml } from "../../stack-file/yaml";
import { type StoredResources, storedResources } from "../../components/shared/stored-resources";
import { isBefore020 } from "./last-release";

const acceptKey = "acceptChangedValues";

/** Each cause, with the way to keep the old value. */
const fixes = {
  chain:
    "A stack now also inherits what its parent inherits. Set the section in this stack's file, e.g. `omega:jobs: []`, " +
    "or inherit from a copy of the parent's file without `inherits`.",
  yaml:
    "Inherited files are now read by Pulumi's YAML rules. Write the old value in the inherited file, in quotes if it is a text. " +
    "If that file's own stack must keep its value, set the old one in this stack's file, e.g. with omega:servicePatches.",
  dollars:
    "In `configuration`, $$(NAME) now stands for $(NAME). Move the variable to `pod.spec.containers[].env`, and double each $ there.",
};

interface Change {
  path: string;
  before: unknown;
  now: unknown;
}

/**
 * Stops the first update since 0.2.0 if it would change what the stack's files mean. It registers nothing, so the state stays as it is.
 *
 * @throws pulumi.RunError with each value, and with the ways on
 */
export async function refuseChangedValues({ layers, located }: Stack): Promise<void> {
  const [own, parent] = layers;
  // Not from an inherited file: each stack has other changes to look at.
  if (own.sections[acceptKey] === true) return;
  const { sections } = resolveChain(layers);
  const ofParent = resolveChain(layers.slice(0, 2)).sections;
  const formerParent = parent && readBefore020(parent);
  const chain = changesBetween(ofParent, sections).filter(({ path }) => path !== acceptKey);
  const yaml = formerParent ? changesBetween(resolveChain([own, formerParent]).sections, ofParent) : [];
  const escaped = escapedVariables(sections);
  if (chain.length + yaml.length + escaped.length === 0) return;
  const resources = await storedResources();
  if (!isBefore020(resources, sections.edge !== undefined)) return;
  const dollars = escaped.filter(({ name, before }) => isInConfigMap(resources, name, before));
  const causes = [
    { changes: chain, fix: fixes.chain },
    { changes: yaml, fix: fixes.yaml },
    { changes: dollars, fix: fixes.dollars },
  ].filter(({ changes }) => changes.length > 0);
  if (causes.length === 0) return;
  const told = ({ path, before, now }: Change): string =>
    `  ${lineOf(located({ path, reason: `was ${shown(before)}, and would be ${shown(now)}` }))}`;
  throw runError(
    [
      "This stack was last updated before 0.2.0, and this release reads its files differently. Nothing has changed yet.",
      ...causes.flatMap(({ changes, fix }) => [...changes.map(told), `    To keep the old: ${fix}`]),
      `To accept the new values, set ${prefix}${acceptKey}: true in ${basename(own.file)} for one update.`,
    ].join("\n"),
  );
}

/** A parent's file by YAML 1.2. Undefined if those releases couldn't read it. */
function readBefore020({ stack, file }: FileLayer): FileLayer | undefined {
  try {
    const { config } = recordOf(parse(readYaml(file), { merge: true, logLevel: "error" }));
    return layerOf(stack, file, sectionsIn(recordOf(config)));
  } catch {
    return undefined;
  }
}

function changesBetween(before: unknown, now: unknown, path = ""): Change[] {
  if (Array.isArray(before) && Array.isArray(now) && before.length === now.length) {
    return before.flatMap((item, index) => changesBetween(item, now[index], `${path}[${index}]`));
  }
  if (isRecord(before) && isRecord(now)) {
    const keys = [...new Set([...Object.keys(before), ...Object.keys(now)])];
    return keys.flatMap((key) => changesBetween(before[key], now[key], path === "" ? key : `${path}.${key}`));
  }
  return before === now ? [] : [{ path, before, now }];
}

const escapedVariables = (sections: Record<string, unknown>): (Change & { name: string })[] =>
  workloadsIn(sections).flatMap(({ path, settings }) =>
    Object.entries(recordOf(settings.configuration)).flatMap(([name, before]) => {
      const now = typeof before === "string" ? unescaped(before) : before;
      return now === before ? [] : [{ path: `${path}.configuration.${name}`, name, before, now }];
    }),
  );

/** A value that refers to another variable never was there, and Kubernetes has always unescaped it. */
const isInConfigMap = (resources: StoredResources, name: string, value: unknown): boolean =>
  Object.entries(resources).some(
    ([urn, { data }]) => urn.includes(":ConfigMap::") && isRecord(data) && data[name] === value,
  );

const longestShown = 200;

function shown(value: unknown): string {
  const text = value === undefined ? "not set" : JSON.stringify(value);
  return text.length > longestShown ? `${text.slice(0, longestShown)}…` : text;
}
