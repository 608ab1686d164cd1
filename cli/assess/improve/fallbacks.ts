import { type Suggestion, suggestion } from "./advice";
import type { Prometheus } from "./prometheus";
import { daysOf, increase, ownOf, type Period, select, total } from "./queries";
import type { CallSettings } from "./settings";

/** Fewer tries may all belong to one short outage. */
const fewestTries = 100;
const helpfulShare = 0.01;

/** Fallbacks of a call that hardly ever succeed, by the library's counter. */
export async function uselessFallbacks(
  prometheus: Prometheus,
  call: CallSettings,
  period: Period,
): Promise<Suggestion[]> {
  const labels = { ...ownOf(call.caller), dependency: call.callee.name, bulkhead: call.bulkhead };
  const declared = call.fallbacks.map((name, index) => ({
    matcher: `fallback=~"${name}[.].+"`,
    path: `${call.path}.fallbacks[${index}]`,
    what: `the fallback ${name}`,
  }));
  const found: Suggestion[] = [];
  for (const { matcher, path, what } of [
    ...declared,
    { matcher: 'fallback="code"', path: call.path, what: "the fallback in its code" },
  ]) {
    const tries = (by = ""): string => increase(select("omega_fallbacks_total", labels, matcher), by);
    const query = total(tries(" by (result) "), period);
    const results = await prometheus.query(query);
    const [succeeded = 0, failed = 0] = ["succeeded", "failed"].map((result) =>
      Math.round(results.find((each) => each.labels.result === result)?.value ?? 0),
    );
    const samples = succeeded + failed;
    if (samples < fewestTries || succeeded >= helpfulShare * samples) continue;
    const windowDays = (await daysOf(prometheus, tries(), period)) ?? 0;
    const text = `fix or remove ${what}: ${succeeded} of ${samples.toLocaleString("en-US")} tries succeeded, and callers wait for the others`;
    found.push(suggestion({ path, of: call.of, queries: [query], windowDays, samples }, text));
  }
  return found;
}
