import { Job, Mesh, Service } from "../../../components";
import { refusalOf } from "./refusal";

const argsWith = (uses: unknown) => ({
  mesh: new Mesh("mesh"),
  image: "registry.example.com/app:1.0.0",
  uses: uses as never,
});

describe.each([
  ["Service", (uses: unknown) => new Service("web", argsWith(uses))],
  ["Job", (uses: unknown) => new Job("web", { ...argsWith(uses), runs: "before-update" })],
])("a %s", (kind, create) => {
  test("names each entry of `uses` that is no component", async () => {
    const refusal = await refusalOf(() => create([undefined, null, false, "cache", {}, []]));
    expect(refusal).toContain(`${kind} "web" has invalid arguments`);
    expect(refusal.match(/uses\[\d\]: is no service, database/g)).toHaveLength(6);
  });

  test("refuses `uses` that is no list", async () => {
    expect(await refusalOf(() => create({}))).toContain("uses: must be a list");
  });
});
