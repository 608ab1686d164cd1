import type { EngineEvent } from "@pulumi/pulumi/automation";
import { observer } from "../../../../cli/rehearsal/pulumi/progress";

const urn = "urn:pulumi:dev::omega::omega:index:MeshNamespace$kubernetes:core/v1:Secret::shop-registry";
const type = "kubernetes:core/v1:Secret";
const inputs = { metadata: { name: "registry", namespace: "shop" }, stringData: "[secret]" };
const made = {
  urn,
  type,
  custom: true,
  id: "",
  parent: "urn:parent",
  provider: "urn:provider::1",
  inputs,
  outputs: {},
};

/** As the engine tells of an operation that failed, in this order. */
function failure(op: "create" | "update", message: string): EngineEvent[] {
  const at = { sequence: 1, timestamp: 1 };
  return [
    { ...at, diagnosticEvent: { urn, message: `${message}\n`, color: "never", severity: "error" } },
    { ...at, resOpFailedEvent: { metadata: { op, urn, type, new: made, provider: "" }, status: 0, steps: 1 } },
  ];
}

test("what is retained and not deleted is told apart from what is deleted", () => {
  const written: string[] = [];
  const { observe, observation } = observer((line) => written.push(line), false, {}, 0);
  const at = { sequence: 1, timestamp: 1 };
  for (const retainOnDelete of [true, false]) {
    const old = { ...made, urn: `${urn}-${retainOnDelete}`, retainOnDelete };
    const metadata = { op: "delete" as const, urn: old.urn, type, old, provider: "" };
    observe({ ...at, resOutputsEvent: { metadata } });
  }
  expect(observation.kept).toEqual([{ type: "Secret", name: "shop-registry-true" }]);
  expect(written).toEqual(["retain Secret shop-registry-true", "delete Secret shop-registry-false"]);
});

test("a quiet update notes its changes without a line for each", () => {
  jest.replaceProperty(process, "env", { ...process.env, OMEGA_QUIET: "true" });
  const written: string[] = [];
  const { observe, observation } = observer((line) => written.push(line), false, {}, 0);
  const metadata = { op: "create" as const, urn, type, new: made, provider: "" };
  observe({ sequence: 1, timestamp: 1, resOutputsEvent: { metadata } });
  jest.restoreAllMocks();
  expect(observation.changes).toHaveLength(1);
  expect(written).toEqual([]);
});

test("that protected data is not deleted is said with the way to do so on purpose", () => {
  const message = `resource "${urn}" cannot be deleted\nbecause it is protected. To unprotect …`;
  const { observe, observation } = observer(() => undefined, true, {}, 0);
  failure("update", message).forEach(observe);
  expect(observation.errors).toEqual([
    expect.stringContaining("Secret shop-registry: holds data, and is not deleted."),
  ]);
  expect(observation.errors[0]).toContain("omega:allowDataDeletion: true");
  expect(observation.errors[0]).toContain("protectData: false");
});

test("for a volume, the way to keep it after a rename comes first", () => {
  const claim = "urn:pulumi:dev::omega::kubernetes:core/v1:PersistentVolumeClaim::db-volume-data";
  const message = `resource "${claim}" cannot be deleted\nbecause it is protected.`;
  const { observe, observation } = observer(() => undefined, true, {}, 0);
  observe({ sequence: 1, timestamp: 1, diagnosticEvent: { urn: claim, message, color: "never", severity: "error" } });
  expect(observation.errors).toEqual([expect.stringMatching(/claimName.*allowDataDeletion/)]);
});

function unansweredIn(events: EngineEvent[]) {
  const { observe, observation } = observer(() => undefined, false, {}, 0);
  events.forEach(observe);
  return observation.unanswered;
}

it.each(["error reading from server: EOF", "the API server was gone before it answered: socket hang up"])(
  "a create that may have been done is kept, without what is secret: %s",
  (message) => {
    const { metadata } = inputs;
    const { parent, provider } = made;
    expect(unansweredIn(failure("create", message))).toEqual([
      { urn, type, custom: true, parent, provider, inputs: { metadata } },
    ]);
    expect(unansweredIn(failure("update", message))).toEqual([]);
  },
);

it.each([
  'secrets "registry" already exists',
  'connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:1: connect: connection refused"',
])("what was refused, or never sent, is none of ours: %s", (message) => {
  expect(unansweredIn(failure("create", message))).toEqual([]);
});

const told = (of: string, message: string) =>
  ({ urn: of, message, color: "never", severity: "info", ephemeral: true }) as const;

test("all that wait are named, and each reason is written down once, while they wait", () => {
  const written: string[] = [];
  const { observe, describe: progress } = observer((line) => written.push(line), false, {}, 0);
  const at = { sequence: 1, timestamp: 1 };
  const step = (name: string) => {
    const next = { ...made, urn: `${urn}-${name}` };
    return { op: "create" as const, urn: next.urn, type, new: next, provider: "" };
  };
  for (const name of ["ui", "catalog"]) observe({ ...at, resourcePreEvent: { metadata: step(name) } });
  observe({ ...at, diagnosticEvent: told(`${urn}-ui`, "0/2 pods") });
  observe({ ...at, diagnosticEvent: told(`${urn}-catalog`, "0/1 pods") });
  observe({ ...at, diagnosticEvent: { ...told("", "catalog isn't ready yet: OOMKilled"), severity: "warning" } });
  expect(progress()).toBe("0 of 2 resources, shop-registry-ui: 0/2 pods; shop-registry-catalog: 0/1 pods");
  expect(written).toEqual(["catalog isn't ready yet: OOMKilled"]);
  observe({ ...at, resOutputsEvent: { metadata: step("ui") } });
  // It was under way when the step ended.
  observe({ ...at, diagnosticEvent: told(`${urn}-ui`, "1/2 pods") });
  expect(progress()).toBe("1 of 2 resources, shop-registry-catalog: 0/1 pods");
});

test("how far a run is counts what is done of what is expected, components without a step of their own too", () => {
  const { observe, observation, describe: progress } = observer(() => undefined, false, {}, 3);
  const at = { sequence: 1, timestamp: 1 };
  const step = (name: string, custom: boolean) => {
    const next = { ...made, urn: `${urn}-${name}`, custom };
    return { op: "same" as const, urn: next.urn, type, new: next, provider: "" };
  };
  expect(progress()).toBe("the program begins");
  observe({ ...at, resourcePreEvent: { metadata: step("parent", false) } });
  observe({ ...at, resourcePreEvent: { metadata: step("child", true) } });
  expect(progress()).toBe("1 of 3 resources, shop-registry-child");
  observe({ ...at, diagnosticEvent: told(`${urn}-child`, "<{%reset%}>waits for pods\nand more") });
  expect(progress()).toBe("1 of 3 resources, shop-registry-child: waits for pods");
  observe({ ...at, resOutputsEvent: { metadata: step("child", true) } });
  for (const name of ["third", "fourth"]) observe({ ...at, resourcePreEvent: { metadata: step(name, true) } });
  expect(progress()).toBe("2 of 4 resources, shop-registry-fourth");
  expect(observation.resources).toBe(4);
});

test("components and providers aren't counted as resources", () => {
  const { observe, observation } = observer(() => undefined, true, {}, 0);
  const steps = [
    made,
    { ...made, type: "omega:index:Gateway", custom: false },
    { ...made, type: "pulumi:providers:aws" },
  ];
  for (const each of steps) {
    const metadata = { op: "create" as const, urn, type: each.type, new: each, provider: "" };
    observe({ sequence: 1, timestamp: 1, resourcePreEvent: { metadata, planning: true } });
  }
  expect(observation.changes.map(({ isCounted }) => isCounted)).toEqual([true, false, false]);
});
