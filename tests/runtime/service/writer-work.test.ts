import { WriterWork } from "../../../runtime/service/writer-work";
import { gate } from "./fixture";

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const interval = 1_000;
const nextCheck = () => jest.advanceTimersByTimeAsync(interval);

function workIn(isWriterAtFirst: boolean) {
  const steps: string[] = [];
  const step = (name: string) => jest.fn(async () => void steps.push(name));
  const options = {
    isWriter: jest.fn().mockResolvedValue(isWriterAtFirst),
    begin: step("begin"),
    maintain: step("maintain"),
    end: step("end"),
    log: jest.fn(),
  };
  return { work: new WriterWork(options, interval), steps, ...options };
}

test("work begins when the region becomes the writer, ends when it no longer is, and begins again", async () => {
  const { work, steps, isWriter } = workIn(false);
  await work.start();
  await nextCheck();
  expect([steps, work.isRunning]).toEqual([[], false]);
  for (const answer of [true, true, false, false, true]) {
    isWriter.mockResolvedValue(answer);
    await nextCheck();
  }
  await work.stop();
  expect(steps).toEqual(["begin", "maintain", "end", "begin", "end"]);
});

test.each([true, false])("a short outage changes nothing, if the region was the writer: %s", async (was) => {
  const { work, isWriter } = workIn(was);
  await work.start();
  isWriter.mockRejectedValue(new Error("connection refused"));
  await nextCheck();
  expect(work.isRunning).toBe(was);
  await work.stop();
});

test("work ends after ten failed checks in a row, and begins again with the writer", async () => {
  const { work, steps, isWriter } = workIn(true);
  await work.start();
  for (const failures of [9, 9, 10]) {
    isWriter.mockRejectedValue(new Error("unknown words of a proxy"));
    await jest.advanceTimersByTimeAsync(failures * interval);
    isWriter.mockResolvedValue(true);
    await nextCheck();
  }
  expect(steps).toEqual(["begin", "maintain", "maintain", "end", "begin"]);
  await work.stop();
});

test("work that can't begin fails the start in the writer's region", async () => {
  const { work, begin } = workIn(true);
  begin.mockRejectedValueOnce(new Error("no brokers"));
  await expect(work.start()).rejects.toThrow("no brokers");
  await work.start();
  expect(work.isRunning).toBe(true);
  await work.stop();
});

test("work that can't begin after a failover fails the health check, and is tried again", async () => {
  const { work, isWriter, begin } = workIn(false);
  await work.start();
  isWriter.mockResolvedValue(true);
  begin.mockRejectedValueOnce(new Error("no brokers"));
  await nextCheck();
  expect(() => work.check()).toThrow("no brokers");
  await nextCheck();
  expect(() => work.check()).not.toThrow();
  expect(work.isRunning).toBe(true);
  await work.stop();
});

test("work that is stopped while it begins ends afterwards", async () => {
  const { work, steps, begin } = workIn(true);
  const { opened, open } = gate();
  begin.mockImplementationOnce(() => opened.then(() => void steps.push("begin")));
  const started = work.start();
  await jest.advanceTimersByTimeAsync(0);
  await work.stop();
  open();
  await started;
  expect([steps.at(-1), work.isRunning]).toEqual(["end", false]);
});
