import { createRequire, Module } from "node:module";

const sdk = createRequire(require.resolve("@pulumi/pulumi/package.json"));

/**
 * Pulumi's SDK loads the TypeScript compiler and npm's library at its start, a seventh of a plan's time. It needs them only to
 * send functions to other processes. After this call they are loaded at their first use. It must come before the SDK is loaded.
 */
export function loadCompilerOnDemand(): void {
  for (const name of ["typescript", "@npmcli/arborist"]) {
    const file = sdk.resolve(name);
    let real: Record<string | symbol, unknown> | undefined;
    const load = (): Record<string | symbol, unknown> => {
      delete require.cache[file];
      return sdk(name) as Record<string | symbol, unknown>;
    };
    const lazy = new Module(file);
    lazy.loaded = true;
    // An ES module's exports are taken as they are, others would be copied.
    const get = (_: object, key: string | symbol): unknown => key === "__esModule" || (real ??= load())[key];
    lazy.exports = new Proxy({}, { get });
    require.cache[file] = lazy;
  }
}
