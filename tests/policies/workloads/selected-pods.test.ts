import { withBaseline } from "../../../policies/baseline";
import { evaluate, type ResourceUnderTest } from "../../../policies/rules";
import { resource } from "../fixture";
import { testBroken, testSound } from "../reports";
import { deployment as worker } from "../bare-deployments";
import { alone, changed } from "../cases";
import { ofChart } from "../chart-objects";
import { reported } from "../shared-causes";

/** With a port. */
const deployment = (name: string, labels: object): readonly ResourceUnderTest[] =>
  changed(
    [[`Deployment/${name}`, "spec.template.spec", { containers: [{ ports: [{ containerPort: 80 }] }] }]],
    [worker(name, labels)],
  );

const forOrders = (podSelector: object) => resource("networking.k8s.io/v1:NetworkPolicy", "orders", { podSelector });

testBroken([
  [
    "selected-pods",
    "a policy for others",
    [...deployment("cart", { app: "cart" }), forOrders({ matchLabels: { app: "orders" } })],
  ],
  ["selected-pods", "production without any", [...deployment("cart", { app: "cart" })]],
]);

testSound([["selected-pods", "one for the whole namespace", [...deployment("cart", { app: "cart" }), forOrders({})]]]);

test.each([
  ["0.4.0", 1],
  ["0.5.0", 0],
])("with enforceVersion %s, a worker without a port or a Service has %i violations", (enforceVersion, count) => {
  const config = { ...alone("selected-pods"), pack: { enforceVersion } };
  expect(evaluate([worker("mail", { app: "mail" })], config)).toHaveLength(count);
});

describe("a stack without any NetworkPolicy", () => {
  const named = (...names: string[]): ResourceUnderTest[] => names.flatMap((app) => deployment(app, { app }));
  const stack = named("cart", "search", "mail");
  const terms = { reason: "there before", expires: "2999-01-01" };

  test("has one violation, which names each workload", () => {
    expect(reported("selected-pods", stack)).toMatchObject([
      { resource: "cart", message: expect.stringMatching(/The same goes for search, mail\.$/), parts: [{}, {}, {}] },
    ]);
  });

  test("has one for each workload that its first policy leaves out, with the same fingerprints", () => {
    const before = evaluate(stack, alone("selected-pods")).map(({ fingerprint }) => ({ fingerprint }));
    expect(reported("selected-pods", [...stack, forOrders({ matchLabels: { app: "orders" } })])).toMatchObject(before);
  });

  test("passes with its baseline, which doesn't hide a further workload", () => {
    const baseline = withBaseline(alone("selected-pods"), reported("selected-pods", stack), terms);
    expect(reported("selected-pods", stack, baseline)).toEqual([]);
    expect(reported("selected-pods", [...stack, ...named("new")], baseline)).toMatchObject([{ resource: "new" }]);
  });

  test("still says that an exemption has expired", () => {
    const config = alone("selected-pods", { exemptions: [{ ...terms, resource: "mail", expires: "2020-01-01" }] });
    expect(reported("selected-pods", stack, config)).toMatchObject([
      { resource: "cart" },
      { resource: "mail", message: expect.stringContaining("expired on 2020-01-01") },
    ]);
  });

  test.each([
    ["0.4.0", ["mandatory", "advisory"]],
    ["0.5.0", ["mandatory"]],
  ] as const)("and with a chart has, at enforceVersion %s, the levels %j", (enforceVersion, levels) => {
    const withChart = [...stack, ...named("blog").map((each) => ofChart(each))];
    expect(reported("selected-pods", withChart, { pack: { enforceVersion } }).map(({ level }) => level)).toEqual(
      levels,
    );
  });
});
