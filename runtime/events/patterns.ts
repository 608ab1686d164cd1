/** Whether a pattern matches an event type. It is a type, or `<words>.*` for all types that begin with these words. */
export function covers(pattern: string, type: string): boolean {
  return pattern === type || (pattern.endsWith(".*") && type.startsWith(pattern.slice(0, -1)));
}

/** The entry for a type, or else that of the longest pattern that covers it. */
export function entryFor<Value>(byPattern: Readonly<Record<string, Value>>, type: string): Value | undefined {
  if (Object.hasOwn(byPattern, type)) return byPattern[type];
  for (let dot = type.lastIndexOf("."); dot > 0; dot = type.lastIndexOf(".", dot - 1)) {
    const pattern = `${type.slice(0, dot)}.*`;
    if (Object.hasOwn(byPattern, pattern)) return byPattern[pattern];
  }
  return undefined;
}
