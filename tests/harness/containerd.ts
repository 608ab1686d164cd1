import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { missingOnPath } from "../../cli/rehearsal/toolchain/command";
import { updateOwnLists } from "../../cli/rehearsal/toolchain/debian";
import type { Source, Work } from "../../cli/rehearsal/toolchain/tool";

/** The first release of Debian with containerd 2. Its package also runs on Debian 12. */
const suite = "forky";

/** The unpacked package of containerd 2, without its dependencies. */
export const containerd2: Source = {
  from: "registry",
  how: "unpacked from its Debian package",
  recipe: { suite },
  whyUnavailable: () => missingOnPath("apt-get"),
  make: async (work) => {
    const settings = await updateOwnLists(work, await newerSources(work));
    await work.run("apt-get", [...settings, "download", "containerd"]);
    const archives = readdirSync(work.scratch).filter((name) => name.endsWith(".deb"));
    await work.run("dpkg-deb", ["-x", ...archives, work.output]);
  },
};

/** Settings of apt for that release, at the system's own mirror. Ubuntu 24.04 needs none. */
async function newerSources({ scratch, run }: Work): Promise<string[]> {
  const system = parseEnv(readFileSync("/etc/os-release", "utf8")) as Record<string, string>;
  if (system.ID !== "debian") return [];
  const query = ["--no-release-info", "--format", "$(REPO_URI)", `Release: ${system.VERSION_CODENAME}`];
  const [mirror] = (await run("apt-get", ["indextargets", ...query])).split("\n");
  const list = join(scratch, "sources.list");
  writeFileSync(list, `deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror} ${suite} main\n`);
  return [`Dir::Etc::sourcelist=${list}`, "Dir::Etc::sourceparts=-"];
}
