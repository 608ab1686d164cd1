import { isUnavailable } from "../../../runtime/events/database-errors";

const errorOf = (sqlMessage: string) => ({ errno: 1105, code: "ER_UNKNOWN_ERROR", sqlMessage });

// The first is a real gateway's answer. The others follow Vitess 24's vtgate, vtgate/buffer and discovery packages.
const outages = [
  "target: sharded.80-.primary: vttablet: Connection Closed",
  "target: sharded.80-.primary: vttablet: rpc error: code = Canceled desc = grpc: the client connection is closing",
  `target: sharded.80-.primary: no healthy tablet available for 'keyspace:"sharded" shard:"80-" tablet_type:PRIMARY'`,
  "target: sharded.80-.primary: inconsistent state detected, primary is serving but initially found no available tablet",
  'tablet: cell:"zone1" uid:101 is either down or nonexistent',
  "failed to automatically buffer and retry failed request during failover. original err (type=<nil>): <nil>: primary buffer is full",
  "upstream shards are not available",
];

test.each(outages)("Vitess is unavailable when it answers: %s", (message) => {
  expect(isUnavailable(errorOf(message))).toBe(true);
});

test("the same words in a row's data are no outage", () => {
  const duplicate = "target: sharded.80-.primary: vttablet: rpc error: code = AlreadyExists desc = Duplicate entry";
  const errors = outages.map((message) => errorOf(`${duplicate} '${message}' for key 'PRIMARY'`));
  expect(errors.filter((error) => isUnavailable(error))).toEqual([]);
});
