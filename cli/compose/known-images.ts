/** What the translation knows about popular images without pulling them. */

export interface KnownImage {
  name: RegExp;
  port?: number;
  /** Its entry point would switch from root to this user. */
  user?: number;
  /** The user of its Alpine variant, if that is another one. */
  alpineUser?: number;
  /** Its VOLUME. */
  data?: string;
  /** Other folders that it writes to. */
  writes?: string[];
}

export const postgres: KnownImage = {
  name: /^(postgres|postgis|pgvector)$/,
  port: 5432,
  user: 999,
  alpineUser: 70,
  data: "/var/lib/postgresql/data",
  writes: ["/var/run/postgresql"],
};
export const redis: KnownImage = { name: /^(redis|valkey)$/, port: 6379, user: 999, data: "/data" };
export const nginx: KnownImage = { name: /^nginx$/, port: 80, user: 101, writes: ["/var/cache/nginx", "/run"] };

const knownImages: KnownImage[] = [
  postgres,
  redis,
  nginx,
  { name: /^(mysql|mariadb)$/, port: 3306, user: 999, data: "/var/lib/mysql", writes: ["/var/run/mysqld"] },
  { name: /^mongo$/, port: 27_017, user: 999, data: "/data/db" },
  { name: /^rabbitmq$/, port: 5672, user: 999, alpineUser: 100, data: "/var/lib/rabbitmq" },
  { name: /^memcached$/, port: 11_211, user: 11_211 },
  { name: /^wordpress$/, data: "/var/www/html" },
  { name: /^meilisearch$/, port: 7700 },
  { name: /^clickhouse-server$/, port: 8123 },
  { name: /^(elastic|open)search$/, port: 9200 },
];

export function knownImage(reference = ""): KnownImage | undefined {
  // Bitnami's images have the same names, but other users and folders.
  if (reference.includes("bitnami")) return undefined;
  const name = reference.replace(/^.*\//, "").replace(/[:@][^/]*$/, "");
  return knownImages.find((each) => each.name.test(name));
}

/** Images of other publishers may have the same name and port, but another user and other folders. */
export const isOriginal = (reference = ""): boolean =>
  /^(docker\.io\/)?((library|valkey|postgis|pgvector)\/)?[^/]+$/.test(reference);
