import { copyFileSync, existsSync } from "node:fs";
import { join } from "node:path";
import type { Fault } from "../../cli/rehearsal/providers/faults";
import { engine, InterruptedProject, kill, providerOf, until } from "./interrupted-project";
import { type Outcome, succeeded } from "./support";

jest.setTimeout(600_000);

type Held = Partial<Fault>;

/** Longer than any run: what is held so long is under way when the run is killed. */
const milliseconds = 600_000;
const held = (kind: string, name: string): Held => ({ type: `kubernetes:${kind}`, name, milliseconds });
const service = held("core/v1:Service", "catalog-service");
const deployment = held("apps/v1:Deployment", "catalog-deployment");
const last = held("apps/v1:Deployment", "cart-deployment");

/** Each test goes on from where the one before it was killed: all of them make one stack, in the order of its resources. */
describe("an update that is killed again and again", () => {
  const project = new InterruptedProject().reduce();
  afterAll(() => project.remove());

  /** Goes on with the update, which settles first what the last kill left. */
  const resume = async (faults: Held[], pending: string) => {
    await until(() => project.processes("").length === 0);
    const { pid, outcome } = project.start(faults);
    const ended: Outcome[] = [];
    void outcome.then((result) => ended.push(result));
    // What settles the last kill is an engine too, and until then the state tells of that run.
    const isUpdating = () => project.processes(`${engine} up`).length > 0 && project.isPending(pending);
    await until(() => ended.length > 0 || isUpdating());
    if (ended.length > 0) throw new Error(ended[0]?.output);
    return { pid, outcome };
  };
  const expectNoOrphans = (output: string) => expect(output).not.toContain("they may exist without the state knowing");

  test("as a whole, when a Service was made and nobody knew", async () => {
    const { pid, outcome } = await resume([{ ...service, afterWrite: true }, last], "catalog-service");
    await project.kubectl("-n", "shop", "wait", "svc/catalog", "--for=create", "--timeout=60s");
    kill(pid, project.process(engine));
    expectNoOrphans((await outcome).output);
  });

  test("with its engine, before a Deployment was made", async () => {
    const { outcome } = await resume([deployment, last], "catalog-deployment");
    kill(project.process(engine));
    const { code, output } = await outcome;
    expect(output).toContain("engine was killed (SIGKILL)");
    expect(code).toBe(1);
  });

  test("with its provider, when a Deployment was made and nobody knew", async () => {
    const { outcome } = await resume([{ ...deployment, afterWrite: true }, last], "catalog-deployment");
    await project.kubectl("-n", "shop", "wait", "deploy/catalog", "--for=create", "--timeout=60s");
    kill(project.process(providerOf("kubernetes")));
    const { code, output } = await outcome;
    expectNoOrphans(output);
    expect(output).toContain("failed Deployment catalog-deployment");
    expect(code).toBe(1);
  });

  test("with the API server", async () => {
    const { outcome } = await resume([{ ...last, milliseconds: 10_000 }], "cart-deployment");
    kill(project.apiServer());
    const { code, output } = await outcome;
    expectNoOrphans(output);
    expect(code).toBe(1);
  });

  test("by Ctrl-C ends cleanly; until then a second run is refused", async () => {
    const { pid, outcome } = await resume([last], "cart-deployment");
    const second = await project.omega("up");
    expect(second.output).toContain(`another run is at work on stack dev (process ${project.process(engine)})`);
    expect(second.code).toBe(1);
    process.kill(pid, "SIGINT");
    const { code, output } = await outcome;
    expectNoOrphans(output);
    expect(output).toContain("The update was cancelled");
    expect(output).not.toMatch(/^\s+at /m);
    expect(code).toBe(1);
  });

  test("is complete by the next one, as if nothing had happened", async () => {
    await until(() => project.processes("").length === 0);
    expectNoOrphans(await succeeded(project.update()));
    const recovered = await project.objects();
    await succeeded(project.omega("down"));
    await succeeded(project.update());
    expect(recovered).toEqual(await project.objects());
  });
});

describe("after the AWS provider was killed", () => {
  const project = new InterruptedProject().reduce(["cluster", "cost"], "prod");
  afterAll(() => project.remove());

  test("a role is found by its name; a VPC, which has its id from AWS, is listed with what to do about it", async () => {
    const stack = "prod-us-east";
    const held = ["aws:ec2/vpc:Vpc", "aws:iam/role:Role"].map((type) => ({ type, milliseconds: 600_000 }));
    const { outcome } = project.start(
      held.map((fault) => ({ ...fault, afterWrite: true })),
      stack,
    );
    const vpcs = () => project.made("us-east-1", "ec2", "vpc");
    const roles = () => project.made("global", "iam", "role");
    await until(() => vpcs().length === 1 && roles().length > 0);
    await until(() => project.isPending("us-east-vpc", stack));
    kill(project.process(providerOf("aws")));
    expect((await outcome).code).toBe(1);
    const known = roles();

    const { code, output } = await project.update({ stack });
    const listed = output.split("Update, with the policy pack")[0];
    expect(listed).toMatch(/aws:ec2\/vpc:Vpc us-east-vpc\n/);
    expect(listed).toMatch(/pulumi import .* --parent '\S+' --provider '\S+' aws:ec2\/vpc:Vpc us-east-vpc <id>/);
    expect(listed).toContain("aws ec2 delete-vpc --vpc-id <id> --region us-east-1");
    expect(listed).not.toContain("aws:iam/role:Role");
    expect(code).toBe(0);
    // A role that was made and not known would be refused: its name is taken.
    expect(roles()).toEqual(expect.arrayContaining(known));
    expect(vpcs()).toHaveLength(2);
    expect((await project.omega("preview", { stack })).output).not.toContain("without the state knowing");
  });
});

describe("after the engine was killed", () => {
  const project = new InterruptedProject().reduce();
  afterAll(() => project.remove());

  // Pulumi's SDK leaves such a timer if the engine dies while its server for callbacks starts: it tries to connect forever.
  test("the command ends as a failure, although its program has a timer and no call that could fail", async () => {
    copyFileSync(join(__dirname, "idle-program.ts"), join(project.root, "index.ts"));
    const { outcome } = project.start([]);
    await until(() => existsSync(join(project.root, "idle")));
    kill(project.process(engine));
    const { code, output } = await outcome;
    expect(output).toContain("engine was killed (SIGKILL)");
    expect(code).toBe(1);
  });
});
