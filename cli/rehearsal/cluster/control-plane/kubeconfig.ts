import { parse, stringify } from "yaml";
import { readFileIfExists, writePrivateFile } from "../../../shared/files";
import { KubernetesApi } from "../api/client";

export interface Connection {
  /** Name of the cluster, its user and its context. */
  name: string;
  server: string;
  /** Certificates in PEM form. */
  certificateAuthority: string;
  token: string;
}

/** A kubeconfig that this project or kind wrote. */
interface Kubeconfig {
  apiVersion: "v1";
  kind: "Config";
  clusters: { name: string; cluster: { server: string; "certificate-authority-data": string } }[];
  users: { name: string; user: { token?: string; "client-certificate-data"?: string; "client-key-data"?: string } }[];
  contexts: { name: string; context: { cluster: string; user: string } }[];
  "current-context": string;
}

/** One context for each cluster; kubectl uses the current one by default. */
export function writeKubeconfig(path: string, connections: Connection[], current: string): void {
  const kubeconfig: Kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    clusters: connections.map(({ name, server, certificateAuthority }) => {
      const certificates = Buffer.from(certificateAuthority).toString("base64");
      return { name, cluster: { server, "certificate-authority-data": certificates } };
    }),
    users: connections.map(({ name, token }) => ({ name, user: { token } })),
    contexts: connections.map(({ name }) => ({ name, context: { cluster: name, user: name } })),
    "current-context": current,
  };
  writePrivateFile(path, stringify(kubeconfig));
}

export function readKubeconfig(path: string): Kubeconfig | undefined {
  const text = readFileIfExists(path);
  if (text === undefined) return undefined;
  const kubeconfig: Kubeconfig = parse(text);
  return kubeconfig;
}

/** @param name of the cluster and its user. Default: the current context's */
export function apiOf(path: string, name?: string): KubernetesApi {
  const { clusters = [], users = [], "current-context": current } = readKubeconfig(path) ?? {};
  const isIt = (entry: { name: string }): boolean => entry.name === (name ?? current);
  const cluster = clusters.find(isIt)?.cluster;
  const user = users.find(isIt)?.user;
  const decode = (data?: string) => data && Buffer.from(data, "base64");
  const ca = decode(cluster?.["certificate-authority-data"]);
  const cert = decode(user?.["client-certificate-data"]);
  const key = decode(user?.["client-key-data"]);
  const headers = user?.token === undefined ? {} : { authorization: `Bearer ${user.token}` };
  return new KubernetesApi(cluster?.server ?? "", { ca, cert, key, headers });
}
