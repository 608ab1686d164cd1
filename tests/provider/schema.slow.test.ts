import { readFileSync } from "node:fs";
import { providerSchema, schemaPath } from "../../provider/schema";

jest.setTimeout(600_000);

test("the committed schema is what the components' types say; `npm run provider-schema` writes it", async () => {
  expect(JSON.parse(await providerSchema())).toEqual(JSON.parse(readFileSync(schemaPath, "utf8")));
});
