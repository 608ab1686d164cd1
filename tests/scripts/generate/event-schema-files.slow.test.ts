import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readEventSchemas } from "../../../runtime/events";
import { EventValidator } from "../../../runtime/events/schemas";
import { writeEventSchemas } from "../../../scripts/generate/event-schema-files";
import { planned } from "../../stacks/planned";
import firstEnvelope from "../../../components/events/registry/envelope-1.json";

const folder = mkdtempSync(join(tmpdir(), "event-schemas-"));
beforeAll(() => writeEventSchemas("dev", folder));
afterAll(() => rmSync(folder, { recursive: true }));

test("services read what the registry is told", async () => {
  const { resources } = await planned("dev");
  const told = resources
    .flatMap(({ props }) => Object.values((props as { data?: Record<string, unknown> }).data ?? {}))
    .flatMap((text) => (typeof text === "string" && text.includes('"firstVersion"') ? [JSON.parse(text)] : []))
    .map(({ artifactId, firstVersion }) => [`${artifactId}/${firstVersion.version}`, firstVersion.content.content]);
  const { envelope, data } = readEventSchemas(folder);
  const read = [["envelope/1", firstEnvelope], ["envelope/2", envelope], ...Object.entries(data)];
  const registered = told.map(([name, content]) => [name, JSON.parse(content)]);
  expect(read.length).toBeGreaterThan(1);
  expect(Object.fromEntries(read)).toEqual(Object.fromEntries(registered));
});

test("a region's services read those of the stack that it inherits from", () => {
  const [own, inherited] = ["prod", "prod-us-east"].map((stack) => {
    const read = mkdtempSync(join(tmpdir(), "event-schemas-"));
    writeEventSchemas(stack, read);
    const schemas = readEventSchemas(read);
    rmSync(read, { recursive: true });
    return schemas;
  });
  expect(Object.keys(own?.data ?? {})).not.toEqual([]);
  expect(inherited).toEqual(own);
});

test("an entity's event is valid by them, and without what it needs is not", () => {
  const validator = new EventValidator(readEventSchemas(folder));
  const now = new Date().toISOString();
  const user = { id: "user-1", type: "user", version: 1, createdAt: now, updatedAt: now };
  const event = (data: object) => ({ type: "user.created", version: 1, data });
  const whole = { ...user, data: { email: "ada@example.com", name: "Ada" } };
  expect(() => validator.assertData(event(whole))).not.toThrow();
  expect(() => validator.assertData(event(user))).toThrow("required property 'data'");
});
