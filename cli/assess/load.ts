import { readFileSync } from "node:fs";
import { join } from "node:path";
import Ajv2020, { type ErrorObject } from "ajv/dist/2020";
import addFormats from "ajv-formats";
import { UserError } from "../shared/errors";
import { packageRoot } from "../shared/paths";
import { at, isRecord, numberAt, type Properties, textAt } from "./values";

/** The section `omega:load` of a stack file. stacks/schema/load.ts explains its fields and has their defaults. */
export interface Load {
  requestsPerSecond: number;
  peakFactor: number;
  requestKilobytes: number;
  responseKilobytes: number;
  cacheHitPercent: number;
  writePercent: number;
  cpuMilliseconds: number;
  readMilliseconds: number;
  writeMilliseconds: number;
  statementsPerWrite: number;
  logKilobytes: number;
  eventsPerSecond: number;
  eventKilobytes: number;
  databaseGigabytes: number;
  fileGigabytes: number;
  cacheGigabytes: number;
  nodeType: string;
  regions: Record<string, number>;
  services: Record<string, { requestsPercent?: number; cpuMilliseconds?: number; awakePercent?: number }>;
  tenants: Record<string, { count: number; requestsPercent: number }>;
  transactions: Record<string, number>;
}

/** `omega:decision` of a stack file. */
export interface Decision {
  title: string;
  context: string;
  decision: string;
  benefits: string[];
  risks: string[];
  debt: string[];
  proofs: { failure: string; test: string; date: string }[];
}

export interface Statement {
  load: Load;
  /** Fields that the load doesn't state. Their values are assumptions. */
  assumed: string[];
  decision: Decision | undefined;
}

/** Read as data, because it has the same bounds and defaults as the stack file. */
const schema = JSON.parse(readFileSync(join(packageRoot, "stacks/stack-file.schema.json"), "utf8")) as unknown;

/**
 * @param sections `load` and `decision` as they stand in a file
 * @throws UserError with every error, each with its path
 */
export function readStatement(sections: Properties, where: string): Statement {
  const errors = Object.keys(sections)
    .filter((key) => key !== "load" && key !== "decision")
    .map((key) => `${where}: ${key} is unknown. Use load or decision`);
  const load = completed(sections.load ?? {}, "load", where, errors) as Load;
  const decision =
    sections.decision === undefined ? undefined : completed(sections.decision, "decision", where, errors);
  errors.push(
    ...tooMuch("services", load.services),
    ...tooMuch("tenants", load.tenants),
    ...tooMuch("regions", load.regions),
  );
  if (errors.length > 0) throw new UserError(errors.join("\n"));
  const stated = isRecord(sections.load) ? sections.load : {};
  return {
    load,
    assumed: Object.keys(load).filter((key) => !(key in stated) && !optional.includes(key)),
    decision: decision as Decision | undefined,
  };
}

/** Meaning of a field, from the stack file's schema. */
export const meaningOf = (field: string): string =>
  textAt(schema, `properties.config.properties.omega:load.properties.${field}.description`) ?? "";

/** @param map path of a map in the stack file's schema, from its section on */
export const defaultOf = (map: string, field: string): number =>
  numberAt(schema, `properties.config.properties.omega:${map}.properties.${field}.default`) ?? 0;

/** Without these something isn't divided further, so they need no assumption. */
const optional = ["regions", "services", "tenants", "transactions"];

/** It compiles each schema once. */
const ajv = new Ajv2020({ allErrors: true, useDefaults: true, strict: false });
addFormats(ajv);

function completed(given: unknown, section: string, where: string, errors: string[]): unknown {
  const validate = ajv.compile(at(schema, `properties.config.properties.omega:${section}`) as object);
  const value: unknown = structuredClone(given);
  if (!validate(value))
    errors.push(...(validate.errors ?? []).map((error) => `${where}: ${messageOf(section, error)}`));
  return value;
}

function messageOf(section: string, { instancePath, message = "is invalid", params }: ErrorObject): string {
  const path = `${section}${instancePath.replace(/\/(\d+)/g, "[$1]").replaceAll("/", ".")}`;
  if (typeof params.additionalProperty === "string")
    return `${path}.${params.additionalProperty} is unknown. docs/reference/configuration.md lists the keys`;
  if (params.format === "date") return `${path} must be a date such as 2026-03-31`;
  return `${path} ${message.replace(">=", "at least").replace("<=", "at most")}`;
}

function tooMuch(field: string, parts: unknown): string[] {
  const percents = isRecord(parts)
    ? Object.values(parts).map((part) => Number(at(part, "requestsPercent") ?? part))
    : [];
  const total = percents.filter((percent) => Number.isFinite(percent)).reduce((all, percent) => all + percent, 0);
  return total > 100.001
    ? [`load.${field}: its parts add up to ${total} percent of the requests. Lower them to 100 or less`]
    : [];
}

export const secondsPerMonth = 730 * 3600;

/** A region's load in a month of 730 hours, at one multiple. */
export interface Usage {
  /** The multiple of the stated load. */
  factor: number;
  /** Requests from clients to the edge. */
  requests: number;
  /** Requests from the edge to the services. */
  originRequests: number;
  originPerSecond: number;
  writes: number;
  reads: number;
  responseGigabytes: number;
  requestGigabytes: number;
  logGigabytes: number;
  events: number;
  eventGigabytes: number;
  databaseGigabytes: number;
  fileGigabytes: number;
  cacheGigabytes: number;
}

/** Shares of the work of all regions, from 0 to 1. Reads and writes together are a share of the requests to services. */
export interface WorkShares {
  reads: number;
  writes: number;
  events: number;
}

/** @param share of the visitors that are nearest to the region, from 0 to 1 */
export function usageOf(load: Load, factor: number, share: number, work: WorkShares): Usage {
  const times = factor * share;
  const allRequests = load.requestsPerSecond * secondsPerMonth * factor;
  const requests = allRequests * share;
  const uncached = allRequests * (1 - load.cacheHitPercent / 100);
  const originRequests = uncached * (work.reads + work.writes);
  const events = load.eventsPerSecond * secondsPerMonth * factor * work.events;
  return {
    factor,
    requests,
    originRequests,
    originPerSecond: originRequests / secondsPerMonth,
    writes: uncached * work.writes,
    reads: uncached * work.reads,
    responseGigabytes: (originRequests * load.responseKilobytes) / 1e6,
    requestGigabytes: (originRequests * load.requestKilobytes) / 1e6,
    logGigabytes: (originRequests * load.logKilobytes) / 1e6,
    events,
    eventGigabytes: (events * load.eventKilobytes) / 1e6,
    databaseGigabytes: load.databaseGigabytes * times,
    fileGigabytes: load.fileGigabytes * times,
    cacheGigabytes: load.cacheGigabytes * times,
  };
}
