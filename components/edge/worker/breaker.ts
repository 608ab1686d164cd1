import type { BreakerSettings } from "./bindings";

export interface Failure {
  /** Without the query. */
  path: string;
  /** Whether not even the region's gateway answered. */
  isSilent: boolean;
}

interface Circuit {
  failures: number;
  /** The paths that have failed, at most `consecutiveFailures`. */
  paths: Set<string>;
  /** Of the latest failure. */
  isSilent: boolean;
  /** Milliseconds since 1970; 0 while it is closed. */
  openUntil: number;
}

/**
 * Of one isolate: what keeps failing is avoided for a while, and then gets a single request as a test. A circuit is open only for
 * the paths that have failed, until these are `consecutiveFailures` different ones.
 */
export class Breaker {
  private readonly circuits = new Map<string, Circuit>();

  constructor(private readonly settings: BreakerSettings) {}

  /** Whether a request may go through. After a pause one may, as a test for all. */
  admits(name: string, path: string, now: number): boolean {
    const circuit = this.circuits.get(name);
    if (circuit === undefined || circuit.openUntil === 0) return true;
    if (!circuit.paths.has(path) && circuit.paths.size < this.settings.consecutiveFailures) return true;
    if (now < circuit.openUntil) return false;
    circuit.openUntil = now + 1000 * this.settings.openSeconds;
    return true;
  }

  isSilent(name: string): boolean {
    return this.circuits.get(name)?.isSilent === true;
  }

  succeeded(name: string): void {
    this.circuits.delete(name);
  }

  failed(name: string, { path, isSilent }: Failure, now: number): void {
    const { consecutiveFailures, openSeconds } = this.settings;
    const before = this.circuits.get(name);
    const failures = (before?.failures ?? 0) + 1;
    const paths = before?.paths ?? new Set<string>();
    if (paths.size < consecutiveFailures) paths.add(path);
    const openUntil = failures >= consecutiveFailures ? now + 1000 * openSeconds : 0;
    this.circuits.set(name, { failures, paths, isSilent, openUntil });
  }
}
