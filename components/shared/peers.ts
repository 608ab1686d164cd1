/**
 * Reports missing SDKs of providers, which are optional peer dependencies. It must run before other modules are loaded, because
 * Node's own error would be a list of files.
 */
export function needPeers(entry: string, packages: readonly string[]): void {
  const missing = packages.filter((name) => !isInstalled(name));
  if (missing.length === 0) return;
  const message = `${entry} needs ${missing.join(", ")}: npm install ${missing.join(" ")}`;
  if (isInstalled("@pulumi/pulumi")) throw lateRunError(message);
  const error = new Error(message);
  error.stack = message;
  throw error;
}

/** Pulumi prints any other error as an unhandled exception. */
function lateRunError(message: string): Error {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- an import would fail without Pulumi's SDK
  const { runError }: typeof import("./run-error") = require("./run-error");
  return runError(message);
}

export function isInstalled(name: string): boolean {
  try {
    require.resolve(name);
    return true;
  } catch {
    return false;
  }
}

/** SDKs that only some stacks need. The build makes the package's modules load them by `onDemand`. */
export const ofSomeStacks = ["@pulumi/aws", "@pulumi/cloudflare", "@pulumi/random"] as const;

/** A package that is loaded when it is used first, so that a project installs only those of its own stacks. */
export function onDemand(name: string): object {
  let loaded: object | undefined;
  const load = (): object => {
    needPeers("this stack", [name]);
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- an import() would be a promise
    const loadedNow: object = require(name);
    return loadedNow;
  };
  return new Proxy({}, { get: (_, key): unknown => Reflect.get((loaded ??= load()), key) });
}
