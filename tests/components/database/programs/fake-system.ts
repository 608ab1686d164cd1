import type { System } from "../../../../components/database/programs/system";

const deadlineSeconds = 24 * 3600;

const unexpected = (): never => {
  throw new Error("the test expects no such call");
};

/** Its pauses take no time. @param meanwhile runs in each pause, with the seconds since the start */
export function fakeSystem(parts: Partial<System>, startedAt = 0, meanwhile?: (seconds: number) => unknown): System {
  let passed = 0;
  return {
    env: {},
    run: unexpected,
    send: unexpected,
    readFile: () => "token",
    writeFile: unexpected,
    log: () => undefined,
    now: () => startedAt + passed,
    async pause(seconds) {
      passed += seconds;
      if (passed > deadlineSeconds) throw new Error("the Job's deadline has passed");
      meanwhile?.(passed);
    },
    ...parts,
  };
}
