#!/usr/bin/env node
import { parseArgs } from "node:util";
import { violationsIn, withBaseline } from "./baseline";
import { isDate, type PackConfig } from "./pack/config";
import { resourcesIn } from "./pack/input";
import { readJson } from "./pack/json-file";
import { expandedConfig, uncheckedTypesName } from "./pack/levels";
import { markdownReport, textReport } from "./report";
import { evaluate, policies, unreadTypes } from "./rules";

const usage = `omega-policies check FILE [--config FILE] [--details | --markdown] [--outputs]
    Checks a stack's resources. FILE is what \`pulumi stack export\` or \`pulumi preview --json --show-sames\` wrote; - is the
    standard input. The exit code is 1 if a mandatory policy is violated, and for an error.
omega-policies baseline FILE --until YYYY-MM-DD --reason TEXT [--config FILE]
    Writes a configuration that exempts today's violations until that day.
omega-policies config FILE
    Writes a configuration without families and severities, for \`pulumi up --policy-pack-config\`.`;

function main(): void {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: {
      config: { type: "string" },
      details: { type: "boolean" },
      markdown: { type: "boolean" },
      outputs: { type: "boolean" },
      until: { type: "string" },
      reason: { type: "string" },
      help: { type: "boolean", short: "h" },
    },
  });
  const [command, file, ...others] = positionals;
  if (values.help) return console.log(usage);
  if (command !== undefined && !["check", "baseline", "config"].includes(command)) {
    throw new Error(`no such command: ${command}\n${usage}`);
  }
  if (file === undefined || others.length > 0) throw new Error(`one command and one file are needed\n${usage}`);
  if (command === "config") return write(expandedConfig(configIn(file), policies));
  const config = values.config === undefined ? {} : configIn(values.config);
  const { content, resources } = about(file, () => {
    const content = readJson(file);
    return { content, resources: resourcesIn(content, values.outputs ? "outputs" : "inputs") };
  });
  const verdicts = evaluate(resources, config);
  switch (command) {
    case "check": {
      const unread = config[uncheckedTypesName] === "disabled" ? [] : unreadTypes(resources);
      console.log(
        values.markdown
          ? markdownReport(verdicts, resources.length, unread)
          : textReport(verdicts, resources.length, unread, values.details ?? false),
      );
      if (verdicts.some(({ level }) => level === "mandatory")) process.exitCode = 1;
      return;
    }
    case "baseline": {
      const { until: expires = "", reason = "" } = values;
      const errors = [
        ...(isDate(expires) ? [] : ["--until must be a date such as 2030-01-31"]),
        ...(reason.trim() === "" ? ["--reason must say why the violations are exempt"] : []),
      ];
      if (errors.length > 0) throw new Error(errors.join("\n"));
      return write(withBaseline(config, violationsIn(content, config), { reason, expires }));
    }
  }
}

const write = (config: PackConfig): void => console.log(JSON.stringify(config, undefined, 2));

function configIn(file: string): PackConfig {
  return about(file, () => {
    const config = readJson(file);
    if (typeof config !== "object" || config === null || Array.isArray(config)) {
      throw new Error('must be an object. Fix: write e.g. { "all": "advisory" }');
    }
    // Reports invalid names, levels and settings.
    evaluate([], { ...config });
    return { ...config };
  });
}

/** Names the file in each error about it. */
function about<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const name = file === "-" ? "the standard input" : file;
    throw new Error(messageOf(error).replace(/^/gm, `${name}: `), { cause: error });
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

try {
  main();
} catch (error) {
  console.error(`omega-policies: ${messageOf(error)}`);
  process.exitCode = 1;
}
