/**
 * One metric in Prometheus' format. A name that ends with `_total` is a counter, any other a gauge.
 *
 * @param samples labels as they stand between the braces, and the value
 */
export function metricText(name: string, help: string, samples: readonly (readonly [string, number])[]): string {
  const lines = samples.map(([labels, value]) => `${name}${labels === "" ? "" : `{${labels}}`} ${value}\n`);
  return `# HELP ${name} ${help}\n# TYPE ${name} ${name.endsWith("_total") ? "counter" : "gauge"}\n${lines.join("")}`;
}
