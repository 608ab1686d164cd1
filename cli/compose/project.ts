import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { UserError } from "../../stack-file/errors";
import { Item, longForm, type Note, pathOf, readText, unreadable } from "./item";
import { merge, parseFile } from "./parse";
import { readRawVariables, readVariables, type Variables } from "./syntax";

/** `variables` come from `env_file` and `environment`. */
export type Service = { key: string; item: Item; variables: Map<string, Item> };

/** What `docker compose config` would print. */
export type Project = { folder: string; top: Item; services: Service[]; variables: Variables };

/** @param from files as for `docker compose -f` */
export function readProject(from: string[], shell: NodeJS.ProcessEnv, notes: Note[]): Project {
  const missing = from.find((file) => readText(file) === undefined);
  if (missing !== undefined) throw new UserError(`--from ${missing} ${unreadable}`);
  const files = from.map((file) => resolve(file));
  const [first = "", folder = dirname(first)] = files.slice(0, 1);
  const start = (file: string): Item => new Item(null, { file, folder, notes });
  const override = [".yaml", ".yml"].map((end) => first.replace(/(\.ya?ml)?$/, `.override${end}`)).find(existsSync);
  if (override && !files.includes(override)) start(override).leftOut("isn't read: add it to --from, after a comma");

  const own = /^name: *["']?([\w-]+)/m.exec(readText(first) ?? "")?.[1] ?? basename(folder).toLowerCase();
  const ofShell = (name: string, at: Item): string | undefined =>
    Object.hasOwn(shell, name) ? (at.guessed(`${name} comes from your shell`) ?? shell[name]) : undefined;
  const [outer, dotEnv] = [{ get: ofShell, inserted: [] }, join(folder, ".env")];
  const { get, inserted } = existsSync(dotEnv) ? readVariables(dotEnv, start(dotEnv), outer) : outer;
  const builtIn = new Map([["COMPOSE_PROJECT_NAME", own]]);
  const variables: Variables = { inserted, get: (name, at) => get(name, at) ?? builtIn.get(name) };

  const top = files.map((file) => load(start(file), variables)).reduce(merge);
  if (top.get("include").isSet) top.get("include").error("isn't read: use what docker compose config prints");
  const profiles = (variables.get("COMPOSE_PROFILES", top) ?? "").split(/\s*,\s*/);
  const isNamed = ({ text = "" }: Item): boolean => profiles.includes(text) || profiles.includes("*");
  const services = top.get("services").entries.flatMap(([key, item]) => {
    const isActive = item.get("profiles").list.length === 0 || item.get("profiles").list.some(isNamed);
    if (isActive) return { key, item, variables: environmentOf(item, variables) };
    return item.leftOut("is in a profile that COMPOSE_PROFILES doesn't name") ?? [];
  });
  if (services.length === 0 && !notes.some(({ kind }) => kind === "Error")) top.error("has no active service");
  return { folder, top, services, variables };
}

function load(start: Item, variables: Variables): Item {
  const top = parseFile(start.source, variables, start);
  const services = top.get("services");
  for (const [key, service] of services.entries) {
    if (services.value instanceof Map) services.value.set(key, extended(service, services, variables, []));
  }
  return top;
}

function extended(service: Item, services: Item, variables: Variables, seen: string[]): Item {
  const link = longForm(service.get("extends"), "service");
  if (!link.isSet) return service;
  if (seen.includes(link.place + link.path)) return link.error("extends itself") ?? service;
  const file = link.get("file").text && pathOf(link.get("file"));
  const other = file ? parseFile({ ...link.source, file, folder: dirname(file) }, variables, link) : undefined;
  const all = other?.get("services") ?? services;
  const base = all.get(link.get("service").text ?? "");
  if (!base.isSet) return link.error("names no service of that file") ?? service;
  const { value } = merge(extended(base, all, variables, [...seen, link.place + link.path]), service);
  if (value instanceof Map) value.delete("extends");
  return service.with(value);
}

/** A name without a value takes that of the shell or of `.env`. */
export const valuesOf = (map: Item, variables: Variables): [string, Item][] =>
  map.entries.map(([name, item]) => {
    const value = item.isSet ? undefined : variables.get(name, item);
    if (value === undefined) return [name, item];
    item.inserted.push([name, value]);
    return [name, item.with(value)];
  });

function environmentOf(service: Item, variables: Variables): Map<string, Item> {
  const [own, found] = [new Map(valuesOf(service.get("environment"), variables)), new Map<string, Item>()];
  const outer: Variables = { ...variables, get: (name, at) => variables.get(name, at) ?? own.get(name)?.text };
  for (const entry of service.get("env_file").list.map((each) => longForm(each, "path"))) {
    const [file, format] = [pathOf(entry.get("path")), entry.get("format").text];
    if (format && format !== "raw") entry.get("format").error("must be raw, or be left out");
    if (entry.get("required").text === "false" && !existsSync(file)) entry.leftOut("is missing");
    else (format ? readRawVariables : readVariables)(file, entry, outer, found);
  }
  const isKept = ([name, { isSet, leftOut }]: [string, Item]): boolean | undefined =>
    (isSet && /^[A-Za-z_][\w.-]*$/.test(name)) || leftOut("has no value, or a name that Kubernetes refuses");
  return new Map([...new Map([...found, ...own])].filter(isKept));
}
