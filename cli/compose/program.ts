/** A container's image, command, variables and files, with the stack's host names and without the values of secrets. */
import { existsSync } from "node:fs";
import { basename, relative, resolve } from "node:path";
import { type Item, pathOf } from "./item";
import { hostIn, type Part } from "./parts";
import { type Project, valuesOf } from "./project";
import { hasSecretName, secretName, type Secrets } from "./secrets";

/** `folder` has the stack file. */
export type Context = { project: Project; parts: Part[]; ports: Map<Part, number[]>; secrets: Secrets; folder: string };

export function imageOf(
  { item }: Part,
  { parts, project, secrets, folder }: Context,
): { image?: string; build?: unknown } {
  const image = item.get("image").text || undefined;
  const users = [item, ...parts.map((part) => part.item).filter((other) => image && other.get("image").text === image)];
  const build = users.map((each) => each.get("build")).find(({ isSet }) => isSet);
  if (build === undefined) return image === undefined ? (item.error("needs image or build") ?? {}) : { image };
  const [local, dockerfile] = [pathOf(build.get("context")), build.get("dockerfile").text];
  if (!existsSync(resolve(local, dockerfile ?? "Dockerfile"))) {
    build.leftOut(`has no Dockerfile on this machine${image === undefined ? ": add one" : ", so the image is pulled"}`);
    if (image !== undefined) return { image };
  }
  const args = valuesOf(build.get("args"), project.variables).flatMap(([key, at]) => {
    if (at.text !== undefined && !secrets.isWhole(key, at) && !secrets.isIn(at.text)) return [[key, at.text]];
    return at.leftOut("has no value, or a secret that the image would show") ?? [];
  });
  const context = relative(folder, local).replaceAll("\\", "/") || ".";
  const more = { dockerfile, target: build.get("target").text, args: args[0] && Object.fromEntries(args) };
  if (image !== undefined) item.get("image").changed("is built under the service's name");
  return { build: Object.values(more).some(Boolean) ? { context, ...more } : context };
}

export function programOf(part: Part, { parts, secrets }: Context): { configuration: Record<string, string> } {
  /** Of the Secret, by variable. */
  const keys = new Map<string, string>();
  function withHosts(text: string, at: Item, variable?: string): string {
    const changed = parts.reduce((result, other) => result.replace(hostIn(other, variable), other.name), text);
    return (changed === text ? undefined : at.changed("names a host by its name in the stack")) ?? changed;
  }
  function hidden(text: string, at: Item, variable?: string, before?: string): string {
    const refer = (value: string, name = `${variable ?? part.name}_VALUE`): string => {
      const key = secrets.keyFor(name, value, at);
      const own = [...keys].find(([, each]) => each === key)?.[0] ?? `SECRET_${key}`;
      keys.set(own, key);
      return at.changed("has $(NAME) in the place of a secret. In a URL its value must be URL-encoded") ?? own;
    };
    return withHosts(secrets.hidden(text, at, refer, before), at, variable);
  }
  const own = [...part.variables].filter(([name]) => !part.urls.includes(name));
  for (const [name, at] of own) {
    if (secrets.isWhole(name, at)) keys.set(name, secrets.keyFor(name, at.text ?? "", at));
    else if (at.text === "" && hasSecretName(name))
      at.guessed("is empty. If it needs a password or key, move it to secrets");
  }
  const configuration = Object.fromEntries<string>([
    ...own.filter(([name]) => !keys.has(name)).map(([name, at]) => [name, hidden(at.text ?? "", at, name)] as const),
    ...part.urls.filter((name) => name !== "DATABASE_URL").map((name) => [name, "$(DATABASE_URL)"] as const),
  ]);
  const [command, args] = Object.entries({ entrypoint: part.command, command: part.args }).map(([key, words]) =>
    words?.map((word, index) => hidden(word, part.item.get(key), undefined, words[index - 1] ?? "")),
  );
  const isEmptied = (command ?? args) !== undefined && !command?.length && !args?.length;
  if (isEmptied) part.item.leftOut("an empty entrypoint or command: Kubernetes then takes the image's");
  const files = [...part.files].map(([path, { at, text, file, name = basename(path) }]) => {
    if (path.endsWith(".sh")) at.changed("a mounted script isn't executable: start it with sh");
    if (text !== undefined && !secrets.isInFile(text)) return { path, text: withHosts(text, at) };
    return { path, secretName, key: secrets.keyFor(name, file ?? at.place, at, file) };
  });
  const named = [...keys].map(([variable, key]) => ({ variable, secretName, key }));
  const program = command?.length === 0 ? { command: args } : { command, args };
  return { ...program, configuration, ...{ secrets: named, files } };
}
