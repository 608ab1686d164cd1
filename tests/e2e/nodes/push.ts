import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";

const digestOf = (bytes: Buffer): string => `sha256:${createHash("sha256").update(bytes).digest("hex")}`;
const typeOf = (name: string): string => `application/vnd.oci.image.${name}`;

interface Descriptor {
  mediaType: string;
  digest: string;
  size: number;
}

/**
 * Pushes the image of a Docker archive as `<repository>:1.0`. Like most public images it gets an index with several platforms.
 *
 * @returns the digest of the index
 */
export async function pushArchive(archive: string, registry: string, repository: string): Promise<string> {
  const base = `http://${registry}/v2/${repository}`;
  const read = (file: string): Buffer => execFileSync("tar", ["-xOf", archive, `./${file}`], { maxBuffer: Infinity });

  async function put(url: string, mediaType: string, bytes: Buffer): Promise<Descriptor> {
    const response = await fetch(url, {
      method: "PUT",
      headers: { "content-type": mediaType },
      body: new Uint8Array(bytes),
    });
    if (!response.ok) throw new Error(await response.text());
    return { mediaType, digest: digestOf(bytes), size: bytes.length };
  }

  async function putBlob(type: string, bytes: Buffer): Promise<Descriptor> {
    const { headers } = await fetch(`${base}/blobs/uploads/`, { method: "POST" });
    return put(`${headers.get("location")}&digest=${digestOf(bytes)}`, typeOf(type), bytes);
  }

  function putManifest(type: string, tag: string, fields: object): Promise<Descriptor> {
    const text = JSON.stringify({ schemaVersion: 2, mediaType: typeOf(type), ...fields });
    return put(`${base}/manifests/${tag}`, typeOf(type), Buffer.from(text));
  }

  const [{ Config, Layers }] = JSON.parse(read("manifest.json").toString()) as [{ Config: string; Layers: string[] }];
  const layers = await Promise.all(Layers.map((file) => putBlob("layer.v1.tar", read(file))));
  const manifests: object[] = [];
  for (const architecture of ["amd64", "arm64"]) {
    const settings = JSON.stringify({ ...JSON.parse(read(Config).toString()), architecture });
    const config = await putBlob("config.v1+json", Buffer.from(settings));
    const manifest = await putManifest("manifest.v1+json", architecture, { config, layers });
    manifests.push({ ...manifest, platform: { os: "linux", architecture } });
  }
  return (await putManifest("index.v1+json", "1.0", { manifests })).digest;
}
