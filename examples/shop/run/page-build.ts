import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { buildSync } from "esbuild";

/** Builds the shop's page as a frontend's bundler does: script and style get a hash in their names, and index.html names them. */
export function buildPage(source: string, folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  const { metafile } = buildSync({
    entryPoints: [join(source, "shop.js"), join(source, "shop.css")],
    ...{ outdir: join(folder, "assets"), entryNames: "[name]-[hash]", bundle: true, format: "esm", metafile: true },
  });
  const page = Object.entries(metafile.outputs).reduce(
    (html, [output, { entryPoint = "" }]) =>
      html.replace(`"/${basename(entryPoint)}"`, `"/assets/${basename(output)}"`),
    readFileSync(join(source, "index.html"), "utf8"),
  );
  writeFileSync(join(folder, "index.html"), page);
}
