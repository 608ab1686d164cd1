import { createRequire, Module } from "node:module";

/** Node's `require` as Pulumi's SDK has it. It finds the SDK's own copy of a package, which a project needn't have. */
export const sdkRequire = (): NodeJS.Require => createRequire(require.resolve("@pulumi/pulumi/package.json"));

/**
 * Pulumi's SDK loads the TypeScript compiler and npm's library at its start, a seventh of a plan's time. It needs them only to
 * send functions to other processes. After this call they are loaded at their first use. It must come before the SDK is loaded.
 */
export function loadCompilerOnDemand(): void {
  for (const name of ["typescript", "@npmcli/arborist"]) {
    const file = fileOf(name);
    if (file === undefined || file in require.cache) continue;
    let real: Record<string | symbol, unknown> | undefined;
    const load = (): Record<string | symbol, unknown> => {
      delete require.cache[file];
      return sdkRequire()(name) as Record<string | symbol, unknown>;
    };
    const lazy = new Module(file);
    lazy.loaded = true;
    // An ES module's exports are taken as they are, others would be copied.
    const get = (_: object, key: string | symbol): unknown => key === "__esModule" || (real ??= load())[key];
    lazy.exports = new Proxy({}, { get });
    require.cache[file] = lazy;
  }
}

/** Undefined if there is no SDK, or its version doesn't use the package. */
function fileOf(name: string): string | undefined {
  try {
    return sdkRequire().resolve(name);
  } catch {
    return undefined;
  }
}
