import { evaluate } from "../../../policies/rules";
import { one } from "../defects";

test("a circuit breaker's findings have their fingerprints of 0.5.0", () => {
  const metadata = { name: "web", namespace: "shop" };
  const outlierDetection = {
    consecutive5xxErrors: 0,
    baseEjectionTime: "0.5s",
    maxEjectionPercent: 100,
    minHealthPercent: 70,
  };
  const spec = { host: "web", trafficPolicy: { outlierDetection } };
  const stack = [
    one("kubernetes:core/v1:Service", "web", { metadata, spec: { ports: [{ port: 80 }] } }),
    one("kubernetes:networking.istio.io/v1:DestinationRule", "web", { metadata, spec }),
  ];
  const found = evaluate(stack, { all: "disabled", "circuit-breaker": "mandatory" });
  expect(found.map(({ fingerprint }) => fingerprint)).toEqual([
    "538d2ecd77713c16",
    "590b9afaa0b84ce7",
    "167307b8a64c1066",
  ]);
});
