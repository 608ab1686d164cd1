import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { ProjectCopy, succeeded } from "./support";

jest.setTimeout(900_000);

interface Quota {
  metadata: { name: string };
  status: { hard: Record<string, string>; used: Record<string, string> };
}

interface Job {
  metadata: { name: string };
  status: { succeeded?: number };
}

type Tenant = Record<string, unknown> & { id: string };

const stack = "saas-dev";
const exportTo = {
  ...{ bucket: "workplace-exports", region: "eu-west-1" },
  credentials: { name: "export-credentials", key: "credentials" },
};

describe("the SaaS stack", () => {
  const project = new ProjectCopy();
  afterAll(() => project.remove());

  const path = join(project.root, `Pulumi.${stack}.yaml`);
  const file = parse(readFileSync(path, "utf8")) as { config: Record<string, unknown> };
  /** Writes the stack file with the tenant changed, or left out. */
  const change = (id: string, entry: object | undefined) => {
    const tenants = (file.config["omega:tenants"] as Tenant[]).flatMap((tenant) =>
      tenant.id !== id ? [tenant] : entry === undefined ? [] : [{ ...tenant, ...entry }],
    );
    writeFileSync(path, stringify({ config: { ...file.config, "omega:tenants": tenants } }));
  };
  const update = () => succeeded(project.update({ stack }));
  const jobs = async () => {
    const { items } = await project.json<{ items: Job[] }>("-n", "database", "get", "jobs");
    return items.filter(({ metadata }) => metadata.name.startsWith("offboarding-"));
  };

  test("comes up, and its quota counts the pods of its pool alone", async () => {
    await update();
    // Two replicas of 250 m and 256 MiB; no proxies are injected here. The autoscaler adds the second one after the update.
    const counted = ["--for=jsonpath={.status.used.requests\\.cpu}=500m", "--timeout=300s"];
    await project.kubectl("-n", "workplace", "wait", "resourcequota/tier-enterprise", ...counted);
    const { items } = await project.json<{ items: Quota[] }>("-n", "workplace", "get", "resourcequotas");
    expect(items.map(({ metadata }) => metadata.name)).toEqual(["tier-enterprise"]);
    expect(items[0]?.status.used).toEqual({ "requests.cpu": "500m", "requests.memory": "512Mi" });
    expect(items[0]?.status.hard).toEqual({ "requests.cpu": "100", "requests.memory": "250Gi" });
  });

  test("loses no tenant by a line that is gone", async () => {
    change("stark", undefined);
    const { code, output } = await project.omega("up", { stack });
    expect(output).toContain('tenants: lack "stark", which still has data');
    expect(output).not.toContain("Update, with the policy pack");
    expect(code).toBe(1);
  });

  test("lets a tenant go in four updates: suspended, exported, deleted, forgotten", async () => {
    change("stark", { suspended: true });
    // A second update changes nothing else.
    const changed = (await update()).match(/^ {2}(create|update|replace|delete) .*/gm) ?? [];
    const isAtEdge = (line: string) => line.startsWith("  update WorkersKv tenants-part-");
    expect(changed.filter((line) => !isAtEdge(line))).toEqual([
      expect.stringContaining("update EnvoyFilter gateway-requests"),
    ]);
    // At the edge, the tenant has one entry for its name in tokens and one for its host.
    expect(changed.filter(isAtEdge)).toHaveLength(2);

    change("stark", { offboarding: { exportTo } });
    await update();
    const [exporting, ...others] = await jobs();
    expect(exporting?.metadata.name).toMatch(/^offboarding-stark-export-/);
    expect(exporting?.status.succeeded).toBe(1);
    expect(others).toEqual([]);

    change("stark", { offboarding: { exportTo, deleteData: true } });
    await update();
    expect((await jobs()).map(({ metadata }) => metadata.name)).toEqual([
      expect.stringMatching(/^offboarding-stark-removal-/),
    ]);

    change("stark", undefined);
    await update();
    expect(await jobs()).toEqual([]);
  });
});
