import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildWarnings } from "../../plan/builds";

const folder = mkdtempSync(join(tmpdir(), "omega-builds-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("a plan warns of each folder and Dockerfile that a build would miss", () => {
  for (const name of ["web", "empty"]) mkdirSync(join(folder, name));
  writeFileSync(join(folder, "web/Dockerfile"), "FROM scratch\n");
  const told = (...names: string[]) =>
    buildWarnings(folder, { "omega:services": names.map((name) => ({ name, build: `./${name}` })) }).flatMap((text) =>
      text.split("\n"),
    );
  expect(told("web")).toEqual([]);
  expect(told("web", "wbe", "empty")).toEqual([
    "These images can't be built:",
    expect.stringContaining("services[1].build: wbe is no folder"),
    expect.stringContaining("services[2].build: there is no empty/Dockerfile"),
  ]);
});
