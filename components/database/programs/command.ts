import { type Check, parseAnswer } from "./json";
import type { System } from "./system";

/** A program that a Job calls. Each method throws if it fails or hasn't ended in time. */
export class Command {
  constructor(
    private readonly system: System,
    private readonly file: string,
    private readonly commonArgs: string[],
  ) {}

  async json<Answer>(args: string[], isComplete: Check<Answer>, timeoutSeconds: number): Promise<Answer> {
    return parseAnswer(await this.quiet(args, timeoutSeconds), isComplete);
  }

  /** For a command that has no JSON, but prints something when it has done its work. */
  async text(args: string[], timeoutSeconds: number): Promise<string> {
    const output = await this.quiet(args, timeoutSeconds);
    if (output.trim() === "") throw new Error(`${this.file} ${args.join(" ")} printed nothing`);
    return output;
  }

  /** For a command that may print nothing. The caller checks its effect. */
  quiet(args: string[], timeoutSeconds: number): Promise<string> {
    return this.system.run(this.file, [...this.commonArgs, ...args], timeoutSeconds);
  }
}
