import { join } from "node:path";
import { build } from "esbuild";
import type { Image } from "../../../../cli/rehearsal/cluster/nodes/image-archive";
import { packageRoot } from "../../../../cli/shared/paths";
import { writeSchemaFiles } from "../../../../stacks/events/schema-files";
import { events, imageOf, releases } from "./stack-file";

export const nodeInImage = "/usr/local/bin/node";

/** An image for each release. @param folder gets their files */
export async function serviceImages(folder: string): Promise<Image[]> {
  await build({
    entryPoints: { service: join(__dirname, "service.ts"), call: join(__dirname, "../six-components/call.ts") },
    outdir: folder,
    bundle: true,
    platform: "node",
    logLevel: "error",
    external: ["pg-native"],
    tsconfig: join(packageRoot, "tsconfig.json"),
  });
  writeSchemaFiles({ events }, join(folder, "event-schemas"));
  const files = { [nodeInImage]: process.execPath, "/service": folder };
  return releases.map((release) => ({
    name: imageOf(release),
    files,
    workingFolder: "/service",
    user: "65532",
    environment: { RELEASE: release },
    command: release === "crashing" ? [nodeInImage, "--eval", "process.exit(1)"] : [nodeInImage, "service.js"],
  }));
}
