import { randomUUID } from "node:crypto";
import type { AnySchemaObject } from "ajv/dist/2020";
import { type EventSchemas, InvalidEventError, type NewEvent, type SqlConnection } from "../events";
import { ownedBy } from "../events/database";
import { writeBoth } from "../events/open-transaction";
import { EventValidator } from "../events/schemas";
import { type ServiceDatabase, scopeOf } from "./database";
import { ServiceError } from "./errors";
import type { Invalidations } from "./invalidations";
import { claimRow, withRowLock } from "./row-lock";
import type { TenantStorage } from "./storage";
import { behind, fixedBytes } from "./storage-scan";

export type EntityData = Record<string, unknown>;

/** An entity as it is stored, and as its events have it. */
export interface EntityRecord<Data extends object = EntityData> {
  id: string;
  /** Name of the entity, e.g. `product`. */
  type: string;
  /** Number of its changes, from 1. */
  version: number;
  /** By RFC 3339. */
  createdAt: string;
  updatedAt: string;
  data: Data;
}

/** What a service does at each change of an entity, in the same transaction. If it throws, nothing changes. */
export interface EntityHooks {
  /**
   * @returns the data to store
   * @param old undefined when it is created
   */
  before?: (data: EntityData, old: EntityRecord | undefined) => EntityData | Promise<EntityData>;
  after?: (record: EntityRecord, old: EntityRecord | undefined) => Promise<void>;
}

export interface ListOptions {
  /** Fields of the data that must be equal. */
  where?: EntityData;
  /** The last record of the previous page. */
  after?: Pick<EntityRecord, "id" | "updatedAt">;
  /** Default 100, from 1 to 1000. */
  limit?: number;
}

interface EntityOptions {
  /** Name of the service. */
  service: string;
  /** Tables by entity. */
  tables: Readonly<Record<string, string>>;
  database: ServiceDatabase;
  schemas: EventSchemas;
  hooks: Readonly<Record<string, EntityHooks>>;
  storage?: Pick<TenantStorage, "grow">;
  /** Learns what is read and changed. */
  invalidations?: Pick<Invalidations, "entityRead" | "entityChanged">;
  /** Publishes within the transaction. */
  publish: (event: Omit<NewEvent, "version">) => Promise<unknown>;
}

interface Change {
  record: EntityRecord;
  old: EntityRecord | undefined;
  /** Undefined if nothing changes. */
  write?: () => Promise<unknown>;
}

const maxRecords = 1_000;

/**
 * The entities that a service owns, each in its table. All statements are made here, and each has the current request's tenant.
 */
export class Entities {
  private readonly validator: EventValidator;

  constructor(private readonly options: EntityOptions) {
    this.validator = new EventValidator(options.schemas);
    const unknown = Object.keys(options.hooks).filter((name) => !Object.hasOwn(options.tables, name));
    for (const name of unknown) this.tableOf(name);
  }

  /** @throws ServiceError with status 400 if the data don't match the entity's schema, 409 if the id exists, 403 past the tenant's storage quota */
  async create<Data extends object = EntityData>(
    type: string,
    data: Data,
    id: string = randomUUID(),
  ): Promise<EntityRecord<Data>> {
    const table = this.tableOf(type);
    assertId(id);
    return this.change(table, id, async (connection, { column, mark, values }) => {
      const now = new Date();
      const moment = now.toISOString();
      const stored = await this.before(type, data, undefined);
      const record = { id, type, version: 1, createdAt: moment, updatedAt: moment, data: stored };
      this.assertRecord(record, "created");
      const sql = `INSERT INTO ${table} (${column}id, type, version, created_at, updated_at, data) VALUES (${mark}?, ?, ?, ?, ?, ?)`;
      const row = [...values, id, type, 1, now, now, JSON.stringify(stored)];
      const write = () => {
        this.options.storage?.grow(table, bytesOf(record));
        return this.options.database.run(connection, sql, row).catch((error: unknown) => {
          throw isDuplicate(error) ? new ServiceError(409, `There is a ${type} with the id ${id}.`) : error;
        });
      };
      return { record, old: undefined, write };
    });
  }

  async get<Data extends object = EntityData>(type: string, id: string): Promise<EntityRecord<Data> | undefined> {
    const table = this.tableOf(type);
    assertId(id);
    await this.options.invalidations?.entityRead(scopeOf("An entity"), type, id);
    return this.find(table, id);
  }

  /** The records that were changed first come first. */
  async list<Data extends object = EntityData>(
    type: string,
    { where = {}, after, limit = 100 }: ListOptions = {},
  ): Promise<EntityRecord<Data>[]> {
    const table = this.tableOf(type);
    if (!(Number.isInteger(limit) && limit >= 1 && limit <= maxRecords)) {
      throw new ServiceError(400, `limit is ${limit}, must be from 1 to ${maxRecords}.`);
    }
    assertFields(type, this.dataSchema(type), where);
    const { database } = this.options;
    const conditions: string[] = [];
    const values: unknown[] = [];
    if (Object.keys(where).length > 0) {
      conditions.push(database.isPostgreSql ? "data @> CAST(? AS JSONB)" : "JSON_CONTAINS(data, ?)");
      values.push(JSON.stringify(where));
    }
    if (after !== undefined) {
      assertId(after.id);
      const moment = new Date(after.updatedAt);
      if (Number.isNaN(moment.getTime())) throw new ServiceError(400, "after.updatedAt must be a time by RFC 3339.");
      const [later, key] = behind(["updated_at", "id"], [moment, after.id], database.isPostgreSql);
      conditions.push(later);
      values.push(...key);
    }
    const { condition, values: own } = this.owner();
    const sql = `SELECT id, type, version, created_at, updated_at, data FROM ${table}
      WHERE ${condition}${conditions.join(" AND ") || "TRUE"} ORDER BY updated_at, id LIMIT ${limit}`;
    await this.options.invalidations?.entityRead(scopeOf("An entity"), type);
    return (await database.read(sql, [...own, ...values])).map((row) => recordOf(row));
  }

  /**
   * @param change gets the present data, and returns the next. Other changes of the entity wait for it. If it returns undefined,
   * nothing changes.
   * @throws ServiceError with status 404 if there is no such entity, 400 if the data don't match its schema, 403 if they grow past the tenant's storage quota
   */
  async update<Data extends object = EntityData>(
    type: string,
    id: string,
    change: (data: Data) => Data | undefined | Promise<Data | undefined>,
  ): Promise<EntityRecord<Data>> {
    const table = this.tableOf(type);
    assertId(id);
    return this.change(table, id, async (connection, { condition, values }) => {
      const beforeWrite = claimRow(connection, table, id);
      const old = await this.find(table, id, " FOR UPDATE");
      if (old === undefined) throw new ServiceError(404, `There is no ${type} with the id ${id}.`);
      const next = await change(structuredClone(old.data) as Data);
      if (next === undefined) return { record: old, old };
      const stored = await this.before(type, next, old);
      // If the clock goes back, readers that continue after the last record would miss the change.
      const now = new Date(Math.max(Date.now(), Date.parse(old.updatedAt)));
      const record = { ...old, version: old.version + 1, updatedAt: now.toISOString(), data: stored };
      this.assertRecord(record, "updated");
      const sql = `UPDATE ${table} SET version = ?, updated_at = ?, data = ? WHERE ${condition}id = ?`;
      const write = () => {
        beforeWrite();
        this.options.storage?.grow(table, bytesOf(record) - bytesOf(old));
        return this.options.database.run(connection, sql, [record.version, now, JSON.stringify(stored), ...values, id]);
      };
      return { record, old, write };
    });
  }

  /**
   * Publishes no event and calls no hook. If others keep copies, publish an event of your own in the same transaction.
   *
   * @returns what was deleted, or undefined if there is no such entity
   */
  async delete<Data extends object = EntityData>(type: string, id: string): Promise<EntityRecord<Data> | undefined> {
    const table = this.tableOf(type);
    assertId(id);
    return this.options.database.write((connection) =>
      withRowLock(connection, table, id, async () => {
        const beforeWrite = claimRow(connection, table, id);
        const old = await this.find(table, id, " FOR UPDATE");
        if (old === undefined) return undefined;
        const { condition, values } = this.owner();
        beforeWrite();
        await this.options.database.run(connection, `DELETE FROM ${table} WHERE ${condition}id = ?`, [...values, id]);
        this.options.storage?.grow(table, -bytesOf(old));
        this.options.invalidations?.entityChanged(scopeOf("An entity"), type, id);
        return old;
      }),
    );
  }

  private async change(
    table: string,
    id: string,
    work: (connection: SqlConnection, owner: ReturnType<typeof ownedBy>) => Promise<Change>,
  ): Promise<EntityRecord<never>> {
    return this.options.database.write(async (connection) => {
      const { record, old, write } = await withRowLock(connection, table, id, async () => {
        const made = await work(connection, this.owner());
        if (made.write !== undefined) await writeBoth(connection, made.write, () => this.publish(made));
        return made;
      });
      if (write !== undefined) {
        this.options.invalidations?.entityChanged(scopeOf("An entity"), record.type, record.id);
        await this.options.hooks[record.type]?.after?.(record, old);
      }
      return record as EntityRecord<never>;
    });
  }

  private publish({ record, old }: Change): Promise<unknown> {
    const change = old === undefined ? "created" : "updated";
    const data = this.eventData(record, change);
    return this.options.publish({ type: `${record.type}.${change}`, aggregateId: record.id, data });
  }

  private async before(type: string, data: object, old: EntityRecord | undefined): Promise<EntityData> {
    const given = { ...data } as EntityData;
    return (await this.options.hooks[type]?.before?.(given, old)) ?? given;
  }

  private async find(table: string, id: string, lock = ""): Promise<EntityRecord<never> | undefined> {
    const { condition, values } = this.owner();
    const sql = `SELECT id, type, version, created_at, updated_at, data FROM ${table} WHERE ${condition}id = ?${lock}`;
    const [row] = await this.options.database.read(sql, [...values, id]);
    return row === undefined ? undefined : recordOf(row);
  }

  private owner(): ReturnType<typeof ownedBy> {
    return ownedBy(this.options.database.tenantOf(scopeOf("An entity")));
  }

  private tableOf(type: string): string {
    const { service, tables } = this.options;
    if (Object.hasOwn(tables, type)) return `${tables[type]}`;
    const known = Object.keys(tables).join(", ") || "none";
    throw new Error(`${service} owns no entity "${type}" in its stack; it owns ${known}.`);
  }

  /** Stored data must match the entity's schema, and published data the event's. */
  private assertRecord(record: EntityRecord, change: "created" | "updated"): void {
    const { type } = record;
    const schema = this.dataSchema(type);
    assertFields(type, schema, record.data);
    // Also checks the next event, which would otherwise fail because of what is stored now.
    for (const each of new Set([change, "updated"] as const)) {
      const event = `${type}.${each}`;
      try {
        this.validator.assertData({ type: event, version: this.newest(event), data: this.eventData(record, each) });
      } catch (error) {
        if (error instanceof InvalidEventError) throw new ServiceError(400, `The ${type} ${error.message}`);
        throw error;
      }
    }
  }

  /** Data of the event: the record, or, if the stack has another schema for the event, the data with the id. */
  private eventData(record: EntityRecord, change: "created" | "updated"): object {
    const type = `${record.type}.${change}`;
    const schema = this.options.schemas.data[`${type}/${this.newest(type)}`];
    return schema?.properties?.data === undefined ? { id: record.id, ...record.data } : record;
  }

  private dataSchema(type: string): AnySchemaObject {
    const schema = this.options.schemas.data[`${type}.updated/${this.newest(`${type}.updated`)}`];
    return (schema?.properties?.data ?? schema) as AnySchemaObject;
  }

  private newest(type: string): number {
    return newestVersion(this.options.schemas, type);
  }
}

/** @throws if there is none */
export function newestVersion({ data }: EventSchemas, type: string): number {
  const versions = Object.keys(data).flatMap((key) => (key.startsWith(`${type}/`) ? [Number(key.split("/")[1])] : []));
  if (versions.length > 0) return Math.max(...versions);
  throw new Error(
    `There is no schema of ${type}: write the stack's schemas again, and rebuild the image (docs/components/events.md).`,
  );
}

/** Zero characters and unpaired surrogates, which PostgreSQL's JSON can't store. */
const unstorable = /\0|\p{Surrogate}/u;

/** Readers ignore unknown fields, but a writer that sends one has made a mistake. */
function assertFields(path: string, schema: AnySchemaObject, value: unknown): void {
  const { properties = {}, additionalProperties, items } = schema;
  if (Array.isArray(value)) {
    if (items !== undefined) value.forEach((each, index) => assertFields(`${path}[${index}]`, items, each));
    return;
  }
  if (typeof value === "string" && unstorable.test(value)) {
    throw new ServiceError(400, `${path} has a character that can't be stored.`);
  }
  if (typeof value !== "object" || value === null) return;
  for (const [name, field] of Object.entries(value)) {
    assertFields(`A name in ${path}`, {}, name);
    const known = Object.hasOwn(properties, name) ? properties[name] : additionalProperties;
    if (known === undefined) {
      throw new ServiceError(400, `${path} has no field "${name}"; it has ${Object.keys(properties).join(", ")}.`);
    }
    assertFields(`${path}.${name}`, known, field);
  }
}

/** Nearly what a scan finds for its row, with the version and two times. Databases add spaces to JSON. */
const bytesOf = ({ id, type, data }: EntityRecord): number =>
  3 * fixedBytes + Buffer.byteLength(`${id}${type}${JSON.stringify(data)}`);

/** Drivers would turn an object into different SQL. */
function assertId(id: unknown): void {
  if (typeof id === "string" && /^[ -~]{1,64}$/.test(id)) return;
  throw new ServiceError(400, "The id must be a text of 1 to 64 ASCII characters.");
}

/** The caller decides on the type of the data. The schema checked them when they were written. */
function recordOf(row: Record<string, unknown>): EntityRecord<never> {
  const { id, type, version, created_at: createdAt, updated_at: updatedAt, data } = row;
  return {
    id: String(id),
    type: String(type),
    version: Number(version),
    createdAt: (createdAt as Date).toISOString(),
    updatedAt: (updatedAt as Date).toISOString(),
    // MariaDB returns JSON as text.
    data: (typeof data === "string" ? JSON.parse(data) : data) as never,
  };
}

const isDuplicate = (error: unknown): boolean =>
  typeof error === "object" &&
  error !== null &&
  "code" in error &&
  (error.code === "ER_DUP_ENTRY" || error.code === "23505");
