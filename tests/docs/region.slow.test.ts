import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { projectRoot } from "../../cli/shared/paths";
import { planned } from "../stacks/planned";

interface Statement {
  Sid: string;
  Action: string | string[];
  Resource: string;
  Condition: { StringEquals: Record<string, string[]> };
}
function statementsOf(role: string): Statement[] {
  const policy = readFileSync(join(projectRoot, `docs/roles/${role}.json`), "utf8");
  return (JSON.parse(policy) as { Statement: Statement[] }).Statement;
}

/** The region as an update makes it, where what AWS gives is known. */
const region = () => planned("prod-us-east", {}, false);

test("every output of a region is in extend.md, and msk is what the other regions ask for", async () => {
  const { outputs } = await region();
  const page = readFileSync(join(projectRoot, "docs/guides/extend.md"), "utf8");
  expect(Object.keys(outputs).filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
  expect(Object.keys(outputs)).toEqual(expect.arrayContaining(["outputsVersion", "kubeconfig", "msk"]));
});

const statements = statementsOf("omega-deploy");
const statement = (sid: string) => statements.find(({ Sid }) => Sid === sid);

/** What IAM calls the services whose types begin otherwise in Pulumi. */
const prefixes: Record<string, string> = {
  "cloudwatch/event": "events",
  "cloudwatch/log": "logs",
  kinesis: "firehose",
  msk: "kafka",
};

test("the deploying role may make all that a region has in AWS, and hand its roles to those who take them", async () => {
  const { resources } = await region();
  const modules = resources.flatMap(({ type }) => /^aws:(cloudwatch\/(?:event|log)|\w+)/.exec(type)?.[1] ?? []);
  const services = [...new Set(modules)].filter((name) => name !== "iam").map((name) => `${prefixes[name] ?? name}:*`);
  expect(statement("WhatTheStacksMake")?.Action).toEqual(expect.arrayContaining(services));
  // ec2:CreateVpcEndpoint depends on it for private DNS.
  expect(resources.some(({ props }) => props.privateDnsEnabled === true)).toBe(true);
  expect(statements.map(({ Action }) => Action)).toContain("route53:AssociateVPCWithHostedZone");

  const trusted = resources
    .filter(({ type }) => type === "aws:iam/role:Role")
    .flatMap(({ props }) => /"Service":"([^"]+)"/.exec(String(props.assumeRolePolicy))?.[1] ?? []);
  expect(statement("HandedToServicesAlone")?.Condition.StringEquals["iam:PassedToService"]).toEqual(
    [...new Set(trusted)].sort(),
  );
});

test("roles are named as the deploying role's policy says, and no longer than IAM allows", async () => {
  const { config } = parse(readFileSync(join(projectRoot, "Pulumi.yaml"), "utf8")) as {
    config: {
      "pulumi:autonaming": { value: { providers: { aws: { resources: Record<string, { pattern: string }> } } } };
    };
  };
  const { pattern = "" } = config["pulumi:autonaming"].value.providers.aws.resources["aws:iam/role:Role"] ?? {};
  const { resources } = await region();
  const roles = resources.filter(({ type }) => type === "aws:iam/role:Role");
  for (const { name, props } of roles) {
    expect(props.name).toBeUndefined();
    const named = pattern.replace("${stack}", "prod-ap-north").replace("${name}", name).replace("${hex(7)}", "1a2b3c4");
    expect(named).toMatch(/^prod-.{1,59}$/);
  }
  expect(statement("HandedToServicesAlone")?.Resource).toBe("arn:aws:iam::*:role/prod-*");
});

test("pull requests can't read the passwords that the drift check compares", () => {
  const reads = (role: string) =>
    statementsOf(role).some(({ Action }) => Action.includes("secretsmanager:GetSecretValue"));
  expect([reads("omega-preview"), reads("omega-drift")]).toEqual([false, true]);
  const roleOf = (workflow: string) =>
    /role-to-assume: (.+)/.exec(readFileSync(join(projectRoot, `examples/workflows/${workflow}.yml`), "utf8"))?.[1];
  expect(roleOf("preview")).not.toContain("AWS_DRIFT_ROLE");
  expect(roleOf("drift")).toContain("AWS_DRIFT_ROLE");
});

test("a team's preview role is its deploying role without writes, and its key's context names the project", () => {
  const reading = statementsOf("omega-team")
    .filter(({ Sid }) => Sid !== "WriteOwnState")
    .map((each) => (each.Sid === "UseKeyOfOwnState" ? { ...each, Action: "kms:Decrypt" } : each));
  expect(statementsOf("omega-team-preview")).toEqual(reading);
  expect(
    reading.flatMap(({ Action }) => Action).filter((action) => !/:(Get|List|Describe|Decrypt)/.test(action)),
  ).toEqual([]);
  expect(reading.at(-1)?.Condition.StringEquals).toEqual({
    "kms:EncryptionContext:stack": "omega/prod-us-east-ordering",
  });
});
