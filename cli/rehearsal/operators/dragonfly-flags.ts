/** Redis' name of a setting of Dragonfly, and what it makes of its value. */
const settings: Record<string, (value: string) => string[]> = {
  maxmemory: (value) => ["--maxmemory", value],
  cache_mode: (value) => ["--maxmemory-policy", value === "true" ? "allkeys-lru" : "noeviction"],
  // Without a name no snapshot is written.
  dbfilename: (value) => (value === "" ? ["--save", ""] : ["--dbfilename", value]),
  // Only Dragonfly has it, whose data is divided over its threads.
  proactor_threads: () => [],
};

/** Arguments of redis-server for Dragonfly's flags, by their names. */
export function redisArguments(flags: Readonly<Record<string, string>>): string[] {
  return Object.entries(flags).flatMap(([flag, value]) => {
    const translate = settings[flag];
    if (translate === undefined) throw new Error(`Redis has no word for --${flag}`);
    return translate(value);
  });
}

/** @param given e.g. `--cache_mode=true` */
export function flagsIn(given: readonly string[]): Record<string, string> {
  const flags = given.map((flag) => /^--(\w+)=(.*)$/.exec(flag)?.slice(1) ?? [flag, ""]);
  return Object.fromEntries(flags) as Record<string, string>;
}
