import { planProgram } from "../../cli/plan/plan";
import { readStackFile } from "../../cli/plan/stack-file";
import { projectRoot } from "../../cli/shared/paths";
import { merge } from "../../examples/shop/run/project";
import { TokenIssuer } from "../../examples/shop/run/tokens";
import { platform } from "../../stacks";
import type { Inputs } from "../components/service/made";
import { evaluate } from "../policies/evaluate";
import { quietly } from "./planned";

// The stack file after the steps of docs/guides/deploy-the-shop.md.

function filledIn(stack: string): Inputs {
  const text = JSON.stringify(readStackFile(projectRoot, stack).config)
    .replaceAll("shop.example", "acme.test")
    .replaceAll("example.com", "acme.test")
    .replaceAll("dev-database-backups", "acme-backups")
    .replaceAll("shop.workers.dev", "acme.workers.dev")
    .replaceAll("0".repeat(32), "a".repeat(32))
    .replaceAll(/us-east([abc])/g, "us-east-1$1");
  return merge(JSON.parse(text), {
    "omega:gateway": { authentication: { jwksUri: null, jwks: new TokenIssuer("shop").jwks } },
    "omega:database": { vitess: { backups: { buckets: { "us-east": { accessKeyId: "id" } } } } },
    "omega:databaseBackupKey": "made-up",
  }) as Inputs;
}

async function planOf(stack: string, config: Inputs) {
  const printed: string[] = [];
  const { resources } = await quietly(() => {
    console.warn = (text: string) => printed.push(text);
    return planProgram(() => platform(projectRoot), stack, { config, secrets: [] });
  });
  const warnings = printed
    .join("\n")
    .split("\n")
    .slice(1)
    .map((line) => line.trim());
  return { resources, warnings, violations: evaluate(resources).map(({ message }) => message) };
}

test("shop needs no Cloudflare, and its plan lists all that is missing", async () => {
  const { resources, warnings, violations } = await planOf("shop", readStackFile(projectRoot, "shop").config);
  expect(violations).toEqual([]);
  expect(resources.filter(({ type }) => type.includes("cloudflare"))).toEqual([]);
  expect(warnings).toMatchInlineSnapshot(`
[
  "still the sample's values: database.vitess.backups.buckets.us-east.bucket, database.vitess.zones.us-east[0], database.vitess.zones.us-east[1], database.vitess.zones.us-east[2], gateway.acme.email, gateway.authentication.jwksUri, gateway.hosts[0]",
  "database.vitess.backups.buckets.us-east: has no key, so tablets start only if their pods have a role for it: set accessKeyId and the secret databaseBackupKey",
  "database.keyspaces: each login of this database can read the rows of all its keyspaces (shop, payments) and of all tenants, because Vitess' statement VSTREAM ignores access rules. Give those who must not trust each other a database each, and run no SQL that users write (docs/components/vitess.md, Limits)",
]
`);
});

test.each(["dev", "shop"])(
  "with an account's values and the edge, %s has all six components, and only the warning about VSTREAM",
  async (stack) => {
    const config = filledIn(stack);
    if (stack === "shop") {
      config["omega:edge"].enabled = true;
      config["omega:gateway"].sources = ["cloudflare"];
      config["omega:gateway"].acme.cloudflareToken = { secretName: "cloudflare", key: "token" };
    }
    config["omega:acmeCloudflareToken"] = "made-up";
    const { resources, warnings, violations } = await planOf(stack, config);
    expect(violations).toEqual([]);
    expect(warnings).toEqual([expect.stringContaining("VSTREAM")]);
    const six = ["EdgeWorker", "Gateway", "ServiceMesh", "EventBus", "ShardedDatabase", "RegionalCache"];
    expect(resources.map(({ type }) => type.replace("omega:index:", ""))).toEqual(expect.arrayContaining(six));
    expect(resources.map(({ name }) => name)).toEqual(
      expect.arrayContaining(["database-bucket-key", "acmeCloudflareToken"]),
    );
  },
);
