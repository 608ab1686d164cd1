import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { parseArgs } from "node:util";
import { optionName } from "../../plan/shared/command-line";
import { messageOf, UserError } from "../../plan/shared/errors";
import { projectRoot } from "../../plan/shared/paths";
import { improve } from "./index";
import { unifiedDiff } from "./diff";
import { Prometheus } from "./prometheus";
import { improvementReport, improvementSummary } from "./report";

/** With less there is no day for the check. Prometheus returns at most 11,000 steps, here of ten minutes. */
const dayBounds = { least: 2, most: 75 };

export async function main(argv: string[]): Promise<void> {
  const { values } = parseArgs({
    args: argv,
    options: {
      stack: { type: "string", default: "dev" },
      prometheus: { type: "string", default: "http://127.0.0.1:9090" },
      days: { type: "string", default: "14" },
      out: { type: "string", default: join(projectRoot, "dist/improve") },
      /** Folder of the stack files. */
      directory: { type: "string", default: projectRoot },
    },
  });
  const days = Number(values.days);
  if (!Number.isInteger(days) || days < dayBounds.least || days > dayBounds.most) {
    throw new UserError(
      `${optionName("days")}: "${values.days}" must be a whole number from ${dayBounds.least} to ${dayBounds.most}`,
    );
  }
  const prometheus = new Prometheus(values.prometheus, process.env.PROMETHEUS_AUTHORIZATION || undefined);
  const directory = resolve(values.directory);
  const improvement = await improve({ directory, stack: values.stack, prometheus, days });
  const patch = unifiedDiff(improvement.file, improvement.text, improvement.changed);
  mkdirSync(values.out, { recursive: true });
  const paths = { patch: join(values.out, `${values.stack}.patch`), report: join(values.out, `${values.stack}.md`) };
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

if (require.main === module) {
  main(process.argv.slice(2)).catch((error: unknown) => {
    console.error(process.env.OMEGA_DEBUG === undefined ? messageOf(error) : error);
    process.exitCode = 1;
  });
}
