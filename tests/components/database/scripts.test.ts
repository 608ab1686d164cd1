import { rmSync } from "node:fs";
import { runByDataApi } from "../../../components/database/aurora/engine";
import { runByMySql, runByPsql } from "../../../components/database/administration";
import { applySteps, stepFiles } from "../../../components/database/migration";
import { vitessMigrationScript } from "../../../components/database/vitess/migration-script";
import { reshardScript } from "../../../components/database/vitess/reshard-script";
import { run } from "./script-run";

describe("steps", () => {
  const files = stepFiles([
    { statement: "CREATE DATABASE shop", unless: "SELECT there" },
    { database: "shop", statement: "CREATE TABLE orders ()" },
    { database: "shop", statement: "CREATE POLICY p", unless: "SELECT missing" },
  ]);
  const psql = `case "$*" in *.unless) if grep -q there "$(echo "$*" | sed 's/.*--file //')"; then echo 1; fi ;; esac`;
  const env = {
    ADMIN_DATABASE: "postgres",
    AUTHORITY: "system",
    DATABASE_HOST: "db",
    DATABASE_PORT: "5432",
    ADMIN_USERNAME: "admin",
  };

  test("are applied in their order, each in its database, but those that are needless", () => {
    const { status, output } = run(applySteps(runByPsql), { psql }, files, env);
    expect(status).toBe(0);
    expect(output.trim().split("\n")).toEqual(["0002.sql in shop", "0003.sql in shop"]);
  });

  test("stop at the first that fails", () => {
    const failing = `${psql}\ncase "$*" in *0002.sql) exit 3 ;; esac`;
    const { status, output } = run(applySteps(runByPsql), { psql: failing }, files, env);
    expect(status).not.toBe(0);
    expect(output).not.toContain("0003.sql");
  });

  test("go to MySQL with no password among the arguments", () => {
    const { status, calls } = run(
      applySteps(runByMySql),
      { mysql: "cat > /dev/null" },
      { "0001.sql": "CREATE DATABASE shop;" },
      { ...env, ADMIN_DATABASE: "", ADMIN_PASSWORD: "hidden" },
    );
    expect(status).toBe(0);
    expect(calls).toHaveLength(1);
    expect(calls[0]).not.toContain("hidden");
    rmSync("/tmp/client.cnf", { force: true });
  });

  test("go to MySQL with the password escaped for its option file", () => {
    const given = { ...env, ADMIN_PASSWORD: 'a\\t\\\\"#b\nc%s' };
    const { output } = run(applySteps(runByMySql), { mysql: "cat /tmp/client.cnf" }, { "0001.sql": "" }, given);
    rmSync("/tmp/client.cnf", { force: true });
    expect(output).toContain(String.raw`password="a\\t\\\\\"#b\nc%s"`);
  });

  test("go to Aurora by the Data API", () => {
    const aws = `case "$*" in *"SELECT there"*) echo 1 ;; *) echo 0 ;; esac`;
    const { status, output, calls } = run(applySteps(runByDataApi), { aws }, files, {
      ...{ ADMIN_DATABASE: "postgres", CLUSTER_ARN: "arn:cluster", SECRET_ARN: "arn:secret" },
    });
    expect(status).toBe(0);
    expect(output.trim().split("\n")).toEqual(["0002.sql in shop", "0003.sql in shop"]);
    expect(calls[0]).toContain("--database postgres --sql SELECT there;");
  });
});

describe("Vitess' migration", () => {
  const files = { "orders.sql": "CREATE TABLE orders ();", "orders.vschema.json": "{}" };
  const printing = (answer: object) => `echo '${JSON.stringify(answer, undefined, 2)}'`;
  const shardsSay = (...states: string[]) => printing({ migrations: states.map((status) => ({ status })) });
  const complete = shardsSay("COMPLETE", "COMPLETE");
  const shard = { shard: { primary_alias: { uid: 1 } } };
  const usual = {
    FindAllShardsInKeyspace: printing({ shards: { "-80": shard, "80-": shard } }),
    ApplySchema: "echo change-1",
  };

  /** @param polls what each `OnlineDDL show` does */
  function migrate(polls: string[], others: Record<string, string> = {}) {
    const byPoll = polls.map((poll, index) => `${index + 1}) ${poll} ;;`).join("\n");
    const commands = { ...usual, ...others, OnlineDDL: `case "$(grep -c OnlineDDL "$CALLS")" in ${byPoll} esac` };
    const cases = Object.entries(commands).map(([command, answer]) => `${command}) ${answer} ;;`);
    const vtctldclient = `case "$3" in ${cases.join("\n")} esac`;
    const { status, output, calls } = run(vitessMigrationScript, { vtctldclient }, files, { CONTROL: "c:1" });
    return { status, output, commands: calls.map((call) => call.split(" ")[3]) };
  }

  test.each([
    ["a shard still runs it", shardsSay("COMPLETE", "RUNNING")],
    ["a shard is missing", shardsSay("COMPLETE")],
    ["no shard knows it", shardsSay()],
    ["the poll fails", "exit 1"],
    ["the poll prints nothing", "true"],
  ])("goes on waiting for a change if %s", (_, poll) => {
    const { status, commands } = migrate([poll, shardsSay("RUNNING", "QUEUED"), complete]);
    expect(status).toBe(0);
    expect(commands.slice(-4)).toEqual(["OnlineDDL", "OnlineDDL", "OnlineDDL", "ApplyVSchema"]);
  });

  test.each(["FAILED", "CANCELLED"])("fails if a shard says %s after a failed poll", (state) => {
    const { status, output, commands } = migrate(["exit 1", shardsSay("COMPLETE", state)]);
    expect(status).toBe(1);
    expect(output).toContain("orders: change change-1 failed");
    expect(commands).not.toContain("ApplyVSchema");
  });

  test.each([
    ["FindAllShardsInKeyspace", "exit 1"],
    ["FindAllShardsInKeyspace", "true"],
    ["ApplySchema", "exit 1"],
    ["ApplySchema", "true"],
    ["ApplyVSchema", "exit 1"],
  ])("fails if %s does only `%s`", (command, answer) => {
    expect(migrate([complete], { [command]: answer }).status).toBe(1);
  });
});

test("a resharding allows no writes if the interrupted switch may have written its journal", () => {
  const partition = { served_type: "PRIMARY", shard_references: [{ name: "-" }] };
  const routing = { ...partition, shard_tablet_controls: [{ query_service_disabled: true }] };
  const vtctldclient = `case "$*" in
  *GetSrvKeyspaces*) cat "$CONTENT/routing" ;;
  *GetTablets*) echo cell-100 ;;
  *ExecuteFetchAsDBA*) echo "| found:7 |" ;;
esac`;
  const { status, output, calls } = run(
    `HOME="$STATE"\n${reshardScript}`,
    { vtctldclient, curl: "echo {}" },
    { routing: JSON.stringify(routing, undefined, 2) },
    {
      ...{ STEP: "switch", KEYSPACES: "shop", WORKFLOW: "reshard_1_to_2", OLD_SHARDS: "-", NEW_SHARDS: "-80,80-" },
      ...{ CONTROL: "c:1", TOPOLOGY: "t:1", TOPOLOGY_ROOT: "/root" },
    },
  );
  expect({ status, output }).toEqual({ status: 3, output: expect.stringContaining("too late for a rollback") });
  expect(calls.join("\n")).toContain("ExecuteFetchAsDBA");
  expect(calls.join("\n")).not.toContain("SetShardTabletControl");
});
