import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { randomBytes } from "node:crypto";
import { createWriteStream, fstatSync } from "node:fs";
import type { Readable, Writable } from "node:stream";
import { messageOf, UserError } from "../shared/errors";

/**
 * kubectl's exit code doesn't say that a command's output has arrived. It is 0 when the connection closes without a status, and
 * the server closes it when the command ends, even if a slow reader is megabytes behind:
 * https://github.com/kubernetes/kubernetes/issues/60140. So a shell in the pod follows both streams with an end marker, and keeps
 * the connection open until kubectl is ended.
 */

/** A POSIX shell in a container. */
export interface Shell {
  /** Followed by `-c`. */
  sh: readonly string[];
  /** Its command for `sleep`. */
  sleep: string;
  /** Its script that becomes the program in `"$@"`. */
  exec: string;
}

/** Takes bytes, and resolves when it can take more. */
export type Sink = (bytes: Buffer) => Promise<void>;

export interface Streams {
  /** Default: none. */
  input?: AsyncIterable<Buffer> | undefined;
  output: Sink;
  errors: Sink;
}

/** Searches PATH itself, because a shell would prefer its builtins, and some builds of BusyBox their applets. */
const start = ({ exec }: Shell): string => `become() {
${exec}
}
case "$1" in */*) become "$@";; esac
set -f; IFS=:
for omega_path in $PATH; do
  omega_path="$omega_path/$1"
  if [ -f "$omega_path" ] && [ -x "$omega_path" ]; then shift; become "$omega_path" "$@"; fi
done
echo "$1 can't be started: the image has no such program on its PATH" >&2
exit 127`;

/** The command, for a terminal. */
export const started = (shell: Shell, command: readonly string[]): string[] => [
  ...shell.sh,
  "-c",
  start(shell),
  "sh",
  ...command,
];

/** The last line also ends a kubectl whose reader was killed. */
const marked = (shell: Shell, id: string, command: readonly string[]): string[] => [
  ...shell.sh,
  "-c",
  `(${start(shell)})
set -- "$?"
printf '\\301${id}%03d' "$1"
printf '\\301${id}%03d' "$1" >&2
while ${shell.sleep} 5; do echo >&2; done`,
  "sh",
  ...command,
];

/** Finds the end marker in a stream: a byte that UTF-8 never has, a random ID, and the exit code in three digits. */
export class EndMarker {
  /** Undefined until the marker has come. */
  code: number | undefined;
  /** What may be the marker's beginning. */
  held: Buffer = Buffer.alloc(0);
  private readonly marker: Buffer;

  constructor(id: string) {
    this.marker = Buffer.from(`\u00C1${id}`, "latin1");
  }

  /** Returns the bytes that are the command's. */
  take(chunk: Buffer): Buffer {
    const { marker } = this;
    const bytes = this.held.length === 0 ? chunk : Buffer.concat([this.held, chunk]);
    let end = bytes.indexOf(marker);
    if (end === -1) {
      end = bytes.lastIndexOf(marker.subarray(0, 1));
      if (end === -1 || !bytes.subarray(end).equals(marker.subarray(0, bytes.length - end))) end = bytes.length;
    }
    this.held = bytes.subarray(end);
    const digits = this.held.toString("latin1", marker.length, marker.length + 3);
    if (digits.length === 3) this.code = Number(digits);
    return bytes.subarray(0, end);
  }
}

/**
 * Runs a command, and passes on its streams as fast as the slower side takes them.
 *
 * @param connect starts a process that runs its arguments in the container. The caller ends it
 * @returns the exit code, or undefined if the output was cut short
 * @throws what the input or a sink throws
 */
export async function pipe(
  connect: (argv: string[]) => ChildProcessWithoutNullStreams,
  shell: Shell,
  command: readonly string[],
  { input, output, errors }: Streams,
): Promise<number | undefined> {
  const id = randomBytes(16).toString("hex");
  const { stdin, stdout, stderr } = connect(marked(shell, id, command));
  const copy = async (from: Readable, to: Sink): Promise<number | undefined> => {
    const end = new EndMarker(id);
    // kubectl would end if one stream were closed while the other is still on its way.
    for await (const chunk of from.iterator({ destroyOnReturn: false })) {
      const bytes = end.take(chunk as Buffer);
      if (bytes.length > 0) await to(bytes);
      if (end.code !== undefined) break;
    }
    from.resume();
    return end.code;
  };
  const feed = async (): Promise<void> => {
    stdin.on("error", () => undefined);
    for await (const chunk of input ?? []) {
      // A command needn't read all of its input.
      if (await new Promise((resolve) => stdin.write(chunk, resolve))) return;
    }
    stdin.end();
  };
  const copied = Promise.all([copy(stdout, output), copy(stderr, errors)]);
  const [code, same] = await Promise.race([copied, feed().then(() => copied)]);
  return code === same ? code : undefined;
}

/** @param name of the stream, for the error */
export function sinkOf(stream: Writable, name: string): Sink {
  stream.on("error", () => undefined);
  return (bytes) =>
    new Promise((resolve, reject) => {
      stream.write(bytes, (error) =>
        error ? reject(new UserError(`the output is cut short: ${name} failed with ${messageOf(error)}`)) : resolve(),
      );
    });
}

/** This process' output. `process.stdout` wouldn't notice that a full disk took only a part of the last write. */
export const ownOutput = (): Pick<Streams, "output" | "errors"> => ({
  output: sinkOf(
    fstatSync(1).isFile() ? createWriteStream("", { fd: 1, autoClose: false }) : process.stdout,
    "standard output",
  ),
  errors: sinkOf(process.stderr, "standard error"),
});
