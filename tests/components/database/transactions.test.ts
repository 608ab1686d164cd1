import { bulkheads, defaultTimeoutMilliseconds } from "../../../components/mesh/bulkheads";
import { callBounds } from "../../../components/mesh/call-policy";
import { routeBounds } from "../../../components/gateway/routes";
import { transactionMilliseconds } from "../../../runtime/events/watchdog";
import { propsByName } from "../props";
import { aurora, auroraCluster, build, vitess } from "./fixture";

/** Longest milliseconds of a service's work: of each class by default, and what a stack file may say. */
const longest = Math.max(
  ...bulkheads.map(defaultTimeoutMilliseconds),
  callBounds.timeoutMilliseconds[1],
  routeBounds.timeoutMilliseconds[1],
);

/** All texts at a key, wherever it is. */
function valuesOf(object: unknown, key: string): string[] {
  if (typeof object !== "object" || object === null) return [];
  return Object.entries(object).flatMap(([name, value]) => (name === key ? [String(value)] : valuesOf(value, key)));
}

test("no database ends a transaction, or one of its statements, before its service does", async () => {
  const props = propsByName((await build(vitess)).resources);
  for (const flag of ["queryserver-config-transaction-timeout", "queryserver-config-query-timeout"]) {
    const timeouts = valuesOf(props["VitessCluster/database-cluster"], flag).map((text) => 1_000 * parseFloat(text));
    expect(timeouts.length).toBeGreaterThan(0);
    expect(Math.min(...timeouts)).toBeGreaterThan(longest);
    // Otherwise an event could commit after the outbox has looked for it.
    expect(Math.max(...timeouts)).toBeLessThanOrEqual(transactionMilliseconds);
  }
  // The operator's gateways hold statements back for 10 seconds (buffer_max_failover_duration).
  const ending = valuesOf(props["VitessCluster/database-cluster"], "onterm-timeout");
  expect(Math.min(...ending.map(parseFloat))).toBeGreaterThan(10);
  const group = propsByName((await build(aurora, auroraCluster)).resources)[
    "ClusterParameterGroup/database-parameters"
  ];
  const { parameters } = group as { parameters: { name: string; value: string }[] };
  const idle = parameters.find(({ name }) => name === "idle_in_transaction_session_timeout");
  expect(Number(idle?.value)).toBeGreaterThan(longest);
});
