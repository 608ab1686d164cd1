/** Images that the nodes get from a builder's store. */

import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../toolchain/command";
import { containerdCommands, type NodeTools } from "./nodes";

export const isOnNodes = (folder: string, reference: string, tools: NodeTools): boolean =>
  containerdCommands(folder, tools).every(([command = "", ...args]) =>
    execFileSync(command, [...args, "images", "list", "--quiet"], { encoding: "utf8" })
      .split("\n")
      .includes(reference),
  );

/**
 * Gives an image to every running node, under any name.
 *
 * @param save writes its archive
 */
export async function loadImage(
  folder: string,
  reference: string,
  save: (archive: string) => Promise<void>,
  tools: NodeTools,
): Promise<void> {
  const archive = join(folder, "nodes", `images-${randomUUID()}.tar`);
  try {
    await save(archive);
    const options = ["images", "import", "--no-unpack", "--index-name", reference, archive];
    await Promise.all(
      containerdCommands(folder, tools).map(([command = "", ...args]) => run(command, [...args, ...options])),
    );
  } finally {
    rmSync(archive, { force: true });
  }
}
