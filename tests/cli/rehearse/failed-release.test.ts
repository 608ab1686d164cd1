import { releaseAdvice, withOwnCommands, workloadNames } from "../../../cli/rehearse/failed-release";
import { detailsOf, headlineOf } from "../../../components/updates/explanations";
import { kindOf } from "../../../cli/shared/urn";
import { image, planOf } from "../../stacks/extended";

const job = {
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name: "migrate-0123456789", namespace: "dev" },
  spec: { template: { spec: { containers: [{ name: "migrate" }] } } },
};
const crashOf = (container: string): string =>
  detailsOf(job, [
    {
      kind: "Pod",
      metadata: { name: "web-1", namespace: "dev" },
      status: { containerStatuses: [{ name: container, lastState: { terminated: { reason: "Error", exitCode: 1 } } }] },
    },
  ]).join("\n");
const ofJob = [headlineOf(job, "BackoffLimitExceeded"), ...detailsOf(job, [])].join("\n");

test("hints at logs name commands that reach the rehearsal", () => {
  const told = (text: string) => withOwnCommands(text, "dev", ["web", "migrate"]);
  expect(told(crashOf("web"))).toMatch(/Read its log: npx omega-platform rehearse logs web --previous --stack dev$/);
  expect(told(ofJob)).toMatch(/Read its log: npx omega-platform rehearse logs migrate --stack dev$/);
  expect(told(crashOf("istio-proxy"))).toMatch(/Read its log: make kubectl STACK=dev .*logs web-1 -c istio-proxy/);
});

test("a failed service or job is followed by how to roll back, and other failures aren't", async () => {
  const services = ["web", "web-admin"].map((name) => ({ name, image }));
  const { resources } = await planOf({ services, jobs: [{ name: "migrate", like: "web", runs: "before-update" }] });
  const advice = (reason: string) =>
    releaseAdvice(`The update failed:\n  ${reason}`, "dev", workloadNames(resources), false);
  const { type = "", name } =
    resources.find((each) => each.type.endsWith(":Deployment") && each.name.includes("admin")) ?? {};
  expect(advice(`${kindOf(type)} ${name}: timed out`)).toEqual([
    "The release of web-admin failed, and the update isn't rolled back.",
    "  What runs now: npx omega-platform rehearse status --stack dev",
    expect.stringMatching(/git revert, and run npx omega-platform rehearse up --no-build --stack dev$/),
  ]);
  expect(advice(ofJob)[0]).toMatch(/^The release of migrate failed/);
  expect(advice("Namespace own-namespace: forbidden")).toEqual([]);
});
