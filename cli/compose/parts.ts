/** What the services of a Compose file are to each other: names, hosts and jobs. */
import { builtStage, dockerfilePath, findBuild, type Stage } from "./dockerfile";
import type { Item } from "./item";
import { type KnownImage, knownImage } from "./known-images";
import { type Mounts, mountsOf, writtenFolders } from "./mounts";
import type { Project, Service } from "./project";
import { wordsOf } from "./words";

export interface Part extends Service, Mounts {
  /** Its name in the stack. */
  name: string;
  /** The names by which others reach it in Compose. */
  hosts: string[];
  /** The services of `depends_on` and `links`. */
  needs: Map<string, Item>;
  command: string[] | undefined;
  args: string[] | undefined;
  isJob: boolean;
  known: KnownImage | undefined;
  /** The path of its Dockerfile, if it is built. */
  dockerfile: string | undefined;
  stage: Stage | undefined;
  /** Its variables that become the URL of the platform's PostgreSQL. */
  urls: string[];
}

/** A name by which the service with this key is reached. */
interface Host {
  key: string;
  alias: string;
}

type WrittenHost = Host & { at: Item };

const longestName = 38;

export function partsOf(project: Project): Part[] {
  const taken = new Set(project.services.map(({ key }) => key));
  const written = writtenFolders(project);
  const allHosts = hostsIn(project);
  return project.services.map((service): Part => {
    const { key, item } = service;
    const name = freeName(key, taken);
    taken.add(name);
    const hosts = allHosts.filter((host) => host.key === key).map(({ alias }) => alias);
    if (hosts.some((host) => host !== name))
      item.changed("only its name in the stack is a host: check images and code for others");
    const build = findBuild(item, project.services);
    const stage = build && builtStage(build);
    return {
      ...service,
      name,
      hosts: [...new Set(hosts)],
      needs: needsOf(item),
      isJob: isJob(service, name, project),
      known: knownImage(stage?.base ?? item.get("image").text),
      dockerfile: build && dockerfilePath(build),
      stage,
      command: wordsOf(item.get("entrypoint")),
      args: wordsOf(item.get("command")),
      urls: [],
      ...mountsOf(item, project, written),
    };
  });
}

/** Makes a DNS label of a service's key. */
export function freeName(key: string, taken: ReadonlySet<string>): string {
  const withLetter = /^[a-z]/i.test(key) ? key : `app-${key}`;
  let name = withLetter
    .toLowerCase()
    .replace(/[^a-z\d-]/g, "-")
    .slice(0, longestName)
    .replace(/-+$/, "");
  while (name !== key && taken.has(name)) name += "2";
  return name;
}

function needsOf(service: Item): Map<string, Item> {
  const linked = linksOf(service).map(({ key, at }) => [key, at] as const);
  return new Map([...linked, ...service.get("depends_on").entries]);
}

function isJob({ key, item }: Service, name: string, { services }: Project): boolean {
  const conditions = services.map((other) => other.item.get("depends_on").get(key).get("condition").text);
  const restarts = /^(always|unless-stopped)$/.test(item.get("restart").text ?? "");
  const mayEnd = !restarts && !item.get("ports").isSet;
  const hasJobName = /migrat|(^|-)(init|setup|seed)(-|$)/.test(name);
  return (mayEnd && hasJobName) || conditions.includes("service_completed_successfully");
}

function linksOf(service: Item): WrittenHost[] {
  return service.get("links").list.map((link) => {
    const [key = "", alias = key] = (link.text ?? "").split(":");
    return { key, alias, at: link.with(null) };
  });
}

function aliasesIn({ key, item }: Service): WrittenHost[] {
  const networks = item.get("networks");
  if (networks.isSet) networks.leftOut("only its aliases are translated: the stack has one network");
  const inNetworks = networks.entries.flatMap(([, network]) => network.get("aliases").list);
  const own = [item.get("hostname"), ...inNetworks].flatMap((at) => (at.text ? { key, alias: at.text, at } : []));
  return [...own, ...linksOf(item)];
}

/** The names of all services. An alias with a dot is mostly the address for visitors, which must stay in the variables. */
function hostsIn({ services }: Project): Host[] {
  const hosts = services.flatMap(({ key, item }): Host[] => [
    { key, alias: key },
    { key, alias: item.get("container_name").text || key },
  ]);
  const aliases = services.flatMap(aliasesIn);
  const all = [...hosts, ...aliases];
  for (const { key, alias, at } of aliases) {
    const isShared = all.some((other) => other.alias === alias && other.key !== key);
    const isDomain = alias.includes(".") || alias === "localhost";
    if (isShared || isDomain)
      at.leftOut("is a domain, or a name of several services: values that have it are unchanged");
    else hosts.push({ key, alias });
  }
  return hosts;
}
