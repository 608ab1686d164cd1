import { existsSync } from "node:fs";
import { join } from "node:path";
import { filesWith, formsOf, ProcessWatch } from "./leaks";
import { ProjectCopy, run, succeeded } from "./support";

jest.setTimeout(600_000);

interface List<Item> {
  items: Item[];
}
interface Named {
  kind: string;
  metadata: { name: string; uid: string; labels?: Record<string, string> };
}
interface Pod extends Named {
  spec: { nodeName: string };
}

const replicas = "replicas: { min: 3, max: 12 }";
const ours = "deploy,svc,hpa,pdb,netpol,sa,secret,destinationrule,peerauthentication,authorizationpolicy";
const registry = [
  "  omega:imageRegistry: { server: registry.example.com, username: shop }",
  "  omega:imageRegistryPassword: { secure: v1:AAAAAAAAAAAAAAAA:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAA== }",
  "",
].join("\n");

describe("the dev stack", () => {
  const project = new ProjectCopy();
  const watch = new ProcessWatch();
  afterAll(() => {
    watch.end();
    return project.remove();
  });

  const pods = async () => (await project.json<List<Pod>>("-n", "shop", "get", "pods")).items;
  const objects = async () => (await project.json<List<Named>>("-n", "shop", "get", ours)).items;

  test("a wrong configuration is refused with every error, before anything exists", async () => {
    const undo = project.edit("Pulumi.shop.yaml", replicas, "replicas: { min: 0, max: 12 }\n      port: 0");
    const { code, output } = await project.omega("up");
    undo();
    expect(output).toContain("services[0].replicas.min: is 0, but only events wake a service");
    expect(output).toContain("services[0].port: must be at least 1");
    expect(output).not.toMatch(/^\s+at /m);
    expect(code).toBe(1);
    expect(existsSync(join(project.rehearsal, "control-planes", "us-east"))).toBe(false);
  });

  let printed = "";

  test("it comes up, over three zones, and says what is simulated", async () => {
    project.edit("Pulumi.dev.yaml", "  omega:scope:", `${registry}  omega:scope:`);
    printed = await succeeded(project.omega("up"));
    watch.end();
    expect(printed).toContain("Simulated:");
    expect((await objects()).map(({ metadata }) => metadata.name)).toContain("catalog");
    await project.kubectl(
      "-n",
      "shop",
      "wait",
      "deployment/catalog",
      "--for=jsonpath={.status.availableReplicas}=3",
      "--timeout=120s",
    );
    const zones = new Set((await pods()).map(({ spec }) => spec.nodeName.replace(/-\d+$/, "")));
    expect(zones.size).toBe(3);
  });

  describe("the password of its registry, its only secret,", () => {
    let password = "";
    let hidden = "";
    let shown = "";
    let needles: string[] = [];

    beforeAll(async () => {
      printed += await succeeded(project.omega("refresh"));
      const exports = await project.exports();
      const type = (command: string) =>
        succeeded(run("bash", ["-c", `${exports}\n${command}`], { cwd: project.root, env: project.environment() }));
      password = (await type("pulumi config get --stack dev omega:imageRegistryPassword")).trim();
      hidden = await type("pulumi stack export --stack dev");
      shown = await type("pulumi stack export --stack dev --show-secrets");
      const auth = Buffer.from(`shop:${password}`).toString("base64");
      needles = [...formsOf(password), ...formsOf(auth)];
    });

    test("reaches the cluster, where the pods' account names it", async () => {
      const found = await project.json<{ data: Record<string, string> }>(
        ...["-n", "shop", "get", "secret", "image-registry"],
      );
      const encoded = found.data[".dockerconfigjson"] ?? "";
      expect(JSON.parse(Buffer.from(encoded, "base64").toString())).toMatchObject({
        auths: { "registry.example.com": { username: "shop", password } },
      });
      expect(password.length).toBeGreaterThan(30);
      expect(needles.some((needle) => encoded.includes(needle))).toBe(true);
    });

    test("is encrypted in the exported state", () => {
      expect(needles.filter((needle) => shown.includes(needle))).not.toEqual([]);
      expect(needles.filter((needle) => hidden.includes(needle))).toEqual([]);
    });

    test("is in no file of the rehearsal: state, etcd, stack file, logs", () => {
      expect(filesWith(project.rehearsal, needles)).toEqual([]);
      // Names are readable there, so a value would be found.
      expect(filesWith(join(project.rehearsal, "control-planes"), ["image-registry"])).not.toEqual([]);
    });

    test("is not printed", () => {
      expect(printed).toContain("create Secret shop-image-registry");
      expect(needles.filter((needle) => printed.includes(needle))).toEqual([]);
    });

    (process.platform === "linux" ? test : test.skip)("is on no command line and in no lasting environment", () => {
      const [commandLines, environments] = [[...watch.commandLines], [...watch.environments]];
      expect(commandLines.some((line) => line.replaceAll("\0", " ").includes("config set --secret"))).toBe(true);
      expect(commandLines.some((line) => line.includes("policy-pack.js"))).toBe(true);
      expect(environments.some((environment) => environment.includes(`PULUMI_HOME=${project.rehearsal}`))).toBe(true);
      const holds = (text: string) => needles.some((needle) => text.includes(needle));
      expect(commandLines.filter(holds)).toEqual([]);
      const variables = environments.flatMap((environment) => environment.split("\0")).filter(holds);
      expect(variables.map((variable) => variable.split("=")[0])).toEqual([]);
    });
  });

  test("a second up changes nothing", async () => {
    expect(await succeeded(project.update())).toContain("nothing changes");
  });

  test("down leaves none of the stack's objects", async () => {
    await succeeded(project.omega("down"));
    const left = async (kind: string) => (await project.kubectl("get", kind, "-o", "name")).trim().split("\n").sort();
    expect(await left("namespaces")).toEqual(
      ["default", "kube-node-lease", "kube-public", "kube-system"].map((name) => `namespace/${name}`),
    );
    expect((await left("priorityclasses")).filter((name) => name.includes("omega"))).toEqual([]);
    const { output } = await project.omega("kubectl", {
      argv: ["--", "get", ours, "-A", "-l", "app.kubernetes.io/name=catalog"],
    });
    expect(output).toContain("No resources found");
  });
});
