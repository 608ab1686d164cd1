import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { realTarget } from "../../../cli/operate/targets";

const folder = mkdtempSync(join(tmpdir(), "omega-targets-"));
const { PATH } = process.env;
// Only the scripts below can be found.
beforeAll(() => void (process.env.PATH = folder));
afterAll(() => {
  process.env.PATH = PATH;
  rmSync(folder, { recursive: true });
});

const script = (name: string, text: string) =>
  writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o700 });
const printing = (value: object) => `printf %s '${JSON.stringify(value)}'`;

function exportOf(inputs: object): string {
  const account = { metadata: { name: "web", namespace: "shop", uid: "here" } };
  const resources = [
    { urn: "provider", id: "1", type: "pulumi:providers:kubernetes", inputs },
    { urn: "web", type: "omega:index:AgenticService" },
    { type: "kubernetes:core/v1:ServiceAccount", parent: "web", provider: "provider::1", outputs: account },
  ];
  return printing({ deployment: { resources } });
}

/** Returns what kubectl was called with. @param inputs of the provider, and with `--show-secrets` */
async function flagsFor(inputs: object, { decrypted = inputs, uid = "here", context = "" } = {}): Promise<string> {
  script("pulumi", `case "$*" in *--show-secrets*) ${exportOf(decrypted)};; *) ${exportOf(inputs)};; esac`);
  script("kubectl", `echo "$*" > '${join(folder, "flags")}'; ${printing({ items: [{ metadata: { uid } }] })}`);
  await realTarget({ stack: "acme/shop/prod", context: context || undefined });
  return readFileSync(join(folder, "flags"), "utf8");
}

test("kubectl gets the namespace and the context of the last update, unless the user names another", async () => {
  expect(await flagsFor({ context: "prod" })).toMatch(/^--context=prod --namespace=shop /);
  expect(await flagsFor({ context: "prod" }, { context: "mine" })).toMatch(/^--context=mine --namespace=shop /);
});

test("a stored path counts only on a machine that has that file", async () => {
  const file = join(folder, "kubeconfig");
  expect(await flagsFor({ kubeconfig: file })).toMatch(/^--namespace=shop /);
  writeFileSync(file, "");
  expect(await flagsFor({ kubeconfig: file })).toContain(`--kubeconfig=${file} `);
  expect(await flagsFor({ kubeconfig: `${file}:${file}` })).toMatch(/^--namespace=shop /);
});

test("another cluster with the same names is refused", async () => {
  await expect(flagsFor({}, { uid: "elsewhere" })).rejects.toThrow(
    "kubectl's current context isn't the cluster of stack acme/shop/prod",
  );
});

test("an encrypted kubeconfig is in a private file until the command ends", async () => {
  const once = jest.spyOn(process, "once").mockReturnThis();
  const content = "apiVersion: v1\nkind: Config\n";
  const decrypted = {
    kubeconfig: {
      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
      plaintext: JSON.stringify(content),
    },
  };
  const flags = await flagsFor({ kubeconfig: { ciphertext: "v1:AAAA" } }, { decrypted });
  const [, atExit] = once.mock.calls.find(([event]) => event === "exit") ?? [];
  once.mockRestore();
  const [, file = ""] = /^--kubeconfig=(\S+)/.exec(flags) ?? [];
  expect([readFileSync(file, "utf8"), statSync(file).mode & 0o777]).toEqual([content, 0o600]);
  atExit?.();
  expect(existsSync(file)).toBe(false);
});
