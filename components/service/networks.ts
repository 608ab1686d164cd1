/**
 * Networks with all addresses of `whole` except the given ones. They replace `except` in a NetworkPolicy, which AWS' agent treats as a
 * denial. That would also cancel other rules for these addresses, such as those for DNS.
 * https://github.com/aws/amazon-network-policy-controller-k8s/issues/146
 */
export function networksWithout(networks: readonly string[], whole = "0.0.0.0/0"): string[] {
  const ofVersion = networks.filter((cidr) => isIpv6(cidr) === isIpv6(whole));
  return split(ofVersion.map(networkOf), networkOf(whole)).map(isIpv6(whole) ? ipv6Of : ipv4Of);
}

export const isIpv6 = (cidr: string): boolean => cidr.includes(":");

interface Network {
  /** The first address as a number. */
  start: bigint;
  /** Bits after the prefix. */
  hostBits: bigint;
}

const endOf = ({ start, hostBits }: Network): bigint => start + (1n << hostBits);

/** Halves a network until each part is either fully excluded or not at all. */
function split(excluded: readonly Network[], network: Network): Network[] {
  const { start, hostBits } = network;
  const within = excluded.filter((each) => each.start < endOf(network) && endOf(each) > start);
  if (within.length === 0) return [network];
  if (within.some((each) => each.hostBits >= hostBits)) return [];
  const half = { start, hostBits: hostBits - 1n };
  return [...split(within, half), ...split(within, { ...half, start: endOf(half) })];
}

function networkOf(cidr: string): Network {
  const [address = "", bits] = cidr.split("/");
  const hostBits = BigInt((isIpv6(cidr) ? 128 : 32) - Number(bits));
  const number = isIpv6(cidr)
    ? groupsOf(address).reduce((sum, group) => (sum << 16n) + BigInt(`0x${group}`), 0n)
    : address.split(".").reduce((sum, byte) => (sum << 8n) + BigInt(byte), 0n);
  return { start: (number >> hostBits) << hostBits, hostBits };
}

/** The shortest form of an IPv6 address, with hexadecimal groups only. */
const canonical = (address: string): string => new URL(`http://[${address}]`).hostname.slice(1, -1);

function groupsOf(address: string): string[] {
  const [before = [], after = []] = canonical(address)
    .split("::")
    .map((half) => (half === "" ? [] : half.split(":")));
  return [...before, ...Array<string>(8 - before.length - after.length).fill("0"), ...after];
}

const ipv4Of = ({ start, hostBits }: Network): string =>
  `${[24n, 16n, 8n, 0n].map((shift) => (start >> shift) % 256n).join(".")}/${32n - hostBits}`;

function ipv6Of({ start, hostBits }: Network): string {
  const digits = start.toString(16).padStart(32, "0");
  return `${canonical(digits.replace(/.{4}(?!$)/g, "$&:"))}/${128n - hostBits}`;
}
