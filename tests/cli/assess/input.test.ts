import { readStatement } from "../../../cli/assess/load";
import { readState } from "../../../cli/assess/state";
import { stateOf } from "./fixture";

describe("what is no state gives one sentence", () => {
  test.each([
    ["name: x", /^x\.json isn't valid JSON/],
    ["[1]", /^x\.json isn't an exported state/],
    ['{"deployment":{"resources":[]}}', /^x\.json has no resources/],
  ])("%s", (text, sentence) => {
    expect(() => readState(text, "x.json")).toThrow(sentence);
  });
});

test("resources that are about to be deleted, and those only read, are left out", () => {
  const state = JSON.parse(
    stateOf([
      ["a", "aws:kms/key:Key", {}],
      ["b", "aws:kms/key:Key", {}],
      ["c", "aws:kms/key:Key", {}],
    ]),
  ) as {
    deployment: { resources: Record<string, unknown>[] };
  };
  Object.assign(state.deployment.resources[1] ?? {}, { delete: true });
  Object.assign(state.deployment.resources[2] ?? {}, { external: true });
  expect(readState(JSON.stringify(state), "x.json").resources.map(({ name }) => name)).toEqual(["c"]);
});

test("what isn't stated of a load is assumed, and said so", () => {
  const { load, assumed } = readStatement({ load: { requestsPerSecond: 7 } }, "x.yaml");
  expect(load).toMatchObject({ requestsPerSecond: 7, cacheHitPercent: 50, services: {} });
  expect(assumed).toContain("cacheHitPercent");
  expect(assumed).not.toContain("requestsPerSecond");
  expect(assumed).not.toContain("services");
});

test("all mistakes in a load are reported together, each with its path", () => {
  const load = {
    requestsPerSecond: -1,
    cacheHits: 5,
    tenants: { free: { count: 2, requestsPercent: 70 }, pro: { count: 1, requestsPercent: 60 } },
  };
  const read = () => readStatement({ load, lod: {} }, "x.yaml");
  expect(read).toThrow("x.yaml: lod is unknown. Use load or decision");
  expect(read).toThrow("x.yaml: load.cacheHits is unknown");
  expect(read).toThrow("x.yaml: load.requestsPerSecond must be at least 0");
  expect(read).toThrow("load.tenants: its parts add up to 130 percent of the requests");
});

test("a wrong date gets an example", () => {
  const decision = { proofs: [{ failure: "service cart", test: "cart.md", date: "31.3.2026" }] };
  expect(() => readStatement({ decision }, "x.yaml")).toThrow("proofs[0].date must be a date such as 2026-03-31");
});
