import type { Assessment, Node } from "../assessment";
import { dollars, multiple } from "../text";
import { groupBy } from "../values";

/** Drawings in SVG. They load nothing, and are narrow enough for a phone. */

export const escapeHtml = (text: string): string =>
  text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);

const width = 400;

const svg = (id: string, title: string, description: string, height: number, content: string[]): string =>
  `<svg viewBox="0 0 ${width} ${height}" role="img" aria-labelledby="${id}-title ${id}-text">` +
  `<title id="${id}-title">${escapeHtml(title)}</title><desc id="${id}-text">${escapeHtml(description)}</desc>` +
  `${content.join("")}</svg>`;

const shorten = (text: string, most: number): string => (text.length <= most ? text : `${text.slice(0, most - 1)}…`);

const box = { width: 150, height: 26, gap: 12, left: 34 };

/** Services on the left, stores on the right, and their calls. Equal regions are drawn once. */
export function architecture({ nodes }: Assessment): string[] {
  const drawn = new Map<string, { region: string; nodes: Node[] }[]>();
  for (const [region, own] of groupBy(nodes, (node) => node.region)) {
    const form = JSON.stringify(own.map(({ name, kind, needs }) => [name, kind, needs.length]));
    drawn.set(form, [...(drawn.get(form) ?? []), { region, nodes: own }]);
  }
  return [...drawn.values()].flatMap((same, index) => {
    const [first] = same;
    return first === undefined
      ? []
      : [
          drawRegion(
            `region-${index}`,
            same.map(({ region }) => region),
            first.nodes,
          ),
        ];
  });
}

function drawRegion(id: string, regions: string[], nodes: readonly Node[]): string {
  const called = (node: Node) => nodes.filter(({ needs }) => needs.includes(node.id)).length;
  const services = nodes
    .filter(({ kind }) => kind === "service")
    // Called services are below their callers.
    .sort((one, other) => Number(other.isEntry) - Number(one.isEntry) || called(one) - called(other));
  const stores = nodes.filter(({ kind }) => kind === "store").sort((one, other) => called(other) - called(one));
  const top = 44;
  const place = new Map<string, { x: number; y: number }>();
  const line = box.height + box.gap;
  const rows = Math.max(services.length, stores.length);
  const spread = stores.length === 0 ? line : Math.max(line, (rows * line) / stores.length);
  services.forEach((node, row) => place.set(node.id, { x: box.left, y: top + row * line }));
  stores.forEach((node, row) => place.set(node.id, { x: width - box.width - 4, y: top + row * spread }));
  const edges = nodes.flatMap((node) =>
    node.needs.flatMap((needed) => {
      const [from, to] = [place.get(node.id), place.get(needed)];
      if (from === undefined || to === undefined) return [];
      const [y1, y2] = [from.y + box.height / 2, to.y + box.height / 2];
      const path =
        from.x === to.x
          ? `M${from.x} ${y1}C${from.x - 26} ${y1} ${from.x - 26} ${y2} ${from.x} ${y2}`
          : `M${from.x + box.width} ${y1}C${from.x + box.width + 28} ${y1} ${to.x - 28} ${y2} ${to.x} ${y2}`;
      return [`<path class="edge" d="${path}"/>`];
    }),
  );
  const boxes = nodes.flatMap((node) => {
    const at = place.get(node.id);
    if (at === undefined) return [];
    const look = [node.kind, node.isEntry ? "entry" : "", node.isSinglePoint ? "single" : ""].join(" ").trim();
    return [
      `<g class="${look}"><title>${escapeHtml(node.id)}</title>` +
        `<rect x="${at.x}" y="${at.y}" width="${box.width}" height="${box.height}" rx="${node.kind === "store" ? 12 : 3}"/>` +
        `<text x="${at.x + box.width / 2}" y="${at.y + 17}" text-anchor="middle">${escapeHtml(`${node.isSinglePoint ? "! " : ""}${shorten(node.name, 21)}`)}</text></g>`,
    ];
  });
  const description = nodes
    .map(({ id: name, needs }) => (needs.length === 0 ? `${name}.` : `${name} needs ${needs.join(", ")}.`))
    .join(" ");
  const heads = [
    `<text class="head" x="${box.left}" y="30">Services</text>`,
    ...(stores.length > 0 ? [`<text class="head" x="${width - box.width - 4}" y="30">Stores</text>`] : []),
  ];
  const title = `Architecture of ${regions.join(", ")}`;
  return svg(id, title, description, top + rows * line, [
    `<text class="head" x="4" y="12">${escapeHtml(shorten(regions.join(", "), 52))}</text>`,
    ...heads,
    ...edges,
    ...boxes,
  ]);
}

/** Cost by load, on logarithmic axes, with a line for costs that grow like the load. */
export function costCurve({ levels, totals }: Assessment): string {
  const costs = totals.monthly.map((usd) => Math.max(usd, 1));
  const [first = 1] = costs;
  const least = Math.floor(Math.log10(Math.min(...costs)));
  const most = Math.max(least + 1, Math.ceil(Math.log10(Math.max(...costs))));
  const [left, right, top, bottom] = [52, width - 40, 24, 210];
  const x = (level: number) => left + ((right - left) * Math.log10(level)) / 3;
  const y = (usd: number) => bottom - ((bottom - top) * (Math.log10(usd) - least)) / (most - least);
  const at = (number: number) => Number(number.toFixed(1));
  const grid = Array.from({ length: most - least + 1 }, (_, step) => 10 ** (least + step)).map(
    (usd) =>
      `<path class="grid" d="M${left} ${at(y(usd))}H${right}"/>` +
      `<text x="${left - 6}" y="${at(y(usd) + 4)}" text-anchor="end">${usd >= 1000 ? `${(usd / 1000).toLocaleString("en-US")}k` : usd}</text>`,
  );
  const end = Math.min(first * 1000, 10 ** most);
  const proportional = `<path class="reference" d="M${left} ${at(y(first))}L${at(x(end / first))} ${at(y(end))}"/>`;
  const points = levels.map((level, column) => ({
    level,
    usd: totals.monthly[column] ?? 0,
    height: at(y(costs[column] ?? 1)),
  }));
  const curve = `<path class="curve" d="${points.map(({ level, height }, index) => `${index === 0 ? "M" : "L"}${at(x(level))} ${height}`).join("")}"/>`;
  const marks = points.map(({ level, usd, height }, index) => {
    // The curve reaches the last point from below.
    const isLast = index === points.length - 1;
    return (
      `<circle cx="${at(x(level))}" cy="${height}" r="4"/>` +
      `<text class="value" x="${at(x(level) + (index === 0 ? 6 : 0))}" y="${at(height + (isLast ? -10 : 20))}" text-anchor="${index === 0 ? "start" : isLast ? "end" : "middle"}">${dollars(usd)}</text>` +
      `<text x="${at(x(level))}" y="${bottom + 18}" text-anchor="middle">${multiple(level)}</text>`
    );
  });
  const description = points
    .map(({ level, usd }) => `${dollars(usd)} USD a month at ${multiple(level)} the load.`)
    .join(" ");
  return svg("curve", "Cost over load", `${description} The dashed line is a cost that grows as the load does.`, 236, [
    ...grid,
    proportional,
    curve,
    ...marks,
  ]);
}
