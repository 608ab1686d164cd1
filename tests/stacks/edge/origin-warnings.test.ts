import { cloudflareNetworks } from "../../../components/edge/networks";
import { ruleWarnings } from "../rule-warnings";

const regions = [{ name: "home", location: { latitude: 50, longitude: 8 } }];
const stack = { scope: "single", environment: "dev", regions, cloudflareAccountId: "0".repeat(32) };
const edge = { zone: { name: "shop.example", id: "0".repeat(32) } };
const certificateSecret = { secretName: "tls" };
const wider = cloudflareNetworks.map((network) => network.replace(/\..*/, ".0.0.0/8"));

test.each([
  ["a private CA", { sources: ["cloudflare"] }, ["gateway.acme: is missing"]],
  ["private sources", { certificateSecret, sources: ["10.0.0.0/8"] }, ["lacks 15 of"]],
  ["one network too few", { certificateSecret, sources: cloudflareNetworks.slice(1) }, ["lacks 1 of"]],
  ["wider networks", { certificateSecret, sources: wider }, []],
])("a gateway with %s", (_, settings, expected) => {
  const gateway = { hosts: ["api.shop.example"], ...settings };
  expect(ruleWarnings({ ...stack, edge, gateway }, /^gateway/)).toEqual(
    expected.map((text) => expect.stringContaining(text)),
  );
  expect(ruleWarnings({ ...stack, gateway }, /^gateway/)).toEqual([]);
});
