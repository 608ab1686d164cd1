import { optionName } from "../../shared/command-line";
import { messageOf, UserError } from "../../shared/errors";
import { isRecord, listAt, textAt } from "../values";

export interface Sample {
  labels: Record<string, unknown>;
  value: number;
}

const howToReach =
  "forward its port first, e.g. kubectl -n monitoring port-forward service/kube-prometheus-stack-prometheus 9090";
const longestMilliseconds = 120_000;

/** Client for the query API of Prometheus, or of a compatible server. */
export class Prometheus {
  private readonly url: URL;
  /** Several settings are learned from the same queries. */
  private readonly answers = new Map<string, Promise<Sample[]>>();

  /**
   * @param address may have a path
   * @param authorization value of the header with this name
   * @throws UserError if the address is invalid
   */
  constructor(
    address: string,
    private readonly authorization: string | undefined,
  ) {
    const url = URL.canParse(address) ? new URL(address) : undefined;
    if (url === undefined || !["http:", "https:"].includes(url.protocol)) {
      throw new UserError(`${optionName("prometheus")}: "${address}" must be an address such as http://127.0.0.1:9090`);
    }
    if (url.username !== "" || url.password !== "") {
      throw new UserError(
        `${optionName("prometheus")}: must have no password, which others could read: export PROMETHEUS_AUTHORIZATION='Basic …' instead`,
      );
    }
    this.url = url;
  }

  /** @throws UserError if it doesn't answer, or refuses */
  query(expression: string): Promise<Sample[]> {
    const answer = this.answers.get(expression) ?? this.ask(expression);
    this.answers.set(expression, answer);
    return answer;
  }

  private async ask(expression: string): Promise<Sample[]> {
    const { origin, pathname } = this.url;
    const response = await this.fetch(
      `${origin}${pathname.replace(/\/$/, "")}/api/v1/query?${new URLSearchParams({ query: expression }).toString()}`,
    );
    const text = await response.text();
    const answer = parsed(text);
    if (textAt(answer, "status") === "error") {
      throw new UserError(`Prometheus refuses a query: ${textAt(answer, "error")}\n  ${expression}`);
    }
    if (response.status === 401 || response.status === 403) {
      throw new UserError(
        `${origin} answers with ${response.status}: export PROMETHEUS_AUTHORIZATION='Bearer …', the header that it wants`,
      );
    }
    if (textAt(answer, "status") !== "success" || textAt(answer, "data.resultType") !== "vector") {
      throw new UserError(
        `${origin} is no Prometheus: it answers /api/v1/query with ${response.status} and no result. ` +
          `Is the address right? If not, ${howToReach}`,
      );
    }
    return listAt(answer, "data.result")
      .map((each) => ({
        labels: isRecord(each) && isRecord(each.metric) ? each.metric : {},
        value: Number(listAt(each, "value")[1]),
      }))
      .filter(({ value }) => !Number.isNaN(value));
  }

  /** Value of an expression with at most one series. */
  async value(expression: string): Promise<number | undefined> {
    return (await this.query(expression))[0]?.value;
  }

  private async fetch(address: string): Promise<Response> {
    try {
      return await fetch(address, {
        headers: this.authorization === undefined ? {} : { authorization: this.authorization },
        // A redirect to a sign-in page is no result.
        redirect: "manual",
        signal: AbortSignal.timeout(longestMilliseconds),
      });
    } catch (error) {
      const reason = error instanceof Error && error.cause !== undefined ? error.cause : error;
      const code = isRecord(reason) && typeof reason.code === "string" ? reason.code : messageOf(reason);
      throw new UserError(`no Prometheus answers at ${this.url.origin} (${code}): ${howToReach}`);
    }
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
