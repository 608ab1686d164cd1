import { ServiceJob, type ServiceJobArgs } from "../../../components";
import { jobProblems } from "../../../components/service/service-job";
import { type Inputs, made } from "./made";

const args: ServiceJobArgs = { namespace: "shop", jobName: "migrate", image: "registry.example.com/api:1" };
const job = (change: Partial<ServiceJobArgs>) => made(() => void new ServiceJob("migrate", { ...args, ...change }));
const runOf = (resources: Record<string, Inputs>): Inputs => resources["Job/migrate-run"] ?? {};

test("another image or command is another Job, for one can't be changed", async () => {
  const nameOf = async (change: Partial<ServiceJobArgs>) => runOf(await job(change)).metadata.name;
  const first = await nameOf({});
  expect(first).toMatch(/^migrate-[0-9a-f]{16}$/);
  expect(await nameOf({})).toBe(first);
  expect(await nameOf({ image: "registry.example.com/api:2" })).not.toBe(first);
  expect(await nameOf({ command: ["./migrate"] })).not.toBe(first);
});

test("one that runs once stays what it is with another image, and a command that was wrong can be changed", async () => {
  const keyOf = async (change: Partial<ServiceJobArgs>) =>
    Object.keys(await job({ runsOnce: true, ...change })).find((key) => key.startsWith("Job/"));
  const first = await keyOf({});
  expect(first).toBeDefined();
  expect(await keyOf({ image: "registry.example.com/api:2" })).toBe(first);
  expect(await keyOf({ args: ["--again"] })).not.toBe(first);
});

test("its proxy ends with it, nothing calls it, and its pod may end", async () => {
  const resources = await job({});
  const { template } = runOf(resources).spec;
  expect(template.metadata.annotations["sidecar.istio.io/nativeSidecar"]).toBe("true");
  expect(template.spec.restartPolicy).toBe("Never");
  expect(template.spec.containers[0]).not.toHaveProperty("lifecycle");
  expect(Object.keys(resources).some((name) => name.startsWith("Service/"))).toBe(false);
});

test("one with a schedule is a CronJob, of which two never run at once", async () => {
  const resources = await job({ schedule: "0 3 * * *" });
  expect(resources["CronJob/migrate-schedule"]?.spec).toMatchObject({
    ...{ schedule: "0 3 * * *", timeZone: "Etc/UTC", concurrencyPolicy: "Forbid" },
  });
  expect(runOf(resources)).toEqual({});
});

test.each([
  ["*/15 * * * *", true],
  ["0 3 1,15 * MON-FRI", true],
  ["@daily", true],
  ["0 24 * * *", false],
  ["0 3 * *", false],
])("the schedule %s is one: %s", (schedule, isOne) => {
  expect(jobProblems({ ...args, jobName: "migrate", schedule }).length).toBe(isOne ? 0 : 1);
});
