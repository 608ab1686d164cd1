import { createLocalJWKSet, type CryptoKey, errors, type JSONWebKeySet, type JWSHeaderParameters } from "jose";
import type { Invocation } from "./bindings";

/** Older keys are fetched again in the background. The gateways' keys have the same interval. */
const refreshMilliseconds = 60_000;
/** Older keys prove nothing, because the issuer may have withdrawn them. */
const trustMilliseconds = 600_000;
/** The timeout of a fetch. Also the least time between two, so that made-up key ids can't flood the issuer. */
const fetchMilliseconds = 5_000;
/** For so long after a fetch has begun, requests wait for it although a region could check their tokens. */
const shortWaitMilliseconds = 1_000;
/** For so long after a failed fetch, no request waits for the next one. */
const outageMilliseconds = 60_000;

/** The request that needs a key. */
export interface KeyDemand extends Pick<Invocation, "waitUntil"> {
  /** Whether it waits for a slow issuer, because no region will check its token. */
  isPatient: boolean;
}

/** The issuer's public keys in one isolate. jose's remote set makes every request wait for an issuer that hangs. */
export class IssuerKeys {
  private keys = createLocalJWKSet({ keys: [] });
  private fetching: Promise<void> = Promise.resolve();
  /** These three are in milliseconds since 1970. */
  private askedAt = -Infinity;
  private fetchedAt = -Infinity;
  private failedAt = -Infinity;

  constructor(private readonly url: string) {}

  /**
   * @throws JOSEError if the issuer has no such key
   * @throws Error if that isn't known now
   */
  async keyFor(header: JWSHeaderParameters, demand: KeyDemand): Promise<CryptoKey> {
    const age = Date.now() - this.fetchedAt;
    const known = age < trustMilliseconds ? await this.find(header) : undefined;
    if (known === undefined || age >= refreshMilliseconds) this.refresh(demand);
    if (known !== undefined) return known;
    const { askedAt } = this;
    await this.waitForFetch(demand);
    if (this.fetchedAt < askedAt) throw new Error("The issuer's keys can't be fetched.");
    return this.keys(header);
  }

  private async find(header: JWSHeaderParameters): Promise<CryptoKey | undefined> {
    try {
      return await this.keys(header);
    } catch (error) {
      if (error instanceof errors.JWKSNoMatchingKey) return undefined;
      throw error;
    }
  }

  private refresh({ waitUntil }: KeyDemand): void {
    const now = Date.now();
    if (now <= this.askedAt + fetchMilliseconds) return;
    this.askedAt = now;
    this.fetching = this.load();
    waitUntil(this.fetching);
  }

  private async load(): Promise<void> {
    try {
      this.keys = createLocalJWKSet(await fetchKeys(this.url));
      this.fetchedAt = Date.now();
      this.failedAt = -Infinity;
    } catch (error) {
      this.failedAt = Date.now();
      console.error(JSON.stringify({ jwksUri: this.url, error: String(error) }));
    }
  }

  /** Each request has its own timer, because the runtime may silently end the one that fetches. */
  private async waitForFetch({ isPatient }: KeyDemand): Promise<void> {
    const now = Date.now();
    const until = this.askedAt + (isPatient ? fetchMilliseconds : shortWaitMilliseconds);
    const isOutage = now < this.failedAt + outageMilliseconds;
    if (isOutage || now >= until) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const over = new Promise<void>((resolve) => (timer = setTimeout(resolve, until - now)));
    await Promise.race([this.fetching, over]);
    clearTimeout(timer);
  }
}

/** Some issuers' firewalls refuse requests without a user agent. */
const fetchHeaders = { accept: "application/json, application/jwk-set+json", "user-agent": "omega-platform" };

async function fetchKeys(url: string): Promise<JSONWebKeySet> {
  const signal = AbortSignal.timeout(fetchMilliseconds);
  const response = await fetch(url, { headers: fetchHeaders, redirect: "manual", signal });
  const text = await response.text();
  if (response.status !== 200) throw new Error(`The issuer answered with ${response.status}.`);
  return JSON.parse(text);
}
