import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "./shared/paths";

interface Manifest {
  name: string;
  version: string;
}

/** The platform's package.json. */
export const ownManifest = (): Manifest =>
  JSON.parse(readFileSync(join(packageRoot, "package.json"), "utf8")) as Manifest;
