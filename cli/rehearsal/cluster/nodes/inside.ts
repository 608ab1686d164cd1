import { join } from "node:path";
import { certificateAuthorityFile } from "../control-plane/components";
import { readSettings } from "../control-plane/credentials";
import { writeKubeconfig } from "../control-plane/kubeconfig";
import { ProcessGroup } from "../control-plane/processes";
import { readFileIfExists, writePrivateFile } from "../../../shared/files";
import { controlPlaneAddress, Network } from "./network";
import { dnsAddress } from "./settings";

interface InsideProgram {
  /** Of the process, and of its log in the cluster's folder. */
  name: string;
  /** Command line. */
  program: string[];
  variables?: Record<string, string>;
}

/** Calls Services by their names, as pods do. */
const withNames = 'mount --bind resolv.conf /etc/resolv.conf && exec "$@"';

/**
 * Starts a program in the network of a cluster's first node, unless it runs. There it reaches Services by their names, and the API
 * server by KUBECONFIG. It ends with the nodes.
 *
 * @param folder the cluster's, and the program's working directory
 */
export async function startInside(folder: string, { name, program, variables = {} }: InsideProgram): Promise<void> {
  const [command = "", ...args] = insideCluster(folder, program, variables);
  await new ProcessGroup(folder).startMissing({ name: insideName(name), command, args });
}

/** Processes with this beginning end with the nodes. */
export const insideName = (name: string): string => `node-${name}`;

/** Command line of such a program, for the cluster's folder as working directory. */
export function insideCluster(folder: string, program: string[], variables: Record<string, string> = {}): string[] {
  const settings = readSettings(folder);
  if (settings === undefined) throw new Error(`There is no control plane in ${folder}.`);
  const kubeconfig = join(folder, "inside.kubeconfig");
  const server = `https://${controlPlaneAddress}:${settings.port}`;
  const certificateAuthority = readFileIfExists(join(folder, certificateAuthorityFile)) ?? "";
  writeKubeconfig(kubeconfig, [{ name: "here", server, certificateAuthority, token: settings.tokens.admin }], "here");
  const resolution = `nameserver ${dnsAddress}\nsearch svc.cluster.local cluster.local\noptions ndots:2\n`;
  writePrivateFile(join(folder, "resolv.conf"), resolution);
  const environment = { KUBECONFIG: kubeconfig, PATH: process.env.PATH ?? "", ...variables };
  return [
    ...Network.within(new Network(folder).node(0)),
    ...["unshare", "--mount", "bash", "-c", withNames, "-"],
    ...["env", ...Object.entries(environment).map((pair) => pair.join("="))],
    ...program,
  ];
}
