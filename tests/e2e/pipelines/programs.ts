/** The programs of runners and laptops. Each is the real one, unless its comment says otherwise. */

import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { provideBuilder } from "../../../cli/rehearsal/builder/programs";
import { definitionsFolder } from "../../../cli/rehearsal/cluster/definitions";
import { installPlugins, languageHostFolder, pluginExecutable } from "../../../cli/rehearsal/providers/install";
import type { RehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { findOnPath } from "../../../cli/rehearsal/toolchain/command";
import { provideTools } from "../../harness/tools";

const quoted = (...words: string[]): string => words.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(" ");

const exported = (variables: Record<string, string>): string =>
  `export ${quoted(...Object.entries(variables).map(([name, value]) => `${name}=${value}`))}`;

export interface Machine {
  paths: RehearsalPaths;
  /** Address of the registry on loopback. It has `<host>/<repository>` for all registries. */
  registry: string;
  /** Variables that name buildah's store. */
  builder: Record<string, string>;
  pulumi: "pulumi" | "pulumi-with-clouds";
}

/** @returns their folder */
export async function installPrograms(machine: Machine): Promise<string> {
  const { paths } = machine;
  const folder = join(paths.root, "programs");
  mkdirSync(folder);
  const tools = await provideTools([machine.pulumi, "node-24", "kubectl"]);
  const { "node-24": node, kubectl } = tools;
  const links = { pulumi: tools[machine.pulumi], node, kubectl };
  for (const [name, target] of Object.entries(links)) symlinkSync(target, join(folder, name));
  const scripts = { npm: npm(paths), docker: await docker(machine), ...hosts(paths), ...simulated(paths) };
  for (const [name, script] of Object.entries(scripts)) {
    writeFileSync(join(folder, name), `#!/bin/bash\nset -e\n${script}\n`, { mode: 0o700 });
  }
  return folder;
}

/** `npm ci` installs once for each lock file. Later calls get hard links to that. */
const npm = ({ root }: RehearsalPaths): string => `
  real() { HOME=${quoted(homedir())} ${quoted(findOnPath("npm") ?? "npm")} "$@" --prefer-offline --no-audit --no-fund; }
  [ "$1" = ci ] || { real "$@"; exit; }
  kept=${quoted(root)}/modules-$(sha256sum < package-lock.json | cut -c1-16)
  [ ! -d "$kept" ] || exec cp -al "$kept" node_modules
  real "$@"
  cp -al node_modules "$kept"`;

/** The rehearsal's language host, and the command with which it starts the pack that a project has installed. */
const hosts = ({ pulumiHome }: RehearsalPaths) => ({
  "pulumi-language-nodejs": `exec ${quoted(join(languageHostFolder(pulumiHome), "pulumi-language-nodejs"))} "$@"`,
  "pulumi-analyzer-policy-nodejs": `exec node "$(node --print 'require.resolve("@pulumi/pulumi/cmd/run-policy-pack")')" "$@"`,
});

/** A rehearsal's providers, and its `aws`. Only those of AWS know where the cluster is. */
function simulated({ pulumiHome, clouds, kubeconfig }: RehearsalPaths): Record<string, string> {
  installPlugins(pulumiHome);
  const places = exported({ OMEGA_CLOUDS_DIR: clouds, OMEGA_CRDS_DIR: definitionsFolder });
  const inAws = exported({ KUBECONFIG: kubeconfig });
  const provider = (name: string): string => `${places}\nexec ${quoted(pluginExecutable(pulumiHome, name))} "$@"`;
  return {
    "pulumi-resource-kubernetes": provider("kubernetes"),
    "pulumi-resource-random": provider("random"),
    "pulumi-resource-aws": `${inAws}\n${provider("aws")}`,
    aws: `
      [ "$*" != "ecr get-login-password --region us-east-1" ] || exec printenv PASSWORD_OF_ECR
      ${inAws}
      exec ${quoted(join(pulumiHome, "bin/aws"))} "$@"`,
  };
}

/** The password with which a registry takes images. */
export const mayPush = "may-push";

/** Stands in for Docker, with buildah. A push needs a login that may push, and in ECR a repository that exists. */
async function docker({ paths, registry, builder }: Machine): Promise<string> {
  const before = { ...process.env };
  Object.assign(process.env, builder);
  const { command, environment, options } = await provideBuilder("buildah").finally(() => (process.env = before));
  const buildah = quoted(...command);
  return `
    ${exported({ ...environment, ...builder })}
    case "$1" in
      version) ;;
      login) cat > "$HOME/login-$2" ;;
      build) ${buildah} build ${quoted(...options.build)} --layers --format docker "\${@:2}" ;;
      image) ${buildah} inspect --type image --format '{{.FromImageID}}' -- "\${@: -1}" ;;
      tag) ${buildah} "$@" ;;
      push)
        grep -qsx ${mayPush} "$HOME/login-\${2%%/*}" || { echo "denied: $2"; exit 1; }
        if [[ "$2" = *.dkr.ecr.* ]]; then
          name=\${2#*/}
          grep -qrF "\\"\${name%:*}\\"" ${quoted(paths.clouds)} || { echo "name unknown: $2"; exit 1; }
        fi
        ${buildah} push ${quoted(...options.push)} --tls-verify=false --digestfile "$HOME/digest" "$2" "docker://${registry}/$2"
        echo "digest: $(cat "$HOME/digest")" ;;
      *) echo "docker $1 has no stand-in"; exit 1 ;;
    esac`;
}
