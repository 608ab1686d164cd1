import { awaitedSecrets } from "../../../cli/plan/awaited-secrets";
import { evaluate } from "../../policies/evaluate";
import { objectsOf } from "../extended";
import { project } from "../project";

jest.setTimeout(60_000);

const token = { variable: "API_TOKEN", remoteRef: { key: "prod/psp", property: "token" } };
const web = { name: "web", image: "web:1", secrets: [token] };
const jobs = [{ name: "migrate", like: "web", runs: "before-update" }];
const stack = (sections: object = {}, preview: object = {}) =>
  project({
    dev: { networkPolicy: { enabled: true }, secretStore: { name: "aws" }, services: [web], jobs, ...sections },
    preview: { inherits: "dev", preview: true, ...preview },
  });
const reload = "secret.reloader.stakater.com/reload";

test("a variable comes from an ExternalSecret, and only a service restarts for it", async () => {
  const plan = await stack().plan("dev");
  const [ofWeb, ofJob] = objectsOf(plan, "ExternalSecret");
  expect(ofWeb).toMatchObject({
    metadata: { name: expect.stringMatching(/^web\.external-/), namespace: "dev" },
    spec: {
      secretStoreRef: { name: "aws", kind: "ClusterSecretStore" },
      data: [{ secretKey: "API_TOKEN", remoteRef: token.remoteRef }],
    },
  });
  for (const [kind, { metadata }, annotation] of [
    ["Deployment", ofWeb, ofWeb.metadata.name],
    ["Job", ofJob, undefined],
  ]) {
    const { template } = objectsOf(plan, kind)[0].spec;
    expect(template.metadata.annotations?.[reload]).toBe(annotation);
    expect(template.spec.containers[0].env).toContainEqual({
      name: "API_TOKEN",
      valueFrom: { secretKeyRef: { name: metadata.name, key: "API_TOKEN" } },
    });
  }
  expect([awaitedSecrets(plan.resources), plan.warnings]).toEqual([[], ""]);
  expect(evaluate(plan.resources)).toEqual([]);
});

test("another key or store makes another ExternalSecret, and another interval doesn't", async () => {
  const nameOf = async (sections: object) =>
    objectsOf(await stack(sections).plan("dev"), "ExternalSecret")[0].metadata.name;
  const first = await nameOf({});
  expect(await nameOf({ secretStore: { name: "aws", refreshInterval: "1m" } })).toBe(first);
  expect(await nameOf({ secretStore: { name: "vault" } })).not.toBe(first);
  expect(await nameOf({ services: [{ ...web, secrets: [{ ...token, remoteRef: { key: "new" } }] }] })).not.toBe(first);
});

test("Reloader keeps watching the Secrets that the user named", async () => {
  const services = [{ ...web, pod: { annotations: { [reload]: "other" } } }];
  const plan = await stack({ services }).plan("dev");
  expect(objectsOf(plan, "Deployment")[0].spec.template.metadata.annotations[reload]).toMatch(
    /^web\.external-\w+,other$/,
  );
});

test("a preview doesn't read its parent's store", async () => {
  await expect(stack().plan("pr-1")).rejects.toThrow(/remoteRef: needs omega:secretStore in the file that has preview/);
  const plan = await stack({}, { secretStore: { name: "sandbox" } }).plan("pr-1");
  expect(objectsOf(plan, "ExternalSecret").map(({ spec }) => spec.secretStoreRef.name)).toEqual(["sandbox", "sandbox"]);
});

test("in its parent's store a preview needs keys of its own", async () => {
  const secretStore = { name: "aws" };
  await expect(stack({}, { secretStore }).plan("pr-1")).rejects.toThrow("secrets: has its parent's keys");
  const servicePatches = { web: { secrets: [{ ...token, remoteRef: { key: "preview/psp" } }] } };
  const plan = await stack({}, { secretStore, servicePatches }).plan("pr-1");
  expect(objectsOf(plan, "ExternalSecret").map(({ spec }) => spec.data[0].remoteRef.key)).toEqual([
    "preview/psp",
    "preview/psp",
  ]);
});

test("a plain variable that a secret hides is reported", async () => {
  const services = [web, { name: "plain", like: "web", configuration: { API_TOKEN: "none" } }];
  expect((await stack({ services }).plan("dev")).warnings).toContain(
    "API_TOKEN: is ignored, because secrets has this variable",
  );
});

test.each([
  [{ secretStore: undefined }, "secrets[0].remoteRef: needs a store of External Secrets"],
  [{ services: [{ ...web, secrets: [{ ...token, secretName: "psp" }] }] }, "secrets[0]: needs either remoteRef, or"],
  [{ services: [{ ...web, secrets: [{ variable: "A", secretName: "psp" }] }] }, "secrets[0]: needs either remoteRef"],
  [{ services: [{ ...web, secrets: [token, token] }] }, "services[0].secrets: the variable API_TOKEN is set twice"],
  [{ services: [{ ...web, secrets: [{ ...token, remoteRef: { key: "" } }] }] }, "remoteRef.key: must not be empty"],
  [{ secretStore: { name: "aws", refreshInterval: "1d" } }, "refreshInterval: must be a duration"],
])("%j is refused", async (sections, message) => {
  await expect(stack(sections).plan("dev")).rejects.toThrow(message);
});
