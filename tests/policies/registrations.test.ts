import { setImmediate as nextTurn } from "node:timers/promises";
import { RegisterResourceRequest, RegisterResourceResponse } from "@pulumi/pulumi/proto/resource_pb";
import { recordRegistrations } from "../../policies/in-program/registrations";
import type { Sdk } from "../../policies/in-program/sdk";

type Reply = (error: unknown, response?: RegisterResourceResponse) => void;

/** A connection to an engine that accepts each resource. */
function connect() {
  const engine = jest.fn((_: RegisterResourceRequest, reply: Reply) => reply(null, new RegisterResourceResponse()));
  const monitor = { registerResource: engine, registerStackTransform: jest.fn() };
  const runtime = { getMonitor: () => monitor, awaitStackRegistrations: () => Promise.resolve() };
  const sdk = { runtime, getStack: () => "prod", getProject: () => "shop" } as unknown as Sdk;
  return { engine, monitor, sdk };
}

beforeEach(() => void jest.spyOn(process, "on").mockReturnThis());
afterEach(() => void jest.restoreAllMocks());

test.each([
  ["an admitted resource reaches the engine, and the SDK gets its reply", true, 1],
  ["a refused resource doesn't reach the engine, and the SDK gets no error to print", false, 0],
])("%s", async (_, isAdmitted, calls) => {
  const { engine, monitor, sdk } = connect();
  const recorded = recordRegistrations(sdk, () => isAdmitted);
  const reply = jest.fn();
  monitor.registerResource(new RegisterResourceRequest().setType("kubernetes:apps/v1:Deployment"), reply);
  await nextTurn();
  expect(engine).toHaveBeenCalledTimes(calls);
  expect(reply).toHaveBeenCalledTimes(calls);
  expect(recorded.hasFailed).toBe(!isAdmitted);
});

test("a resource has the version that it asks of its provider", async () => {
  const { monitor, sdk } = connect();
  const { resources } = recordRegistrations(sdk);
  const request = new RegisterResourceRequest().setType("cloudflare:index/record:Record").setVersion("5.49.1");
  monitor.registerResource(request, jest.fn());
  await nextTurn();
  expect([...resources.values()]).toMatchObject([{ providerVersion: "5.49.1" }]);
});
