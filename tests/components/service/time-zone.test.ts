import { Job, Mesh } from "../../../components";
import { jobProblems } from "../../../components/service/service-job";
import { updateOf } from "../builder/next-update";

const image = "registry.example.com/app:1.0.0";
const report = { image, runs: "0 3 * * *", timeZone: "Europe/Berlin" };

test.each([
  ["stack file", { namespace: "shop", services: [{ name: "web", image }], jobs: [{ name: "report", ...report }] }],
  ["program", () => new Job("report", { mesh: new Mesh("shop"), ...report })],
])("a schedule in a %s has its time zone", async (_, source) => {
  const { resources } = await updateOf(source);
  expect(resources.find(({ props }) => props.kind === "CronJob")?.props.spec).toMatchObject({
    timeZone: "Europe/Berlin",
  });
});

test.each([
  ["Europe/Bonn", "@daily"],
  ["europe/berlin", "@daily"],
  ["+01:00", "@daily"],
  ["Europe/Berlin", undefined],
])("the time zone %s with the schedule %s is refused", (timeZone, schedule) => {
  expect(jobProblems({ jobName: "report", image, timeZone, schedule })).toMatchObject([{ path: "timeZone" }]);
});
