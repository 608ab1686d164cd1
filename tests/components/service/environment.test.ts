import fc from "fast-check";
import { environmentOf, referencesIn } from "../../../components/service/environment";

/** As the kubelet does it: a name that isn't known yet stays as it is written. */
const expand = (text: string, known: ReadonlyMap<string, string>) =>
  text.replace(/\$(\$|\(([^)]*)\))/g, (whole, first: string, name: string) =>
    first === "$" ? "$" : (known.get(name) ?? whole),
  );

/** What a container finds in the end. @param given by the platform, before its own */
function found(configuration: Record<string, string>, given: Record<string, string>): Map<string, string> {
  const { plain, composed } = environmentOf(configuration, Object.keys(given));
  const known = new Map(Object.entries(plain));
  for (const [name, value] of Object.entries(given)) known.set(name, value);
  for (const { name, value } of composed) known.set(String(name), expand(String(value), known));
  return known;
}

test("a URL is made of what the platform gives, wherever it is written", () => {
  const variables = found(
    {
      BROKER: "$(REDIS_URL)/1",
      REDIS_URL: "rediss://$(CACHE_USERNAME):$(CACHE_PASSWORD)@$(CACHE_HOST):6379",
      MODE: "fast",
    },
    { CACHE_HOST: "cache", CACHE_USERNAME: "default", CACHE_PASSWORD: "hidden" },
  );
  expect(variables.get("BROKER")).toBe("rediss://default:hidden@cache:6379/1");
  expect(variables.get("MODE")).toBe("fast");
});

test("what refers to nothing stays in the ConfigMap, whatever it looks like", () => {
  const configuration = { PRICE: "$5 $(or more)", HASH: "$2b$$10$$", PLAIN: "a" };
  expect(environmentOf(configuration, ["CACHE_HOST"])).toEqual({ plain: configuration, composed: [] });
  expect(referencesIn("$$$(A)$(B)$(")).toEqual(["A", "B"]);
});

test("$$(NAME) is the text $(NAME), alone and beside a reference", () => {
  const variables = found({ A: "x", ALONE: "$$(A) $$(B)", BESIDE: "$$(A) $(A)", COPY: "$(ALONE)" }, {});
  expect(Object.fromEntries(variables)).toEqual({ A: "x", ALONE: "$(A) $(B)", BESIDE: "$(A) x", COPY: "$(A) $(B)" });
});

test("the platform's own variables can't be set anew", () => {
  expect(found({ CACHE_HOST: "$(OTHER)", OTHER: "mine" }, { CACHE_HOST: "cache" }).get("CACHE_HOST")).toBe("cache");
});

test("each variable comes after those that it refers to, in whatever order they are written", () => {
  const names = ["A", "B", "C", "D", "E", "F"];
  // Each refers to some that come before it in the alphabet, so never in a circle.
  const references = fc.tuple(...names.map((_, index) => fc.subarray(names.slice(0, index))));
  fc.assert(
    fc.property(references, fc.shuffledSubarray(names, { minLength: names.length }), (all, order) => {
      const text = (name: string) =>
        `${name}(${(all[names.indexOf(name)] ?? []).map((other) => `$(${other})`).join("")})`;
      const variables = found(Object.fromEntries(order.map((name) => [name, text(name)])), {});
      expect([...variables.keys()].sort()).toEqual(names);
      for (const value of variables.values()) expect(value).not.toContain("$");
    }),
  );
});

test("variables that refer to each other are all there", () => {
  expect([...found({ A: "$(B)", B: "$(A)" }, {}).keys()].sort()).toEqual(["A", "B"]);
});
