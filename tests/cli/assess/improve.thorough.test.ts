import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { parse } from "yaml";
import { improve, withSetting } from "../../../cli/assess/improve";
import { unifiedDiff } from "../../../cli/assess/improve/diff";
import { Prometheus } from "../../../cli/assess/improve/prometheus";
import { settingsOf } from "../../../cli/assess/improve/settings";
import { designOfPlan } from "../../../cli/assess/stack";
import { valueAtPath } from "../../../cli/shared/property-path";
import { projectRoot } from "../../../cli/shared/paths";
import { plannedFullStack } from "../../stacks/planned";
import { fullStack, fullStackPath } from "../../stacks/full-stack";

const folder = mkdtempSync(join(tmpdir(), "omega-improve-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function settingsOfDev() {
  const services = fullStack().config["omega:services"] as unknown[];
  return settingsOf(designOfPlan("dev", await plannedFullStack()), services);
}

describe("settings", () => {
  test("are what the stack has, written or not", async () => {
    const { services, calls, replicas, pools } = await settingsOfDev();
    expect(services).toContainEqual({ name: "payment", namespace: "shop-payment" });
    const cart = { name: "cart", namespace: "shop" };
    expect(calls).toEqual([
      expect.objectContaining({
        ...{ path: "services[1].dependencies[0]", of: "cart → catalog", caller: cart, bulkhead: "standard" },
        ...{ timeoutMilliseconds: 1500, retries: 2, tries: 3, isOneOfSeveral: true },
      }),
      expect.objectContaining({ bulkhead: "background", timeoutMilliseconds: 60_000, tries: 1, isOneOfSeveral: true }),
      expect.objectContaining({
        ...{ path: "services[2].dependencies[0]", callee: cart, bulkhead: "critical" },
        ...{ timeoutMilliseconds: 2000, tries: 3, isOneOfSeveral: false },
      }),
    ]);
    expect(replicas.map(({ autoscaler, min, max }) => [autoscaler, min, max])).toContainEqual(["keda-hpa-order", 2, 8]);
    expect(pools.find(({ of }) => of === "account")).toMatchObject({ connections: 3, database: "database" });
  });

  test("of replicas that memory holds up say nothing about the load", async () => {
    const services = fullStack().config["omega:services"] as { name: string }[];
    const named = ["catalog", "order"];
    const change = services.map((service) =>
      named.includes(service.name) ? { ...service, autoscaling: { cpuPercent: 70, memoryPercent: 80 } } : service,
    );
    const before = (await settingsOfDev()).replicas.map(({ of }) => of);
    const plan = await plannedFullStack({ "omega:services": change });
    const { replicas } = settingsOf(designOfPlan("dev", plan), change);
    expect(before).toEqual(expect.arrayContaining(named));
    expect(replicas.map(({ of }) => of)).toEqual(before.filter((of) => !named.includes(of)));
  });

  test("change in the file alone, each in one line, and comments stay", async () => {
    const text = readFileSync(fullStackPath, "utf8");
    const { calls, replicas, pools } = await settingsOfDev();
    const paths = [
      ...calls.flatMap(({ path }) => [`${path}.timeoutMilliseconds`, `${path}.retries`]),
      ...replicas.flatMap(({ path }) => [`${path}.min`, `${path}.max`]),
      ...pools.map(({ path }) => `${path}.connectionsPerReplica`),
    ];
    expect(paths.length).toBeGreaterThan(20);
    for (const path of paths) {
      const changed = withSetting(text, path, 77) ?? "";
      expect([path, valueAtPath(parse(changed), `config.omega:${path}`)]).toEqual([path, 77]);
      const lines = unifiedDiff("Pulumi.dev.yaml", text, changed).split("\n");
      expect([path, lines.filter((line) => /^[-+] /.test(line)).length]).toEqual([path, 2]);
    }
  });
});

describe("a setting in a stack file", () => {
  const file = (services: string) => `config:\n  omega:services:\n${services}`;

  test("is added in a line of its own where the others have theirs", () => {
    const text = file("    - name: a # first\n      dependencies:\n        - service: b # why\n      routes: []\n");
    const changed = withSetting(text, "services[0].dependencies[0].retries", 1) ?? "";
    expect(changed).toBe(text.replace("# why\n", "# why\n          retries: 1\n"));
    expect(withSetting(changed, "services[0].replicas.max", 9)).toBe(`${changed}      replicas:\n        max: 9\n`);
  });

  test("is added to an empty map", () => {
    expect(withSetting("config:\n  omega:cache: {} # all defaults\n", "cache.tiers.regionalSeconds", 60)).toBe(
      "config:\n  omega:cache: { tiers: { regionalSeconds: 60 } } # all defaults\n",
    );
  });

  test.each([
    ["an anchor", "    - name: a\n      replicas: &usual { min: 2, max: 9 }\n    - { name: b, replicas: *usual }\n"],
    ["a merge key", "    - { name: a, <<: { replicas: { min: 2, max: 9 } } }\n"],
  ])("is left to people where %s sets it", (_, services) => {
    expect(withSetting(file(services), "services[0].replicas.max", 12)).toBeUndefined();
  });
});

test("git takes each patch, whatever has changed", () => {
  const path = join(folder, "file.yaml");
  const line = fc.constantFrom("a\n", "b\n", "c\n", "\n", "- d\n");
  const text = fc
    .tuple(fc.array(line, { maxLength: 30 }), fc.constantFrom("", "end"))
    .map(([lines, end]) => lines.join("") + end);
  fc.assert(
    fc.property(text, text, (old, changed) => {
      // A patch to or from nothing would make or delete the file.
      fc.pre(old !== "" && changed !== "");
      const patch = unifiedDiff("file.yaml", old, changed);
      if (old === changed) return expect(patch).toBe("");
      writeFileSync(path, old);
      execFileSync("git", ["apply", "-"], { cwd: folder, input: patch, stdio: ["pipe", "ignore", "pipe"] });
      expect(readFileSync(path, "utf8")).toBe(changed);
    }),
    { seed: 7, numRuns: 60 },
  );
});

describe("without metrics there is one clear sentence", () => {
  /** @param answer of a server that is there for one question */
  async function refusalOf(answer: RequestListener, stack = "dev"): Promise<string> {
    const server = createServer(answer).listen(0, "127.0.0.1");
    await new Promise((resolve) => server.once("listening", resolve));
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    try {
      await improve({ directory: projectRoot, stack, prometheus: new Prometheus(address, "Bearer secret"), days: 14 });
      return "none";
    } catch (error) {
      return String(error).replace(address, "ADDRESS");
    } finally {
      server.closeAllConnections();
      server.close();
    }
  }
  const result = (...values: number[]) => {
    const data = { resultType: "vector", result: values.map((value) => ({ metric: {}, value: [0, String(value)] })) };
    return JSON.stringify({ status: "success", data });
  };

  test.each<[string, RequestListener, string]>([
    ["nobody answers", (request) => request.socket.destroy(), "Error: no Prometheus answers at ADDRESS ("],
    ["somebody else does", (_, response) => response.end("<html>"), "Error: ADDRESS is no Prometheus: "],
    [
      "it wants a token",
      (_, response) => response.writeHead(401).end(),
      "Error: ADDRESS answers with 401: export PROM",
    ],
    [
      "it scrapes nothing of ours",
      (_, response) => response.end(result()),
      "Error: Prometheus has neither istio_requests",
    ],
    [
      "it has begun today",
      ({ url = "" }, response) => response.end(url.includes("max_over_time") ? result() : result(1)),
      "Error: Prometheus has no metrics of the 14 days before ",
    ],
  ])("%s", async (_, answer, expected) => {
    expect((await refusalOf(answer)).slice(0, expected.length)).toBe(expected);
  });

  test("the token is in a header", async () => {
    const seen: unknown[] = [];
    await refusalOf(({ headers }, response) => {
      seen.push(headers.authorization);
      response.end(result());
    });
    expect(new Set(seen)).toEqual(new Set(["Bearer secret"]));
  });

  test("there is no such stack, or it runs no services", async () => {
    const answer: RequestListener = (_, response) => response.end(result(1));
    expect(await refusalOf(answer, "none")).toContain('there is no stack "none"; stacks here: ');
    expect(await refusalOf(answer, "prod")).toContain("name a region's stack, STACK=prod-us-east");
  });

  test.each(["localhost:9090", "nowhere", "http://me:secret@127.0.0.1:9090"])("the address is %s", (address) => {
    expect(() => new Prometheus(address, undefined)).toThrow(/^PROMETHEUS: /);
  });
});
