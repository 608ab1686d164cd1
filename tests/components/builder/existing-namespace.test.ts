import * as omega from "../../../components";
import { checkOf } from "./next-update";

function program(namespace: string, ofMesh: object = {}) {
  return () => {
    const mesh = new omega.Mesh("books", { defaultsVersion: "0.7.0", ...ofMesh });
    const uses = [new omega.TieredCache("cache", { mesh })];
    new omega.ExistingWorkload("billing", { mesh, namespace, matchLabels: { app: "billing" }, uses });
  };
}

test.each([
  ["books", {}, true],
  ["books", { createNamespace: false }, false],
  ["legacy", {}, false],
])(
  "an existing workload in %s, beside a mesh with %j, is warned of the stack's namespace: %s",
  async (namespace, ofMesh, isWarned) => {
    const { warnings } = await checkOf(program(namespace, ofMesh));
    expect(warnings.includes("set createNamespace to false")).toBe(isWarned);
  },
);
