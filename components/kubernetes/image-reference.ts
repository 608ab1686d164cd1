/** The grammar of https://github.com/distribution/reference, by which nodes read an image. */

const hostPart = "[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?";
const registry = String.raw`(${hostPart}(\.${hostPart})*|\[[a-fA-F0-9:]+\])(:\d+)?`;
const pathPart = "[a-z0-9]+(([._]|__|-+)[a-z0-9]+)*";
export const imageParts = {
  repository: `(${registry}/)?(?=[^:@]{1,255}($|[:@]))${pathPart}(/${pathPart})*`,
  tag: String.raw`\w[\w.-]{0,127}`,
  digest: "(sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128})",
};
export const imageReference = new RegExp(`^${imageParts.repository}(:${imageParts.tag})?(@${imageParts.digest})?$`);
export const imageReason = "must be an image such as acme/web:1.0.0, with its path in lower case";

/** The registry of an image, as a login names it. */
export function registryHostOf(image: string): string {
  const [first = "", ...path] = image.split("/");
  const isHost = path.length > 0 && /[.:]|^localhost$/.test(first);
  return isHost ? first : "docker.io";
}

/** Nodes pull from Amazon ECR with their role, and need no login. */
export const isEcr = (host: string): boolean => host.includes(".dkr.ecr.");
