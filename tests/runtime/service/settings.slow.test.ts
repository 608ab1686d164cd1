import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ServiceSettings, serviceSettings, tenantsReader } from "../../../runtime/service/settings";
import { planned } from "../../stacks/planned";
import { settingsOf } from "./fixture";

interface Deployment {
  spec: { template: { spec: { containers: { env: { name: string; value?: string }[] }[] } } };
}

/** What the library reads in the container that the stack describes. */
async function emitted(): Promise<Map<string, ServiceSettings>> {
  const { resources } = await planned("dev");
  const deployments = resources.filter(
    ({ name, type }) => type.endsWith(":Deployment") && name.endsWith("-deployment"),
  );
  return new Map(
    deployments.flatMap(({ props }) => {
      const { env = [] } = (props as unknown as Deployment).spec.template.spec.containers[0] ?? {};
      // Secrets are Kubernetes'.
      const environment = Object.fromEntries(env.map(({ name, value = "secret" }) => [name, value]));
      if (environment.OMEGA_SERVICE === undefined) return [];
      const settings = serviceSettings(environment);
      return [[settings.name, settings] as const];
    }),
  );
}

test("the stack says each limit, dependency, store and entity to its services", async () => {
  const services = await emitted();
  expect([...services.keys()].sort()).toEqual([
    ...["account", "cart", "catalog", "inventory", "order", "payment", "shipping"],
  ]);
  expect(services.get("order")).toMatchObject({
    ...{
      version: "2.1.0",
      port: 8080,
      bulkhead: "standard",
      drainSeconds: 30,
      metricsPath: "/metrics",
      hasEvents: true,
    },
    health: { startupPath: "/health/startup", intervalSeconds: 5 },
    // As long as the gateway's route waits.
    accepts: { standard: { inFlight: 80, queued: 80, timeoutMilliseconds: 10_000 } },
    calls: [
      {
        ...{ service: "cart", bulkhead: "critical", inFlight: 20, queued: 100 },
        ...{
          timeoutMilliseconds: 2_000,
          deadlineMilliseconds: 2_000,
          urls: ["http://cart.shop.svc.cluster.local:8080"],
        },
        breaker: { consecutiveFailures: 5, ejectionSeconds: 30 },
      },
    ],
    database: { DATABASE_DIALECT: "mysql", DATABASE_NAME: "shop", DATABASE_TENANT_ISOLATION: "shared-database" },
    tenantsFile: "/etc/omega/service/tenants.json",
  });
  // Its callers bring their classes.
  expect(services.get("catalog")).toMatchObject({
    accepts: { standard: { inFlight: 80 }, background: { inFlight: 40, queued: 1000, timeoutMilliseconds: 60_000 } },
    ...{ entities: { product: "products" }, cache: { CACHE_TTL_SECONDS: 3600 } },
  });
  // Its rows are no tenant's.
  expect(services.get("payment")).toMatchObject({ tenantsFile: undefined });
});

test("all that is wrong is reported at once", () => {
  const OMEGA_SERVICE = JSON.stringify(settingsOf({ drainSeconds: -1, bulkhead: undefined }));
  const read = () => serviceSettings({ OMEGA_SERVICE, CACHE_HOST: "cache", CACHE_TLS: "perhaps" });
  expect(read).toThrow(/bulkhead[^]*drainSeconds|drainSeconds[^]*bulkhead/);
  expect(read).toThrow("CACHE_TLS");
  expect(() => serviceSettings({})).toThrow("The stack sets OMEGA_SERVICE in each service's Deployment.");
  expect(() => serviceSettings({ OMEGA_SERVICE: "{" })).toThrow("is no JSON");
});

test("a new tenant is known without a restart", () => {
  const folder = mkdtempSync(join(tmpdir(), "omega-tenants-"));
  const file = join(folder, "tenants.json");
  jest.useFakeTimers();
  try {
    const tenants = tenantsReader(file);
    writeFileSync(file, '["acme"]');
    expect(tenants()).toEqual(["acme"]);
    writeFileSync(file, '["acme","globex"]');
    jest.advanceTimersByTime(1_000);
    expect(tenants()).toEqual(["acme", "globex"]);
  } finally {
    jest.useRealTimers();
    rmSync(folder, { recursive: true });
  }
});
