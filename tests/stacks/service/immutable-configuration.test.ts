import fc from "fast-check";
import { manifestsOf } from "../../../cli/plan/manifests";
import type { Plan } from "../../../cli/plan/plan";
import { secretNumber } from "../../../components/service/generations/copy-names";
import { evaluate } from "../../policies/evaluate";
import { image, objectOf, objectsOf, planOf } from "../extended";

// What updates keep and delete is in tests/e2e/long/rollbacks.test.ts.

const planWith = (further: object, patches: object[] = []): Promise<Plan> =>
  planOf({
    services: [
      {
        name: "web",
        image,
        immutableConfiguration: true,
        configuration: { MODE: "first" },
        files: [{ path: "/etc/web.conf", text: "first" }],
        secrets: [{ variable: "KEY", secretName: "psp", key: "key" }],
        ...further,
      },
    ],
    jobs: [{ name: "migrate", like: "web", runs: "before-update" }],
    secrets: { web: { TOKEN: "a" } },
    serviceSecrets: { psp: { key: "b" } },
    patches,
  });
const podOf = (plan: Plan) => objectOf(plan, "Deployment", "web").spec.template.spec;
const configMapOf = (plan: Plan) => objectOf(plan, "ConfigMap", podOf(plan).containers[0].envFrom[0].configMapRef.name);

let plan: Plan;
beforeAll(async () => {
  plan = await planWith({});
});

test("a service's pods read copies, and the originals stay", async () => {
  expect(
    JSON.stringify(podOf(plan))
      .match(/(?<="name":")web\.[^"]+/g)
      ?.sort(),
  ).toEqual([
    expect.stringMatching(/^web\.configuration-\w{16}$/),
    expect.stringMatching(/^web\.files-\w{16}$/),
    "web.secret.psp-1",
    "web.secrets-1",
  ]);
  expect(configMapOf(plan)).toMatchObject({ immutable: true, data: { MODE: "first" } });
  expect(plan.resources.find(({ name }) => name === "web-deployment")?.secretProperties).toEqual([]);
  const mutable = await planWith({ immutableConfiguration: false });
  expect(objectsOf(plan, "ConfigMap")).toEqual(expect.arrayContaining(objectsOf(mutable, "ConfigMap")));
  expect(objectsOf(plan, "Job")).toEqual(objectsOf(mutable, "Job"));
  const messages = ({ resources }: Plan) =>
    evaluate(resources)
      .map(({ message }) => message)
      .sort();
  expect(messages(plan)).toEqual(messages(mutable));
});

test("other content gets another name, also by a patch, and another image doesn't", async () => {
  const { name } = configMapOf(plan).metadata;
  const patched = configMapOf(
    await planWith({}, [{ kind: "ConfigMap", name: "web", patch: { data: { MODE: "second" } } }]),
  );
  expect(patched.data).toEqual({ MODE: "second" });
  expect(patched.metadata.name).not.toBe(name);
  expect(configMapOf(await planWith({ image: "web:2.0.0" })).metadata.name).toBe(name);
});

test("manifests name the Secrets that users create, and Argo CD prunes a copy last", () => {
  const { files, leftOut } = manifestsOf(plan.resources);
  const deployment = files.get("2_own_web.deployment.apps.yaml");
  expect(deployment).toContain("name: web.secrets\n");
  expect(deployment).toContain("name: psp\n");
  expect(leftOut.map((line) => line.split(":")[0])).toEqual([
    "Secret own/migrate.secrets",
    "Secret own/psp",
    "Secret own/web.secrets",
  ]);
  expect(files.get(`2_own_${configMapOf(plan).metadata.name}.configmap.yaml`)).toContain("PruneLast=true");
});

test("a Secret's copies are numbered in the order in which their values first appear", () => {
  fc.assert(
    fc.property(fc.array(fc.constantFrom("", "a", "b", "ü")), (values) => {
      const stored: Parameters<typeof secretNumber>[2] = [];
      for (const key of values) {
        const number = secretNumber({ stringData: { key } }, "web-secrets-", stored);
        expect(number).toBe([...new Set(values)].indexOf(key) + 1);
        stored.push({
          kind: "Secret",
          resourceName: `web-secrets-${number}`,
          data: { key: Buffer.from(key).toString("base64") },
        });
      }
    }),
  );
});
