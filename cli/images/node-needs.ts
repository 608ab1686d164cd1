import { isEcr, registryHostOf } from "../../components/kubernetes/image-reference";
import type { Build } from "../../stack-file/builds";
import type { Stack } from "../../stack-file/stack";
import { recordOf, textOf } from "../../stack-file/values";

/** What a cluster's nodes need to run the images that were pushed to these repositories. */
export function nodeNeeds(stack: Stack, builds: readonly Build[], repositories: readonly string[]): string[] {
  const platforms = new Set(builds.flatMap(({ platform }) => platform ?? []));
  const hosts = new Set(repositories.map(registryHostOf));
  return [
    `The images need nodes with ${[...platforms].join(" and ")}. For other nodes, set build.platforms.`,
    ...[...hosts].flatMap((host) => loginNeeds(stack, host)),
  ];
}

function loginNeeds({ name, sections, parent, setCommand }: Stack, host: string): string[] {
  if (isEcr(host)) return [];
  const need = `Unless the images are public, the nodes need a login for ${host}`;
  if (sections.platform !== undefined)
    return [`${need}. They get it from omega:imageRegistry of the platform's stack.`];
  const server = textOf(recordOf(sections.imageRegistry).server);
  // The server may also be a URL, or have a path.
  if (server !== undefined) return server.includes(host) ? [] : [`${need}, but omega:imageRegistry is for ${server}.`];
  if (parent !== undefined) return [`${need}. Set omega:imageRegistry in the stack that ${name} inherits from.`];
  const set = `pulumi config set --stack ${name} --path omega:imageRegistry`;
  return [
    `${need}. If the cluster has none:`,
    `  ${set}.server ${host}`,
    `  ${set}.username <user>`,
    `  ${setCommand("imageRegistryPassword")}`,
  ];
}
