import { basename } from "node:path";
import { imageKeys, imagesIn, ownRegistry } from "../../plan/images";
import { stackFilePath } from "../../plan/project";
import { UserError, warnAbout } from "../../plan/shared/errors";
import { projectRoot } from "../../plan/shared/paths";
import { readStackFile, withInherited } from "../../plan/stack-file";
import { writeImages } from "./section";

const configOf = (stack: string) => withInherited(projectRoot, readStackFile(projectRoot, stack).config);

/** Copies `omega:images`, with what the other stack inherits. It deploys nothing. */
export function promote(from: string | undefined, stack: string): void {
  if (from === undefined || from === stack) {
    throw new UserError(`--from: must name another stack, whose images ${stack} gets`);
  }
  const offered = Object.entries(imagesIn(configOf(from)));
  if (offered.length === 0) {
    throw new UserError(
      `${from} has no omega:images: run omega-platform build --stack ${from}, or write its tags there`,
    );
  }
  const keys = imageKeys(configOf(stack));
  warnAbout(offered.filter(([name]) => !keys.includes(name)).map(([name]) => `${stack} doesn't use the image ${name}`));
  const entries = offered.filter(([name]) => keys.includes(name)).map(([name, version]) => [name, String(version)]);
  release(stack, Object.fromEntries(entries) as Record<string, string>);
}

/** Writes entries into the stack's own file, and says what has changed. */
export function release(stack: string, entries: Record<string, string>): void {
  const before = imagesIn(configOf(stack));
  const file = stackFilePath(projectRoot, stack);
  const hasChanged = writeImages(file, entries);
  for (const [name, version] of Object.entries(entries)) {
    const former = Object.hasOwn(before, name) ? String(before[name]) : undefined;
    const change = former === undefined ? "" : former === version ? " (unchanged)" : `\n  was ${former}`;
    console.log(`${name}: ${version}${change}`);
  }
  const next = nextStep(stack, { ...before, ...entries });
  console.log(hasChanged ? `Written to ${basename(file)}. Next: ${next}` : `${basename(file)} is up to date.`);
}

/** No real cluster can pull what `build --no-push` has made. @param images the stack's `omega:images` */
export function nextStep(stack: string, images: Record<string, unknown>): string {
  const local = Object.keys(images).filter((name) => String(images[name]).startsWith(`${ownRegistry}/`));
  if (local.length === 0) return `pulumi up --stack ${stack}`;
  return (
    `omega-platform rehearse up --no-build --stack ${stack}\n` +
    `Only this machine has ${local.join(", ")}. For a real cluster, run omega-platform build without --no-push.`
  );
}
