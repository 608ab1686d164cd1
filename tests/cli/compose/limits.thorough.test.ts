import { execFileSync } from "node:child_process";
import { inspect } from "node:util";
import { type Texts, translated } from "./translated";

const web = (keys: object) => JSON.stringify({ services: { web: { image: "web:1", ...keys } } });
const withValue = (VALUE: string) => web({ environment: { VALUE } });
const times = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => line(index)).join("\n");
const doubling = `A0=x\n${times(40, (index) => `A${index + 1}=$A${index}$A${index}`)}`;
const repeated = `x-a: &a ${"a".repeat(100_000)}\nservices:\n  web:\n    image: web:1\n    labels:\n${times(50, (index) => `      a${index}: *a`)}`;
const tenfold = `x-0: &a0 a\n${times(5, (index) => `x-${index + 1}: &a${index + 1} [${Array(10).fill(`*a${index}`).join()}]`)}`;

test.each<[string, string | Texts, string]>([
  ["a file of 6 MB", withValue("a".repeat(6e6)), "compose.yaml names a file that has over 1 MiB: divide it"],
  ["a missing env_file", web({ env_file: "gone" }), "compose.yaml:1 web.env_file names a file that is missing"],
  ["a folder as env_file", web({ env_file: "." }), "compose.yaml:1 web.env_file names a folder"],
  [
    "aliases that make 111,111 values",
    `${tenfold}\nservices: { web: { image: web:1, dns: *a5 } }`,
    "over 100,000 values",
  ],
  ["a value of 200 kB", withValue("a".repeat(2e5)), "compose.yaml:1 web.environment.VALUE has more than 128 KiB"],
  ["variables that double", { "compose.yaml": web({}), ".env": doubling }, ".env:19 A18 has more than 128 KiB"],
  ["nested variables", withValue("${A:-".repeat(9000) + "}".repeat(9000)), "VALUE has more than 32 variables"],
  ["a repeated alias", repeated, "compose.yaml:47 web.labels.a41 would make a stack file of over 4 MiB"],
  [
    "201 services",
    `services:\n${times(201, (index) => `  a${index}: { image: a }`)}`,
    "compose.yaml:1 services has more than 200",
  ],
  ["a no-break space", "services:\n  web:\n    image:\u00A0a\n    user: b", "compose.yaml:3 has a no-break space"],
])("%s is refused", (_, files, message) => expect(() => translated(files)).toThrow(message));

test("111,111 values below an x- key that no service uses don't count", () => {
  expect(translated(`${tenfold}\nservices: { web: { image: web:1 } }`).named("web").image).toBe("web:1");
});

test("20,000 dollar signs are read", () => {
  expect(translated(withValue("$$".repeat(20_000))).named("web").configuration).toEqual({ VALUE: "$".repeat(20_000) });
});

test("a secret of 40 kB is hidden, also inside another value", () => {
  const store = "hunter2+/".repeat(4500);
  const { named, stackFile, report } = translated(
    web({ environment: { STORE_KEY: store, OPTIONS: `store ${store} end` } }),
  );
  expect(stackFile + report).not.toContain("hunter2");
  expect(named("web").configuration).toEqual({ OPTIONS: "store $(SECRET_OPTIONS_VALUE) end" });
});

test("a crash doesn't show its message", async () => {
  const shell = {
    get A(): string {
      throw new SyntaxError("one\n    at hunter2");
    },
  };
  const crash = Promise.resolve().then(() => translated(withValue("$A"), undefined, shell));
  const shown = await crash.catch((error: unknown) => inspect(error));
  expect(shown).toContain("crashed (SyntaxError)");
  expect(shown).not.toContain("hunter2");
});

test("a line break in a file's name stays text in the printed commands", () => {
  const name = "a\necho injected #";
  const { report } = translated({ "compose.yaml": web({ env_file: name }), [name]: "PASSWORD=hunter2" });
  const commands = report.slice(report.indexOf("pulumi config"));
  expect(String(execFileSync("sh", ["-c", `pulumi() { echo set; }\n${commands}`]))).toBe("set\n");
});
