import * as omega from "../../../components";
import { parametersWithoutLiterals } from "./literals";
import { registered } from "./run";

test("each export that takes an enum takes its values as literals too: see components/shared/literals.ts", () => {
  const { all, strict } = parametersWithoutLiterals();
  expect(all).toBeGreaterThan(200);
  expect(strict.map((each) => `${each.getSourceFile().fileName}: ${each.getText()}`)).toEqual([]);
}, 300_000);

test("a literal makes what its enum makes, and a wrong one doesn't compile", async () => {
  const args = { namespace: "shop", image: "api:1" };
  const literal = await registered(() => new omega.AgenticService("api", { ...args, size: "large" }));
  expect(literal).toEqual(await registered(() => new omega.AgenticService("api", { ...args, size: omega.Size.Large })));
  // @ts-expect-error There is no such size.
  void (() => new omega.AgenticService("api", { ...args, size: "huge" }));
  // @ts-expect-error The key is misspelt.
  void (() => new omega.AgenticService("api", { ...args, sise: "large" }));
});
