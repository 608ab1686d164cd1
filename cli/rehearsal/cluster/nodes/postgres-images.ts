import { readdirSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../shared/paths";
import { provideTools } from "../../toolchain";
import { catalog, pythonVersion } from "../../toolchain/catalog";
import { condaProgram, prefixOf } from "../../toolchain/conda";
import { provideFrom } from "../../toolchain/provide";
import { shell } from "./engine-images";
import type { Image } from "./image-archive";
import { ownRegistry } from "./registries";

type Built = Omit<Image, "name">;

export const operatorImage = `${ownRegistry}/cloudnative-pg:1`;
export const pluginImage = `${ownRegistry}/plugin-barman-cloud:1`;
export const sidecarImage = `${ownRegistry}/plugin-barman-cloud-sidecar:1`;

/** Files of a folder, each by itself, so that the libraries that they need are added. */
function filesIn(folder: string, inImage: string, wanted: RegExp): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => wanted.test(name));
  return Object.fromEntries(names.map((name) => [join(inImage, name), join(folder, name)]));
}

/** By version, so that the server's image and that of the jobs share a layer. */
const builtPostgres = new Map<string, Promise<Built>>();

function postgres(version: string): Promise<Built> {
  const built = builtPostgres.get(version) ?? buildPostgres(version);
  builtPostgres.set(version, built);
  return built;
}

async function buildPostgres(version: string): Promise<Built> {
  // Never the one on PATH, whose files could be anywhere.
  const { askVersion: _, ...tool } = catalog.postgres;
  const sources = [condaProgram("postgresql", ["lib/vector.so", "share/extension"], ["pgvector"])];
  const pgvector = { version, sources, program: "lib/vector.so", diskMegabytes: 3 };
  const tools = await provideFrom({ postgres: { ...tool, version }, pgvector }, ["postgres", "pgvector"]);
  const folder = join(tools.postgres, "../..");
  const prefix = prefixOf(folder);
  return {
    files: {
      ...shell,
      ...filesIn(join(folder, "bin"), join(prefix, "bin"), /^(initdb|postgres|psql|pg_\w+)$/),
      // Its modules, without the libraries of other packages.
      ...filesIn(join(folder, "lib"), join(prefix, "lib"), /^(?!lib(?!pqwalreceiver))\w+\.so$/),
      [join(prefix, "share")]: join(folder, "share"),
      ...filesIn(join(tools.pgvector, "../.."), prefix, /^(lib|share\/extension)\/vector/),
      "/etc/passwd": join(packageRoot, "cli/rehearsal/cluster/nodes/postgres/passwd"),
      "/usr/lib/locale/C.utf8": "/usr/lib/locale/C.utf8",
    },
    environment: { PATH: `${prefix}/bin:/usr/bin:/bin` },
  };
}

/** Python with a folder of packages, whose scripts are on PATH. */
export async function pythonWith(packages: string): Promise<Built> {
  const { python } = await provideTools(["python"]);
  const library = join(python, `../../lib/python${pythonVersion}`);
  const inImage = `/usr/local/lib/python${pythonVersion}`;
  return {
    files: {
      "/usr/bin/env": "/usr/bin/env",
      "/usr/local/bin/python3": python,
      [inImage]: library,
      ...filesIn(library, inImage, /^lib-dynload\/(?!_tkinter).*\.so$/),
      "/opt/packages": packages,
      ...filesIn(packages, "/opt/packages", /\.so$/),
    },
    environment: { PATH: "/opt/packages/bin:/usr/local/bin:/usr/bin", PYTHONPATH: "/opt/packages" },
  };
}

/** One for each major version. conda-forge gets a minor version later than the images do. */
const packagedVersions = ["16.14", catalog.postgres.version, "18.6"];

/** The version from conda-forge that stands in for an image's. */
function versionOf(image: string): string {
  const [, tagged = catalog.postgres.version] = /:([\d.]+)/.exec(image) ?? [];
  return packagedVersions.find((version) => Number.parseInt(version) === Number.parseInt(tagged)) ?? tagged;
}

/** Images of PostgreSQL and of its operator, by name without a tag. */
export const postgresBuilders: Record<string, (name: string) => Promise<Built>> = {
  "ghcr.io/cloudnative-pg/postgresql": (name) => postgres(versionOf(name)),
  // For the stack's own jobs, which call psql and node.
  "docker.io/library/postgres": (name) => postgres(versionOf(name)),
  "docker.io/library/node": async () => ({
    files: { ...shell, "/usr/local/bin/node": process.execPath },
    environment: { PATH: "/usr/local/bin:/usr/bin:/bin" },
  }),
  [`${ownRegistry}/cloudnative-pg`]: async () => {
    const manager = (await provideTools(["cloudnative-pg"]))["cloudnative-pg"];
    // It upgrades the instance managers with the second file.
    const architecture = process.arch === "x64" ? "amd64" : process.arch;
    return { files: { "/manager": manager, [`/operator/manager_${architecture}`]: manager } };
  },
  [`${ownRegistry}/plugin-barman-cloud`]: async () => ({
    files: { "/manager": (await provideTools(["plugin-barman-cloud"]))["plugin-barman-cloud"] },
    command: ["/manager"],
  }),
  [`${ownRegistry}/plugin-barman-cloud-sidecar`]: async () => {
    const tools = await provideTools(["plugin-barman-cloud", "barman"]);
    const { files, environment = {} } = await pythonWith(tools.barman);
    return {
      // Barman extracts a backup with tar.
      files: { ...files, "/usr/bin/tar": "/bin/tar", "/manager": tools["plugin-barman-cloud"] },
      environment,
      command: ["/manager"],
      user: "26:26",
    };
  },
};
