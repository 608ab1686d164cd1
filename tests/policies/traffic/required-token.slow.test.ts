import { evaluate } from "../evaluate";
import { mutant, resource, without } from "../fixture";
import { authorization, object } from "../protection-fixture";
import { testProtected } from "../protections";
import { reports, type Severed, testSevered, testWeakened } from "../reports";

const rules = "spec.rules";
const source = `${rules}[0].from[0].source`;
const security = "security.istio.io/v1";
const tokens = ["RequestAuthentication/edge", "spec.jwtRules"] as const;

testWeakened([
  ["required-token", "RequestAuthentication/none", "spec.jwtRules", [{ issuer: "https://login.example.com" }]],
]);

testSevered([
  ...(
    [
      ["metadata.namespace", "shop"],
      ["spec.selector.matchLabels.app", "other"],
      ["spec.selector.matchLabels.version", "2"],
      ["spec.action", "AUDIT"],
      ["spec.action", "ALLOW"],
      [`${source}.notRequestPrincipals`, undefined],
      ["spec.targetRefs", [{ kind: "Gateway", name: "shop" }]],
    ] as const
  ).map(([path, value]): Severed => [
    `a token that is asked for with ${path} ${JSON.stringify(value)}`,
    "required-token",
    [
      ["AuthorizationPolicy/require-token", path, value],
      ["AuthorizationPolicy/require-token", `${rules}[0].to[0].operation.paths`, ["/"]],
    ],
    tokens,
  ]),
]);

test("a condition on the token's claims asks for one", () => {
  const when = [{ key: "request.auth.claims[group]", values: ["staff"] }];
  const spec = { selector: { matchLabels: { app: "gateway" } }, rules: [{ when }] };
  const asking = resource(`${security}:AuthorizationPolicy`, "staff", spec, "edge");
  const bare = without("AuthorizationPolicy/require-token");
  const open = "AuthorizationPolicy/shop-hosts";
  // Now that nothing is denied for want of a token, a whole host is let in without one.
  expect(reports([...bare, asking], "required-token")).toEqual([`${open} ${rules}[0]`]);
  const narrow = mutant(open, `${rules}[0].to[0].operation.paths`, ["/health"], [...bare, asking]);
  expect(evaluate(narrow)).toEqual([]);
});

test("0.6.0's DENY policy for some routes doesn't excuse a rule that allows a whole host", () => {
  const denied = {
    from: [{ source: { notRequestPrincipals: ["*"] } }],
    to: [{ operation: { hosts: ["*"] } }],
    when: [{ key: "request.headers[x-omega-route]", values: ["admin.*"] }],
  };
  const forSomeRoutes = mutant("AuthorizationPolicy/require-token", rules, [denied]);
  expect(reports(forSomeRoutes, "required-token")).toEqual([`AuthorizationPolicy/shop-hosts ${rules}[0]`]);
});

const annotation = (key: string): string => `metadata.annotations["${key}"]`;

testProtected([
  {
    policy: "required-token",
    title: "a dry run",
    good: [
      object("security.istio.io/v1:RequestAuthentication", "tokens", { spec: { jwtRules: [{ issuer: "a" }] } }),
      authorization("token", { action: "DENY", rules: [{ from: [{ source: { notRequestPrincipals: ["*"] } }] }] }),
    ],
    defects: [["AuthorizationPolicy/token", annotation("istio.io/dry-run"), "true"]],
    benign: [["AuthorizationPolicy/token", annotation("istio.io/dry-run"), "false"]],
  },
]);
