/** Reads the files of a chart that somebody else maintains. */

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

/** Texts by their path in the chart's folder, with those of its subcharts. */
export type ChartFiles = Map<string, string>;

type Entry = readonly [path: string, read: () => Buffer];

/** What somebody else maintains of a chart. */
export interface ForeignFiles {
  files: ChartFiles;
  /** Otherwise the files are those of subcharts. */
  isWholeChart: boolean;
}

/**
 * An archive is somebody else's. So is a folder that names a home or sources elsewhere, as a copy of a public chart does. Of any other
 * folder, whose templates its owner can change, only such subcharts count.
 */
export function foreignFiles(chart: string): ForeignFiles {
  try {
    const isWholeChart = statSync(chart).isFile() || namesOrigin(readFileSync(join(chart, "Chart.yaml")));
    return { files: textsOf(isWholeChart ? entriesOf(chart) : copiedSubcharts(chart)), isWholeChart };
  } catch {
    // It has no folder of subcharts, or can't be read. Each finding is then reported.
    return { files: new Map(), isWholeChart: false };
  }
}

const namesOrigin = (chartYaml: Buffer): boolean => /^(home|sources):/m.test(chartYaml.toString());

function copiedSubcharts(chart: string): Entry[] {
  const paths = readdirSync(join(chart, "charts")).map((name) => `charts/${name}`);
  const subcharts = paths.filter((path) => isSubchart.test(path) || statSync(join(chart, path)).isDirectory());
  return subcharts.flatMap((path) => {
    const entries = entriesOf(join(chart, path));
    const isCopy = entries.some(([file, read]) => file === "Chart.yaml" && namesOrigin(read()));
    return isCopy ? below(path, entries) : [];
  });
}

/** With the paths that Helm gives them: in a folder with the subchart's name, without an archive's version. */
function below(subchart: string, entries: readonly Entry[]): Entry[] {
  const folder = subchart.replace(/(-v?\d+\.\d+\.\d+[^/]*)?\.tgz$/, "");
  return entries.map(([path, read]) => [`${folder}/${path}`, read]);
}

const entriesOf = (chart: string): Entry[] =>
  statSync(chart).isFile() ? entriesOfArchive(readFileSync(chart)) : entriesOfFolder(chart);

const isTemplate = /(^|\/)templates\/.*\.(ya?ml|tpl)$/;
const isDefinition = /(^|\/)crds\/.*\.ya?ml$/;
const isSubchart = /(^|\/)charts\/[^/]+\.tgz$/;

/** Without the chart's name, with which paths in an archive and in Helm's output begin. */
export const inChart = (path: string): string => path.replace(/^[^/]*\//, "");

export const hasDefinitions = (files: ChartFiles): boolean => [...files.keys()].some((path) => isDefinition.test(path));

function textsOf(entries: readonly Entry[]): ChartFiles {
  const texts = entries.flatMap(([path, read]): [string, string][] => {
    if (isTemplate.test(path)) return [[path, read().toString()]];
    // Only its name matters, and it may have megabytes.
    if (isDefinition.test(path)) return [[path, ""]];
    if (!isSubchart.test(path)) return [];
    return [...textsOf(below(path, entriesOfArchive(read())))];
  });
  return new Map(texts);
}

function entriesOfFolder(folder: string): Entry[] {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return paths.map((path) => [path.replaceAll("\\", "/"), () => readFileSync(join(folder, path))]);
}

const blockBytes = 512;

/** Helm refuses a larger chart too. */
const maxChartBytes = 100 * 1024 * 1024;

/** The paths are without the archive's top folder. */
function entriesOfArchive(archive: Buffer): Entry[] {
  const tar = gunzipSync(archive, { maxOutputLength: maxChartBytes });
  const entries: Entry[] = [];
  let header = 0;
  while (header + blockBytes <= tar.length) {
    const field = (offset: number, length: number): string =>
      tar.toString("utf8", header + offset, header + offset + length).split("\0")[0] ?? "";
    const size = Number.parseInt(field(124, 12), 8);
    if (!(size >= 0)) break;
    const path = [field(345, 155), field(0, 100)].filter(Boolean).join("/");
    const start = header + blockBytes;
    entries.push([inChart(path), () => tar.subarray(start, start + size)]);
    header = start + Math.ceil(size / blockBytes) * blockBytes;
  }
  return entries;
}
