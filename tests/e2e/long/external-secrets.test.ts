import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { provideTools } from "../../harness/tools";
import { ProjectCopy, succeeded } from "../support";

// Pulumi, the policy pack, the API server with the published CRD, and Reloader are real. The operator and the pods are simulated.

jest.setTimeout(600_000);

const stack = "vaulted";
const project = new ProjectCopy();
let reloader: RunningProgram | undefined;

afterAll(async () => {
  await reloader?.stop();
  await project.remove();
});

function write(key: string, sections: object = {}): void {
  const secrets = [{ variable: "API_TOKEN", remoteRef: { key, property: "token", version: "AWSCURRENT" } }];
  const config = {
    "omega:secretStore": { name: "aws" },
    "omega:services": [{ name: "web", image: "registry.example.com/web:1.0.0", secrets }],
    "omega:jobs": [{ name: "migrate", like: "web", runs: "before-update" }],
    ...sections,
  };
  writeFileSync(join(project.root, `Pulumi.${stack}.yaml`), stringify({ config }));
}

interface Item {
  metadata: { name: string; uid: string };
  spec: { containers: { env: { name: string; valueFrom?: { secretKeyRef?: { name: string } } }[] }[] };
}

const items = async (...what: string[]) => (await project.json<{ items: Item[] }>("-n", stack, "get", ...what)).items;
const uids = async (...what: string[]) => (await items(...what)).map(({ metadata }) => metadata.uid).sort();
const ofWeb = ["pods", "-l", "app.kubernetes.io/name=web"];
const secretOfPods = async () =>
  (await items(...ofWeb))[0]?.spec.containers[0]?.env.find(({ name }) => name === "API_TOKEN")?.valueFrom?.secretKeyRef
    ?.name ?? "";
const secretsOfWeb = async () =>
  (await items("secrets")).map(({ metadata }) => metadata.name).filter((name) => name.startsWith("web.external-"));

test("an update makes the ExternalSecrets, and a rehearsal fills their Secrets", async () => {
  write("prod/psp");
  await succeeded(project.omega("up", { stack }));
  const { data } = await project.json<{ data: object }>("-n", stack, "get", "secret", await secretOfPods());
  expect(Object.keys(data)).toEqual(["API_TOKEN"]);
});

test("a new value restarts the service, not its job, and the next update changes nothing", async () => {
  const tools = await provideTools(["reloader"]);
  reloader = new RunningProgram({
    ...{ command: tools.reloader, args: [], folder: project.root, logFile: join(project.root, "reloader.log") },
    environment: { KUBECONFIG: join(project.rehearsal, "kubeconfig") },
  });
  const [pods, jobs, secret] = [await uids(...ofWeb), await uids("jobs"), await secretOfPods()];
  let version = 0;
  // Reloader misses a change from before its start.
  const restarted = async () => {
    const patch = JSON.stringify({ stringData: { API_TOKEN: `version ${version++}` } });
    await project.kubectl("-n", stack, "patch", "secret", secret, "-p", patch);
    return (await items("replicasets")).length > 1;
  };
  await waitFor("a rollout", restarted, 120);
  await waitFor("new pods", async () => (await uids(...ofWeb)).every((uid) => !pods.includes(uid)), 120);
  await reloader.stop();
  await project.kubectl("-n", stack, "rollout", "status", "deployment/web");
  const sets = await uids("replicasets");
  await succeeded(project.update({ stack }));
  expect([await uids("jobs"), await uids("replicasets")]).toEqual([jobs, sets]);
});

test("a key that never syncs fails the update, and the pods keep their Secret", async () => {
  const [pods, secret] = [await uids(...ofWeb), await secretOfPods()];
  const annotations = { "rehearsal.omega.dev/fail": "no such key", "pulumi.com/timeoutSeconds": "2" };
  write("prod/mistyped", { "omega:patches": [{ kind: "ExternalSecret", patch: { metadata: { annotations } } }] });
  const { code, output } = await project.update({ stack });
  expect([code, output]).toEqual([1, expect.stringContaining("didn't become ready in time")]);
  expect([await uids(...ofWeb), await secretsOfWeb()]).toEqual([pods, [secret]]);
});

test("another key gives the pods another Secret, and removes the old one", async () => {
  const before = await secretOfPods();
  write("prod/other");
  await succeeded(project.update({ stack }));
  await waitFor("the old Secret to go", async () => !(await secretsOfWeb()).includes(before), 60);
  await waitFor("the old pods to go", async () => (await secretOfPods()) !== before, 60);
  expect(await secretsOfWeb()).toEqual([await secretOfPods()]);
  expect(await items("externalsecrets")).toHaveLength(2);
});
