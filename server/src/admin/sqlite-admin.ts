/** Reads and writes whole SQLite tables for `skein admin`, in a data folder or a backup. */
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { setTimeout as delay } from "node:timers/promises";
import { bytesOfId, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import type { CopyName } from "../blobs/blob-bytes.ts";
import { BlobFiles } from "../blobs/blob-files.ts";
import { type Bucket, withBucket } from "../blobs/bucket.ts";
import type { LabelKey, StateName } from "../store/registry.ts";
import { openFile, openShared } from "../store/sqlite/file.ts";
import { initState, readState, setState } from "../store/sqlite/registry.ts";
import { blob, integer, Rows } from "../store/sqlite/rows.ts";
import { addressedDivisor, blobCost, entryCost, registerCost } from "../store/store.ts";
import { addressOfRoom } from "../store/yjs-address.ts";
import type { Access, AdminStore, SpaceSize, StoreState } from "./admin-store.ts";
import { openForReading } from "./sqlite-source.ts";
import {
  type Cell,
  certificates,
  spaceTables,
  type Table,
  type TableRow,
  tables,
} from "./tables.ts";
import { isAddressedSql } from "../store/sqlite/registers.ts";

const batchRowsMax = 1_000;
const batchBytesMax = 2_097_152;

export class SqliteAdmin implements AdminStore {
  readonly location: string;
  readonly blobBytes: AdminStore["blobBytes"];
  readonly #database: DatabaseSync;
  readonly #rows: Rows;
  readonly #close: () => void;

  constructor(folder: string, access: Access, bucket?: Bucket) {
    const open = { live: openShared, read: openForReading, exclusive: openFile }[access];
    const { database, close } = open(folder);
    this.location = folder;
    this.#database = database;
    this.#close = close;
    this.#rows = new Rows(database);
    database.function("room_address", (name) => bytesOfId(addressOfRoom(String(name))));
    if (access === "read") database.exec("BEGIN");
    const files = new BlobFiles(join(folder, "blobs"), { isShared: access !== "exclusive" });
    this.blobBytes = withBucket(files, bucket).bytes;
  }

  hasTable(name: string): boolean {
    return this.#rows.get(`SELECT 1 FROM sqlite_schema WHERE name = ?`, name) !== undefined;
  }

  *read(table: Table): Iterable<readonly TableRow[]> {
    const sql = this.#select(table);
    if (sql === undefined) return;
    const statement = this.#database.prepare(sql);
    statement.setReturnArrays(true);
    let batch: TableRow[] = [];
    let bytes = 0;
    for (const row of statement.iterate() as unknown as Iterable<TableRow>) {
      batch.push(row);
      for (const cell of row) if (cell instanceof Uint8Array) bytes += cell.length;
      if (batch.length < batchRowsMax && bytes < batchBytesMax) continue;
      yield batch;
      batch = [];
      bytes = 0;
    }
    if (batch.length > 0) yield batch;
  }

  async count(table: Table): Promise<number> {
    const sql = this.#select(table);
    if (sql === undefined) return 0;
    return Number(this.#rows.get(`SELECT count(*) AS count FROM (${sql})`)?.["count"]);
  }

  async insert(table: Table, rows: readonly TableRow[]): Promise<void> {
    const { name, columns } = table;
    const sql =
      table.sqlite?.insert ??
      `INSERT INTO ${name} (${columns.join()}) VALUES (${columns.map(() => "?").join()})`;
    const spaceAt = table.hasPlainTag ? -1 : columns.indexOf("space");
    this.#transact(() => {
      if (columns.includes("room")) this.#database.exec(indexRooms);
      for (const row of rows) {
        const values = row.map((cell, at) => (at === spaceAt ? this.#spaceId(cell) : bound(cell)));
        this.#rows.run(sql, ...values);
      }
    });
  }

  async state(name: StateName): Promise<string | undefined> {
    return this.hasTable("store_state") ? readState(this.#rows, name) : undefined;
  }

  async setState(name: StateName | LabelKey, value: string): Promise<void> {
    if (value === "") this.#rows.run(`DELETE FROM store_state WHERE name = ?`, name);
    else setState(this.#rows, name, value);
  }

  async labels(): Promise<Record<LabelKey, string>> {
    if (!this.hasTable("store_state")) return {};
    const rows = this.#rows.all(`SELECT name, value FROM store_state WHERE name LIKE 'label/%'`);
    return Object.fromEntries(rows.map((row) => [String(row["name"]), String(row["value"])]));
  }

  async beginImport(fingerprint: string): Promise<void> {
    const names = tables.filter((table) => table !== certificates).map(({ name }) => name);
    this.#transact(() => {
      for (const name of [...names.toReversed(), "spaces", "store_state"]) {
        this.#rows.run(`DELETE FROM ${name}`);
      }
      this.#database.exec(`DROP TABLE IF EXISTS temp.room_ids`);
      initState(this.#rows, "import", fingerprint);
    });
  }

  async finishImport(
    lost: readonly CopyName[],
    state: StoreState,
    keepsLinks: boolean,
  ): Promise<void> {
    this.#transact(() => {
      for (const copy of lost) this.#rows.run(`DELETE FROM blobs WHERE copy = ?`, copy);
      if (!keepsLinks) this.#rows.run(`DELETE FROM invites WHERE revoked = 0`);
      this.#database.exec(recountUsage);
      this.#rows.run(`DELETE FROM store_state`);
      for (const pair of Object.entries(state)) {
        this.#rows.run(`INSERT INTO store_state (name, value) VALUES (?, ?)`, ...pair);
      }
    });
    // A single file can be read from read-only media. A relay turns the WAL back on.
    this.#database.exec("PRAGMA main.journal_mode = DELETE");
  }

  async sizes(): Promise<readonly SpaceSize[]> {
    return this.#rows.all(`SELECT * FROM spaces WHERE certificate IS NOT NULL`).map((row) => ({
      space: spaceTag(blob(row, "tag")),
      entries: integer(row, "entries"),
      bytes: integer(row, "bytes"),
      fileBytes: integer(row, "blob_bytes"),
    }));
  }

  async block(space: SpaceTag, nowMs: number): Promise<void> {
    this.#transact(() => {
      const id = this.#spaceId(bytesOfId(space));
      this.#rows.run(`INSERT OR IGNORE INTO blocked_spaces VALUES (?, ?)`, id, nowMs);
    });
  }

  async unblock(space: SpaceTag): Promise<void> {
    this.#rows.run(`DELETE FROM blocked_spaces WHERE space = ?`, this.#spaceId(bytesOfId(space)));
  }

  async purge(space: SpaceTag): Promise<void> {
    const tag = bytesOfId(space);
    const id = this.#spaceId(tag);
    this.#rows.run(
      `UPDATE spaces SET certificate_n = NULL, certificate = NULL, certificate_hash = NULL
       WHERE id = ?`,
      id,
    );
    const copies = this.#rows.all(`SELECT copy FROM blobs WHERE space = ? AND copy NOT NULL`, id);
    await this.blobBytes.delete(copies.map((row) => row["copy"] as CopyName));
    for (const table of spaceTables.toReversed()) {
      if (table === certificates || !this.hasTable(table.name)) continue;
      const condition = table.sqlite?.ofSpace ?? "space = ?";
      await this.#deleteGradually(table.name, condition, table.hasPlainTag ? tag : id);
    }
    this.#rows.run(
      `UPDATE spaces SET bytes = 0, entries = 0, register_bytes = 0, blob_bytes = 0 WHERE id = ?`,
      id,
    );
  }

  async close(): Promise<void> {
    this.#close();
  }

  /** SQLite has one writer at a time, so this leaves half of the time to a running relay. */
  async #deleteGradually(name: string, condition: string, value: Cell): Promise<void> {
    const sql = `DELETE FROM ${name}
      WHERE rowid IN (SELECT rowid FROM ${name} WHERE ${condition} LIMIT ${batchRowsMax})`;
    for (;;) {
      const startMs = performance.now();
      if (this.#rows.run(sql, value) < batchRowsMax) return;
      await delay(performance.now() - startMs);
    }
  }

  #select(table: Table): string | undefined {
    const { name, columns, sqlite, hasPlainTag, isOrdered } = table;
    if (table !== certificates && !this.hasTable(name)) return table.backfill?.sqlite;
    if (sqlite !== undefined) return sqlite.select;
    const tag = `(SELECT tag FROM spaces WHERE spaces.id = space)`;
    const list = columns.map((column) => (column === "space" && !hasPlainTag ? tag : column));
    return `SELECT ${list.join()} FROM ${name}${isOrdered ? " ORDER BY id" : ""}`;
  }

  #spaceId(tag: Cell): number {
    const row = this.#rows.get(`SELECT id FROM spaces WHERE tag = ?`, tag);
    return row ? integer(row, "id") : this.#rows.insert(`INSERT INTO spaces (tag) VALUES (?)`, tag);
  }

  #transact(work: () => void): void {
    this.#database.exec("BEGIN IMMEDIATE");
    try {
      work();
      this.#database.exec("COMMIT");
    } finally {
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
    }
  }
}

/** `node:sqlite` can bind an empty array without backing memory as NULL. */
const bound = (cell: Cell): Cell =>
  cell instanceof Uint8Array && cell.length === 0 ? emptyBlob : cell;
const emptyBlob = new Uint8Array(1).subarray(0, 0);

const indexRooms = `
  CREATE TEMP TABLE IF NOT EXISTS room_ids (id INTEGER PRIMARY KEY, address BLOB UNIQUE);
  INSERT INTO room_ids SELECT id, room_address(name) FROM yjs_rooms
  WHERE id > (SELECT coalesce(max(id), 0) FROM room_ids)`;

const recountUsage = `
  UPDATE spaces SET
    entries = (SELECT coalesce(sum(last - first + 1), 0) FROM logs WHERE space = spaces.id),
    register_bytes = (SELECT coalesce(sum((length(bytes) + ${registerCost(0)}) /
        iif(${isAddressedSql}, ${addressedDivisor}, 1)), 0)
      FROM registers WHERE space = spaces.id),
    blob_bytes = (SELECT coalesce(sum(size + ${blobCost(0)}), 0) FROM blobs WHERE space = spaces.id);
  UPDATE spaces SET bytes = entries * ${entryCost(1, 0)} +
    (SELECT coalesce(sum(length(bytes) + ${registerCost(0)}), 0) FROM registers
     WHERE space = spaces.id) +
    (SELECT coalesce(sum(body_bytes), 0) FROM logs JOIN runs ON log = logs.id
     WHERE space = spaces.id)`;
