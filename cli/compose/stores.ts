import { postgresBounds, postgresDefaults } from "../../components/database/postgres/settings";
import { callsTo, type Part, postgres, redis } from "./parts";

const plainImage = /^(?:docker\.io\/)?(?:library\/)?(?:postgres|(pgvector)\/pgvector)(?:$|[:@](?:[\d.-]*pg)?(\d+)?)/;
const plainUrl = /^postgres(?:ql)?:\/\/\S+@[\w.-]+(?::5432)?\/([\w-]+)(?:[?&](?:sslmode=[\w-]+|schema=public))*$/;
const ofPlatform = ["URL", "NAME", "USERNAME", "PASSWORD"].map((end) => `DATABASE_${end}`);

/**
 * Replaces a PostgreSQL by `omega:database`, if its clients can't tell. That one demands TLS and makes the logins, which
 * only a URL tells every driver.
 */
export function withStores(all: Part[]): { parts: Part[]; database?: object } {
  for (const { item, known } of all) {
    if (known === redis) item.guessed("stays a service: omega:cache evicts keys, demands TLS and installs Istio");
  }
  const [server, ...further] = all.filter(({ known, isJob }) => known === postgres && !isJob);
  if (server === undefined) return { parts: all };
  const parts = all.filter((part) => part !== server);
  const calls = callsTo(server, parts);
  const urlsOf = (part: Part): string[] => calls.filter(({ caller }) => caller === part).map((call) => call.variable);
  const databases = new Set(calls.map(({ variable, text }) => variable && plainUrl.exec(text)?.[1]));
  const fits = (part: Part): boolean =>
    urlsOf(part).length === 0
      ? !part.needs.some(([key]) => key === server.key)
      : ofPlatform.every((name) => !part.variables.has(name) || urlsOf(part).includes(name));
  const [image, vector, major = postgresDefaults.version] = plainImage.exec(server.item.get("image").text ?? "") ?? [];
  const version = Math.max(Number(major), postgresBounds.version[0]);
  const mounts = server.item.get("volumes").list.length + server.files.size;
  const isPlain = image !== undefined && version <= postgresBounds.version[1] && !server.args && !server.command;
  const hasOnlyData = mounts === server.disks.filter(({ path }) => path.startsWith("/var/lib/postgresql")).length;
  const isFoundByUrl = databases.size === 1 && [...databases].every(Boolean) && parts.every(fits);
  if (further.length > 0 || !isPlain || !hasOnlyData || !isFoundByUrl) {
    const reason = isFoundByUrl ? "it isn't the only one, or not a plain one" : "not all clients have one plain URL";
    for (const { item } of [server, ...further]) item.guessed(`stays a service WITHOUT BACKUPS, because ${reason}`);
    return { parts: all };
  }
  for (const part of parts) part.urls = urlsOf(part);
  const { notes } = server.item.source;
  const kept = notes.filter(({ kind, place }) => kind === "Error" || !`${place}.`.includes(` ${server.key}.`));
  notes.splice(0, notes.length, ...kept);
  server.item.changed(`is omega:database: an empty PostgreSQL ${version} with TLS, its own logins and no superuser`);
  const keyspaces = vector && [{ name: "app", extensions: ["vector"] }];
  return { parts, database: { engine: "postgres", postgres: { version }, keyspaces } };
}
