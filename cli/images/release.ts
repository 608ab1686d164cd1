import { basename } from "node:path";
import { editFile } from "../../stack-file/edit";
import { ownRegistry } from "../../stack-file/image-names";
import { hasOwnFile, previewStack } from "../../stack-file/project";
import type { Stack } from "../../stack-file/stack";
import { recordOf, type Settings } from "../../stack-file/values";
import { stackIn } from "../plan/stack-file";

/** Writes entries of `omega:images` into the stack's own file, and says what has changed. */
export function release({ directory, name }: Stack, entries: Record<string, string>): void {
  // The file may have changed during a build.
  const stack = stackIn(directory, name);
  const [{ file, sections }] = stack.layers;
  const before = recordOf(stack.sections.images);
  // A section in this file replaces that of Pulumi.yaml whole, and a map replaces a text of JSON.
  const all = Object.entries({ ...recordOf(sections.images), ...entries });
  const edits = all.map(([key, value]) => ({
    path: ["images", key],
    value: typeof value === "number" ? value : String(value),
  }));
  const hasChanged = editFile(file, edits);
  for (const [key, version] of Object.entries(entries)) {
    const former = Object.hasOwn(before, key) ? String(before[key]) : undefined;
    const change = former === undefined ? "" : former === version ? " (unchanged)" : `\n  was ${former}`;
    console.log(`${key}: ${version}${change}`);
  }
  const next = nextStep(
    name,
    { ...before, ...entries },
    stack.parent !== undefined && (name === previewStack || !hasOwnFile(directory, name)),
  );
  console.log(hasChanged ? `Written to ${basename(file)}. Next: ${next}` : `${basename(file)} is up to date.`);
}

/** No real cluster can pull what `build --no-push` has made. @param images the stack's `omega:images` */
export function nextStep(stack: string, images: Settings, isPreview = false): string {
  const local = Object.keys(images).filter((name) => String(images[name]).startsWith(`${ownRegistry}/`));
  const shared = isPreview
    ? "\nAll pull requests use this file. Don't commit it, and build again before you update another one."
    : "";
  if (local.length > 0) {
    return (
      `omega-platform rehearse up --no-build --stack ${stack}\n` +
      `Only this machine has ${local.join(", ")}. For a real cluster, run omega-platform build without --no-push.${shared}`
    );
  }
  return isPreview
    ? `omega-platform pr up ${/^pr-(.+)/.exec(stack)?.[1] ?? "<number>"}${shared}`
    : `pulumi up --stack ${stack}`;
}
