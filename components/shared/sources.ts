import { basename, dirname, join } from "node:path";

const above = dirname(dirname(__dirname));

/** The package has its modules in `dist`, and no TypeScript sources. */
export const isCompiled = basename(above) === "dist";

/** Root of this repository, or of the installed package. */
export const packageRoot = isCompiled ? dirname(above) : above;

/** Folder of the components' sources. In the package it has only the files that aren't compiled, such as schemas and charts. */
export const sourceFolder = join(packageRoot, "components");
