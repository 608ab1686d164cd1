import { refusalOf } from "../../../../../cli/rehearsal/providers/refusals";
import { build, msk } from "../../../../components/events/fixture";

test("the provider waits for a replicator for longer than AWS may take to make it", async () => {
  const source = { region: "us-east", clusterArn: "arn:aws:kafka:us-east-1:123456789012:cluster/events/1-2" };
  const { resources } = await build({ ...msk, isShared: true }, [source]);
  const [replicator] = resources.filter(({ type }) => type === "aws:msk/replicator:Replicator");
  const refusal = (createSeconds: number) =>
    refusalOf(replicator?.type ?? "", { inputs: replicator?.props ?? {}, settings: {}, createSeconds }, () => []);
  const [, minutes] = /^(\d+)m$/.exec(replicator?.createTimeout ?? "") ?? [];
  expect(refusal(60 * Number(minutes))).toBeUndefined();
  // As the first release left it: the provider's own half hour.
  expect(refusal(0)).toContain("customTimeouts.create must be longer");
});
