import { BlockList } from "node:net";
import fc from "fast-check";
import { networksWithout } from "../../../components/service/networks";

function listOf(cidrs: string[]): BlockList {
  const list = new BlockList();
  for (const cidr of cidrs) {
    const [address = "", bits] = cidr.split("/");
    list.addSubnet(address, Number(bits), address.includes(":") ? "ipv6" : "ipv4");
  }
  return list;
}

const network = fc.tuple(fc.ipV4(), fc.integer({ min: 1, max: 32 })).map(([address, bits]) => {
  const number = address.split(".").reduce((sum, byte) => sum * 256 + Number(byte), 0);
  const start = Math.floor(number / 2 ** (32 - bits)) * 2 ** (32 - bits);
  return `${[24, 16, 8, 0].map((shift) => Math.floor(start / 2 ** shift) % 256).join(".")}/${bits}`;
});

test("an address is in the networks that remain, or in one that was left out, and never in both", () => {
  fc.assert(
    fc.property(fc.array(network, { maxLength: 5 }), fc.ipV4(), (networks, random) => {
      const remaining = listOf(networksWithout(networks));
      const excluded = listOf(networks);
      for (const address of [random, ...networks.map((each) => each.split("/")[0] ?? "")]) {
        expect(remaining.check(address)).toBe(!excluded.check(address));
      }
    }),
  );
});

test("the same holds for IPv6, however an address is written", () => {
  const block = fc.tuple(fc.ipV6(), fc.integer({ min: 1, max: 128 }));
  fc.assert(
    fc.property(fc.array(block, { maxLength: 2 }), fc.ipV6(), (blocks, random) => {
      const networks = blocks.map((each) => each.join("/"));
      const remaining = listOf(networksWithout(networks, "::/0"));
      for (const address of [random, ...blocks.map(([first]) => first)]) {
        expect(remaining.check(address, "ipv6")).toBe(!listOf(networks).check(address, "ipv6"));
      }
    }),
    { numRuns: 30 },
  );
});
