import { listedViolations } from "../../../../cli/rehearsal/pulumi/violations";

// In the form that the engine reports, with shorter texts.
const unprobed = (workload: string) => ({
  policy: "health-probes",
  message: `Every long-running workload has a health check.\nhealth-probes: ${workload} (kubernetes:apps/v1:Deployment) readinessProbe: is not set`,
});
const unprotected = {
  policy: "kept-data",
  message: "Stores are protected.\nkept-data: orders (aws:rds/instance:Instance) protect: is not set",
};

test("a policy's name and description stand once, above all its findings", () => {
  expect(listedViolations([unprobed("web"), unprotected, unprobed("rate-limiter")])).toEqual([
    "  health-probes: Every long-running workload has a health check.",
    "    web (kubernetes:apps/v1:Deployment) readinessProbe: is not set",
    "    rate-limiter (kubernetes:apps/v1:Deployment) readinessProbe: is not set",
    "  kept-data: Stores are protected.",
    "    orders (aws:rds/instance:Instance) protect: is not set",
  ]);
});
