import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { missingOnPath } from "./command";
import type { Source, Work } from "./tool";

/**
 * Unpacks Debian packages, and those of their dependencies that the system lacks. Installs nothing: even the lists of packages are
 * the tool's own. The versions are those of the system's release.
 */
export function debianPackages(packages: readonly string[]): Source {
  return {
    from: "registry",
    how: "unpacked from Debian packages",
    recipe: { packages },
    whyUnavailable: () => missingOnPath("apt-get"),
    make: async (work) => {
      const { scratch, output, run } = work;
      const settings = await updateOwnLists(work);
      const options = ["--yes", "--download-only", "--reinstall", "--no-install-recommends"];
      await run("apt-get", [...settings, "install", ...options, ...packages]);
      const archives = join(scratch, "cache/archives");
      for (const name of await readdir(archives)) {
        if (name.endsWith(".deb")) await run("dpkg-deb", ["-x", join(archives, name), output]);
      }
    },
  };
}

/** Downloads the lists of packages into the scratch folder, and returns the options with which `apt-get` uses them. */
export async function updateOwnLists({ scratch, run }: Work, further: readonly string[] = []): Promise<string[]> {
  for (const folder of ["lists/partial", "cache/archives/partial"]) {
    await mkdir(join(scratch, folder), { recursive: true });
  }
  const settings = [
    `Dir::State::lists=${scratch}/lists`,
    `Dir::Cache=${scratch}/cache`,
    "Debug::NoLocking=1",
    "APT::Sandbox::User=root",
    ...further,
  ].flatMap((setting) => ["-o", setting]);
  await run("apt-get", [...settings, "update"]);
  return settings;
}
