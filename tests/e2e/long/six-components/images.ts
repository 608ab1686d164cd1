import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import type { Image } from "../../../../cli/rehearsal/cluster/nodes/image-archive";
import { packageRoot } from "../../../../cli/shared/paths";

/** Images for the example's two services. @param folder gets their files */
export async function serviceImages(registry: string, folder: string): Promise<Image[]> {
  await build({
    entryPoints: ["web", "stock", "call"].map((name) => join(__dirname, `${name}.ts`)),
    outdir: folder,
    bundle: true,
    platform: "node",
    logLevel: "error",
    external: ["pg-native"],
    tsconfig: join(packageRoot, "tsconfig.json"),
  });
  writeSchemas(join(folder, "event-schemas"));
  const files = { "/usr/local/bin/node": process.execPath, "/service": folder };
  return ["web", "stock"].map((name) => ({
    name: `${registry}/${name}:1.0.0`,
    files,
    workingFolder: "/service",
    user: "65532",
    command: ["/usr/local/bin/node", `${name}.js`],
  }));
}

/** As docs/guides/reuse.md says it. */
function writeSchemas(folder: string): void {
  const book = { type: "object", properties: { id: { type: "string" }, title: { type: "string" } } };
  for (const type of ["book.created", "book.updated"]) {
    mkdirSync(join(folder, type), { recursive: true });
    writeFileSync(join(folder, type, "1.json"), JSON.stringify(book));
  }
  cpSync(join(packageRoot, "components/events/schemas/envelope.json"), join(folder, "envelope.json"));
}
