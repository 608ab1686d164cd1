import { relative } from "node:path";
import { shellWord } from "../shared/command-line";
import type { Item } from "./item";
import type { Project } from "./project";

/** The Secret that has them all. */
export const secretName = "app";

const word = "(?:secret|pass(?:word|wd|phrase)?|pwd|credential|token|salt|(?:api|access|private|master|secret).?key)s?";
const secretVariable =
  /SECRET|PASSW|PASSPHRASE|CREDENTIAL|(API|PRIVATE)_?KEY|(PASS|PWD|_PW|KEY|TOKEN|SALT|PEPPER)S?(_|$)|(DSN|AUTH|COOKIE)$/;
const noSecret = /^(|true|false|yes|no|on|off|none|null|enabled|disabled|[01])$/i;
/** Settings about a secret, such as `DB_PASSWORD_FILE=/run/secrets/db` and `TOKEN_TTL=60`. */
const aboutSecret =
  /_(FILE|PATH|DIR)=\/\S*$|=\/[\w./-]+\.(key|pem)$|_(TTL|LENGTH|DAYS|HOURS|MINUTES|SECONDS|TIMEOUT|EXPIRY|SIZE)=\d+[a-z]?$/;
const secretFormat =
  /PRIVATE KEY-----|\beyJ[\w-]{8,}\.eyJ|\b(A[KS]IA[A-Z\d]{16}|gh[ops]_\w{30}|sk[-_][\w-]{20}|xox[abp]-)|hooks\.slack\.com|\/api\/webhooks\/|"kty"/;
/** The password of a URL, or a token in the place of its user. */
const inUrl = String.raw`(?<=://[^\s/:@]*:)(?!\d+[/?,]|\$[{(A-Z_])\S+?(?=@[^\s@]*?(?:[/,\s"']|$))|(?<=://)\w{20,}(?=@)`;
/** The password of Go's MySQL driver: `user:password@tcp(host)/name`. */
const inDsn = String.raw`(?<=\w:)(?!//|\$[{(A-Z_])\S+(?=@(?:tcp|unix)?\()`;
/** Options whose names don't show that they take a password. */
const option = String.raw`(?:(?:redis|valkey)-cli [^|;&]*?(?<= )-a +|--masterauth +|curl [^|;&]*?(?<= )(?:-u|--user) +[^\s:]+:)`;
const afterOption = String.raw`(?<=${option}["']?)(?!\$)[^\s"']+`;
/** What comes before the value in `password=…`, `"password": "…"` and `--password …`. */
const lead = String.raw`(?:${word}["']?(?: *= *|: +|:(?="))|--?[\w-]*${word} +|\bBearer )`;
const afterLead = String.raw`(?<=${lead}")(?!\$)[^"]+|(?<=${lead}')[^']+|(?<=${lead})(?![-/$])[^\s"';&,]+`;
const byPosition = [inUrl, inDsn, afterOption, afterLead].join("|");
/** In a file a word is enough, but not nginx's `proxy_pass`. */
const inFile = new RegExp(String.raw`(?<!(?:proxy|cgi|wsgi|grpc)_|by|server_)${word}\b`, "i");

export const literal = (text: string): string => text.replace(/[^\w\s]/g, "\\$&");

const inCapitals = (name: string): string => name.replace(/(?<=[a-z\d])(?=[A-Z])|\W/g, "_").toUpperCase();
export const hasSecretName = (name: string): boolean => secretVariable.test(inCapitals(name));

function isSecret(name: string, value: string): boolean {
  const isNamed = hasSecretName(name) && !noSecret.test(value) && !aboutSecret.test(`${inCapitals(name)}=${value}`);
  return isNamed || secretFormat.test(value);
}

/** The variable that interpolation took a value from. In a command it may be any word's. */
function sourceOf(value: string, at: Item): string | undefined {
  const inserted = (Array.isArray(at.value) ? at.value : [at]).flatMap((each) => each.inserted);
  const names = new Set(inserted.flatMap(([name, each]) => (each === value ? name : [])));
  return names.size === 1 ? [...names][0] : undefined;
}

/** Equal values may be different secrets with one placeholder: only `source` proves that two are the same. */
type Secret = { value: string; source: string | undefined };

/** Finds secrets by their variables' names, by their form, and by their values in other texts. It gives each a key. */
export class Secrets {
  private readonly keys = new Map<string, Secret & { at: Item; file?: string }>();
  /** The services' variables that are secrets, and then those of `.env` and the shell. */
  private readonly named: (Secret & { name: string })[];
  /** The variables that Compose's `secrets` name. */
  private readonly declared: string[];
  private readonly pattern: RegExp;

  constructor({ top, services, variables: outer }: Project) {
    this.declared = top.get("secrets").entries.flatMap(([, secret]) => secret.get("environment").text ?? []);
    const all = services.flatMap(({ variables }) => [...variables]);
    const own = all.filter(([name, at]) => this.isWhole(name, at));
    const inserted = outer.inserted.filter(([name, value]) => this.declared.includes(name) || isSecret(name, value));
    this.named = [
      ...own.map(([name, at]) => ({ name, value: at.text ?? "", source: sourceOf(at.text ?? "", at) })),
      ...inserted.map(([name, value]) => ({ name, value, source: name })),
    ];
    // Arguments are hidden one by one, without their program's name.
    const afterOptions = services.flatMap(({ item }) => {
      const words = ["entrypoint", "command"].flatMap((key) => item.get(key).list.map(({ text }) => text));
      return words.join(" ").match(new RegExp(afterOption, "g")) ?? [];
    });
    // A password such as "postgres" is also a user, a host or a word, and must stay one there.
    const users = all.flatMap(([name, { text }]) => (/(USER|NAME|DB|DATABASE)$/i.test(name) ? text : []));
    const names = ["password secret", ...users, ...services.map(({ key, item }) => `${key} ${item.get("image").text}`)];
    const found = new Set([...this.named.map(({ value }) => value), ...afterOptions]);
    const values = [...found].filter((value) => value.length >= 6 && !names.join(" ").includes(value));
    const each = values
      .sort((a, b) => b.length - a.length)
      .map((value) => `(?<!\\w(?<!-[pa]))${literal(value)}(?!\\w)`);
    this.pattern = new RegExp([...each, byPosition].join("|"), "gi");
  }

  /** Whether a variable's whole value is a secret. */
  isWhole(name: string, at: Item): boolean {
    const value = at.text ?? "";
    return isSecret(name, value) || (value !== "" && this.declared.includes(sourceOf(value, at) ?? name));
  }

  /** Services share a key if name and value are the same, unless they take it from different variables. @param file has the value */
  keyFor(name: string, value: string, at: Item, file?: string, count = 1): string {
    const key = `${name.replace(/\W/g, "_")}${count === 1 ? "" : `_${count}`}`;
    const source = sourceOf(value, at);
    const taken = this.keys.get(key) ?? { value, source, at, file };
    this.keys.set(key, taken);
    const isSame = taken.value === value && (!source || !taken.source || source === taken.source);
    return isSame ? key : this.keyFor(name, value, at, file, count + 1);
  }

  /** Of a value in a text. Without a source it takes another variable's name only in a password's position. */
  private nameOf(value: string, at: Item, isInPosition: boolean): string | undefined {
    const [source, equal] = [sourceOf(value, at), this.named.filter((each) => each.value === value)];
    if (source !== undefined) return equal.find((each) => (each.source ?? each.name) === source)?.name ?? source;
    const isOne = new Set(equal.map((each) => each.source ?? each.name)).size === 1;
    return isInPosition && isOne ? equal[0]?.name : undefined;
  }

  isIn = (text: string): boolean =>
    secretFormat.test(text) || (text.match(this.pattern) ?? []).some((found) => !noSecret.test(found));
  isInFile = (text: string): boolean => inFile.test(text) || this.isIn(text);

  /**
   * A value for Kubernetes, with `$(NAME)` in the place of each secret. `refer` gives that name.
   *
   * @param before the argument before it, if it is an argument
   */
  hidden(text: string, at: Item, refer: (value: string, name?: string) => string, before?: string): string {
    const isFlagged = new RegExp(`^--?[\\w-]*${word}$`, "i").test(before ?? "") && !/^[-/]/.test(text);
    const pattern = isFlagged || secretFormat.test(text) ? /[^]+/ : this.pattern;
    const parts = text.replace(pattern, (found) => (noSecret.test(found) ? found : `\0${found}\0`)).split("\0");
    // Kubernetes reads $$ as $ in arguments, and in values with a reference.
    const dollars = parts.length > 1 ? /\$/g : before === undefined ? /\$(?=\()/g : /\$(?=[$(])/g;
    const inPosition: string[] = isFlagged ? [text] : (text.match(new RegExp(byPosition, "gi")) ?? []);
    const reference = (value: string): string =>
      `$(${refer(value, this.nameOf(value, at, inPosition.includes(value)))})`;
    return parts.map((part, index) => (index % 2 === 0 ? part.replace(dollars, "$$$$") : reference(part))).join("");
  }

  commands(folder: string): string[] {
    return [...this.keys].map(([key, { value, source, at, file }], _, all) => {
      const [first] = all.find(([, other]) => other.value === value) ?? [];
      const input = file === undefined ? "" : ` < ${shellWord(relative(folder, file))}`;
      const equality = first === key ? "" : `, equal to ${first} there: check whether it must be`;
      const origin = source === key ? "" : `, from the variable ${source}`;
      const comment = `${at.place}${source === undefined ? equality : origin}`;
      return `pulumi config set --secret --path omega:serviceSecrets.${secretName}.${key}${input}  # ${comment}`;
    });
  }
}
