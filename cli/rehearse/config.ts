import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { UserError } from "../shared/errors";
import { writePrivateFile } from "../shared/files";
import { yamlText } from "../../stack-file/yaml-text";
import { definitionsFolder } from "../rehearsal/cluster/definitions";
import { chosenSecrets, chosenSecretsFile } from "../rehearsal/pulumi/chosen-secrets";
import { refuseSecondRun } from "../rehearsal/pulumi/lock";
import { openSession } from "../rehearsal/pulumi/session";
import { rehearsalPaths, stackKubeconfig } from "../rehearsal/shared/paths";
import { screen } from "../rehearsal/shared/screen";
import { provideTools } from "../rehearsal/toolchain";

interface Flags {
  secret: true | undefined;
  path: true | undefined;
}

/** `pulumi config` on the secrets that only the rehearsal has. The project's stack file stays as it is. */
export async function config(stack: string, [verb = "", ...rest]: string[], { secret, path }: Flags): Promise<void> {
  if (!["set", "get", "rm"].includes(verb) || rest.length === 0) {
    throw new UserError("rehearse config takes set, get or rm, and a key: set --secret --path omega:secrets.web.TOKEN");
  }
  if (verb === "set" && !secret) {
    throw new UserError(
      `rehearse config sets only secrets: add --secret, or write the value into Pulumi.${stack}.yaml`,
    );
  }
  const paths = rehearsalPaths();
  refuseSecondRun(paths, stack);
  const { pulumi } = await provideTools(["pulumi"], { during: screen.during, log: () => undefined });
  const tools = { pulumi, customResourceDefinitions: definitionsFolder, kubeconfig: stackKubeconfig(paths, stack) };
  const { workDirectory, environment } = await openSession(paths, tools, stack);
  // With the salt of the rehearsal's copy, which gets these values as they are.
  const { encryptionsalt } = parse(readFileSync(environment.PULUMI_OPTION_CONFIG_FILE ?? "", "utf8")) as {
    encryptionsalt: string;
  };
  const file = chosenSecretsFile(stack);
  writePrivateFile(file, yamlText({ encryptionsalt, config: chosenSecrets(stack) }));
  const flags = [...(verb === "set" ? ["--secret"] : []), ...(path ? ["--path"] : [])];
  const argv = ["config", verb, "--stack", stack, "--config-file", file, ...flags, "--", ...rest];
  process.exitCode = spawnSync(pulumi, argv, { cwd: workDirectory, stdio: "inherit" }).status === 0 ? 0 : 1;
}
