/** How a secret is recognized: by its name, its form or its position in a text. */

const anyOf = (...patterns: RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join("|"));

const word = "(?:secret|pass(?:word|wd|phrase)?|pwd|credential|token|salt|(?:api|access|private|master|secret).?key)s?";
const secretVariable = anyOf(
  /SECRET|PASSW|PASSPHRASE|CREDENTIAL/,
  /(API|PRIVATE)_?KEY/,
  /(PASS|PWD|_PW|KEY|TOKEN|SALT|PEPPER)S?(_|$)/,
  /(DSN|AUTH|COOKIE)$/,
);
export const noSecret = /^(|true|false|yes|no|on|off|none|null|enabled|disabled|[01])$/i;
/** Settings about a secret, such as `DB_PASSWORD_FILE=/run/secrets/db` and `TOKEN_TTL=60`. */
const aboutSecret = anyOf(
  /_(FILE|PATH|DIR)=\/\S*$/,
  /=\/[\w./-]+\.(key|pem)$/,
  /_(TTL|LENGTH|DAYS|HOURS|MINUTES|SECONDS|TIMEOUT|EXPIRY|SIZE)=\d+[a-z]?$/,
);

const privateKey = /PRIVATE KEY-----/;
const jsonWebToken = /\beyJ[\w-]{8,}\.eyJ/;
const jsonWebKey = /"kty"/;
/** The keys of AWS, GitHub, OpenAI, Stripe and Slack. */
const vendorKey = /\b(A[KS]IA[A-Z\d]{16}|gh[ops]_\w{30}|sk[-_][\w-]{20}|xox[abp]-)/;
const webhook = /hooks\.slack\.com|\/api\/webhooks\//;
export const secretFormat = anyOf(privateKey, jsonWebToken, jsonWebKey, vendorKey, webhook);

/** The password of a URL, or a token in the place of its user. */
const inUrl = String.raw`(?<=://[^\s/:@]*:)(?!\d+[/?,]|\$[{(A-Z_])\S+?(?=@[^\s@]*?(?:[/,\s"']|$))|(?<=://)\w{20,}(?=@)`;
/** The password of Go's MySQL driver: `user:password@tcp(host)/name`. */
const inDsn = String.raw`(?<=\w:)(?!//|\$[{(A-Z_])\S+(?=@(?:tcp|unix)?\()`;
const redisOption = "(?:redis|valkey)-cli [^|;&]*?(?<= )-a +";
const curlOption = String.raw`curl [^|;&]*?(?<= )(?:-u|--user) +[^\s:]+:`;
/** Options whose names don't show that they take a password. */
const option = `(?:${redisOption}|--masterauth +|${curlOption})`;
export const afterOption = String.raw`(?<=${option}["']?)(?!\$)[^\s"']+`;
/** What comes before the value in `password=…`, `"password": "…"` and `--password …`. */
const lead = String.raw`(?:${word}["']?(?: *= *|: +|:(?="))|--?[\w-]*${word} +|\bBearer )`;
const afterLead = String.raw`(?<=${lead}")(?!\$)[^"]+|(?<=${lead}')[^']+|(?<=${lead})(?![-/$])[^\s"';&,]+`;
export const byPosition = [inUrl, inDsn, afterOption, afterLead].join("|");
/** In a file a word is enough, but not nginx's `proxy_pass`. */
export const inFile = new RegExp(String.raw`(?<!(?:proxy|cgi|wsgi|grpc)_|by|server_)${word}\b`, "i");
/** An argument such as `--password`, whose value is the next one. */
export const secretFlag = new RegExp(`^--?[\\w-]*${word}$`, "i");

/** Escapes a text for a regular expression. */
export const literal = (text: string): string => text.replace(/[^\w\s]/g, "\\$&");

const inCapitals = (name: string): string => name.replace(/(?<=[a-z\d])(?=[A-Z])|\W/g, "_").toUpperCase();
export const hasSecretName = (name: string): boolean => secretVariable.test(inCapitals(name));

export function isSecret(name: string, value: string): boolean {
  const isNamed = hasSecretName(name) && !noSecret.test(value) && !aboutSecret.test(`${inCapitals(name)}=${value}`);
  return isNamed || secretFormat.test(value);
}
