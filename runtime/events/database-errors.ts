import { SilenceError } from "./outage";
import { orTimeout } from "./pause";

interface SqlError {
  /** SQLSTATE on PostgreSQL. */
  code?: unknown;
  /** The function of PostgreSQL that reports it. */
  routine?: unknown;
  severity?: unknown;
  message?: unknown;
  /** Of MySQL. */
  errno?: unknown;
  sqlState?: unknown;
  sqlMessage?: unknown;
  fatal?: unknown;
  /** Of Node. */
  syscall?: unknown;
  cause?: unknown;
}

const fieldsOf = (error: unknown): SqlError => error ?? {};

/** MySQL's message up to its first quote. After that comes the statement or its data, which may say anything. */
function reasonOf(error: unknown): string {
  const { sqlMessage } = fieldsOf(error);
  return typeof sqlMessage === "string" ? (sqlMessage.split(/['"`]/)[0] ?? "") : "";
}

/**
 * RDS Proxy has no server for an endpoint. In a reading region that is "The target group doesn't have any associated read/write
 * instances": https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/rds-proxy-gdb.html
 * The match is loose, because real proxies spell it otherwise than the manual. Text after a quote may be a statement's data.
 */
const proxyWithoutWriter = /^[^'"`]{0,40}target group.{1,60}read.?write/i;
const proxyWithoutReader = /^[^'"`]{0,40}target group.{1,60}read.?only/i;

/** A server that accepts no writes, or a proxy that has none. */
export function isReadOnly(error: unknown): boolean {
  const { code, errno, message } = fieldsOf(error);
  if (typeof message === "string" && proxyWithoutWriter.test(message)) return true;
  return code === "25006" || errno === 1290 || errno === 1836;
}

/** A deadlock or a serialization failure. The other transaction goes on, so this one can succeed the next time. */
export function isConflict(error: unknown): boolean {
  const { code, routine } = fieldsOf(error);
  // A user's own RAISE may fail each time.
  return code === "ER_LOCK_DEADLOCK" || ((code === "40001" || code === "40P01") && routine !== "exec_stmt_raise");
}

/** MySQL or Vitess has ended the whole transaction. Each further statement would commit by itself. */
export function isRolledBack(error: unknown): boolean {
  return fieldsOf(error).code === "ER_LOCK_DEADLOCK" || /code = Aborted/.test(reasonOf(error));
}

/** PostgreSQL's disk is full. MySQL shuts down, or somebody else has kept a lock for too long. */
const unavailableCodes: unknown[] = ["53100", "ER_SERVER_SHUTDOWN", "ER_LOCK_WAIT_TIMEOUT"];

/** A tablet's refusals, which the gateway passes on. */
const refusedByTablet = [
  "code = Unavailable",
  "FailedPrecondition desc = disallowed due to rule",
  "operation not allowed in state",
  "(wrong|invalid) tablet type",
  "tx engine can",
  "pool connection limit exceeded",
];

/** The gateway has lost a tablet. Which of these it says depends on how far its health check has come. */
const lostTablet = [
  "VT15001",
  "VT1400[1-3]",
  "vttablet: Connection Closed",
  "the client connection is closing",
  "no healthy tablet",
  "found no available tablet",
  // The tablet's name has quotes, so `reasonOf` ends before "is either down or nonexistent".
  "tablet: cell:",
];

/** The gateway knows of a failover or a resharding, and can't hold the statement back until its end. */
const changingShard = [
  "primary is not serving",
  "is being resharded",
  "failed to automatically buffer",
  "upstream shards are not available",
];

/** Vitess' gateway answers also while a shard has no primary, and most of its errors have the same number. */
const unavailableShard = new RegExp([...refusedByTablet, ...lostTablet, ...changingShard].join("|"));

/** The server can't do the work now, whichever event it is for. */
export function isUnavailable(error: unknown, depth = 0): boolean {
  const { code, cause, message } = fieldsOf(error);
  if (typeof message === "string" && proxyWithoutReader.test(message)) return true;
  if (isReadOnly(error) || isConflict(error) || unavailableCodes.includes(code)) return true;
  if (error instanceof SilenceError || unavailableShard.test(reasonOf(error))) return true;
  return cause !== undefined && depth < 5 && isUnavailable(cause, depth + 1);
}

/** `pg` gives these errors no code. */
const lostClient = /^(Connection terminated|Client .* is not queryable)/;

/** The connection is gone. Only for a driver's errors, because those of other sockets look the same. */
export function isDisconnection(error: unknown): boolean {
  const { code, fatal, syscall, severity, message } = fieldsOf(error);
  if (fatal === true || syscall !== undefined || severity === "FATAL") return true;
  // PostgreSQL's classes for a failed connection and a shutdown.
  if (typeof code === "string" && /^(08|57P)/.test(code)) return true;
  return typeof message === "string" && lostClient.test(message);
}

/** The server has answered with an error, and the connection goes on. */
export function isRefusedStatement(error: unknown): boolean {
  const { severity, sqlMessage } = fieldsOf(error);
  return (severity === "ERROR" || typeof sqlMessage === "string") && !isUnavailable(error);
}

/** A value doesn't fit its column. */
export function isDataError(error: unknown): boolean {
  const { code, sqlState = code } = fieldsOf(error);
  return typeof sqlState === "string" && /^2[23]...$/.test(sqlState);
}

const answerMilliseconds = 2_000;
/** PostgreSQL's answer in a transaction in which a statement has failed. */
const inFailedTransaction = "25P02";

/** Whether the server answers a statement in time. It doesn't while an earlier statement still runs. */
export async function isAlive(answer: Promise<unknown>): Promise<boolean> {
  const answered = answer.then(
    () => true,
    (error: unknown) => fieldsOf(error).code === inFailedTransaction,
  );
  return (await orTimeout(answerMilliseconds, answered)) === true;
}
