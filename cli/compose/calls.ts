/** Finds and translates the places in which one service names another as a host. */
import type { Item } from "./item";
import type { Part } from "./parts";
import { literal } from "./secret-patterns";

export interface Call {
  caller: Part;
  /** Empty if the host stands in a command or a file. */
  variable: string;
  text: string;
  port: string | undefined;
}

const hostVariable = /HOST|SERVER|ADDR|UR[LI]|ENDPOINT|BROKER|SEEDS/i;

/** Finds a service as a host: in a URL, before a port, or as the whole value of a variable such as `DB_HOST`. */
function hostIn({ hosts }: Part, variable = ""): RegExp {
  const host = `(?:${hosts.map(literal).join("|")})`;
  const inUrl = String.raw`(?<=//|@|\bhost=|(?:-h|--host) )${host}(?![\w.@-]|:[^\s/]*@)`;
  const beforePort = String.raw`(?<![\w./:@-])${host}(?=:\d+(?![\w.@-]))`;
  const forms = [inUrl, beforePort];
  if (hostVariable.test(variable)) forms.push(`^${host}$`);
  return new RegExp(forms.join("|"), "g");
}

/**
 * A text with the stack's names for all hosts. Every text that is copied passes here.
 *
 * @param variable its name, if the text is a variable's value
 */
export function withHosts(text: string, at: Item, parts: Part[], variable?: string): string {
  let result = text;
  for (const part of parts) result = renamed(result, part, variable);
  if (result !== text) at.changed("names a host by its name in the stack");
  return result;
}

/** The argument after `--host` is read like a variable with that name. */
export const roleAfter = (before = ""): string => (/^(-h|--host)$/.test(before) ? "HOST" : "");

/** A secret isn't copied, so its hosts are the user's to change. */
export function noteOldHosts(text: string, at: Item, parts: Part[], variable?: string): void {
  for (const part of parts.filter((each) => renamed(text, each, variable) !== text)) {
    const old = part.hosts.filter((host) => host !== part.name).join(" or ");
    at.stops(`is a secret that names the host ${old}: write ${part.name} there before you set it`);
  }
}

const mentions = (text: string, { hosts }: Part): boolean => hosts.some((host) => text.includes(host));

const renamed = (text: string, part: Part, variable?: string): string =>
  mentions(text, part) ? text.replace(hostIn(part, variable), part.name) : text;

export function callsTo(part: Part, callers: Part[]): Call[] {
  const calls: Call[] = [];
  for (const caller of callers) {
    for (const [variable, text] of textsOf(caller)) {
      if (!mentions(text, part)) continue;
      for (const match of text.matchAll(hostIn(part, variable))) {
        const port = portAt(text, match) ?? portBeside(variable, caller);
        calls.push({ caller, variable, text, port });
      }
    }
  }
  return calls;
}

/** A service's variables, and then its command and files under the empty name. */
function textsOf({ variables, command = [], args = [], files }: Part): Map<string, string> {
  const texts = new Map([...variables].map(([name, { text = "" }]) => [name, text]));
  const commandLine = [...command, ...args].join(" ");
  const contents = [...files.values()].map(({ text }) => text);
  texts.set("", [commandLine, ...contents].join("\n"));
  return texts;
}

function portAt(text: string, host: RegExpExecArray): string | undefined {
  const rest = text.slice(host.index + host[0].length);
  const written = /^:(\d+)/.exec(rest)?.[1];
  if (written !== undefined) return written;
  return text.endsWith("http://", host.index) ? "80" : undefined;
}

/** The value of `DB_PORT` for `DB_HOST`. */
function portBeside(variable: string, { variables }: Part): string | undefined {
  return variables.get(variable.replace(/(HOST(NAME)?|SERVER|SEEDS)$/, "PORT"))?.text;
}
