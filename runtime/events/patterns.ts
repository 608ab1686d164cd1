/** Whether a pattern matches an event type. It is a type, or `<subject>.*` for all types of a subject. */
export function covers(pattern: string, type: string): boolean {
  return pattern === type || (pattern.endsWith(".*") && type.startsWith(pattern.slice(0, -1)));
}

/** The entry for a type, or else the one for all types of its subject. */
export function entryFor<Value>(byPattern: Readonly<Record<string, Value>>, type: string): Value | undefined {
  if (Object.hasOwn(byPattern, type)) return byPattern[type];
  const all = `${type.split(".")[0]}.*`;
  return Object.hasOwn(byPattern, all) ? byPattern[all] : undefined;
}
