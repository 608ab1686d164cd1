import { cloudflareNetworks } from "../../../components/edge/networks";
import { originWarnings } from "../../../stacks/configuration/reach-warnings";
import { sections } from "../../../stacks/schema";

const edge = sections.edge.parse({ zone: { name: "shop.example", id: "0".repeat(32) } });
const certificateSecret = { secretName: "tls" };
const wider = cloudflareNetworks.map((network) => network.replace(/\..*/, ".0.0.0/8"));

test.each([
  ["a private CA", { sources: ["cloudflare"] }, ["gateway.acme: is missing"]],
  ["private sources", { certificateSecret, sources: ["10.0.0.0/8"] }, ["lacks 15 of"]],
  ["one network too few", { certificateSecret, sources: cloudflareNetworks.slice(1) }, ["lacks 1 of"]],
  ["wider networks", { certificateSecret, sources: wider }, []],
])("a gateway with %s", (_, settings, expected) => {
  const gateway = sections.gateway.parse({ hosts: ["api.shop.example"], ...settings });
  expect(originWarnings({ edge, gateway })).toEqual(expected.map((text) => expect.stringContaining(text)));
  expect(originWarnings({ gateway })).toEqual([]);
});
