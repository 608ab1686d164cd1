import type { Client, EvaluationContext, EvaluationDetails, JsonValue } from "@openfeature/server-sdk";
import { circuitBreaker, ConsecutiveBreaker, handleAll } from "cockatiel";
import { LRUCache } from "lru-cache";
import { missing } from "./missing";
import type { InnerScope } from "./scope";

/** Value of a flag. */
export type FlagValue = JsonValue;

/** Longest time for which a flag can delay a request. */
const timeoutMilliseconds = 1_000;
/** As between services. */
const breaker = { consecutiveFailures: 5, openMilliseconds: 30_000 };
/** For how long an answer is used again. A changed flag takes up to a minute to reach the edge anyway. */
const answerMilliseconds = 10_000;
const maxAnswers = 10_000;

/**
 * Connects to the platform's edge.
 *
 * @param token of the services, one of the stack's `edge.flagTokens`
 */
export async function connectFlags(baseUrl: string, token: string | undefined): Promise<ServiceFlags> {
  const { OpenFeature } = await import("@openfeature/server-sdk").catch(missing("@openfeature/server-sdk"));
  const { OFREPProvider } = await import("@openfeature/ofrep-provider").catch(missing("@openfeature/ofrep-provider"));
  const domain = "omega-platform";
  const headers = token === undefined ? {} : { headers: { Authorization: `Bearer ${token}` } };
  const { consecutiveFailures, openMilliseconds } = breaker;
  const policy = circuitBreaker(handleAll, {
    halfOpenAfter: openMilliseconds,
    breaker: new ConsecutiveBreaker(consecutiveFailures),
  });
  const fetchImplementation: typeof fetch = (request, init) =>
    policy.execute(() => fetch(request, { ...init, signal: AbortSignal.timeout(timeoutMilliseconds) }));
  OpenFeature.setProvider(domain, new OFREPProvider({ baseUrl, ...headers, fetchImplementation }));
  return new ServiceFlags(OpenFeature.getClient(domain));
}

/** Values of flags. While the edge doesn't answer, the last ones stay. */
export class ServiceFlags {
  private readonly answers = new LRUCache<string, { value: FlagValue; until: number }>({ max: maxAnswers });

  constructor(private readonly client: Client) {}

  /** @returns `otherwise` if there is no such flag, or the edge has never answered */
  async value(
    key: string,
    otherwise: FlagValue,
    { tenant, tier, user, withholdsUser }: InnerScope,
  ): Promise<FlagValue> {
    const context = {
      ...(user === undefined || withholdsUser === true ? {} : { targetingKey: user }),
      ...(tenant === undefined ? {} : { tenant }),
      ...(tier === undefined ? {} : { tier }),
    };
    const question = JSON.stringify([key, otherwise, context]);
    const known = this.answers.get(question);
    if (known !== undefined && Date.now() < known.until) return known.value;
    const { value, errorCode } = await this.ask(key, otherwise, context);
    if (errorCode !== undefined && errorCode !== "FLAG_NOT_FOUND") return known === undefined ? otherwise : known.value;
    this.answers.set(question, { value, until: Date.now() + answerMilliseconds });
    return value;
  }

  private ask(key: string, otherwise: FlagValue, context: EvaluationContext): Promise<EvaluationDetails<FlagValue>> {
    const { client } = this;
    if (typeof otherwise === "boolean") return client.getBooleanDetails(key, otherwise, context);
    if (typeof otherwise === "string") return client.getStringDetails(key, otherwise, context);
    if (typeof otherwise === "number") return client.getNumberDetails(key, otherwise, context);
    return client.getObjectDetails(key, otherwise, context);
  }
}
