import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { actionOf, alsoWithoutDryRuns, type RootNamespaceConfig, rootNamespaceSetting } from "../resources/istio";
import { namespaceOf, ofKind, scopeOf, selects } from "../resources/kubernetes";
import { type Answer, at, empty, equal, every, list, present, some, unknown, type Value } from "../resources/values";

/** A RequestAuthentication refuses invalid tokens, but allows requests without one. Only an AuthorizationPolicy can require a token. */
export const requiredToken = definePolicy<RootNamespaceConfig>({
  name: "required-token",
  family: "traffic",
  principle: "Ω6",
  severity: "high",
  description: "Where tokens are validated, requests without a token are refused.",
  protects: "requests without a token, because a RequestAuthentication refuses only invalid ones",
  fix: "add an AuthorizationPolicy for the same pods: DENY with notRequestPrincipals [*], or ALLOW with requestPrincipals",
  url: "https://istio.io/latest/docs/reference/config/security/request_authentication/",
  settings: rootNamespaceSetting,
  stack: (resources, config) =>
    alsoWithoutDryRuns(resources, (all) =>
      ofKind(all, "security.istio.io:RequestAuthentication")
        .filter((authentication) => empty(at(authentication.props, "spec", "jwtRules")) === false)
        .flatMap((authentication) => checkAuthentication(authentication, all, config)),
    ),
});

interface Candidate {
  policy: Resource;
  action: Value;
  /** Whether it applies to the pods whose tokens are validated. */
  reaches: Answer;
}

function checkAuthentication(
  authentication: Resource,
  resources: readonly Resource[],
  { rootNamespace }: RootNamespaceConfig,
): Finding[] {
  const policies = ofKind(resources, "security.istio.io:AuthorizationPolicy").map((policy): Candidate => ({
    policy,
    action: actionOf(policy),
    reaches: every([
      some([equal(namespaceOf(policy), namespaceOf(authentication)), equal(namespaceOf(policy), rootNamespace)]),
      reachesTargets(policy, authentication),
    ]),
  }));
  const requireToken = (candidates: readonly Candidate[]): Answer =>
    some(candidates.map(({ policy, reaches }) => every([reaches, requiresToken(policy)])));
  if (requireToken(policies) === false) {
    const reason = "allows requests without a token, because no AuthorizationPolicy for the same pods requires one";
    return [{ resource: authentication, path: "spec.jwtRules", reason, extent: scopeOf(authentication) }];
  }
  // DENY can't be overridden. With ALLOW, any other rule can allow requests without a token.
  const denying = policies.filter(({ action, policy }) => action !== "ALLOW" && !isForSomeRoutes(policy));
  if (requireToken(denying) !== false) return [];
  return policies
    .filter(({ action, reaches }) => action === "ALLOW" && reaches === true)
    .flatMap(({ policy }) =>
      list(at(policy.props, "spec", "rules")).flatMap((rule, index): Finding[] => {
        const reason = "has no paths, so it allows requests without a token although another rule requires one";
        return isAnonymous(rule) === true
          ? [{ resource: policy, path: `spec.rules[${index}]`, reason, extent: scopeOf(policy) }]
          : [];
      }),
    );
}

/** The gateway of 0.6.0 names the chosen route in a header, and denies only requests that fall through to certain routes. */
function isForSomeRoutes(policy: Resource): boolean {
  const conditions = list(at(policy.props, "spec", "rules")).flatMap((rule) => list(at(rule, "when")));
  return conditions.some((condition) => at(condition, "key") === "request.headers[x-omega-route]");
}

/** Whether a rule has neither callers nor conditions, and allows all paths. */
function isAnonymous(rule: Value): Answer {
  const operations = list(at(rule, "to")).map((each) => at(each, "operation", "paths"));
  return every([empty(at(rule, "from")), empty(at(rule, "when")), some(operations.map(empty))]);
}

function requiresToken(policy: Resource): Answer {
  const action = actionOf(policy);
  const rules = at(policy.props, "spec", "rules");
  // The requirements of an external authorizer are unknown.
  if (action === unknown || action === "CUSTOM" || rules === unknown) return unknown;
  const isAllow = action === "ALLOW";
  if (!isAllow && action !== "DENY") return false;
  const sources = list(rules).flatMap((rule) => list(at(rule, "from")).map((each) => at(each, "source")));
  const conditions = list(rules).flatMap((rule) => list(at(rule, "when")));
  return some([
    ...list(rules).flatMap((rule) =>
      [at(rule, "from"), at(rule, "when")].map((part): Answer => (part === unknown ? unknown : false)),
    ),
    ...sources.map((source) => present(at(source, isAllow ? "requestPrincipals" : "notRequestPrincipals"))),
    ...conditions.map((condition) => {
      const key = at(condition, "key");
      const isOfToken = key === unknown ? unknown : typeof key === "string" && key.startsWith("request.auth.");
      return every([isOfToken, present(at(condition, isAllow ? "values" : "notValues"))]);
    }),
  ]);
}

/** Whether a policy applies to all pods or gateways of another one. */
function reachesTargets(policy: Resource, other: Resource): Answer {
  const labels = at(other.props, "spec", "selector", "matchLabels");
  const references = targetsOf(policy);
  const wanted = targetsOf(other);
  if (references === unknown || wanted === unknown) return unknown;
  const named = list(wanted).map((target) =>
    some(
      list(references).map((each) => every(["kind", "name"].map((field) => equal(at(each, field), at(target, field))))),
    ),
  );
  return every([
    selects(at(policy.props, "spec", "selector"), labels),
    list(references).length === 0 || every([named.length > 0, ...named]),
  ]);
}

function targetsOf({ props }: Resource): Value {
  const one = at(props, "spec", "targetRef");
  const several = at(props, "spec", "targetRefs");
  return one === unknown || several === unknown ? unknown : [...(empty(one) === true ? [] : [one]), ...list(several)];
}
