import { nextStep } from "../../../cli/images/promote";
import { localReference } from "../../../plan/images";

test("pulumi up is suggested only for images that a cluster can pull", () => {
  const pushed = { api: `ghcr.io/acme/api@sha256:${"0".repeat(64)}` };
  expect(nextStep("staging", pushed)).toBe("pulumi up --stack staging");
  const next = nextStep("staging", { ...pushed, web: localReference("web", "1".repeat(64)) });
  expect(next).toMatch(/^omega-platform rehearse up --no-build --stack staging\nOnly this machine has web\./);
});
