import { isEcr, registryHostOf } from "./image-reference";

/** Why a node can't pull or run an image, and what mends that. */
export interface ImageProblem {
  summary: string;
  fix: string;
}

export const otherProcessor: ImageProblem = {
  summary: "its image is for another processor",
  fix: "Build the image for the nodes, e.g. with build.platforms: [linux/arm64]",
};

/** The end of a runtime's message, which names the image several times before the cause. */
export function causeOfPull(image: string, message = ""): string {
  const afterImage = message.replace(/^.*(?:image|reference) "[^"]*":? ?/s, "").replace(`${image}: `, "");
  // Only its host is kept of a URL, which may be signed.
  return afterImage.replace(/(https?:\/\/[^/\s"]+)\/[^\s"]*[^\s":]/g, "$1");
}

function loginFix(host: string, hasLogin: boolean): string {
  if (isEcr(host)) return "Let the nodes' role read the repository, e.g. with ecr.pullAccounts";
  return hasLogin
    ? `Check the image's name, that imageRegistry.server is ${host}, and that its password may read the image`
    : "Set omega:imageRegistry and the secret omega:imageRegistryPassword (in a program: imageRegistry), or correct the image's name";
}

/**
 * @param cause in the words of the node's runtime
 * @param hasLogin whether the pod has a pull secret
 */
export function pullProblem(image: string, cause: string, hasLogin: boolean): ImageProblem {
  const host = registryHostOf(image);
  const says = (pattern: RegExp): boolean => pattern.test(cause);
  if (says(/no match for platform|no matching manifest|no image found in/i)) return otherProcessor;
  if (says(/too ?many ?requests/i)) {
    return { summary: `${host} limits pulls`, fix: "Wait, sign in with imageRegistry, or use a mirror" };
  }
  if (says(/x509:|HTTP response to HTTPS client/)) {
    return { summary: `the node doesn't trust ${host}`, fix: "Give the registry a certificate that the nodes trust" };
  }
  if (says(/dial tcp|no such host|i\/o timeout/)) {
    return { summary: `the node can't reach ${host}`, fix: "Push the image to a registry that the nodes reach" };
  }
  // Most registries also answer so for a repository that doesn't exist.
  if (says(/unauthorized|forbidden|(?<!permission )denied|authorization failed|no basic auth/i)) {
    return { summary: `${host} refuses the pull`, fix: loginFix(host, hasLogin) };
  }
  if (says(/not found|(manifest|name) unknown/i)) {
    return { summary: `${host} lacks its image`, fix: "Push the image, or correct its name and version" };
  }
  return {
    summary: "its image can't be pulled",
    fix: "The node tries again. If that fails, check the image and its registry",
  };
}
