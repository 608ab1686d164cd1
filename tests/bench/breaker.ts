import { replay, shapes, traceOf } from "../runtime/service/breaker-traces";

/** The rules were chosen with the seeds 1 to 12, at 0.5 and 2 calls a second. */
const runs = [0.5, 2, 10].flatMap((perSecond) => [101, 102, 103, 104].map((seed) => ({ seed, perSecond })));
const hours = 2;

async function main(): Promise<void> {
  console.log(
    "| trace | failed calls | calls sent while the service is down | largest increase |\n| --- | --- | --- | --- |",
  );
  for (const shape of Object.keys(shapes) as (keyof typeof shapes)[]) {
    const pairs = [];
    for (const { seed, perSecond } of runs) {
      const trace = traceOf(shape, seed, hours, perSecond);
      pairs.push([await replay(trace, false), await replay(trace, true)] as const);
    }
    const counts = ["failed", "sentWhileDown"] as const;
    const columns = [];
    let worst = -Infinity;
    for (const count of counts) {
      let [fixed, adaptive] = [0, 0];
      for (const [before, after] of pairs) {
        [fixed, adaptive] = [fixed + before[count], adaptive + after[count]];
        if (before[count] > 0) worst = Math.max(worst, after[count] / before[count] - 1);
      }
      columns.push(`${fixed.toLocaleString("en")} → ${adaptive.toLocaleString("en")}`);
    }
    console.log(`| ${shape} | ${columns.join(" | ")} | ${worst > 0 ? "+" : ""}${(100 * worst).toFixed(1)} % |`);
  }
}

void main();
