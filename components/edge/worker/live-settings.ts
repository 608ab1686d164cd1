import type { EdgeSettings, Invocation, KeyValueStore, LiveSettings } from "./bindings";
import { Lookup } from "./lookup";

/** Reads the settings that change without a new version. While the store can't be read, the version's own ones hold. */
export class LiveSettingsReader {
  private readonly lookup = new Lookup<LiveSettings>(10, 1);

  constructor(
    private readonly settings: EdgeSettings,
    private readonly store: KeyValueStore,
  ) {}

  async read(invocation: Pick<Invocation, "waitUntil">): Promise<LiveSettings> {
    const { liveKey, drained = [], flagTokens } = this.settings;
    const live =
      liveKey === undefined ? null : await this.lookup.get(this.store, liveKey, invocation).catch(() => null);
    return { drained, flagTokens, ...live };
  }
}
