import { drainedAfter, stepsAfterLoss } from "../../../cli/rehearse/evacuation";
import { writtenStack } from "../../stacks/project";

const regions = ["us-east", "eu-west", "ap-south"].map((name) => ({ name }));
const prod = (...drained: string[]) => writtenStack("prod", { scope: "global", regions, edge: { drained } });

test("a region is added to those that are out of traffic, and taken away again", () => {
  expect(drainedAfter(prod("eu-west"), "us-east", true)).toEqual(["eu-west", "us-east"]);
  expect(drainedAfter(prod("eu-west", "us-east"), "eu-west", false)).toEqual(["us-east"]);
});

test("refuses an unknown region, one that is out or in already, and the last one", () => {
  expect(() => drainedAfter(prod(), "us-west", true)).toThrow(
    '"us-west" is no region of prod: REGION=<us-east, eu-west, ap-south>',
  );
  expect(() => drainedAfter(prod("ap-south"), "ap-south", true)).toThrow("ap-south is out of traffic already");
  expect(() => drainedAfter(prod("ap-south"), "us-east", false)).toThrow("us-east is not out of traffic");
  expect(() => drainedAfter(prod("us-east", "eu-west"), "ap-south", true)).toThrow(
    "ap-south is the last region that gets requests",
  );
  expect(() => drainedAfter(writtenStack("dev", { scope: "global" }), "us-east", true)).toThrow(
    "Pulumi.dev.yaml has no omega:edge",
  );
});

test("the steps after a region's loss are only for the stores that the stack has", () => {
  const storesOf = (sections: Record<string, unknown>) =>
    stepsAfterLoss(sections, "us-east").flatMap((line) => /^ {2}- (\w+):/.exec(line)?.[1] ?? []);
  expect(stepsAfterLoss({}, "us-east")).toEqual([]);
  expect(storesOf({ database: { engine: "aurora" } })).toEqual(["database"]);
  expect(storesOf({ database: { engine: "aurora" }, events: {} })).toEqual(["database", "events"]);
});
