import { is } from "../edge-places";
import { evaluate } from "../evaluate";
import { compliant, mutant } from "../fixture";
import { reports } from "../reports";
import { testReworded } from "../reworded";

describe("data at the edge in production", () => {
  const unprotected = (target: string) =>
    compliant.map((each) => (is(target)(each) ? { ...each, isProtected: false } : each));

  test.each(["R2Bucket/assets", "WorkersKvNamespace/tenants", "D1Database/audit"])("%s must be protected", (target) => {
    expect(reports(unprotected(target), "kept-data")).toEqual([`${target} options.protect`]);
  });

  test.each(["Queue/retries", "Worker/edge", "Ruleset/cache", "R2CustomDomain/assets"])(
    "%s can be made again",
    (target) => {
      expect(evaluate(unprotected(target))).toEqual([]);
    },
  );

  test("a step of a migration deletes, too", () => {
    const steps = [{ newSqliteClasses: ["TenantLimiter"] }, { deletedClasses: ["Old"] }];
    expect(reports(mutant("WorkerVersion/edge", "migrations", { steps }), "kept-data")).toEqual([
      "WorkerVersion/edge migrations.steps[1].deletedClasses",
    ]);
  });
});

testReworded("kept-data", {
  type: "aws:s3/bucket:Bucket",
  props: { bucket: "files" },
  words: "tries to delete it",
  fingerprint: "96f87818035ee0a4",
});
