import { amount, seconds } from "./amounts";
import { roleAfter, withHosts } from "./calls";
import type { Context } from "./context";
import type { Item } from "./item";

export interface HealthCheck {
  /** The service's key `health`. */
  health: { command: string[]; intervalSeconds: number; startupSeconds: number };
  /** The fields of each probe that `health` has no key for. */
  probe: { timeoutSeconds: number };
}

/** A check's `test` as a list. Undefined if the check is switched off. */
export function healthTestOf(check: Item): string[] | undefined {
  const test = check.get("test");
  const words = test.list.map(({ text = "" }) => text);
  if (words.length === 0) return undefined;
  if (typeof test.value === "string") words.unshift("CMD-SHELL");
  const isOff = words[0] === "NONE" || check.get("disable").text === "true";
  return isOff ? undefined : words;
}

export function healthOf(check: Item, { secrets, parts }: Context): HealthCheck | undefined {
  const [kind, ...words] = healthTestOf(check) ?? [];
  if (kind === undefined) return undefined;
  const interval = amount(check.get("interval"), seconds) ?? 30;
  const timeout = amount(check.get("timeout"), seconds) ?? 30;
  const startPeriod = amount(check.get("start_period"), seconds) ?? 0;
  const retries = amount(check.get("retries")) ?? 3;
  const line = words.join(" ");
  if (secrets.isIn(line)) {
    check.leftOut("has a secret in it: a connection to the port counts");
    return undefined;
  }
  if (!/^CMD(-SHELL)?$/.test(kind) || words.length === 0) check.error("test must be CMD or CMD-SHELL with a command");
  check.changed("runs at least every 10 s, and six failures in a row restart the container");
  const written = kind === "CMD" ? words : ["/bin/sh", "-c", line];
  const argv = written.map((word, index) => withHosts(word, check, parts, roleAfter(written[index - 1])));
  return {
    health: {
      // Kubernetes would expand $$ and $(NAME).
      command: argv.map((word) => word.replace(/\$(?=[$(])/g, "$$$$")),
      intervalSeconds: within(1, interval, 10),
      startupSeconds: within(300, startPeriod + interval * retries, 3600),
    },
    probe: { timeoutSeconds: within(1, timeout, 300) },
  };
}

const within = (least: number, value: number, most: number): number =>
  Math.max(least, Math.min(Math.ceil(value), most));
