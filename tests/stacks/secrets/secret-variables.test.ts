import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { manifestsOf } from "../../../cli/plan/manifests";
import { type Plan, planProgram } from "../../../cli/plan/plan";
import { readStackFile } from "../../../cli/plan/stack-file";
import { platform } from "../../../stacks";

jest.setTimeout(60_000);

const folder = mkdtempSync(join(tmpdir(), "omega-secrets-"));
afterAll(() => rmSync(folder, { recursive: true }));
const warnings = jest.spyOn(console, "warn").mockImplementation(() => undefined);

// What Pulumi 3.250 writes for `config set --secret --path`, and leaves after `config rm`.
const written = `
  omega:secrets:
    web:
      PIN:
        secure: v1:aG3Ss+4qTxGxzKCl:XU0CfRITX/S9GXyB6FDv8PqxMbI=
    worker:
      app.debug:
        secure: v1:dBAxfnG3Zpw50WWj:40eVCHX/8pt2xqGJvT7qD3LAvQI=
    gone: {}
`;
// What it decrypts that to.
const decrypted = (pin: string) => `{"gone":{},"web":{"PIN":"${pin}"},"worker":{"app.debug":"true"}}`;
const secure = { secure: "v1:aG3Ss+4qTxGxzKCl:XU0CfRITX/S9GXyB6FDv8PqxMbI=" };

const image = "registry.acme.test/shop/web:1.0.0";
const fromPsp = (key: string) => [{ variable: "PSP", secretName: "psp", key }];
const application = (web: object = {}, other: object = {}) => ({
  "omega:scope": "services",
  "omega:services": [
    { name: "web", image, ...web },
    { name: "worker", like: "web", port: "none" },
    { name: "other", image, ...other },
  ],
  "omega:jobs": [{ name: "migrate", like: "web", runs: "before-update" }],
});

function write(stack: string, config: object, further = ""): void {
  writeFileSync(join(folder, `Pulumi.${stack}.yaml`), stringify({ config }) + further);
}

/** @param given what the engine passes in place of encrypted values */
function plan(stack: string, given: object = {}, isPreview = true): Promise<Plan> {
  warnings.mockClear();
  const { config, secrets } = readStackFile(folder, stack);
  const program = async () => ({ ...(await platform(folder)) });
  return planProgram(program, stack, { config: { ...config, ...given }, secrets }, isPreview, undefined, false);
}

const named = ({ resources }: Plan, name: string) => resources.find((each) => each.name === name);
const changed = (one: Plan, other: Plan) =>
  one.resources
    .filter(({ name, props, isComponent }) => !isComponent && stringify(props) !== stringify(named(other, name)?.props))
    .map(({ name }) => name)
    .sort();
const warned = () => warnings.mock.calls.flat().join("\n");

test("a value is in the Secrets of its service and of what is like it, and nothing else depends on it", async () => {
  write("dev", application({ configuration: { URL: "https://acme.test/$(PIN)" } }), written);
  const before = await plan("dev", { "omega:secrets": decrypted("0123") });
  expect(warned()).toBe("");
  expect(
    ["web", "worker", "migrate", "other"].map((name) => named(before, `${name}-secrets`)?.props.stringData),
  ).toEqual([{ PIN: "0123" }, { PIN: "0123", "app.debug": "true" }, { PIN: "0123" }, undefined]);
  const version = named(before, "web-secrets-version");
  expect(version).toMatchObject({ props: { immutable: true }, secretProperties: ["stringData"] });
  expect(version?.props.metadata).not.toHaveProperty("name");
  expect(named(before, "web-deployment")?.props).toMatchObject({
    spec: {
      template: {
        metadata: { annotations: { "omega-platform/secrets": expect.stringMatching(/^web-secrets-version-/) } },
        spec: {
          containers: [
            {
              envFrom: [{ secretRef: { name: "web.secrets" } }],
              env: expect.arrayContaining([{ name: "URL", value: "https://acme.test/$(PIN)" }]),
            },
          ],
        },
      },
    },
  });
  expect([...manifestsOf(before.resources).files.keys()]).toContain("2_dev_web.deployment.apps.yaml");
  // Without an engine no name is drawn anew. So whatever else changed would be computed from the value.
  expect(changed(before, await plan("dev", { "omega:secrets": decrypted("4567") }))).toEqual(
    ["migrate", "web", "worker"].flatMap((name) => [`${name}-secrets`, `${name}-secrets-version`]),
  );
});

test("a job that sets a variable itself doesn't get its service's secret", async () => {
  const jobs = [{ name: "migrate", like: "web", runs: "once", configuration: { PIN: "" } }];
  write("dev", { ...application(), "omega:jobs": jobs }, written);
  const planned = await plan("dev");
  expect(named(planned, "migrate-secrets")).toBeUndefined();
  expect(warned()).toBe("");
});

test("a value of serviceSecrets restarts only those that name its key", async () => {
  write("dev", application({ secrets: fromPsp("a") }, { files: [{ path: "/key", secretName: "psp", key: "b" }] }));
  const given = (b: string) => ({ "omega:serviceSecrets": { psp: { a: "1", b } } });
  expect(changed(await plan("dev", given("1")), await plan("dev", given("2")))).toEqual([
    "other-secrets-version",
    "psp-secret",
  ]);
});

test("all mistakes are told at once, without a value", async () => {
  const secrets = {
    wbe: { A: secure },
    web: { PLAIN: "hidden", PSP: secure, "1st": secure, app: { debug: secure } },
    worker: secure,
  };
  write("dev", { ...application({ secrets: fromPsp("a") }), "omega:secrets": secrets });
  const refused = String(await plan("dev").catch((error: unknown) => error));
  for (const line of [
    "secrets.wbe: no service or job has this name: did you mean web?",
    "secrets.web.PLAIN: isn't encrypted. Set it again with: pulumi config set --secret --stack dev --path omega:secrets.web.PLAIN",
    "secrets.web.PSP: is also in the secrets of web",
    "secrets.web.1st: must be the name of an environment variable",
    "secrets.web.app: must be a text",
    "secrets.worker: must have a value for each variable",
    "has 6 errors",
  ]) {
    expect(refused).toContain(line);
  }
  expect(refused).not.toContain("hidden");
});

describe("an heir", () => {
  test("must set each variable of its ancestors, as a secret or in its configuration", async () => {
    write("prod", application(), written);
    write("staging", { "omega:inherits": "prod" });
    const heir = { "omega:inherits": "staging", "omega:namespace": "qa" };
    write("qa", heir);
    await expect(plan("qa")).rejects.toThrow(
      /2 errors:\n {2}secrets.web.PIN: is missing: Pulumi.prod.yaml sets it.*\n.* --path 'omega:secrets.worker\["app.debug"\]'$/,
    );
    const patches = { worker: { configuration: { "app.debug": "false" } } };
    write("qa", { ...heir, "omega:secrets": { web: { PIN: secure } }, "omega:servicePatches": patches });
    expect(named(await plan("qa"), "worker-secrets")?.props.stringData).toEqual({ PIN: "rehearsed" });
  });

  test("looks in its preview for a Secret that only its parent fills, unless another tool creates it", async () => {
    const reads = ({ unchecked }: Plan) => unchecked.filter(({ kind }) => kind === "existing").map(({ name }) => name);
    write("prod", { ...application({ secrets: fromPsp("a") }), "omega:serviceSecrets": { psp: { a: secure } } });
    write("staging", { "omega:inherits": "prod" });
    expect(reads(await plan("staging"))).toEqual(["serviceSecrets.psp"]);
    expect(warned()).toContain("serviceSecrets.psp: has no value for a, so the preview fails unless the Secret exists");
    expect(reads(await plan("staging", {}, false))).toEqual([]);
    expect(reads(await plan("staging", { "omega:serviceSecrets": { psp: {} } }))).toEqual([]);
    expect(warned()).toBe("");
  });
});

test("a Secret without values, and a variable that a secret hides, get a warning", async () => {
  write("dev", application({ configuration: { PIN: "0" } }, { secrets: fromPsp("a") }), written);
  await plan("dev");
  expect(warned()).toContain("serviceSecrets.psp: has no value for a, so pods wait until the Secret exists");
  expect(warned()).toContain("services[0].configuration.PIN: is ignored, because omega:secrets sets this variable");
});
