import { duration, PhaseTimes, Screen } from "../../../../cli/rehearsal/shared/screen";

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

/** Shows a work of 40 s that logs a line after 20 s. */
async function shown(terminal: { isTTY: boolean; columns?: number }): Promise<string[]> {
  const written: string[] = [];
  const screen = new Screen({ ...terminal, write: (text) => written.push(text) });
  const work = async (): Promise<string> => {
    await jest.advanceTimersByTimeAsync(20_000);
    screen.log("etcd is there");
    await jest.advanceTimersByTimeAsync(20_000);
    return "made";
  };
  expect(await screen.during(() => "compiling a program of many packages", work)).toBe("made");
  await jest.advanceTimersByTimeAsync(60_000);
  return written;
}

test("a log gets a line after 15 s of silence, and none once the work has ended", async () => {
  expect(await shown({ isTTY: false })).toEqual([
    "  … 15 s: compiling a program of many packages\n",
    "  etcd is there\n",
    "  … 35 s: compiling a program of many packages\n",
  ]);
});

test("a terminal has one line that is rewritten each second, within its width, below those that stay", async () => {
  const written = await shown({ isTTY: true, columns: 30 });
  const clear = "\r\x1b[2K";
  const at = written.indexOf("  etcd is there\n");
  expect(written.slice(at - 2, at + 2)).toEqual([
    `${clear}  … 20 s: compiling a program`,
    clear,
    "  etcd is there\n",
    `${clear}  … 20 s: compiling a program`,
  ]);
  expect(written.filter((text) => text.includes("…"))).toHaveLength(41);
  expect(written.at(-1)).toBe(clear);
});

test("a part of a work describes it while it lasts, and alone prints nothing", async () => {
  const written: string[] = [];
  const screen = new Screen({ write: (text) => written.push(text) });
  const wait = () => jest.advanceTimersByTimeAsync(15_000);
  const compile = () => screen.duringPart(() => "12 of 900 packages", wait);
  await compile();
  await screen.during(
    () => "starting",
    () => compile().then(wait),
  );
  expect(written).toEqual(["  … 15 s: 12 of 900 packages\n", "  … 30 s: starting\n"]);
});

test("a work that fails leaves no line behind", async () => {
  const written: string[] = [];
  const screen = new Screen({ isTTY: true, write: (text) => written.push(text) });
  const failed = screen.during(
    () => "failing",
    () => Promise.reject(new Error("no")),
  );
  await expect(failed).rejects.toThrow("no");
  await jest.advanceTimersByTimeAsync(5_000);
  expect(written).toEqual(["\r\x1b[2K"]);
});

test("phases are told with their times, in seconds where that is easily read", async () => {
  const times = new PhaseTimes();
  await times.measure("tools", () => jest.advanceTimersByTimeAsync(724_000));
  const update = async (): Promise<string> => {
    await jest.advanceTimersByTimeAsync(95_000);
    return "updated";
  };
  expect(await times.measure("update", update)).toBe("updated");
  expect(`${times}`).toBe("Time: tools 12 min 4 s, update 95 s");
  expect(duration(119_600)).toBe("2 min 0 s");
});
