import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  definitionsOf,
  ownDefinitions,
  ownKinds,
  type PublishedSet,
} from "../../../../../cli/rehearsal/cluster/definitions";
import { headingOf, publishedDefinitions } from "../../../../../scripts/definitions/published";

test("our own definitions are named as ours, with what they were written from", () => {
  expect(ownKinds()).toEqual([
    {
      type: "kubernetes:planetscale.com/v2:VitessCluster",
      kind: "VitessCluster",
      writtenFrom: "Vitess operator 2.17",
    },
    {
      type: "kubernetes:dragonflydb.io/v1alpha1:Dragonfly",
      kind: "Dragonfly",
      writtenFrom: "Dragonfly operator 1.6",
    },
    {
      type: "kubernetes:eks.amazonaws.com/v1:NodeClass",
      kind: "NodeClass",
      writtenFrom: "EKS user guide of November 2026",
    },
  ]);
  const files = Object.values(ownDefinitions).flatMap((folder) =>
    readdirSync(folder).map((name) => join(folder, name)),
  );
  for (const file of files)
    expect(readFileSync(file, "utf8")).toMatch(/^# Ours: (the \w+ operator|EKS Auto Mode)'s own definition/);
});

test.each(Object.keys(publishedDefinitions) as PublishedSet[])("%s has the definitions of its version", (set) => {
  const files = readdirSync(definitionsOf(set)).filter((name) => name !== "NOTICE");
  expect(files).not.toEqual([]);
  for (const name of files) {
    const [heading] = readFileSync(join(definitionsOf(set), name), "utf8").split("\n");
    expect([name, heading]).toEqual([name, headingOf(set)]);
  }
});
