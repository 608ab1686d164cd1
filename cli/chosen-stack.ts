import { hasPreviews, previewStack } from "../stack-file/project";
import { option } from "./shared/command-line";
import { UserError } from "./shared/errors";
import { projectRoot } from "./shared/paths";
import { stackNames } from "./plan/stack-file";

/** The stack of `--stack`, or the project's only one. As for Pulumi, `acme/demo/dev` and `acme/dev` have the file of `dev`. */
export function chosenStack(given: string | undefined): string {
  if (given !== undefined) return given.slice(given.lastIndexOf("/") + 1);
  const names = stackNames(projectRoot).filter((name) => name !== previewStack || !hasPreviews(projectRoot));
  const [only] = names;
  if (only !== undefined && names.length === 1) return only;
  if (only === undefined) {
    const fix = 'create one, e.g. Pulumi.dev.yaml with the line "config: {}"';
    throw new UserError(`there is no stack file Pulumi.<stack>.yaml in ${projectRoot}; ${fix}`);
  }
  throw new UserError(`which stack? ${option("stack", `<${names.join(", ")}>`)}`);
}
