import { mkdirSync, realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { PreviewOptions } from "@pulumi/pulumi/automation";
import { hideCloudPlugins, languageHostFolder, pluginExecutable } from "../../../../cli/rehearsal/providers/install";
import { preview } from "../../../../cli/rehearsal/pulumi/operations";
import { engineEnvironment, installCommands, type Session } from "../../../../cli/rehearsal/pulumi/session";
import { rehearsalPaths } from "../../../../cli/rehearsal/shared/paths";
import { findOnPath } from "../../../../cli/rehearsal/toolchain/command";
import { putProgram, script, useSandbox } from "../toolchain/sandbox";

const sandbox = useSandbox();

test("the engine finds the rehearsal's language host and clouds before those of an installed Pulumi", () => {
  const paths = rehearsalPaths(sandbox.root);
  const host = join(languageHostFolder(paths.pulumiHome), "pulumi-language-nodejs");
  const plugins = [host, ...["aws", "cloudflare"].map((name) => pluginExecutable(paths.pulumiHome, name))];
  for (const plugin of plugins) {
    mkdirSync(dirname(plugin), { recursive: true });
    putProgram(dirname(plugin), basename(plugin), script("1.0.0"));
    putProgram(sandbox.programs, basename(plugin), script("3.250.0"));
  }
  putProgram(sandbox.programs, "pulumi", script("3.250.0"));
  const pulumi = join(sandbox.programs, "pulumi");
  installCommands(paths, pulumi);
  hideCloudPlugins(paths.pulumiHome);

  process.env.PATH = engineEnvironment(paths, { pulumi, customResourceDefinitions: "", kubeconfig: "" }).PATH;
  expect(plugins.map((plugin) => realpathSync(findOnPath(basename(plugin)) ?? ""))).toEqual(plugins);
});

test("a failed run shows what a plug-in wrote before it crashed", async () => {
  const crash = async ({ onEvent }: PreviewOptions): Promise<void> => {
    const diagnosticEvent = { severity: "info#err", message: "TypeError: a broken rule\n", color: "never" } as const;
    onEvent?.({ sequence: 1, timestamp: 1, diagnosticEvent });
    throw new Error("the connection was closed");
  };
  const session = { stack: { preview: crash } } as unknown as Session;
  await expect(preview(session, 0)).rejects.toThrow("the connection was closed\n  TypeError: a broken rule");
});
