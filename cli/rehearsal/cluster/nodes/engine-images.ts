import { join } from "node:path";
import type { Image } from "./image-archive";
import { ownRegistry } from "./registries";
import { provideTools } from "../../toolchain";

/** Engines that the stand-ins start. */
export const kafkaImage = `${ownRegistry}/kafka:1`;
export const redisImage = `${ownRegistry}/redis:1`;
export const etcdImage = `${ownRegistry}/etcd:1`;
export const vitessImage = `${ownRegistry}/vitess:1`;

/** A shell, and what the platform's scripts call in it. */
export const shell = Object.fromEntries([
  ...["/bin/sh", "/bin/bash"].map((path) => [path, path]),
  ...["basename", "cat", "grep", "sleep", "timeout"].map((name) => [`/usr/bin/${name}`, `/usr/bin/${name}`]),
]) as Record<string, string>;

let builtVitess: Promise<Omit<Image, "name">> | undefined;

/** Once, so that both of its images share a layer. */
const vitess = (): Promise<Omit<Image, "name">> =>
  (builtVitess ??= provideTools(["mysqld", "vtctld", "vtctldclient", "vtgate", "vttablet"]).then(
    ({ mysqld, ...programs }) => ({
      files: {
        ...shell,
        "/usr/bin/cp": "/usr/bin/cp",
        ...Object.fromEntries(Object.entries(programs).map(([name, path]) => [`/usr/local/bin/${name}`, path])),
        "/opt/mysql/bin/mysqld": mysqld,
        "/opt/mysql/share": join(mysqld, "../../share"),
      },
    }),
  ));

/** Images of the engines from the programs that tests run too, by name without a tag. */
export const engineBuilders: Record<string, () => Promise<Omit<Image, "name">>> = {
  [`${ownRegistry}/kafka`]: async () => {
    const { "java-runtime": java, kafka } = await provideTools(["java-runtime", "kafka"]);
    // Programs are named beside their folder, so that the machine's libraries are added.
    const programs = ["bin/java", "lib/server/libjvm.so"].map((path) => [join("/opt/java", path), join(java, path)]);
    return { files: { "/opt/java": java, ...Object.fromEntries(programs), "/opt/kafka": kafka } };
  },
  [`${ownRegistry}/redis`]: async () => ({
    files: { "/usr/local/bin/redis-server": (await provideTools(["redis-server"]))["redis-server"] },
  }),
  [`${ownRegistry}/etcd`]: async () => ({
    files: { "/usr/local/bin/etcd": (await provideTools(["etcd"])).etcd },
  }),
  [`${ownRegistry}/vitess`]: () => vitess(),
  // What the stack's own jobs have of it.
  "docker.io/vitess/lite": () => vitess(),
  // For the pods that wait for the cache. A daily job fails here: there is neither Dragonfly nor redis-cli.
  "docker.dragonflydb.io/dragonflydb/dragonfly": async () => ({ files: shell }),
};
