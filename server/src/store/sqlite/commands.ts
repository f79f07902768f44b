/** Stores in SQLite each space's newest command to prune logs, and its status. */
import { blob, integer, type Row, type Rows } from "./rows.ts";
import { makeSpace } from "./spaces.ts";
import type { StoredCommand } from "../store.ts";

export interface DueRow {
  readonly space: Uint8Array;
  readonly command: StoredCommand;
}

export interface OrderPlaceRow {
  readonly space: Uint8Array;
  readonly dueMs: number;
}

export function putCommand(
  rows: Rows,
  space: Uint8Array,
  { number, bytes, dueMs }: StoredCommand,
): StoredCommand {
  rows.run(
    `INSERT INTO orders (space, number, due_ms, done, bytes) VALUES (?, ?, ?, 0, ?)
     ON CONFLICT (space) DO UPDATE SET number = excluded.number, due_ms = excluded.due_ms,
       done = 0, bytes = excluded.bytes
     WHERE orders.number < excluded.number AND orders.done = 1`,
    makeSpace(rows, space),
    number,
    dueMs,
    bytes,
  );
  const held = readCommand(rows, space);
  if (held === undefined) throw new Error("the prune command is missing after it was stored");
  return held;
}

export function readCommand(rows: Rows, space: Uint8Array): StoredCommand | undefined {
  const row = rows.get(
    `SELECT * FROM orders WHERE space = (SELECT id FROM spaces WHERE tag = ?)`,
    space,
  );
  return row && commandOf(row);
}

export function dueCommands(
  rows: Rows,
  nowMs: number,
  countMax: number,
  after: OrderPlaceRow = beforeAll,
): DueRow[] {
  const due = rows.all(
    `SELECT orders.*, spaces.tag FROM orders JOIN spaces ON spaces.id = orders.space
     WHERE done = 0 AND due_ms <= ?
       AND (due_ms, orders.space) > (?, (SELECT id FROM spaces WHERE tag = ?))
     ORDER BY due_ms, orders.space LIMIT ?`,
    nowMs,
    after.dueMs,
    after.space,
    countMax,
  );
  return due.map((row) => ({ space: blob(row, "tag"), command: commandOf(row) }));
}

export function commandDone(rows: Rows, space: Uint8Array, number: number): void {
  rows.run(
    `UPDATE orders SET done = 1
     WHERE space = (SELECT id FROM spaces WHERE tag = ?) AND number = ?`,
    space,
    number,
  );
}

/** Sorts before every due time. */
const beforeAll: OrderPlaceRow = { space: new Uint8Array(), dueMs: -1 };

const commandOf = (row: Row): StoredCommand => ({
  number: integer(row, "number"),
  bytes: blob(row, "bytes"),
  dueMs: integer(row, "due_ms"),
});
