import type * as pulumi from "@pulumi/pulumi";
import type { IssuerReference } from "../../certificates/certificates";
import { trustSecretName } from "../../data/internal-authority";
import { CloudNativePgServer, reloadLabels } from "../cloudnative-pg/server";
import { adminUsername, createAdminSecret, type PostgresServer, type PostgresServerArgs } from "./server";
import { postgresSize } from "./sizes";
import type { WithInputs } from "../engine";
import { derived } from "../../shared/inputs";
import { createPassword } from "../../shared/password";

/** A server on CloudNativePG, with a new password for its administrator. */
export function inClusterServer(
  name: string,
  args: WithInputs<PostgresServerArgs & { issuer: IssuerReference }>,
  options: pulumi.CustomResourceOptions,
): PostgresServer {
  const password = createPassword(`${name}-admin`, 32, options);
  const secretName = createAdminSecret(name, args.namespace, password, options, reloadLabels).metadata.name;
  const admin = { username: adminUsername, secretName };
  const server = new CloudNativePgServer(name, { ...args, admin, capacity: derived(args.size, postgresSize) }, options);
  return {
    writer: server.writer,
    reader: server.reader,
    adminSecretName: secretName,
    authority: { secretName: trustSecretName },
    adminAuthority: { secretName: server.authoritySecretName },
    cluster: server.cluster,
    ready: [server.cluster, server.ready],
    createExtensions: (databases, setup) => server.createExtensions(databases, setup),
  };
}
