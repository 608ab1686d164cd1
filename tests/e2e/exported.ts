import { get } from "../../examples/shop/run/http";

/** A series' labels, with its name as Prometheus keeps it. */
type Labels = Record<string, string | undefined>;

function labelsOf(series: string): Labels {
  const pairs = [...series.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, label = "", value]) => [label, value]);
  return { __name__: /^[\w:]+/.exec(series)?.[0], ...Object.fromEntries(pairs) };
}

/** Labels that Prometheus gives to all series of a target. One of the exporter's own with such a name becomes `exported_…`. */
const ofTarget = ["job", "namespace", "pod", "service"];

/** A series of an alert's scenario, as its exporter has to write it. */
function asExported(series: string): Labels {
  const own = Object.entries(labelsOf(series)).filter(([label]) => !ofTarget.includes(label));
  return Object.fromEntries(own.map(([label, value]) => [label.replace(/^exported_/, ""), value]));
}

/** Those series of alerts' scenarios that the program on this port doesn't export. */
export async function notExported(port: number, series: string[]): Promise<string[]> {
  const lines = (await get(port, "/metrics")).body.split("\n").filter((line) => /^\w/.test(line));
  const exported = lines.map(labelsOf);
  return series.filter((each) => {
    const wanted = Object.entries(asExported(each));
    return !exported.some((labels) => wanted.every(([label, value]) => labels[label] === value));
  });
}
