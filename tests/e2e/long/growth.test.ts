import { copyFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { provideTools } from "../../harness/tools";
import { commandOfGrowth, editOfPage } from "../week/page";
import { eventually, Project } from "../week/project";
import { Site, Visitors } from "../week/visitors";
import { merged } from "./growth/edits";
import { paymentUrl, Surroundings } from "./growth/surroundings";

// The second half of docs/guides/getting-started.md, by `rehearse up`. Each step goes on from the one before it. Visitors read and write
// from the first update to the last, and each request also calls a host outside the cluster, and the cache and Kafka once they exist.
// Real: Pulumi, pods, NetworkPolicies, Traefik, CloudNativePG, Kafka, Istio with stock Envoys, Prometheus, and Argo
// Rollouts' controller. Emulated: Pulumi's providers, and the operators of Kafka and the cache. Redis stands in for Dragonfly.
// The test stands in for Prometheus' operator, and no Alertmanager runs. No ACME server answers, as before a change of DNS.

jest.setTimeout(1_800_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("a stack that grows", growth);
else test.skip(`a stack that grows: ${obstacle}`, () => undefined);

function growth(): void {
  const namespace = "notes-dev";
  const host = "notes.example.com";
  const token = "first-token";
  const project = new Project();
  const surroundings = new Surroundings(project);
  const visitors = new Visitors();
  let authority: CertificateAuthority;
  let site: Site;
  let storesBefore: string[] = [];

  const rehearse = (command: string) => project.attempt(`npx omega-platform rehearse ${command}`);
  let hasFailed = false;
  async function up(): Promise<void> {
    hasFailed = true;
    await project.type("PULUMI_OPTION_SKIP_PREVIEW=true npx omega-platform rehearse up");
    hasFailed = false;
  }
  const kubectl = (...argv: string[]) => project.kubectl("-n", namespace, ...argv);
  const stackFile = () => parse(project.read("Pulumi.dev.yaml"));
  const add = (config: object) => project.write("Pulumi.dev.yaml", stringify(merged(stackFile(), { config })));
  const replace = (file: string, old: string, text: string) => {
    expect(project.read(file)).toContain(old);
    project.write(file, project.read(file).replace(old, text));
  };

  /** The stores and their volumes, each with its UID. */
  async function stores(): Promise<string[]> {
    const known = await project.kubectl("api-resources", "--output=name");
    const kinds = known
      .split("\n")
      .filter((kind) => /^(persistentvolumeclaims|clusters\.postgresql|dragonflies|kafkas)\b/.test(kind));
    const format = String.raw`{range .items[*]}{.kind} {.metadata.name} {.metadata.uid}{"\n"}{end}`;
    const listed = await project.kubectl("get", kinds.join(), "--all-namespaces", `--output=jsonpath=${format}`);
    return listed.split("\n").filter((line) => /^\w+ \S+ \S+$/.test(line));
  }

  async function storedNotes(): Promise<string[]> {
    const psql = ["-n", `${namespace}-database`, "exec", "database-1", "-c", "postgres", "--", "psql", "-At"];
    const databases = await project.kubectl(
      ...psql,
      "-c",
      "SELECT datname FROM pg_database WHERE datname !~ '^(template|postgres)'",
    );
    const rows = await Promise.all(
      databases
        .trim()
        .split("\n")
        .map((name) => project.kubectl(...psql, "-d", name, "-c", "SELECT text FROM notes").catch(() => "")),
    );
    return rows.join("").split("\n");
  }

  beforeAll(() => project.prepare());
  afterAll(async () => {
    visitors.leave();
    surroundings.stop();
    await project.remove();
  });

  /**
   * After a failed update the others would only wait for their timeouts.
   *
   * @param lostQueries how many requests may get the application's own 500
   */
  const step = (name: string, run: () => Promise<void>, lostQueries = 0) =>
    test(name, async () => {
      if (hasFailed) throw new Error("An earlier update has failed.");
      await run();
      await project.settled();
      const { requests, failures } = await visitors.report();
      process.stderr.write(`${name}: ${failures.length} of ${requests} requests failed\n`);
      const acknowledged = [...visitors.notes];
      const before = storesBefore;
      storesBefore = await stores();
      const excused = failures.filter((failure) => / (gets|answers) 500\b/.test(failure)).slice(0, lostQueries);
      expect(failures).toEqual(excused);
      expect(requests).toBeGreaterThan(0);
      expect(storesBefore).toEqual(expect.arrayContaining(before));
      expect(await storedNotes()).toEqual(expect.arrayContaining(acknowledged));
    });

  async function expectPartners(...partners: string[]): Promise<void> {
    await project.settled();
    expect(await site.page()).toMatchObject({ partners });
  }

  step("the stack from init answers behind the cluster's Ingress", async () => {
    await project.type(`node "$omega/bin/omega-platform.js" init service`);
    await project.type("npm pkg set 'dependencies.@pulumi/cloudflare=*'");
    await project.install();
    await project.type("cd app && npm install --package-lock-only --no-audit ioredis@5.8.2 kafkajs@2.2.4");
    copyFileSync(join(__dirname, "growth/partners.mjs"), join(project.root, "app/partners.js"));
    replace(
      "app/web.js",
      "\nconst greeting",
      'import { callPartners, leavePartners } from "./partners.js";\n\nconst greeting',
    );
    replace("app/web.js", "{ greeting, notes: rows }", "{ greeting, notes: rows, partners: await callPartners() }");
    replace("app/web.js", "() => database.end()", "() => Promise.all([database.end(), leavePartners()])");
    await surroundings.start();

    add(editOfPage("Behind your ingress controller"));
    add({
      "omega:ingress": { namespace: "traefik" },
      "omega:services": [{ name: "web", configuration: { PAYMENT_URL: paymentUrl } }],
    });
    await project.type(
      `echo ${token} | npx omega-platform rehearse config set --secret --path omega:secrets.web.API_TOKEN`,
    );
    await up();
    authority = new CertificateAuthority(join(project.root, ".."));
    const { certificate, key } = authority.issue(`DNS:${host}`);
    const stringData = { "tls.crt": certificate, "tls.key": key };
    const metadata = { name: "notes-tls", namespace };
    await surroundings.apply([{ apiVersion: "v1", kind: "Secret", type: "kubernetes.io/tls", metadata, stringData }]);

    site = await surroundings.behindTraefik(host, authority.certificate);
    await site.opened();
    visitors.visit(site, token);
    await eventually("a first note", async () => visitors.notes.length > 0);
    await expectPartners("provider");
  });

  step("a cache", async () => {
    add(editOfPage("Add a cache"));
    await up();
    await expectPartners("provider", "cache");
  });

  step("Kafka, still without Istio", async () => {
    add(editOfPage("Add Kafka"));
    await up();
    await expectPartners("provider", "cache", "kafka");
    expect(await project.kubectl("get", "namespaces")).not.toContain("istio");
  });

  step("the gateway and the mesh, once the team has chosen the egress", async () => {
    const { "omega:gateway": gateway, ...choices } = editOfPage("Add the gateway and the mesh");
    add({ "omega:gateway": gateway });
    const refused = await rehearse("preview");
    expect(refused.output).toMatch(/services\[0\]\.egress: is missing, and "web" joins the mesh/);
    expect(refused.code).toBe(1);

    add(choices);
    await up();
    await expectPartners("provider", "cache", "kafka");
    const sidecars = await kubectl("get", "pods", "--selector=security.istio.io/tlsMode", "--output=name");
    expect(sidecars.match(/^pod\/web-/gm)?.length).toBeGreaterThanOrEqual(2);
  });

  step("visitors move to the gateway, and the Ingress goes", async () => {
    const { kubectl: program } = await provideTools(["kubectl"]);
    const variables = `export KUBECONFIG=.rehearsal/kubeconfig PATH=${dirname(program)}:$PATH`;
    await project.type(`${variables}\n${commandOfGrowth("kubectl")}`);
    const former = site;
    site = await Site.of(project, namespace, host, authority.certificate);
    await site.opened();
    visitors.visit(site, token);
    await visitors.abandon(former);

    const { "omega:ingress": _, ...config } = stackFile().config;
    project.write("Pulumi.dev.yaml", stringify({ ...stackFile(), config }));
    await up();
    const left = await kubectl("get", "ingresses,networkpolicies,peerauthentications", "--output=name");
    expect(left).not.toMatch(/ingress|plaintext|without-sidecar/);
  });

  async function addAlerts(): Promise<void> {
    const since = `--since-time=${new Date().toISOString()}`;
    add(editOfPage("Add alerts"));
    await up();
    await surroundings.startPrometheus(namespace);
    const query = encodeURIComponent(`up{job="mesh-proxies",namespace="${namespace}"} == 1`);
    const areScraped = async () =>
      (await surroundings.askPrometheus<{ result: object[] }>(`query?query=${query}`)).result.length >= 3;
    await eventually("the proxies as targets", () => areScraped().catch(() => false), 300);
    type Rules = { groups: { rules: { name: string; lastError?: string }[] }[] };
    const rules = (await surroundings.askPrometheus<Rules>("rules")).groups.flatMap((group) => group.rules);
    expect(rules.map(({ name }) => name)).toContain("AvailabilityBudgetBurn");
    expect(rules.filter(({ lastError }) => lastError !== undefined)).toEqual([]);
    const logOfWorker = () => kubectl("logs", "deployment/worker", "--container=worker", since);
    await eventually("the closed connection", async () => (await logOfWorker()).includes("Connection terminated"));
  }

  // The sidecars close their connections to the stores once, as limits.md says. Each of web's two pods may lose a query.
  step("alerts", addAlerts, 2);

  const rollout = (field: string) => kubectl("get", "rollout/web", `--output=jsonpath={${field}}`);

  step("a canary", async () => {
    add(editOfPage("Release by canary"));
    await up();
    await surroundings.startRollouts();
    await eventually("the Rollout's pods", async () => (await rollout(".status.phase")) === "Healthy", 300);
    const stable = await rollout(".status.stableRS");

    replace("app/web.js", "Hello", "Hi");
    await up();
    await eventually("the promotion", async () => (await rollout(".status.stableRS")) !== stable, 600);
    await eventually(
      "the end of the old pods",
      async () => (await rollout(".status.replicas")) === (await rollout(".status.updatedReplicas")),
    );
    await project.settled();
    expect(await site.page()).toMatchObject({ greeting: "Hi" });
    const results = await kubectl("get", "analysisruns", "--output=jsonpath={..measurements[*].phase}");
    expect(new Set(results.split(" "))).toEqual(new Set(["Successful"]));
  });

  step("the edge plans no replacement but another run of the migration", async () => {
    const { certificate, key } = authority.issue("DNS:edge", "/CN=edge");
    add(editOfPage("Add the edge"));
    add({
      "omega:gateway": { clientAuthority: authority.certificate },
      "omega:edge": { clientCertificate: certificate },
    });
    project.write("../edge.key", key);
    await project.type("npx omega-platform rehearse config set --secret omega:edgeClientKey < ../edge.key");
    await project.type("echo made-up | npx omega-platform rehearse config set --secret omega:acmeCloudflareToken");
    const preview = await project.type("npx omega-platform rehearse preview");
    expect(preview).toMatch(/^ {2}create EdgeZone edge$/m);
    // The cache's clients get a variable for the edge, and a job runs again when its variables change.
    expect(preview.match(/^ {2}replace \S+ [^\s:]+/gm)).toEqual(["  replace Job migrate-run"]);
  });
}
