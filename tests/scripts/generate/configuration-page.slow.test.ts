import { readFileSync } from "node:fs";
import { configurationPage, configurationPagePath } from "../../../scripts/generate/configuration-page";
import { withSmallDefaults } from "../../../stacks/configuration/small-stack";
import { secretKeys, sections } from "../../../stacks/schema";

const page = configurationPage();

test("docs/reference/configuration.md is what the schema says (else run npm run configuration)", () => {
  expect(readFileSync(configurationPagePath, "utf8")).toBe(page);
});

test("no key is without a row, and none stands twice", () => {
  const rows = [...page.matchAll(/^\| `([^`]+)` \|/gm)].map(([, key]) => key);
  expect(new Set(rows).size).toBe(rows.length);
  for (const key of Object.keys(sections)) {
    expect(page).toMatch(new RegExp(`^(## ${key}$|\\| \`${key}\` \\|)`, "m"));
  }
  for (const key of Object.keys(secretKeys)) expect(page).toContain(`\`omega:${key}\``);
});

test("bounds, defaults and lists are in it", () => {
  expect(page).toContain('| `cache.engine` | dragonfly, elasticache | `"dragonfly"` | ');
  expect(page).toMatch(/^\| `observability.traceSamplingPercent` \| number from 0 to 100 \| `1` \|/m);
  expect(page).toMatch(/^\| `cluster.source` \| existing, eks \|  \| \*\*required\*\*: /m);
});

test("defaults of small stacks are what these stacks have", () => {
  const small = withSmallDefaults({ services: [{}], cache: {} }, "hello");
  expect(small).toMatchObject({ namespace: "hello", cache: { namespace: "hello-cache" } });
  expect(small).toMatchObject({ services: [{ replicas: { min: 2, max: 2 }, health: { tcp: true } }] });
  expect(page).toContain("Default: shop. With scope services the stack's name");
  expect(page).toContain("Default: cache. With scope services `<namespace>-cache`");
  expect(page).toContain(
    "Default: 2 to 100. With scope services 2, unless autoscaling, targetConcurrency or consumerLag is set",
  );
  expect(page).toContain("With scope services true, unless health has a path, port or command");
});
