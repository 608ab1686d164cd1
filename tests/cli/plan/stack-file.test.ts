import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readStackFile } from "../../../cli/plan/stack-file";

const folder = mkdtempSync(join(tmpdir(), "omega-stack-file-"));
afterAll(() => rmSync(folder, { recursive: true }));

function read(text: string): unknown {
  writeFileSync(join(folder, "Pulumi.small.yaml"), text);
  return readStackFile(folder, "small").config;
}

test("keys that nothing would read are errors, all at once", () => {
  const text = "omega:services: []\nconfig:\n  services: []\n  omega:scope: services\n";
  expect(() => read(text)).toThrow(
    "Pulumi.small.yaml has keys that nothing reads:\n" + '  omega:services: must stand under "config:"',
  );
});

test("Pulumi's own keys beside the configuration are left alone", () => {
  expect(read("encryptionsalt: v1:abc=\nconfig:\n  aws:region: eu-west-1\n")).toEqual({ "aws:region": "eu-west-1" });
});

test("a project without stack files is told to create one", () => {
  const empty = mkdtempSync(join(folder, "empty-"));
  expect(() => readStackFile(empty, "dev")).toThrow(`create ${join(empty, "Pulumi.dev.yaml")}`);
});
