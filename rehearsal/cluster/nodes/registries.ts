import { request } from "node:https";

/** Stands before the names of images that exist only here. */
export const ownRegistry = "omega.local";

/** Host of the registry that an image's name stands for. */
export function registryOf(image: string): string {
  const [first = "", ...rest] = image.split("/");
  const isHost = rest.length > 0 && first !== "docker.io" && /[.:]|^localhost$/.test(first);
  return isHost ? first : "registry-1.docker.io";
}

/** Whatever it answers: most registries first ask for a login. */
export function answers(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const sent = request(`https://${host}/v2/`, { method: "HEAD", timeout: 5_000 }, (response) => {
      response.resume();
      resolve(true);
    });
    sent.on("timeout", () => sent.destroy());
    sent.on("error", () => resolve(false));
    sent.end();
  });
}
