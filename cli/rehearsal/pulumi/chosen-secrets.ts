import { basename, join } from "node:path";
import { parse } from "yaml";
import { stackFilePath } from "../../../stack-file/project";
import { hasEncrypted, isEncrypted, withMadeUpSecrets } from "../../../stack-file/secrets";
import { readFileIfExists } from "../../shared/files";
import { projectRoot } from "../../shared/paths";
import { valueAtPath } from "../../shared/property-path";
import { isRecord } from "../../shared/records";
import { readStackFile, type StackFile, stackIn } from "../../plan/stack-file";
import { rehearsalPlaces, workPlace } from "../shared/paths";

type Config = StackFile["config"];

/** A stack file with only the secrets of `rehearse config`. The rehearsal's passphrase encrypts them. */
export const chosenSecretsFile = (stack: string): string =>
  join(workPlace(rehearsalPlaces(), stack), "chosen-secrets.yaml");

export function chosenSecrets(stack: string): Config {
  const file: unknown = parse(readFileIfExists(chosenSecretsFile(stack)) ?? "");
  return isRecord(file) && isRecord(file.config) ? file.config : {};
}

/** The stack whose file it uses, and so whose secrets: `preview` for a pull request's, and otherwise itself. */
export const ownerOfSecrets = (stack: string): string =>
  basename(stackFilePath(projectRoot, stack)).replace(/^Pulumi\.|\.\w+$/g, "");

/** The project's stack file, with the rehearsal's own secrets in their places. */
export function withChosenSecrets(stack: string): StackFile {
  const config = [ownerOfSecrets(stack), stack]
    .map(chosenSecrets)
    .reduce(merged, readStackFile(projectRoot, stack).config);
  return { config, secrets: Object.keys(config).filter((key) => hasEncrypted(config[key])) };
}

/** A warning for each secret that only a parent's rehearsal has. The program knows only of those in the parents' files. */
export function missingSecrets(stack: string): string[] {
  const { config } = withChosenSecrets(stack);
  const set = `npx omega-platform rehearse config set --stack ${ownerOfSecrets(stack)} --secret --path`;
  const [, ...parents] = stackIn(projectRoot, stack).layers;
  return parents.flatMap(({ stack: parent }) =>
    pathsIn(chosenSecrets(parent))
      .filter((path) => valueAtPath(config, path) === undefined)
      .map((path) => `the rehearsal of ${parent} has a secret that ${stack} doesn't inherit. Set it: ${set} '${path}'`),
  );
}

function pathsIn(secrets: Config): string[] {
  const paths: string[] = [];
  withMadeUpSecrets(secrets, (path) => paths.push(path));
  return paths;
}

const isMap = (value: unknown): value is Config => isRecord(value) && !isEncrypted(value);

function merged(config: Config, secrets: Config): Config {
  const entries = Object.entries(secrets)
    .filter(([, value]) => hasEncrypted(value))
    .map(([key, value]) => {
      const known = config[key];
      return [key, isMap(value) ? merged(isMap(known) ? known : {}, value) : value] as const;
    });
  return { ...config, ...Object.fromEntries(entries) };
}
