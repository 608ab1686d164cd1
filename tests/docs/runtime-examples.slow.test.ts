import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";

const runtime = join(projectRoot, "runtime");
const files = (readdirSync(runtime, { recursive: true }) as string[]).filter((name) =>
  /^(events|service).*\.ts$/.test(name),
);
const sources = files.map((name) => readFileSync(join(runtime, name), "utf8"));

/** What an example without imports may take for granted. */
const known = `
import type { PoolConnection, Pool } from "mysql2/promise";
import { AllFallbacksExhaustedError, createService, escalate, OutageError, type Service, ServiceError, StorageQuotaError } from "omega-platform-runtime";
import {
  EventConsumer, EventInbox, EventOutbox, EventPublisher, eventSettings, failureHeaders, InvalidEventError, isBrokerError, type NewEvent,
  readEventSchemas, sagaHandlers, sagaMetrics, sagaSettings, SagaTable,
} from "omega-platform-runtime/events";
declare const service: Service;
declare const pool: Pool;
declare const connection: PoolConnection;
declare const publisher: EventPublisher;
declare const outbox: EventOutbox;
declare const id: string;
declare const data: object;
const database = { pool };
const inbox = new EventInbox({ service: "order", database });
const sagas = sagaSettings(process.env);
`;

const inComments = sources.flatMap((text) =>
  [...text.matchAll(/^ *\* @example\n((?: *\* .*\n)+)/gm)].map(([, lines = ""]) => lines.replaceAll(/^ *\* /gm, "")),
);
const inPages = ["runtime.md", "outbox.md"].flatMap((page) => {
  const text = readFileSync(join(projectRoot, "docs/guides", page), "utf8");
  return [...text.matchAll(/^```ts\n([^]*?)^```/gm)].map(([, code = ""]) => code);
});

test("the examples of the runtime compile", () => {
  const scratch = join(projectRoot, ".rehearsal");
  mkdirSync(scratch, { recursive: true });
  const folder = mkdtempSync(join(scratch, "examples-"));
  try {
    for (const [index, code] of [...inComments, ...inPages].entries()) {
      const text = code.startsWith("import ") ? code : `${known}{\n${code}}\n`;
      writeFileSync(join(folder, `${index}.mts`), text);
    }
    const compilerOptions = { noUnusedLocals: false, noUnusedParameters: false };
    const settings = { extends: join(projectRoot, "tsconfig.json"), compilerOptions, include: ["*.mts"], exclude: [] };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(settings));
    const compiler = join(projectRoot, "node_modules/typescript-7/bin/tsc");
    execFileSync(process.execPath, [compiler, "--project", folder], { encoding: "utf8" });
  } catch (error) {
    throw new Error(String((error as { stdout?: string }).stdout ?? error), { cause: error });
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("each function and class that services import has an example", () => {
  const exported = ["service", "events"].flatMap((entry) => {
    const text = readFileSync(join(runtime, entry, "index.ts"), "utf8");
    const lists = [...text.matchAll(/^export \{([^}]*)\}/gm)].flatMap(([, names = ""]) => names.split(","));
    return lists.map((name) => name.trim()).filter((name) => name !== "" && !name.startsWith("type "));
  });
  const isShown = (name: string) =>
    sources.some((text) => new RegExp(`@example\\n(?: \\* .*\\n)+ \\*/\\nexport [\\w ]*\\b${name}\\b`).test(text));
  expect(exported.filter((name) => !isShown(name))).toEqual([]);
});
