import { readStackFile } from "../../../plan/stack-file";
import { projectRoot } from "../../../plan/shared/paths";
import { validate } from "../../../stacks/validation";
import { poolWarnings } from "../../../stacks/database/database";

const sections = Object.fromEntries(
  Object.entries(readStackFile(projectRoot, "dev").config).flatMap(([key, value]) =>
    key.startsWith("omega:") ? [[key.slice("omega:".length), value]] : [],
  ),
);

function warningsWith(service: object): string[] {
  const services = [...(sections.services as object[]), { name: "loyalty", image: "loyalty:1.0.0", ...service }];
  const { sections: valid, errors } = validate({ ...sections, services }, []);
  if (valid === undefined) throw new Error(JSON.stringify(errors));
  return poolWarnings(valid);
}

test("a service with so many replicas that each gets one connection is named", () => {
  const database = { keyspace: "shop" };
  expect(warningsWith({ replicas: { min: 2, max: 10 }, database })).toEqual([]);
  expect(warningsWith({})).toEqual([]);
  expect(warningsWith({ database })).toEqual([
    "database.size: leaves each replica only 1 of the database's connections, because loyalty may have 100 replicas: " +
      "lower its replicas.max, or take a larger size",
  ]);
});
