import type { Program } from "../../../../components/database/programs/start";
import type { Exchange, Recording } from "./recording";
import { type Fault, isRead, Replay } from "./replay";

const isFileAccess = (call: string): boolean => /^(read|write) /.test(call);

function kindsOf({ call, output, error }: Exchange): Fault["kind"][] {
  if (error !== undefined) return [];
  const kinds: Fault["kind"][] = isFileAccess(call) ? ["error"] : ["error", "silence"];
  // A keyspace without tables has an empty file.
  const mayBeEmpty = output === "" || /^read .*\.sql$/.test(call);
  return mayBeEmpty ? kinds : [...kinds, "empty output"];
}

function wrongOutcome(replay: Replay, recording: Recording, mustRecover: boolean): string | undefined {
  if (!replay.hasInjected) return "the call wasn't reached";
  if (replay.guesses.length > 0) return `it went on with ${replay.guesses[0]}`;
  const maySucceed = replay.isAtEnd && recording.failure === undefined;
  if (replay.failure === undefined && !maySucceed) return "it succeeded early";
  if (mustRecover && replay.failure !== recording.failure) return `it gave up: ${replay.failure}`;
  return undefined;
}

/** Fails each call of a recording in each way, once and for good. */
export async function injectFaults(
  program: Program,
  recording: Recording,
): Promise<{ count: number; wrong: string[] }> {
  const { failure, isAtEnd, guesses } = await new Replay(recording).play(program);
  expect({ failure, isAtEnd, guesses }).toEqual({ failure: recording.failure, isAtEnd: true, guesses: [] });
  const wrong: string[] = [];
  let count = 0;
  for (const [index, exchange] of recording.exchanges.entries()) {
    const faults = kindsOf(exchange).flatMap((kind) => [false, true].map((lasts) => ({ index, kind, lasts })));
    for (const fault of faults) {
      const replay = await new Replay(recording, fault).play(program);
      const mustRecover = !fault.lasts && isRead(exchange.call) && !isFileAccess(exchange.call);
      const outcome = wrongOutcome(replay, recording, mustRecover);
      if (outcome !== undefined) wrong.push(`${JSON.stringify(fault)} in ${exchange.call}: ${outcome}`);
    }
    count += faults.length;
  }
  return { count, wrong };
}

/** Expects that the program retries or fails after each fault. With COUNT_FAULTS it prints their number. */
export async function expectSafeUnderFaults(name: string, program: Program, recordings: Recording[]): Promise<void> {
  let total = 0;
  for (const recording of recordings) {
    const { count, wrong } = await injectFaults(program, recording);
    expect(wrong).toEqual([]);
    total += count;
  }
  expect(total).toBeGreaterThan(0);
  if (process.env.COUNT_FAULTS)
    process.stderr.write(`${name}: ${total} injected failures in ${recordings.length} runs\n`);
}
