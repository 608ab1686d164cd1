import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { planProgram } from "../../../cli/plan/plan";
import { bookshop, confidential, engines } from "../../components/connected/bookshop";

jest.setTimeout(120_000);

const planned = (program: () => object) => planProgram(async () => program(), "dev", { config: {}, secrets: [] });

class Backend extends pulumi.ComponentResource {
  readonly self = this;
  readonly port = 8080;
  readonly token = pulumi.secret("token");
  readonly address = pulumi.output(pulumi.unknown);
  readonly password = pulumi.output(new random.RandomPassword("password", { length: 8 }, { parent: this }));
}

test("an exported resource shows its fields, and its URN where it contains itself", async () => {
  const plan = await planned(() => {
    const backend = new Backend("acme:index:Backend", "api");
    return { backend, list: [backend], later: Promise.resolve({ backend }), hidden: pulumi.secret(backend) };
  });
  const urn = expect.stringMatching(/acme:index:Backend::api$/);
  const password = expect.objectContaining({ length: 8, result: "[secret]" });
  const backend = { urn, self: urn, port: 8080, token: "[secret]", address: "[unknown]", password };
  expect(plan.shownOutputs).toEqual({ backend, list: [backend], later: { backend }, hidden: "[secret]" });
  expect(plan.fingerprint()).toMatch(/^\w{64}$/);
});

test("an object that contains itself is shown without that field", async () => {
  class Ring {
    readonly size = 1;
    readonly next = this;
  }
  const plan = await planned(() => ({ ring: new Ring() }));
  expect(plan.shownOutputs).toEqual({ ring: { size: 1 } });
});

test.each(engines)("each class can be exported with %s, and shows no confidential argument", async (engine) => {
  const plan = await planned(() => bookshop(engine));
  expect(plan.fingerprint()).toMatch(/^\w{64}$/);
  expect(plan.shownOutputs.web).toMatchObject({ url: "http://web.books.svc.cluster.local:8080" });
  expect(JSON.stringify(plan.shownOutputs)).not.toContain(confidential);
});
