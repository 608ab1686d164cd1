import { messageOf } from "../../shared/errors";
import { ProviderServer } from "./server";
import type { StandIn } from "./stand-in";

// Imported on demand: loading all of them would slow every start.
async function createStandIn(packageName: string): Promise<StandIn> {
  if (packageName === "kubernetes") return (await import("./kubernetes/index.js")).createStandIn();
  return (await import("./table-stand-in.js")).createTableStandIn(packageName);
}

async function withFaultsOnDemand(standIn: StandIn): Promise<StandIn> {
  const file = process.env.OMEGA_FAULTS;
  if (!file) return standIn;
  const { readFaults, withFaults } = await import("./faults.js");
  return withFaults(standIn, readFaults(file));
}

async function main(packageName = "", version = "", ...engineArguments: string[]): Promise<void> {
  const standIn = await withFaultsOnDemand(await createStandIn(packageName));
  // Flags may come before the engine's address.
  const server = new ProviderServer(standIn, version, engineArguments.at(-1));
  process.stdout.write(`${await server.listen()}\n`);
  // The engine holds our standard input: its end is the engine's end, however that came about.
  process.stdin.on("end", () => process.exit(0)).resume();
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(0));
}

main(...process.argv.slice(2)).catch((error: unknown) => {
  process.stderr.write(`${messageOf(error)}\n`);
  process.exit(1);
});
