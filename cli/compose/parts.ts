/** What the services of a Compose file are to each other: names, hosts, ports and jobs. */
import type { Item } from "./item";
import { type Mounts, mountsOf } from "./mounts";
import type { Project, Service } from "./project";
import { literal } from "./secrets";
import { wordsOf } from "./syntax";

export interface Part extends Service, Mounts {
  /** In the stack. */
  name: string;
  /** The names by which others reach it in Compose. */
  hosts: string[];
  /** The services of `depends_on` and `links`. */
  needs: [key: string, at: Item][];
  command: string[] | undefined;
  args: string[] | undefined;
  isJob: boolean;
  known: KnownImage | undefined;
  /** Its variables that become the URL of the platform's PostgreSQL. */
  urls: string[];
}

/** Its entry point would switch from root to `user`, or to `alpine` there. `data` is its VOLUME. */
type KnownImage = { name: RegExp; port: number; user?: number; alpine?: number; data?: string; writes?: string[] };

export const postgres: KnownImage = {
  ...{ name: /^(postgres|postgis|pgvector)$/, port: 5432, user: 999, alpine: 70 },
  ...{ data: "/var/lib/postgresql/data", writes: ["/var/run/postgresql"] },
};
export const redis: KnownImage = { name: /^(redis|valkey)$/, port: 6379, user: 999, data: "/data" };
const otherImages: KnownImage[] = [
  { name: /^(mysql|mariadb)$/, port: 3306, user: 999, data: "/var/lib/mysql", writes: ["/var/run/mysqld"] },
  { name: /^mongo$/, port: 27_017, user: 999, data: "/data/db" },
  { name: /^rabbitmq$/, port: 5672, user: 999, alpine: 100, data: "/var/lib/rabbitmq" },
  { name: /^memcached$/, port: 11_211, user: 11_211 },
  { name: /^meilisearch$/, port: 7700 },
  { name: /^clickhouse-server$/, port: 8123 },
  { name: /^(elastic|open)search$/, port: 9200 },
  { name: /^nginx$/, port: 80, user: 101, writes: ["/var/cache/nginx", "/run"] },
];

export function partsOf(project: Project): Part[] {
  const taken = new Set(project.services.map(({ key }) => key));
  const hostsOf = hostsIn(project);
  return project.services.map(({ key, item, variables }): Part => {
    let name = `${/^[a-z]/i.test(key) ? "" : "app-"}${key}`.toLowerCase().replace(/[^a-z\d-]|(?<=^.{38}).+/g, "-");
    for (name = name.replace(/-+$/, ""); name !== key && taken.has(name);) name += "2";
    taken.add(name);
    const hosts = hostsOf(key);
    const needs = [
      ...new Map([...linksOf(item).map(({ key, at }) => [key, at] as const), ...item.get("depends_on").entries]),
    ];
    if (hosts.some((host) => host !== name)) item.changed("only its name in the stack is a host: check for others");
    const conditions = project.services.map((other) => other.item.get("depends_on").get(key).get("condition").text);
    const mayEnd = !/^(always|unless-stopped)$/.test(item.get("restart").text ?? "") && !item.get("ports").isSet;
    const looksLikeJob = mayEnd && /migrat|(^|-)(init|setup|seed)(-|$)/.test(name);
    const isJob = looksLikeJob || conditions.includes("service_completed_successfully");
    const image = (item.get("image").text ?? "").replace(/.*bitnami.*|^.*\/|[:@][^/]*$/g, "");
    const known = [postgres, redis, ...otherImages].find((each) => each.name.test(image));
    const [command, args] = [wordsOf(item.get("entrypoint")), wordsOf(item.get("command"))];
    return {
      key,
      item,
      variables,
      name,
      hosts,
      needs,
      command,
      args,
      isJob,
      known,
      urls: [],
      ...mountsOf(item, project),
    };
  });
}

function linksOf(service: Item): { key: string; alias: string; at: Item }[] {
  return service.get("links").list.map((link) => {
    const [key = "", alias = key] = (link.text ?? "").split(":");
    return { key, alias, at: link.with(null) };
  });
}

/** The names of each service. An alias with a dot is mostly the address for visitors, which must stay in the variables. */
function hostsIn({ services }: Project): (key: string) => string[] {
  const own = services.flatMap(({ key, item }) =>
    [key, item.get("container_name").text || key].map((alias) => ({ key, alias })),
  );
  const aliases = services.flatMap(({ key, item }) => {
    const networks = item.get("networks");
    if (networks.isSet) networks.leftOut("only its aliases are translated: the stack has one network");
    const given = [item.get("hostname"), ...networks.entries.flatMap(([, network]) => network.get("aliases").list)];
    return [...given.flatMap((at) => (at.text ? { key, alias: at.text, at } : [])), ...linksOf(item)];
  });
  const kept = aliases.filter(({ key, alias, at }) => {
    const rivals = [...own, ...aliases].filter((other) => other.alias === alias && other.key !== key);
    if (rivals.length === 0 && !/\.|^localhost$/.test(alias)) return true;
    return at.leftOut("is a domain, or a name of several services: values that have it are unchanged");
  });
  return (key) => [...new Set([...own, ...kept].flatMap((each) => (each.key === key ? each.alias : [])))];
}

/** In the form of a list. Undefined if the check is switched off. */
export function healthTestOf(check: Item): string[] | undefined {
  const words = check.get("test").list.map(({ text = "" }) => text);
  const test = typeof check.get("test").value === "string" && words.length > 0 ? ["CMD-SHELL", ...words] : words;
  return test.length === 0 || test[0] === "NONE" || check.get("disable").text === "true" ? undefined : test;
}

/** Finds a service as a host: in a URL, before a port, or as the whole value of a variable such as `DB_HOST`. */
export function hostIn({ hosts }: Part, variable = ""): RegExp {
  const any = `(?:${hosts.map(literal).join("|")})`;
  const inUrl = String.raw`(?<=//|@|\bhost=|(?:-h|--host) )${any}(?![\w.@-]|:[^\s/]*@)`;
  const alone = /HOST|SERVER|ADDR|UR[LI]|ENDPOINT|BROKER|SEEDS/i.test(variable) ? `|^${any}$` : "";
  return new RegExp(String.raw`${inUrl}|(?<![\w./:@-])${any}(?=:\d+(?![\w.@-]))${alone}`, "g");
}

/** Where services name this one as a host: in a variable, or else in a command or a file. */
export function callsTo(part: Part, parts: Part[]): { caller: Part; variable: string; text: string; port?: string }[] {
  return parts.flatMap((caller) => {
    const { variables, command = [], args = [], files } = caller;
    const others = [[...command, ...args].join(" "), ...[...files.values()].map(({ text }) => text)].join("\n");
    return [...variables, ["", { text: others }] as const].flatMap(([variable, { text = "" }]) =>
      [...text.matchAll(hostIn(part, variable))].map(({ 0: host, index }) => {
        const beside = variables.get(variable.replace(/(HOST(NAME)?|SERVER|SEEDS)$/, "PORT"))?.text;
        const written = /^:(\d+)/.exec(text.slice(index + host.length))?.[1];
        return { caller, variable, text, port: written ?? (text.endsWith("http://", index) ? "80" : beside) };
      }),
    );
  });
}

/** In Compose every port of a container can be reached. A Service needs a list, so this looks wherever one may stand. */
export function portsOf(part: Part, parts: Part[]): number[] {
  const { item, known } = part;
  const declared = [...item.get("ports").list, ...item.get("expose").list].flatMap(declaredPort);
  const test = healthTestOf(item.get("healthcheck")) ?? [];
  const hint = known?.port ?? /(?:localhost|127\.0\.0\.1):(\d+)/.exec(test.join(" "))?.[1];
  const found = [...declared, ...callsTo(part, parts).map(({ port }) => port), hint].map(Number);
  const ports = [...new Set(found)].filter((port) => Number.isInteger(port) && port > 0 && port < 65_536);
  // An image's usual port, or that of a health check, may be closed to others.
  if (ports.length > 1 && found.indexOf(Number(hint)) === found.length - 1) ports.pop();
  if (ports.length === 0) item.guessed("no port is known, so NOBODY CAN CALL IT: set port if it has one");
  else if (declared.length < ports.length) item.guessed("has only the ports that callers, image or health check show");
  return ports;
}

function declaredPort(at: Item): number[] {
  const long = (): string => `${at.get("target").text}/${at.get("protocol").text ?? "tcp"}`;
  const text = typeof at.value === "string" ? at.value : long();
  const [, port, range, protocol = "tcp"] = /(?:^|:)(\d+)(-\d+)?(?:\/(\w+))?$/.exec(text) ?? [];
  if (!(Number(port) > 0 && Number(port) < 65_536)) return at.error("must end with a port from 1 to 65535") ?? [];
  if (range !== undefined || !/tcp/i.test(protocol)) return at.leftOut("a service has only single TCP ports") ?? [];
  const fix = "Try it with kubectl port-forward. For visitors add routes, and omega:ingress (docs/services.md)";
  if (at.path.endsWith(".ports")) at.leftOut(`isn't published. ${fix}`);
  return [Number(port)];
}
