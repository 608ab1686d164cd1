import { whyForeign } from "../../../cli/operate/recover/ownership";
import { type ExportedState, needsRecovery, settle, withAdopted } from "../../../cli/shared/pending-operations";

const declared = { labels: { app: "web" } };
const own = {
  ...declared,
  creationTimestamp: "2026-01-02T00:00:00Z",
  managedFields: [{ manager: "pulumi-kubernetes" }],
};

test.each([
  [{}, undefined],
  [{ labels: { app: "web", added: "by a controller" } }, undefined],
  [{ creationTimestamp: "2025-12-31T00:00:00Z" }, "it has existed since 2025-12-31T00:00:00Z"],
  [{ managedFields: [{ manager: "helm" }] }, "it was created by helm"],
  [{ labels: { app: "shop" } }, "its labels differ in app"],
])("why an object with %j isn't adopted: %s", (changes, reason) => {
  expect(whyForeign(declared, { ...own, ...changes }, Date.parse("2026-01-01T00:00:00Z"))).toBe(reason);
});

const resource = (urn: string, id: string) => ({ urn, id, type: "kubernetes:batch/v1:Job", custom: true });

test("a replacement stands before what depends on it, and the old object is still deleted", () => {
  const old = resource("job", "old");
  const adopted = resource("job", "new");
  const dependent = resource("web", "web");
  expect(withAdopted([{ ...old, pendingReplacement: true }, dependent], [adopted])).toEqual([adopted, dependent]);
  expect(withAdopted([old, dependent], [adopted, adopted])).toEqual([adopted, { ...old, delete: true }, dependent]);
});

test("a recovery whose refresh fails can be repeated", async () => {
  const job = resource("job", "new");
  let state: ExportedState = { deployment: { pending_operations: [{ type: "creating", resource: job }] } };
  const refresh = jest.fn().mockRejectedValueOnce(new Error("unreachable"));
  const pulumi = async (argv: string[], input = "") => {
    if (argv[0] === "refresh") await refresh(argv.at(-1));
    if (argv[1] === "import") state = JSON.parse(input);
    return JSON.stringify(state);
  };
  await expect(settle(pulumi, state, [job])).rejects.toThrow("unreachable");
  expect(needsRecovery(state.deployment)).toBe(true);
  await settle(pulumi, state, []);
  expect(refresh.mock.calls).toEqual([["job"], ["job"]]);
  expect(needsRecovery(state.deployment)).toBe(false);
});
