import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { pack } from "./packed";
import { run, succeeded } from "./support";

jest.setTimeout(900_000);

const folder = mkdtempSync(join(tmpdir(), "omega-packages-"));
const modules = join(folder, "node_modules");
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** What `node -e` prints in the empty folder. */
async function evaluate(code: string): Promise<string> {
  return (await run(process.execPath, ["-e", code], { cwd: folder })).output.trim();
}

/** Puts the archive's content where npm would install it. */
async function unpack(packed: string, name: string): Promise<void> {
  const [archive = ""] = readdirSync(packed).filter((file) => file.endsWith(".tgz"));
  mkdirSync(join(modules, name), { recursive: true });
  const argv = ["-xzf", archive, "-C", join(modules, name), "--strip-components=1"];
  await succeeded(run("tar", argv, { cwd: packed }));
}

/** Gives an unpacked package the dependencies that it declares. */
function linkDependenciesOf(name: string): void {
  const { dependencies } = JSON.parse(readFileSync(join(modules, name, "package.json"), "utf8"));
  for (const dependency of Object.keys(dependencies)) {
    mkdirSync(dirname(join(modules, dependency)), { recursive: true });
    symlinkSync(join(projectRoot, "node_modules", dependency), join(modules, dependency));
  }
}

test("the package has no sources, and names the SDKs that are missing", async () => {
  await unpack(dirname(await pack(folder)), "omega-platform");
  const files = readdirSync(join(modules, "omega-platform"), { recursive: true, encoding: "utf8" });
  const unwanted = /^(tests|scripts|examples)\b|\.map$|^(?!templates).*(?<!\.d)\.ts$/;
  expect(files.filter((file) => unwanted.test(file))).toEqual([]);
  const load = 'try { require("omega-platform/edge"); } catch (error) { console.log(error.stack); }';
  expect(await evaluate(load)).toBe("omega-platform/edge needs @pulumi/pulumi: npm install @pulumi/pulumi");
});

test("the policy pack's archive has what it runs", async () => {
  const packed = join(folder, "policies");
  mkdirSync(packed);
  const argv = ["pack", "--workspace", "policies", "--silent", "--pack-destination", packed];
  await succeeded(run("npm", argv, { cwd: projectRoot }));
  await unpack(packed, "omega-policies");
  linkDependenciesOf("omega-policies");
  expect(await evaluate('console.log(require("omega-policies/rules").policies.length > 50)')).toBe("true");
});

test("the library for services is a package of its own, in both kinds of modules", async () => {
  const packed = join(folder, "runtime");
  mkdirSync(packed);
  const argv = ["pack", "--workspace", "runtime", "--silent", "--pack-destination", packed];
  await succeeded(run("npm", argv, { cwd: projectRoot }));
  await unpack(packed, "omega-platform-runtime");
  linkDependenciesOf("omega-platform-runtime");
  // The second one is where it was before.
  for (const name of ["omega-platform-runtime", "omega-platform/runtime"]) {
    const print = "console.log(typeof createService, typeof EventOutbox)";
    const required = `const { createService } = require("${name}"); const { EventOutbox } = require("${name}/events");`;
    expect(await evaluate(`${required} ${print}`)).toBe("function function");
    const imported = `import { createService } from "${name}"; import { EventOutbox } from "${name}/events";`;
    writeFileSync(join(folder, "service.mjs"), `${imported} ${print}`);
    const { output } = await run(process.execPath, ["service.mjs"], { cwd: folder });
    expect(output.trim()).toBe("function function");
  }
});
