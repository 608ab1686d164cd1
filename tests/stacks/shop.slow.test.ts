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

const sample: Inputs = readStackFile(projectRoot, "shop").config;

function filledIn(): Inputs {
  const text = JSON.stringify(sample)
    .replaceAll("shop.example", "acme.test")
    .replaceAll("registry.example.com", "registry.acme.test")
    .replaceAll("shop.workers.dev", "acme.workers.dev")
    .replaceAll("0".repeat(32), "a".repeat(32))
    .replaceAll(/us-east([abc])/g, "us-east-1$1");
  return merge(JSON.parse(text), {
    "omega:gateway": { authentication: { jwksUri: null, jwks: new TokenIssuer("shop").jwks } },
    "omega:database": { vitess: { backups: { buckets: { "us-east": { accessKeyId: "id" } } } } },
    "omega:databaseBackupKey": "made-up",
  }) as Inputs;
}

async function planOf(config: Inputs) {
  const printed: string[] = [];
  const { resources } = await quietly(() => {
    console.warn = (text: string) => printed.push(text);
    return planProgram(() => platform(projectRoot), "shop", { config, secrets: [] });
  });
  const warnings = printed
    .join("\n")
    .split("\n")
    .slice(1)
    .map((line) => line.trim());
  return { resources, warnings, violations: evaluate(resources).map(({ message }) => message) };
}

test("the sample needs no Cloudflare, and its plan lists all that is missing", async () => {
  const { resources, warnings, violations } = await planOf(sample);
  expect(violations).toEqual([]);
  expect(resources.filter(({ type }) => type.includes("cloudflare"))).toEqual([]);
  expect(warnings).toMatchInlineSnapshot(`
[
  "still the sample's values: database.vitess.backups.buckets.us-east.bucket, database.vitess.zones.us-east[0], database.vitess.zones.us-east[1], database.vitess.zones.us-east[2], gateway.acme.email, gateway.authentication.jwksUri, gateway.hosts[0], services[0].image, services[1].image, services[2].image, services[3].image, services[4].image, services[5].image, services[6].image",
  "database.engine: vitess needs its operator, which the stack doesn't install (docs/components/vitess.md, What a cluster must have for Vitess)",
  "database.vitess.backups.buckets.us-east: has no key, so tablets start only if their pods have a role for it: set accessKeyId and the secret databaseBackupKey",
]
`);
});

test("filled in and with the edge, it has all six components, and no placeholder", async () => {
  const config = filledIn();
  config["omega:edge"].enabled = true;
  config["omega:gateway"].sources = ["cloudflare"];
  config["omega:gateway"].acme.cloudflareToken = { secretName: "cloudflare", key: "token" };
  config["omega:acmeCloudflareToken"] = "made-up";
  const { resources, warnings, violations } = await planOf(config);
  expect(violations).toEqual([]);
  expect(warnings).toMatchInlineSnapshot(`
[
  "database.engine: vitess needs its operator, which the stack doesn't install (docs/components/vitess.md, What a cluster must have for Vitess)",
]
`);
  const six = ["EdgeWorker", "Gateway", "ServiceMesh", "EventBus", "ShardedDatabase", "RegionalCache"];
  expect(resources.map(({ type }) => type.replace("omega:index:", ""))).toEqual(expect.arrayContaining(six));
  expect(resources.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["database-bucket-key", "acmeCloudflareToken"]),
  );
});
