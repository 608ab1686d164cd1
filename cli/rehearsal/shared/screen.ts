/** Target of the output: standard output. */
export interface Terminal {
  isTTY?: boolean;
  columns?: number;
  write(text: string): unknown;
}

/** Milliseconds between two updates of the progress. A terminal rewrites one line, and a log gets a new one. */
const milliseconds = { terminal: 1_000, log: 15_000 };

/** Prints lines that stay, and below them the current progress. */
export class Screen {
  private redraw: (() => void) | undefined;
  private readonly parts = new Set<() => string>();

  constructor(private readonly terminal: Terminal) {}

  readonly log = (line: string): void => {
    this.clear();
    this.terminal.write(`  ${line}\n`);
    this.redraw?.();
  };

  /** Shows the progress, with the time so far, until the work has ended. */
  readonly during = async <Result>(describe: () => string, work: () => Promise<Result>): Promise<Result> => {
    const started = Date.now();
    const { terminal } = this;
    const draw = (): void => {
      const [now = describe] = this.parts;
      const text = `  … ${duration(Date.now() - started)}: ${now()}`;
      terminal.write(terminal.isTTY ? `\r\x1b[2K${text.slice(0, (terminal.columns || 80) - 1)}` : `${text}\n`);
    };
    const timer = setInterval(draw, terminal.isTTY ? milliseconds.terminal : milliseconds.log);
    // In a log, each new line already shows that the work goes on.
    this.redraw = terminal.isTTY ? draw : () => void timer.refresh();
    try {
      return await work();
    } finally {
      clearInterval(timer);
      this.redraw = undefined;
      this.clear();
    }
  };

  /** Describes a part of the work whose progress is shown. Without such a work it prints nothing. */
  readonly duringPart = <Result>(describe: () => string, work: () => Promise<Result>): Promise<Result> => {
    this.parts.add(describe);
    return work().finally(() => this.parts.delete(describe));
  };

  private clear(): void {
    if (this.terminal.isTTY) this.terminal.write("\r\x1b[2K");
  }
}

export const screen = new Screen(process.stdout);

/** "95 s", "12 min 4 s" */
export function duration(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1_000);
  return seconds < 120 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** Duration of each phase of a command. */
export class PhaseTimes {
  private readonly phases: string[] = [];

  async measure<Result>(phase: string, work: () => Promise<Result>): Promise<Result> {
    const started = Date.now();
    const result = await work();
    this.phases.push(`${phase} ${duration(Date.now() - started)}`);
    return result;
  }

  toString(): string {
    return `Time: ${this.phases.join(", ")}`;
  }
}
