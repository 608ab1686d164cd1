import { translated } from "./translated";

const web = (...lines: string[]) => `services:\n  web:\n    image: web:1\n${lines.map((l) => `    ${l}\n`).join("")}`;

test.each([
  ["$A ${A} $A_ $$A $ $1", "a a  $A $ $1"],
  ["${EMPTY:-x} ${EMPTY-x} ${UNSET-x}", "x  x"],
  ["${A:+x} ${EMPTY:+x} ${EMPTY+x} ${UNSET+x}", "x  x "],
  ["${UNSET:-${UNSET:-${A}}}-${A:?needed}", "a-a"],
  ['${UNSET:-{"k":"v"}}', '{"k":"v"}'],
])("%s is interpolated", (written, value) => {
  const files = { "compose.yaml": web(`environment: { V: '${written}' }`), ".env": "A=a\nEMPTY=" };
  expect(translated(files).named("web").configuration).toEqual({ V: value });
});

test("files of variables have quotes, comments and references", () => {
  const text = String.raw`# a comment
export A = one # two
B=one#two
C="x\ty\"\$A $A \0101"
D='$A \n \''
E: "two
lines"
F=${"${A}"}/${"${G:-g}"}
INHERITED
`;
  const { named } = translated({ "compose.yaml": web("env_file: web.env"), "web.env": text }, undefined, {
    INHERITED: "i",
  });
  const [C, D] = ['x\ty"$A one A', "$A \\n '"];
  expect(named("web").configuration).toEqual({
    A: "one",
    B: "one#two",
    C,
    D,
    E: "two\nlines",
    F: "one/g",
    INHERITED: "i",
  });
});

test("an env_file with format: raw keeps quotes, dollars and comments in its values", () => {
  const raw = (text: string, format = "raw") =>
    translated({ "compose.yaml": web(`env_file: [{ path: a, format: ${format} }]`), a: text, ".env": "B=b" });
  expect(raw('# note\r\n\r\n  A="$B" # a=1 \r\nB\r\nC').named("web").configuration).toEqual({
    A: '"$B" # a=1 ',
    B: "b",
  });
  expect(() => raw("A=1\nexport B=2")).toThrow("a:2 must be NAME=value");
  expect(() => raw("", "ini")).toThrow("web.env_file.format must be raw");
});

test("the shell wins over .env, environment over env_file, and a later file over an earlier one", () => {
  const compose = web(
    "env_file: [a.env, { path: b.env }, { path: c.env, required: false }]",
    "environment: [A=own, S, N]",
  );
  const files = { "compose.yaml": compose, ".env": "S=file", "a.env": "A=a\nB=a\nN=a", "b.env": "B=b" };
  const { named, placesOf } = translated(files, undefined, { S: "shell" });
  expect(named("web").configuration).toEqual({ A: "own", B: "b", S: "shell" });
  expect(placesOf("S comes from your shell")).toEqual(["compose.yaml:5 web.environment.S"]);
  expect(placesOf("has no value")).toEqual(["compose.yaml:5 web.environment.N"]);
  expect(placesOf("is missing")).toEqual(["compose.yaml:4 web.env_file"]);
});

test("values stay texts for Pulumi, and those that YAML spells differently are listed", () => {
  const { named, placesOf } = translated(
    web('environment: { A: "1.10", B: 1.10, C: yes, D: "0027", E: "2024-01-15", "N": "~" }'),
  );
  expect(named("web").configuration).toEqual({ A: "1.10", B: "1.1", C: "yes", D: "0027", E: "2024-01-15", N: "~" });
  expect(placesOf("YAML reads it")).toEqual(["compose.yaml:4 web.environment.B"]);
});

test("anchors merge: own keys first, then the earlier map", () => {
  const anchors = "x-a: &a { A: a, B: a }\nx-b: &b { B: b, C: b, D: b }\n";
  const { named } = translated(anchors + web("environment: { D: own, <<: [*a, *b] }"));
  expect(named("web").configuration).toEqual({ A: "a", B: "a", C: "b", D: "own" });
});

test("extends takes a service of another file, with paths from there", () => {
  const { named, placesOf } = translated({
    "compose.yaml": `services:
  web: { extends: { file: base/base.yaml, service: app }, environment: [B=web], command: serve }
  worker: { extends: web, command: [work], expose: !reset [] }`,
    "base/base.yaml": "services:\n  app: { build: src, env_file: app.env, command: [a, b], expose: [80], init: true }",
    "base/app.env": "A=base\nB=base",
    "base/src/Dockerfile": "",
  });
  const shared = { build: "base/src", configuration: { A: "base", B: "web" } };
  expect(named("web")).toMatchObject({ ...shared, args: ["serve"], port: 80 });
  expect(named("worker")).toMatchObject({ ...shared, args: ["work"], port: "none" });
  expect(placesOf("isn't translated")).toEqual(["base/base.yaml:2 app.init"]);
});

describe("an override file", () => {
  const files = {
    "compose.yaml": `${web("command: [a, b]", "expose: [80]", "environment: { A: a, B: a }", "volumes: [old:/data, other:/other]", "user: '5'", "tmpfs: /a")}  debug: { image: debug:1 }`,
    "compose.override.yaml": `services:
  web: { command: [c], expose: [81], environment: [B=b], volumes: [{ type: tmpfs, target: /data }], user: !reset null, tmpfs: !override [/b] }
  debug: !reset null`,
  };

  test("merges maps, appends lists, and replaces commands and mounts", () => {
    const { named, config } = translated(files, Object.keys(files));
    expect(config["omega:services"]).toHaveLength(1);
    expect(named("web")).toMatchObject({
      ...{ args: ["c"], port: 80, ports: [{ port: 81 }], configuration: { A: "a", B: "b" } },
      ...{ volumes: [{ path: "/other" }], writablePaths: ["/data", "/b"] },
    });
    expect(named("web").runAsUser).toBeUndefined();
  });

  test("is listed if it isn't read", () => {
    expect(translated(files).placesOf("add it to --from")).toEqual(["compose.override.yaml:1"]);
  });
});

test("a profile's services need COMPOSE_PROFILES", () => {
  const compose = `${web()}  debug: { image: debug:1, profiles: [tools] }`;
  expect(translated(compose).placesOf("profile")).toEqual(["compose.yaml:4 debug"]);
  expect(translated({ "compose.yaml": compose, ".env": "COMPOSE_PROFILES=a,tools" }).named("debug").image).toBe(
    "debug:1",
  );
});

test.each([
  [
    String.raw`command: sh -c "echo \"a  b\" && ls" 'c d'e\ f ""`,
    { args: ["sh", "-c", 'echo "a  b" && ls', "c de f", ""] },
  ],
  ["command: migrate && serve", { args: ["migrate"] }],
  ["entrypoint: /start now", { command: ["/start", "now"] }],
  ["entrypoint: []\n    command: [run]", { command: ["run"] }],
  ["command: [sh, -c, 'echo $$(date) $$$$ $$HOME']", { args: ["sh", "-c", "echo $$(date) $$$ $HOME"] }],
])("%s", (line, expected) => {
  const { command, args } = translated(web(line)).named("web");
  expect({ command, args }).toEqual(expected);
});

const crlf = (text: string) => text.replaceAll("\n", "\r\n");
test.each<[string, (text: string) => string | Buffer]>([
  ["CRLF", crlf],
  ["a byte-order mark", (text) => `\ufeff${text}`],
  ["UTF-16", (text) => Buffer.from(`\ufeff${crlf(text)}`, "utf16le")],
  ["big-endian UTF-16", (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
  ["UTF-16 without a mark", (text) => Buffer.from(text, "utf16le")],
])("files with %s give the same stack and the same list", (_, saved) => {
  const compose = web(
    "env_file: .env",
    "command:",
    "  - |",
    "    one",
    "    twö",
    "volumes: [./a.conf:/a.conf]",
    "init: true",
  );
  const files = { "compose.yaml": compose, ".env": 'A=ä\nB="x\ny"\n', "a.conf": "a\nb\n" };
  const { stackFile, report, named } = translated(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, saved(text)])),
  );
  expect(named("web")).toMatchObject({
    args: ["one\ntwö\n"],
    configuration: { A: "ä", B: "x\ny" },
    files: [{ text: "a\nb\n" }],
  });
  expect(translated(files)).toMatchObject({ stackFile, report });
});

test("all errors come at once, with their lines and without values", () => {
  const lines = [
    "ports: [http]",
    "env_file: [.env, gone.env]",
    "environment: { A: '${NEEDED:?hunter2}', B: 'hunter2${' }",
  ];
  const compose = web(...lines, "depends_on: [db]", "mem_limit: much", "volumes: { a: b }", "command: say 'hunter2");
  const attempt = () =>
    translated({ "compose.yaml": `${compose}  empty: {}\ninclude: [other.yaml]`, ".env": "\nP='hunter2" });
  const places = [
    ...[".env:2 must be NAME=value", "4 web.ports must end with a port", "5 web.env_file names a file that is missing"],
    ...[
      "6 web.environment.A needs the variable NEEDED",
      "6 web.environment.B has a ${",
      "7 web.depends_on.db is no active",
    ],
    ...["8 web.mem_limit must be a number", "9 web.volumes must be a list", "10 web.command has a quote"],
    ...["11 empty needs image or build", "12 include isn't read"],
  ];
  for (const place of places) expect(attempt).toThrow(place);
  expect(attempt).not.toThrow("hunter2");
});

test.each([
  ["services:\n  web:\n\timage: a", "compose.yaml:3 isn't YAML"],
  [web("image: twice"), "compose.yaml:4 isn't YAML: duplicate key"],
  [web("command: *gone"), "compose.yaml:4 web.command has an alias without an anchor"],
  [web("command: &loop [*loop]"), "or without an end"],
  [web("extends: web"), "compose.yaml:4 web.extends extends itself"],
  [web("extends: other"), "web.extends names no service"],
  ["", "compose.yaml:1 has no active service"],
  ["- web", "compose.yaml:1 must be a map"],
  [{ "compose.yaml": Buffer.from(web("command: ä"), "latin1") }, "neither UTF-8 nor UTF-16"],
])("%j is refused", (files, message) => {
  expect(() => translated(files)).toThrow(message);
});
