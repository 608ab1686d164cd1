// XXH64 with the seed 0, as Vitess' vindex `xxhash` has it. Neither MySQL nor vtctld can compute it.

const prime1 = 0x9e3779b185ebca87n;
const prime2 = 0xc2b2ae3d27d4eb4fn;
const prime3 = 0x165667b19e3779f9n;
const prime4 = 0x85ebca77c2b2ae63n;
const prime5 = 0x27d4eb2f165667c5n;
const stripeBytes = 32;

const wrapped = (value: bigint): bigint => BigInt.asUintN(64, value);
const rotated = (value: bigint, bits: bigint): bigint => wrapped(value << bits) | (wrapped(value) >> (64n - bits));
const round = (sum: bigint, word: bigint): bigint => wrapped(rotated(sum + word * prime2, 31n) * prime1);

function hashOfStripes(stripes: Buffer): bigint {
  const lanes = [
    { sum: prime1 + prime2, bits: 1n },
    { sum: prime2, bits: 7n },
    { sum: 0n, bits: 12n },
    { sum: -prime1, bits: 18n },
  ];
  let hash = 0n;
  for (const [index, lane] of lanes.entries()) {
    for (let offset = 8 * index; offset < stripes.length; offset += stripeBytes) {
      lane.sum = round(lane.sum, stripes.readBigUInt64LE(offset));
    }
    hash += rotated(lane.sum, lane.bits);
  }
  for (const { sum } of lanes) hash = wrapped((hash ^ round(0n, sum)) * prime1 + prime4);
  return hash;
}

function xxHash64(bytes: Buffer): bigint {
  let offset = bytes.length - (bytes.length % stripeBytes);
  let hash = offset === 0 ? prime5 : hashOfStripes(bytes.subarray(0, offset));
  hash += BigInt(bytes.length);
  for (; offset + 8 <= bytes.length; offset += 8) {
    hash = rotated(hash ^ round(0n, bytes.readBigUInt64LE(offset)), 27n) * prime1 + prime4;
  }
  for (; offset + 4 <= bytes.length; offset += 4) {
    hash = rotated(hash ^ (BigInt(bytes.readUInt32LE(offset)) * prime1), 23n) * prime2 + prime3;
  }
  for (const byte of bytes.subarray(offset)) hash = rotated(hash ^ (BigInt(byte) * prime5), 11n) * prime1;
  hash = wrapped(hash);
  hash = wrapped((hash ^ (hash >> 33n)) * prime2);
  hash = wrapped((hash ^ (hash >> 29n)) * prime3);
  return hash ^ (hash >> 32n);
}

/** The value and the result are in hexadecimal. */
export function keyspaceIdOf(value: string): string {
  const id = Buffer.alloc(8);
  id.writeBigUInt64LE(xxHash64(Buffer.from(value, "hex")));
  return id.toString("hex");
}

/** @param value of a sharding column, in hexadecimal @param shard e.g. `40-80` */
export function belongsIn(value: string, shard: string): boolean {
  const [start = "", end = ""] = shard.split("-");
  const id = keyspaceIdOf(value);
  return id >= start && (end === "" || id < end);
}
