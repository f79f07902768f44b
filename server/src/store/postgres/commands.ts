/** Stores in PostgreSQL each space's newest command to prune logs, and its status. */
import { bytesOfId, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import { type Database, statement } from "./database.ts";
import type { DueCommand, OrderPlace, StoredCommand } from "../store.ts";

type CommandColumns = readonly [number: number, dueMs: number, bytes: Uint8Array];

const put = statement(`
  INSERT INTO orders (space, number, due_ms, done, bytes)
  VALUES ($1::uuid, $2::bigint, $3::bigint, false, $4::bytea)
  ON CONFLICT (space) DO UPDATE SET number = excluded.number, due_ms = excluded.due_ms,
    done = false, bytes = excluded.bytes
  WHERE orders.number < excluded.number AND orders.done`);

const select = statement<CommandColumns>(`
  SELECT number, due_ms, bytes FROM orders WHERE space = $1::uuid`);

const selectDue = statement<readonly [space: Uint8Array, ...CommandColumns]>(`
  SELECT space, number, due_ms, bytes FROM orders
  WHERE NOT done AND due_ms <= $1::bigint AND (due_ms, space) > ($2::bigint, $3::uuid)
  ORDER BY due_ms, space LIMIT $4::bigint`);

const setDone = statement(`
  UPDATE orders SET done = true WHERE space = $1::uuid AND number = $2::bigint`);

export async function putCommand(
  database: Database,
  space: SpaceTag,
  { number, dueMs, bytes }: StoredCommand,
): Promise<StoredCommand> {
  await database.query(put, bytesOfId(space), number, dueMs, bytes);
  const held = await readCommand(database, space);
  if (held === undefined) throw new Error("the prune command is missing after it was stored");
  return held;
}

export async function readCommand(
  database: Database,
  space: SpaceTag,
): Promise<StoredCommand | undefined> {
  const [row] = await database.query(select, bytesOfId(space));
  return row && commandOf(row);
}

export async function dueCommands(
  database: Database,
  nowMs: number,
  countMax: number,
  after: OrderPlace | undefined,
): Promise<DueCommand[]> {
  // -1 sorts before every due time.
  const place = after ? [after.dueMs, bytesOfId(after.space)] : [-1, new Uint8Array(16)];
  const rows = await database.query(selectDue, nowMs, ...place, countMax);
  return rows.map(([space, ...command]) => ({
    space: spaceTag(space),
    command: commandOf(command),
  }));
}

export async function commandDone(
  database: Database,
  space: SpaceTag,
  number: number,
): Promise<void> {
  await database.query(setDone, bytesOfId(space), number);
}

const commandOf = ([number, dueMs, bytes]: CommandColumns): StoredCommand => ({
  number,
  bytes,
  dueMs,
});
