import { gunzipSync } from "node:zlib";
import fc from "fast-check";
// @ts-expect-error It has no types.
import encodeRecord from "kafkajs/src/protocol/recordBatch/record/v0/index.js";
// @ts-expect-error It has no types.
import { RecordBatch as encodeBatch } from "kafkajs/src/protocol/recordBatch/v0/index.js";
import {
  type AbortedTransaction,
  committedRecords,
  readBatches,
  type RecordBatch,
} from "../../../runtime/events/record-batches";

const bytes = fc.uint8Array({ maxLength: 200, size: "max" }).map((each) => Buffer.from(each));

test("it reads what kafkajs writes, and leaves out a batch that is cut", async () => {
  const headers = fc.dictionary(fc.constantFrom("a", "größe", "toString"), fc.oneof(bytes, fc.tuple(bytes, bytes)));
  const record = fc.record({
    key: fc.option(bytes),
    value: fc.option(bytes),
    headers,
    timestampDelta: fc.integer({ min: -1e9, max: 1e9 }),
  });
  const header = { firstOffset: 2 ** 40, firstTimestamp: 1e12, lastOffsetDelta: 20, partitionLeaderEpoch: 7 };
  const property = fc.asyncProperty(
    fc.array(record, { maxLength: 3 }),
    fc.nat(1),
    fc.nat(),
    async (given, compression, cut) => {
      const encoded = given.map((each, offsetDelta) => encodeRecord({ ...each, offsetDelta }));
      const { buffer }: { buffer: Buffer } = await encodeBatch({ ...header, compression, records: encoded });
      const answer = Buffer.concat([buffer, buffer.subarray(0, cut % buffer.length)]);
      const records = given.map(({ timestampDelta, ...rest }, index) => ({
        ...rest,
        epoch: 7,
        offset: String(2 ** 40 + index),
        timestamp: String(1e12 + timestampDelta),
      }));
      expect(await readBatches(answer, async (_, body) => gunzipSync(body))).toEqual([
        { epoch: 7, lastOffset: 2 ** 40 + 20, isControl: false, records },
      ]);
    },
  );
  await fc.assert(property, { numRuns: 40 });
});

test("however transactions overlap, exactly the aborted ones are left out", () => {
  const step = fc.tuple(fc.bigInt(0n, 2n), fc.constantFrom("write", "write", "commit", "abort"));
  const property = fc.property(fc.array(step, { maxLength: 30, size: "max" }), (steps) => {
    const open = new Map<bigint, number[]>();
    const kept = new Set<number>();
    const aborted: AbortedTransaction[] = [];
    const batches = steps.map(([producerId, action], offset): RecordBatch => {
      const own = open.get(producerId) ?? [];
      open.set(producerId, action === "write" ? [...own, offset] : []);
      if (action === "write") kept.add(offset);
      if (action === "abort" && own[0] !== undefined) aborted.push({ producerId, firstOffset: own[0] });
      if (action === "abort") for (const each of own) kept.delete(each);
      const key = Buffer.of(0, 0, 0, Number(action === "commit"));
      const records = [{ offset: String(offset), epoch: 0, timestamp: "0", key, value: null, headers: {} }];
      return { epoch: 0, lastOffset: offset, producerId, isControl: action !== "write", records };
    });
    expect(committedRecords(batches, aborted).map(({ offset }) => Number(offset))).toEqual([...kept]);
  });
  fc.assert(property);
});
