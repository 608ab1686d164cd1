import { rmSync } from "node:fs";
import { join } from "node:path";
import { freePort, isListening } from "../../../../cli/rehearsal/shared/ports";
import type { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import { password, type Site } from "./site";

/**
 * Stands in for ElastiCache: an empty Redis cluster of one node, with TLS.
 *
 * @param host the name that it tells clients, in place of its address
 */
export async function startCache(site: Site, name: string, port: number, host?: string): Promise<RunningProgram> {
  rmSync(site.place.folder(name), { recursive: true });
  const bus = await freePort();
  const node = `${"0".repeat(39)}1 127.0.0.1:${port}@${bus} myself,master - 0 0 1 connected 0-16383`;
  site.place.file(`${name}/nodes.conf`, `${node}\nvars currentEpoch 1 lastVoteEpoch 0\n`);
  const settings = [
    "bind 127.0.0.1",
    "port 0",
    'save ""',
    `tls-port ${port}`,
    `tls-cert-file ${join(site.certificates, "tls.crt")}`,
    `tls-key-file ${join(site.certificates, "tls.key")}`,
    `tls-ca-cert-file ${join(site.certificates, "ca.crt")}`,
    "tls-auth-clients no",
    "tls-cluster yes",
    "cluster-enabled yes",
    `cluster-port ${bus}`,
    "cluster-announce-ip 127.0.0.1",
    ...(host === undefined ? [] : [`cluster-announce-hostname ${host}`, "cluster-preferred-endpoint-type hostname"]),
    `user services on >${password} ~* &* +@all`,
  ];
  const file = site.place.file(`${name}/redis.conf`, settings.join("\n"));
  const program = site.start({ name, command: site.tools["redis-server"], args: [file] });
  await program.until(() => isListening(port));
  return program;
}
