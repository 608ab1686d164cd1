/** A tenant's entry chooses its rate. istiod, Envoy, envoyproxy/ratelimit, Redis and workerd are real. */

import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { useBed } from "./bed";
import type { Answer } from "./client";
import { plan, service, stack, tenant, token } from "./stacks";

const bed = useBed();
const services = [service("web", [{ path: "/admin" }])];
const tenants = [tenant("acme", { tier: "enterprise" }), tenant("globex", { tier: "free" })];

async function answersTo(claims: object, count: number): Promise<Answer[]> {
  const question = { token: token(claims) };
  const answers: Answer[] = [];
  while (answers.length < count) answers.push(await bed.ask("/admin", question));
  return answers;
}

/** Requests a minute. An answer has none if the limiter was too slow for it. */
function limitsIn(answers: Answer[]): number[] {
  const headers = answers.flatMap((answer) => answer.headers["x-ratelimit-limit"] ?? []);
  return [...new Set(headers.map((header) => Number.parseInt(header)))];
}

async function isCounted(): Promise<boolean> {
  const answers = await answersTo({ tenant: "acme", tier: "enterprise" }, 1);
  return limitsIn(answers).length > 0;
}

describe.each(["with", "without"])("%s an edge", (presence) => {
  beforeAll(async () => {
    const edge = presence === "with" && { edge: {}, gateway: { clientAuthority: bed.authority } };
    await bed.deploy(await plan({ dev: stack({ services, tenants, ...edge }) }), { limiter: true });
    await waitFor("the rate limiter", isCounted, 60);
  });

  test("a token without a tier gets the declared tier's rate", async () => {
    const answers = await answersTo({ tenant: "acme" }, 200);
    expect(answers.filter(({ status }) => status !== 200).length).toBe(0);
    expect(limitsIn(answers)).toEqual([6000]);
    expect(answers[0]?.seen?.headers["x-omega-tier"]).toBe("enterprise");
  });

  test("a token can't name a higher tier than the declared one", async () => {
    const answers = await answersTo({ tenant: "globex", tier: "enterprise" }, 30);
    expect(limitsIn(answers)).toEqual([60]);
    expect(answers[0]?.seen?.headers["x-omega-tier"]).toBe("free");
  });
});
