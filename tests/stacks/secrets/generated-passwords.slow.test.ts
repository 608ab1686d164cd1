import type { Plan } from "../../../cli/plan/plan";
import { credentialsAnnotation } from "../../../components/shared/secret-version";
import { limiterName } from "../../../components/gateway/rate-limiter-pod";
import { image, objectOf, objectsOf, planOf } from "../extended";
import { planned } from "../planned";

/** The versions in a Deployment's pods, without their random ends. */
function versionsOf(plan: Plan, service: string): string[] {
  const { annotations } = objectOf(plan, "Deployment", service).spec.template.metadata;
  const versions: string[] = annotations[credentialsAnnotation]?.split(",") ?? [];
  return versions.map((version) => version.replace(/-version-\w+$/, ""));
}

test("each service follows the passwords that it reads, and no job does", async () => {
  const plan = await planOf({
    database: { engine: "postgres" },
    cache: {},
    services: [
      { name: "web", image, database: {}, cache: {} },
      { name: "worker", image, database: {} },
      { name: "other", image },
    ],
    jobs: [{ name: "migrate", like: "web", runs: "before-update" }],
  });
  expect(versionsOf(plan, "web")).toEqual(["database-login-web", "cache-password"]);
  expect(versionsOf(plan, "worker")).toEqual(["database-login-worker"]);
  expect(versionsOf(plan, "other")).toEqual([]);
  expect(JSON.stringify(objectsOf(plan, "Job"))).not.toContain(credentialsAnnotation);
  expect(objectOf(plan, "Dragonfly", "cache").spec).not.toHaveProperty("podMetadata");
});

test("so do the clients of Vitess, a dedicated client of Kafka, and the rate limiter", async () => {
  const plan = await planned("dev");
  expect(versionsOf(plan, "payment")).toEqual([
    expect.stringMatching(/database-password-payment$/),
    expect.stringMatching(/payment-password$/),
  ]);
  expect(versionsOf(plan, limiterName)).toEqual(["counters-password"]);
});
