import { writtenImage } from "./image-names";
import { suggestion } from "../components/shared/suggestion";
import type { Problem } from "./errors";
import { isRecord, recordOf, type Settings } from "./values";

/** What only one service can have: its requests, its events, its data and its contract. */
const neverTaken = [
  "routes",
  "callers",
  "tierPools",
  "consumes",
  "consumer",
  "consumerLag",
  "targetConcurrency",
  "owns",
  "volumes",
  "capabilities",
];

/** Keys that only make sense with the other service's value of a key that this one sets itself. */
const replacedBy = (own: Settings): string[] => [
  ...(own.port === "none" ? ["health", "ports", "protocol", "release", "containerConcurrency"] : []),
  ...("port" in own ? ["targetPort"] : []),
  ...("command" in own ? ["args"] : []),
  ...("size" in own ? ["resources"] : []),
  ...(writtenImage(own) === undefined ? [] : ["image", "build", "version"]),
];

export interface Likes {
  /** Each with the keys that it takes from another one. */
  services: unknown[];
  errors: Problem[];
  /** Leaves out errors that a service only repeats, and says of the others where their setting comes from. */
  explain: (errors: readonly Problem[]) => Problem[];
}

/** @param written the services before they are checked */
export function resolveLikes(written: readonly unknown[]): Likes {
  const own = written.map(recordOf);
  const names = own.map(({ name }) => String(name));
  const sourceOf = (index: number): number => {
    const like = own[index]?.like;
    return typeof like === "string" ? names.indexOf(like) : -1;
  };
  const errors: Problem[] = [];
  const report = (index: number, reason: string) => errors.push({ path: `services[${index}].like`, reason });

  const services = written.map((service, index) => {
    const like = own[index]?.like;
    if (typeof like !== "string") return service;
    const chain = [index];
    let next = sourceOf(index);
    for (; next !== -1 && !chain.includes(next); next = sourceOf(next)) chain.unshift(next);
    if (sourceOf(index) === -1) {
      const meant = suggestion(like, names);
      report(index, `"${like}" must be one of the services${meant === undefined ? "" : `: did you mean ${meant}?`}`);
    } else if (next === index) {
      const circle = [index, ...chain].reverse().map((each) => names[each]);
      report(index, `is a cycle (${circle.join(" is like ")}): remove one of them`);
    } else if (own[sourceOf(index)]?.isolation === "dedicated") {
      report(index, `"${like}" is dedicated, so no other service may use its settings: set them here`);
    }
    return chain.map((each) => own[each] ?? {}).reduce(withSettingsOf);
  });

  const explain: Likes["explain"] = (found) =>
    found.flatMap((error) => {
      const [, index, key = "", rest = ""] = /^services\[(\d+)\]\.(\w+)(.*)$/.exec(error.path) ?? [];
      const [settings, resolved] = [own[Number(index)], services[Number(index)]];
      if (settings?.like === undefined || !isRecord(resolved)) return [error];
      // Without its source it lacks what that would have given.
      if (errors.some(({ path }) => path === `services[${index}].like`)) return key in settings ? [error] : [];
      if (key in settings || !(key in resolved)) return [error];
      const atSource = `services[${sourceOf(Number(index))}].${key}${rest}`;
      if (found.some(({ path }) => path === atSource)) return [];
      return [{ ...error, reason: `${error.reason} (${key} comes from like: ${String(settings.like)})` }];
    });
  return { services, errors, explain };
}

function withSettingsOf(source: Settings, own: Settings): Settings {
  const left = ["name", ...neverTaken, ...replacedBy(own)];
  const image = writtenImage(source);
  const taken = Object.entries({ ...source, ...(image && { image }) }).filter(([key]) => !left.includes(key));
  const [shared, added] = [source.configuration, own.configuration];
  return {
    ...Object.fromEntries(taken),
    ...own,
    ...(isRecord(shared) && isRecord(added) ? { configuration: { ...shared, ...added } } : {}),
  };
}
