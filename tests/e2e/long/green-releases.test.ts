import { stringify } from "yaml";
import { OwnPulumi } from "../week/own-pulumi";
import { Project } from "../week/project";

// Plain `pulumi up` with Pulumi's own provider and late watches, on real pods. The provider's watch cache has stale objects once a
// namespace's first Deployment has been awaited, so the updates take them one after the other.

jest.setTimeout(900_000);

const project = new Project();
const pulumi = new OwnPulumi(project);
const services = [
  { name: "fixed", replicas: 2 },
  { name: "scaled", replicas: { min: 2, max: 3 } },
  { name: "single", replicas: 1 },
];

async function release(version: string, crashing?: string) {
  const declared = services.map((service) => ({
    ...service,
    image: "ghcr.io/stefanprodan/podinfo:6.7.1",
    command: service.name === crashing ? ["./podinfo", `--broken-${version}`] : ["./podinfo"],
    port: 9898,
    health: { path: "/readyz" },
    resources: { cpu: "20m", memory: "64Mi" },
    configuration: { PODINFO_UI_MESSAGE: version },
    rolloutSeconds: service.name === crashing ? 30 : 300,
    pod: { labels: { release: version } },
  }));
  const config = { "omega:operators": { metricsServer: false }, "omega:services": declared };
  project.write("Pulumi.dev.yaml", stringify({ config }));
  await pulumi.select("dev");
  return pulumi.attempt("pulumi up --yes --skip-preview --parallel 1");
}

/** Release and readiness of each pod that isn't ending. */
async function pods(): Promise<string[]> {
  const fields = "{.metadata.deletionTimestamp}|{.metadata.labels.release} {.status.containerStatuses[0].ready}";
  const listed = await project.kubectl(
    "-n",
    "notes-dev",
    "get",
    "pods",
    "-o",
    `jsonpath={range .items[*]}${fields}{"\\n"}{end}`,
  );
  return listed.split("\n").flatMap((line) => (line.startsWith("|") ? line.slice(1) : []));
}

beforeAll(async () => {
  await project.prepare();
  await project.type(`node "$omega/bin/omega-platform.js" init service`);
  await project.install();
  expect(await release("first")).toMatchObject({ code: 0 });
  expect(pulumi.delayedWatches()).toBeGreaterThan(0);
});

afterAll(async () => {
  pulumi.stop();
  await project.remove();
});

// Each service crashes once. After a change of the provider or of the wait, look for rare races with ROUNDS=20.
const rounds = Number(process.env.ROUNDS ?? services.length);

describe.each(Array.from({ length: rounds }, (_, index) => index + 1))("round %i", (round) => {
  const crashing = services[round % services.length]?.name;

  test(`a release in which ${crashing} crashes fails, with its exit code and the command for its log`, async () => {
    const { code, output } = await release(`bad-${round}`, crashing);
    expect(code).not.toBe(0);
    expect(output).toContain(`The Deployment "${crashing}" didn't become ready`);
    expect(output).toContain("exit code 2");
    expect(output).toContain(`kubectl -n notes-dev logs ${crashing}-`);
  });

  test("a good release ends when only its pods are left, all ready", async () => {
    expect(await release(`good-${round}`)).toMatchObject({ code: 0 });
    expect(await pods()).toEqual(Array(5).fill(`good-${round} true`));
  });
});
