import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import type { Image } from "../../../cli/rehearsal/cluster/nodes/image-archive";
import { builtImage } from "../../../cli/rehearsal/cluster/nodes/own-images";
import { ownRegistry } from "../../../cli/rehearsal/cluster/nodes/registries";
import { packageRoot } from "../../../cli/shared/paths";
import { shopFolder, shopStack } from "./project";
import { telemetryAuthority } from "./telemetry";

const ofShop = `${ownRegistry}/shop/`;
const collector = "/opentelemetry-collector-k8s:";

/**
 * Images that differ from those of any other stack: of the services, as examples/shop/Dockerfile makes them, and the collector's, which
 * trusts the page.
 *
 * @param folder of the shop's project
 * @param names of all images that its pods have
 */
export async function shopImages(folder: string, names: readonly string[]): Promise<Image[]> {
  const services = names.filter((name) => name.startsWith(ofShop));
  const serviceOf = (image: string): string => image.slice(ofShop.length).replace(/:.*/, "");
  const content = join(folder, "services");
  mkdirSync(content, { recursive: true });
  await build({
    entryPoints: Object.fromEntries(
      services.map((image) => [serviceOf(image), join(shopFolder, serviceOf(image), "index.ts")]),
    ),
    ...{ outdir: content, bundle: true, platform: "node", logLevel: "error", external: ["pg-native"] },
    tsconfig: join(packageRoot, "tsconfig.json"),
  });
  const program = join(packageRoot, "scripts/generate/event-schema-files.ts");
  const argv = ["--require", require.resolve("tsx/cjs"), program, shopStack, join(content, "event-schemas"), folder];
  execFileSync(process.execPath, argv, { stdio: ["ignore", "pipe", "inherit"] });
  // The same object, so that they share a layer.
  const files = { "/usr/local/bin/node": process.execPath, "/service": content };
  const ofServices = services.map((name): Image => ({
    ...{ name, files, workingFolder: "/service", user: "65532" },
    command: ["/usr/local/bin/node", `${serviceOf(name)}.js`],
  }));
  const authority = join(folder, "authorities.crt");
  writeFileSync(authority, telemetryAuthority(folder).certificate);
  const ofCollector = await Promise.all(
    names
      .filter((name) => name.includes(collector))
      .map(async (name) => {
        const image = await builtImage(name)?.();
        return image && { ...image, files: { ...image.files, "/etc/ssl/certs/ca-certificates.crt": authority } };
      }),
  );
  return [...ofServices, ...ofCollector.filter((image) => image !== undefined)];
}
