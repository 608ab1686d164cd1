import { at, isRecord, matchesPattern, parsedJson, type Value } from "./values";

/** Names of variables with secrets, in capitals. */
export const secretNames = [
  "*SECRET*",
  "*PASSWORD*",
  "*PASSPHRASE*",
  "*CREDENTIAL*",
  "*PRIVATE_KEY*",
  "*API_KEY*",
  "*_TOKEN",
  "TOKEN",
];

/** apiKey and api-key become API_KEY. */
function constantCase(name: string): string {
  return name
    .replace(/([a-z\d])([A-Z])/g, "$1_$2")
    .replaceAll("-", "_")
    .toUpperCase();
}

/** Formats that are always secrets. */
const secretFormats: readonly (readonly [what: string, shape: RegExp])[] = [
  ["a private key", /-----BEGIN [A-Z ]*PRIVATE KEY-----/],
  ["a signed token", /^(Bearer )?eyJ[\w-]{8,}\.eyJ[\w-]{8,}\.[\w-]{8,}$/],
  ["a password in a URL", /^[a-z][a-z\d+.-]*:\/\/[^/?#@:\s]*:[^/?#@\s]+@/i],
  ["an AWS access key", /\b(AKIA|ASIA)[A-Z\d]{16}\b/],
];

/** Describes the first secret in a value. It is recognised by its format, by its name, or as a private key in a key set. */
export function findSecret(value: Value, names: readonly string[]): string | undefined {
  if (typeof value === "string") {
    const looks = secretFormats.find(([, shape]) => shape.test(value))?.[0];
    // A key set is often JSON in a string.
    return looks ?? (/^\s*[[{]/.test(value) ? findSecret(parsedJson(value), names) : undefined);
  }
  if (Array.isArray(value)) return firstDefined(value.map((item) => findSecret(item, names)));
  if (!isRecord(value)) return undefined;
  if (typeof value["kty"] === "string" && (typeof value["d"] === "string" || typeof value["k"] === "string")) {
    return "a private key";
  }
  return firstDefined(
    Object.entries(value).map(([key, item]) =>
      typeof item === "string" && item !== "" && isNamedSecret(key, item, names)
        ? `its ${key}`
        : findSecret(item, names),
    ),
  );
}

function firstDefined(found: readonly (string | undefined)[]): string | undefined {
  return found.find((each) => each !== undefined);
}

export function isSecretName(name: string, names: readonly string[]): boolean {
  return names.some((each) => matchesPattern(each, constantCase(name)));
}

/**
 * Whether the name says that the value is a secret. `DB_PASSWORD` does. `PASSWORD_HASH_ALGORITHM` is about a secret. If the name
 * leaves it open, as `SECRET_STRIPE` does, the value must look generated.
 */
export function isNamedSecret(name: string, value: Value, names: readonly string[]): boolean {
  if (!isSecretName(name, names)) return false;
  const words = constantCase(name.replace(fileExtension, "")).replaceAll(".", "_");
  if (aboutSecret.test(words) || (typeof value === "string" && noSecret.test(value.trim()))) return false;
  const isUsersChoice = isSecretName(
    name,
    names.filter((pattern) => !secretNames.includes(pattern)),
  );
  return isUsersChoice || endsInSecret.test(words) || (typeof value === "string" && looksGenerated(value));
}

const fileExtension = /\.(cfg|conf|env|ini|json|pem|properties|toml|txt|xml|ya?ml)$/;

/** Names whose value is about a secret, and isn't the secret. */
const aboutSecret =
  /(_(ALGORITHM|ARN|BACKEND|BUCKET|CLASS|DIR|DRIVER|ENABLED|ENCODER|ENDPOINT|FILE|HASH|HASHERS?|HEADER|HOST|ID|LENGTH|LOCATION|NAME|NAMESPACE|PATH|PATTERN|POLICY|PREFIX|PROJECT|PROVIDER|REF|REGEX|REGION|STORE|TTL|TYPE|URI|URL|VERSION)|(^|_)(EXISTING|PULL|TLS)_SECRETS?)$/;

/** Names that end in a word for a secret, perhaps with a word for which one or in which form. */
const endsInSecret =
  /(SECRET|PASSWORD|PASSPHRASE|CREDENTIAL|KEY|TOKEN)S?(_?(\d+|ADMIN|B64|BASE|BASE64|CURRENT|DATA|DB|DEV|HEX|JSON|NEW|OLD|PREVIOUS|PROD|PRODUCTION|ROOT|STAGING|STRING|TEST|VALUE))*$/;

/** Switches, names of files, and references to a secret store. */
const noSecret =
  /^(true|false|yes|no|on|off|none|null|auto|enabled|disabled|required|optional|always|never|include|omit|same-origin|[01]|[\w./~-]+\.(json|pem|key|txt|ya?ml)|(\.{1,2}|~)\/\S+|(arn|file|op|secretsmanager|ssm|vault):\S+|projects\/[^/]+\/secrets\/\S+|\{\{.*\}\})$/i;

/** Whether a value has a run of characters that no word, version or region has: eight or more, with a digit before a letter. */
const looksGenerated = (value: string): boolean =>
  !/\s/.test(value.trim()) && value.split(/[-_.:/,]/).some((run) => run.length >= 8 && /\d[^\d]/.test(run));

/** Describes the secret in an environment variable. `$(…)` and `${…}` are references, not values. */
export function findSecretInVariable(variable: Value, names: readonly string[]): string | undefined {
  const name = at(variable, "name");
  const value = at(variable, "value");
  if (typeof name !== "string" || typeof value !== "string") return undefined;
  const written = value.replace(/\$[({][^)}]*[)}]/g, "");
  const isPlain = written !== "" && !/^(true|false|\d+|\/.*|arn:.*)$/.test(written);
  const isNamed = isPlain && isNamedSecret(name, written, names);
  return isNamed ? `the value of ${name}` : findSecret(written, []);
}
