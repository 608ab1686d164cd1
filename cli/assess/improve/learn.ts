import {
  type Advice,
  isPreliminary,
  minReplicasAdvice,
  type MeasuredTimeout,
  maxReplicasAdvice,
  poolAdvice,
  retryAdvice,
  type Setting,
  type Suggestion,
  timeoutAdvice,
} from "./advice";
import { ejectionAdvice, failuresAdvice, measureBreaker } from "./breakers";
import { lifetimeAdvice, measureLifetime, valuesToPreload } from "./caches";
import { uselessFallbacks } from "./fallbacks";
import type { Measurements } from "./measure";
import { daySeconds, type Period } from "./queries";
import { withinBounds } from "./schema";
import type { Settings } from "./settings";

/** A setting that stays as it is although something spoke for a change, or that can't be measured. With the reason. */
export interface Kept {
  path: string;
  of: string;
  reason: string;
}

export interface Lessons {
  advice: Advice[];
  kept: Kept[];
  suggestions: Suggestion[];
}

/** The last day is for the check: the results of the other days must hold on it. */
const split = ({ days, end }: Period): [learned: Period, checked: Period] => [
  { days: days - 1, end: end - daySeconds },
  { days: 1, end },
];

type Lesson = Advice | Kept | undefined;

async function learn<Measured extends Setting>(
  period: Period,
  measure: (period: Period) => Promise<Measured | undefined>,
  advise: (measured: Measured) => Lesson,
): Promise<Lesson> {
  const [first, last] = split(period);
  const learned = await measure(first);
  const advice = learned && advise(learned);
  if (learned === undefined || advice === undefined || "reason" in advice) return advice;
  const value = withinBounds(advice.path, advice.new);
  if (value === advice.old) return undefined;
  const checked = await measure(last);
  const again = checked && advise(checked);
  const holds =
    again !== undefined && "new" in again && Math.sign(again.new - again.old) === Math.sign(value - advice.old);
  if (checked === undefined || !holds) {
    const { path, of, old } = advice;
    return {
      path,
      of,
      reason: `the days before the last one suggest ${value} instead of ${old}, and the last one doesn't`,
    };
  }
  const evidence = {
    windowDays: Math.round(learned.windowDays + checked.windowDays),
    samples: learned.samples + checked.samples,
  };
  return { ...advice, ...evidence, new: value, isPreliminary: isPreliminary(evidence) };
}

function timeoutLesson(call: MeasuredTimeout): Lesson {
  const advice = timeoutAdvice(call);
  if (advice !== undefined || !call.isCalleeOverloaded) return advice;
  const otherwise = timeoutAdvice({ ...call, isCalleeOverloaded: false });
  if (otherwise === undefined) return undefined;
  const reason =
    "it cuts answers off, but the callee is overloaded, or its load isn't measured: more waiting calls make an overload worse";
  return { path: call.path, of: call.of, reason };
}

/** Results of a period's metrics for a stack's settings, in the order of its file. */
export async function lessonsOf(settings: Settings, measurements: Measurements, period: Period): Promise<Lessons> {
  const { prometheus } = measurements;
  const { lifetime, cacheUsers } = settings;
  const found: Lesson[] = [];
  const suggestions: Suggestion[] = [];
  // One by one, because Prometheus also has to evaluate alerts.
  for (const call of settings.calls) {
    if (call.isOneOfSeveral) {
      const reason = "is called in several ways, whose durations Istio's metrics don't separate";
      found.push({ path: `${call.path}.timeoutMilliseconds`, of: call.of, reason });
    } else {
      found.push(await learn(period, (days) => measurements.timeout(call, days), timeoutLesson));
    }
    found.push(await learn(period, (days) => measurements.retries(call, days), retryAdvice));
    suggestions.push(...(await uselessFallbacks(prometheus, call, period)));
  }
  for (const breaker of settings.breakers) {
    found.push(
      await learn(period, (days) => measureBreaker(prometheus, breaker, "consecutiveFailures", days), failuresAdvice),
      await learn(period, (days) => measureBreaker(prometheus, breaker, "ejectionSeconds", days), ejectionAdvice),
    );
  }
  if (lifetime !== undefined && cacheUsers.length > 0) {
    found.push(await learn(period, (days) => measureLifetime(prometheus, lifetime, cacheUsers, days), lifetimeAdvice));
  }
  for (const user of cacheUsers) suggestions.push(...(await valuesToPreload(prometheus, user, period)));
  for (const replicas of settings.replicas) {
    found.push(await learn(period, (days) => measurements.replicas(replicas, "min", days), minReplicasAdvice));
    found.push(await learn(period, (days) => measurements.replicas(replicas, "max", days), maxReplicasAdvice));
  }
  for (const pool of settings.pools) {
    found.push(await learn(period, (days) => measurements.pool(pool, days), poolAdvice));
  }
  const inOrder = found
    .filter((lesson) => lesson !== undefined)
    .sort((one, other) => one.path.localeCompare(other.path, "en", { numeric: true }));
  return {
    advice: inOrder.filter((lesson) => "new" in lesson),
    kept: inOrder.filter((lesson) => "reason" in lesson),
    suggestions,
  };
}
