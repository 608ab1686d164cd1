import { cacheSettings } from "./fixture";

// What the manual promises, as rules over a history. A `step` orders events, and `began`, `ended` and `at` are times.

export interface Reader {
  version: string;
  /** Whether its library is from before generations were shared between versions. */
  isReleased: boolean;
}

export interface Load {
  key: string;
  version: string;
  step: number;
  outcome: "value" | "deleted" | "failure";
  ended?: number;
}

export interface Forget {
  key: string;
  by: Reader;
  step: number;
  /** When it had reached the store. */
  at?: number;
}

export interface Read {
  key: string;
  by: Reader;
  step: number;
  began: number;
  /** The load whose value or error the read returned. */
  load: Load;
  /** When its replica was last without the store, as of the read's end. */
  lastCutOff: number;
  /** When a load of the key last failed in its replica, as of the read's end. */
  lastFailure: number;
}

export interface History {
  readers: Reader[];
  forgets: Forget[];
  reads: Read[];
}

const { CACHE_TTL_SECONDS, CACHE_STALE_SECONDS, CACHE_STALE_IF_ERROR_SECONDS } = cacheSettings;
const noticeMilliseconds = 1_000 * cacheSettings.CACHE_GENERATION_SECONDS;

export const secondsPastExpiry = ({ began, load }: Read): number =>
  (began - (load.ended ?? began)) / 1_000 - CACHE_TTL_SECONDS;

function mustKnow(read: Read, forget: Forget, { readers }: History): boolean {
  if (forget.by === read.by) return forget.step < read.step;
  const deadline = read.began - noticeMilliseconds;
  if (forget.at === undefined || forget.at >= deadline || read.lastCutOff >= deadline) return false;
  if (forget.by.version === read.by.version) return true;
  const hasReleasedPeer = readers.some(({ version, isReleased }) => isReleased && version === read.by.version);
  return !forget.by.isReleased && !hasReleasedPeer;
}

function brokenPromise(read: Read, history: History): string | undefined {
  const { load, key } = read;
  if (load.key !== key || load.version !== read.by.version) return "a value of another key or version";
  // A released library has its known faults. It is there to write and to forget beside the others.
  if (read.by.isReleased) return undefined;
  const later = history.forgets.filter((forget) => forget.key === key && forget.step > load.step);
  if (later.some((forget) => mustKnow(read, forget, history))) return "a forgotten value";
  const allowed = read.lastFailure >= read.began ? CACHE_STALE_IF_ERROR_SECONDS : CACHE_STALE_SECONDS;
  return secondsPastExpiry(read) > allowed ? "an expired value" : undefined;
}

export const brokenPromises = (history: History): string[] =>
  history.reads.flatMap((read) => {
    const broken = brokenPromise(read, history);
    return broken === undefined ? [] : [`step ${read.step} read ${broken}, from step ${read.load.step}`];
  });
