import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { optionName } from "../../shared/command-line";
import { UserError } from "../../shared/errors";
import { projectRoot } from "../../shared/paths";
import { improve } from "./index";
import { unifiedDiff } from "./diff";
import { Prometheus } from "./prometheus";
import { improvementReport, improvementSummary } from "./report";

/** With less there is no day for the check. Traffic of more than a year ago says little about today's. */
const dayBounds = { least: 2, most: 365 };

interface Options {
  stack: string;
  /** Its address. */
  prometheus: string;
  days: string;
  out?: string | undefined;
}

export async function runImprove(given: Options): Promise<void> {
  const { stack, out = join(projectRoot, "dist/improve") } = given;
  const days = Number(given.days);
  if (!Number.isInteger(days) || days < dayBounds.least || days > dayBounds.most) {
    throw new UserError(
      `${optionName("days")}: "${given.days}" must be a whole number from ${dayBounds.least} to ${dayBounds.most}`,
    );
  }
  const prometheus = new Prometheus(given.prometheus, process.env.PROMETHEUS_AUTHORIZATION || undefined);
  const improvement = await improve({ directory: projectRoot, stack, prometheus, days });
  const patch = unifiedDiff(improvement.file, improvement.text, improvement.changed);
  mkdirSync(out, { recursive: true });
  const paths = { patch: join(out, `${stack}.patch`), report: join(out, `${stack}.md`) };
  writeFileSync(paths.report, improvementReport(improvement));
  // A patch of an earlier run could be applied by mistake.
  rmSync(paths.patch, { force: true });
  if (patch !== "") writeFileSync(paths.patch, patch);
  const written = [paths.report, ...(patch === "" ? [] : [paths.patch])];
  console.log(
    improvementSummary(
      improvement,
      written.map((path) => relative(process.cwd(), path)),
    ),
  );
}
