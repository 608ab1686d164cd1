/** A container's command, variables and files, with the stack's host names and without the values of secrets. */
import { basename } from "node:path";
import type { Context } from "./context";
import { type Item, readText } from "./item";
import type { Part } from "./parts";
import { noteOldHosts, roleAfter, withHosts } from "./calls";
import { hasSecretName } from "./secret-patterns";
import { secretName } from "./secrets";

type SecretKey = { secretName: string; key: string };
type MountedFile = { path: string; executable: true | undefined } & ({ text: string } | SecretKey);

interface CommandLine {
  command?: string[];
  args?: string[];
}

interface Program extends CommandLine {
  configuration: Record<string, string>;
  secrets: ({ variable: string } & SecretKey)[];
  files: MountedFile[];
}

interface Container extends Context {
  part: Part;
  /** The Secret's key for each variable that comes from it. Hiding a secret adds to it. */
  keys: Map<string, string>;
}

/** Where a text stands. */
interface Place {
  at: Item;
  /** The variable's name, if the text is its value. */
  variable?: string;
  /** The preceding argument, if the text is an argument. */
  before?: string;
}

export function programOf(part: Part, context: Context): Program {
  const container: Container = { ...context, part, keys: new Map() };
  const configuration = configurationOf(container);
  const commandLine = commandLineOf(container);
  const files = filesOf(container);
  const secrets = [...container.keys].map(([variable, key]) => ({ variable, secretName, key }));
  return { ...commandLine, configuration, secrets, files };
}

function configurationOf(container: Container): Record<string, string> {
  const { part, secrets, keys } = container;
  const own = [...part.variables].filter(([name]) => !part.urls.includes(name));
  for (const [name, at] of own) {
    if (secrets.isWhole(name, at)) {
      noteOldHosts(at.text ?? "", at, container.parts, name);
      keys.set(name, secrets.keyFor(name, at.text ?? "", at));
    } else if (at.text === "" && hasSecretName(name)) {
      at.guessed("is empty. If it needs a password or key, move it to secrets");
    }
  }
  const configuration = new Map<string, string>();
  for (const [variable, at] of own.filter(([name]) => !keys.has(name))) {
    configuration.set(variable, translate(at.text ?? "", { at, variable }, container));
  }
  for (const name of part.urls) {
    if (name !== "DATABASE_URL") configuration.set(name, "$(DATABASE_URL)");
  }
  return Object.fromEntries(configuration);
}

function commandLineOf(container: Container): CommandLine {
  const { part } = container;
  const translateAll = (words: string[] | undefined, at: Item): string[] | undefined =>
    words?.map((word, index) => translate(word, { at, before: words[index - 1] ?? "" }, container));
  const command = translateAll(part.command, part.item.get("entrypoint"));
  const args = translateAll(part.args, part.item.get("command"));
  const isGiven = command !== undefined || args !== undefined;
  if (isGiven && !command?.length && !args?.length) {
    part.item.leftOut("an empty entrypoint or command: Kubernetes then takes the image's");
  }
  return command?.length === 0 ? { command: args } : { command, args };
}

function filesOf({ part, parts, secrets }: Container): MountedFile[] {
  return [...part.files].map(([path, { at, text, file, executable, name = basename(path) }]) => {
    if (text !== undefined && !secrets.isInFile(text)) return { path, executable, text: withHosts(text, at, parts) };
    noteOldHosts(text ?? readText(file ?? "") ?? "", at, parts);
    return { path, executable, secretName, key: secrets.keyFor(name, file ?? at.place, at, file) };
  });
}

function translate(text: string, place: Place, container: Container): string {
  return withHosts(
    withoutSecrets(text, place, container),
    place.at,
    container.parts,
    place.variable ?? roleAfter(place.before),
  );
}

function withoutSecrets(
  text: string,
  { at, variable, before }: Place,
  { part, parts, secrets, keys }: Container,
): string {
  const variableFor = (value: string, name = `${variable ?? part.name}_VALUE`): string => {
    noteOldHosts(value, at, parts);
    const key = secrets.keyFor(name, value, at);
    const existing = [...keys.keys()].find((each) => keys.get(each) === key);
    const chosen = existing ?? `SECRET_${key}`;
    keys.set(chosen, key);
    at.changed("has $(NAME) in the place of a secret. In a URL its value must be URL-encoded");
    return chosen;
  };
  return secrets.hidden(text, at, variableFor, before);
}
