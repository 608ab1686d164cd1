import { cpSync } from "node:fs";
import { join } from "node:path";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { builderOf } from "../../harness/images";
import { provideTools } from "../../harness/tools";
import { eventually, Project } from "../week/project";

// habits/compose.yaml goes through `init --from` and `rehearse up`, with the policies and without an edit.

jest.setTimeout(1_200_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("imported images with the usual habits", onNodes);
else test.skip(`imported images with the usual habits: ${obstacle}`, () => undefined);

function onNodes(): void {
  const project = new Project();
  const inWeb = (line: string) => project.kubectl("-n", "notes-dev", "exec", "deployment/web", "--", "sh", "-c", line);
  const get = async (address: string) => (await inWeb(`wget -q -O - http://${address}`)).trim();

  beforeAll(async () => {
    await project.prepare();
    const context = project.root;
    cpSync(join(__dirname, "habits"), context, { recursive: true });
    cpSync(join((await provideTools(["busybox"])).busybox, "bin/busybox"), join(context, "busybox"));
    const variables = Object.entries(project.variables).filter(([name]) => /^(OMEGA_BUILD|CONTAINERS_)/.test(name));
    const builder = await builderOf(Object.fromEntries(variables) as Record<string, string>);
    const base = { name: "base", reference: "base", context, dockerfile: join(context, "Dockerfile"), args: {} };
    await builder.build({ ...base, target: undefined, platform: undefined }, "docker.io/library/habits-base:1");

    await project.type(`node "$omega/bin/omega-platform.js" init --from compose.yaml`);
    await project.install();
    await project.type("npx omega-platform rehearse up");
  });
  afterAll(() => project.remove());

  test.each([
    ["starts as root and drops its rights", "forge:3000", "app"],
    ["writes beside its settings", "search:9200", "settings of app"],
    ["checks its health by its own name", "auth-api:5000", "healthy"],
    ["has no declared port", "models:3003", "predicted"],
    ["serves what a job has written", "web", "seeded"],
  ])("the one that %s answers", async (_, address, answer) => expect(await get(address)).toBe(answer));

  test("a worker of another user gets an upload, and the web service its result", async () => {
    await inWeb("echo photo > /uploads/new && mv /uploads/new /uploads/photo");
    await eventually("the thumbnail", () => get("web/thumbnail").then(Boolean, () => false));
    expect(await get("web/thumbnail")).toBe("PHOTO");
  });

  test("the notes warned of nothing, and no container has restarted", async () => {
    expect(project.read("compose-notes.txt")).not.toContain("Will probably stop");
    expect(await project.kubectl("-n", "notes-dev", "get", "pods", "-o", "jsonpath={..restartCount}")).toMatch(
      /^0( 0)+$/,
    );
  });
}
