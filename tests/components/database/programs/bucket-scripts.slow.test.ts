import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shellScript } from "../../../../components/shared/script-files";
import { folder, run } from "../script-run";

// The AWS CLI ends a silent request itself, with an error.

function runWith(script: string, aws: string) {
  const env = { HOME: folder, BUCKET: "backups", ROOT: "database", KEYSPACES: "shop" };
  return run(shellScript(`database/vitess/${script}`), { aws }, {}, env);
}

describe.each(["exit 255", "exit 0"])("if a listing does only `%s`", (fault) => {
  test.each([1, 2, 3])("at call %i, the list has no end", (call) => {
    const aws = `if [ "$(wc -l < "$CALLS")" -eq ${call} ]; then ${fault}; fi; echo database/shop/-/`;
    const { status, calls } = runWith("list-backups.sh", aws);
    expect(status).toBe(1);
    expect(calls).toHaveLength(call);
    expect(readFileSync(join(folder, "backups"), "utf8")).not.toContain("isLast");
  });
});

test.each(["", "database/shop/-/", "other/shop/-/old/", "database/shop/-/2026"])("'%s' is never deleted", (line) => {
  writeFileSync(join(folder, "expired"), `${line}\n`);
  expect(runWith("delete-backups.sh", "")).toMatchObject({ status: 1, calls: [] });
});

test("a failed deletion fails the Job", () => {
  writeFileSync(join(folder, "expired"), "database/shop/-/old/\n");
  expect(runWith("delete-backups.sh", "exit 2")).toMatchObject({ status: 2, output: "" });
});
