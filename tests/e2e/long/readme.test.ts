// The README's own blocks, in a clone of the last commit. Pods are simulated, and Docker and Pulumi's providers are stand-ins. The real
// language host on PATH is too old for the components, so plain `pulumi` gets the rehearsal's host, unless LANGUAGE_HOST is set.
// The blocks run without root, with Node 24, npm 12 and its registry. The downloads of tools have a stand-in.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Newcomer } from "./readme/newcomer";

jest.setTimeout(1_800_000);

const user = new Newcomer();
const notes = user.path("notes");
const books = user.path("books");
beforeAll(() => user.prepare());
afterAll(() => user.remove());

const read = (file: string): string => readFileSync(join(user.clone, file), "utf8");

/** All blocks of a language between a heading of the README and the next heading. */
function blocksOf(heading: string, language = "sh"): string {
  const sections = read("README.md").split(/^#+ (?=[A-Z])/m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const blocks = [...section.matchAll(/^```(\w+)\n([^]*?)^```/gm)].filter(([, own]) => own === language);
  if (blocks.length === 0) throw new Error(`The README has no ${language} block under "${heading}".`);
  return blocks.map(([, , text]) => text).join("");
}

describe("a new clone", () => {
  test("deploys hello, and leaves the clone clean", async () => {
    expect(await user.type("id -u; node --version; npm --version")).toMatch(/^[1-9]\d*\nv24\..*\n12\./);
    const printed = await user.type(blocksOf("Omega Platform"));
    expect(printed).toContain("nodes: simulated, because only root");
    expect(await user.type("make kubectl STACK=hello")).toMatch(/podinfo-\S+ +1\/1 +Running/);
    expect(await user.type("git status --short")).toBe("");
    expect(user.proxied).toEqual([]);
  });

  test("passes make test, even without .git", async () => {
    await user.type("mv .git ~/git");
    const printed = await user.type(blocksOf("Tests")).finally(() => user.type("mv ~/git .git"));
    expect(printed).toMatch(/^\d+ passed, 0 failed/m);
  });
});

describe("before any package is built", () => {
  beforeAll(() => user.logIn());

  test("jest runs one file", async () => {
    expect(await user.type("npx jest tests/components/updates.test.ts")).toContain("Test Suites: 1 passed, 1 total");
  });

  test("plain pulumi previews hello, also with the policy pack", async () => {
    expect(["policies/bin", "dist/components"].filter((path) => existsSync(join(user.clone, path)))).toEqual([]);
    expect(await user.type("pulumi preview --stack hello")).toMatch(/\d+ unchanged/);
    expect(await user.type("pulumi preview --stack hello --policy-pack policies")).toContain("omega-policies@v");
  });
});

describe("the three uses", () => {
  beforeAll(() => user.typeAndKeep(blocksOf("Three uses")));

  // This preview comes first, because cert-manager has an owner once the environment is provisioned.
  describe("in a Pulumi project", () => {
    beforeAll(async () => {
      await user.type('mkdir ~/books && cp "$omega/templates/service/tsconfig.json" ~/books');
      writeFileSync(join(books, "Pulumi.yaml"), "name: books\nruntime: nodejs\n");
      await user.type(
        "npm install --prefix . @pulumi/pulumi typescript@5 @types/node@24 && pulumi stack init dev",
        books,
      );
    });

    test("import the components", async () => {
      await user.type(blocksOf("Import the components"), books);
      writeFileSync(join(books, "index.ts"), blocksOf("Omega Platform", "ts"));
      expect(await user.type("pulumi preview", books)).toMatch(/ApiGateway +gateway[^]*\d+ to create/);
    });

    test("the repository's URL plans in place of the archive", async () => {
      const [line = ""] = /npm install [^`]*git\+<URL>[^`]*/.exec(read("docs/guides/getting-started.md")) ?? [];
      const commit = (await user.type("git rev-parse HEAD && git clone --quiet --bare . ~/omega.git")).trim();
      await user.type("npm uninstall omega-platform", books);
      await user.type(
        line.replace("<URL>", pathToFileURL(user.path("omega.git")).href).replace("<commit>", commit),
        books,
      );
      expect(await user.type("npx --no omega-platform plan", books)).toMatch(/gateway[^]*, 0 policy violations/);
    });
  });

  test("provision an environment", async () => {
    await user.type("mkdir ~/notes");
    // The standard input answers the question for a token.
    await user.type(`exec <<< a-token\n${blocksOf("Provision an environment")}`, notes);
    const deployments = await user.type("kubectl get deployments --namespace notes-dev --output wide");
    expect(deployments).toMatch(/^web +(\d)\/\1 .* ghcr\.io\/acme\/notes/m);

    await user.type(`cat > Pulumi.short.yaml <<'END'\n${blocksOf("Provision an environment", "yaml")}END`, notes);
    expect(await user.type("npx omega-platform plan --stack short", notes)).toMatch(/podinfo[^]*, 0 policy violations/);
  });

  test("check any stack", async () => {
    // Without charts, which the pack would download.
    await user.type("pulumi stack init short", notes);
    const printed = await user.type(blocksOf("Check any stack in CI"), notes);
    expect(printed).toMatch(/omega-policies@v[^]*podinfo/);
  });
});

test("a policy that crashes shows its own error, although the pack has been built", async () => {
  await user.type(`echo 'throw new Error("a broken policy");' >> policies/crossguard.ts`);
  for (const line of ["make preview STACK=hello", "pulumi preview --stack hello --policy-pack policies"]) {
    const { code, output } = await user.attempt(line);
    expect([code === 0, output]).toEqual([false, expect.stringContaining("Error: a broken policy")]);
  }
});
