/** Stores in PostgreSQL each space's newest order (an owner's command to prune) and its status. */
import { bytesOfId, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import { type Database, statement } from "./database.ts";
import type { DueOrder, OrderPlace, StoredOrder } from "../store.ts";

type OrderColumns = readonly [number: number, dueMs: number, bytes: Uint8Array];

const put = statement(`
  INSERT INTO orders (space, number, due_ms, done, bytes)
  VALUES ($1::uuid, $2::bigint, $3::bigint, false, $4::bytea)
  ON CONFLICT (space) DO UPDATE SET number = excluded.number, due_ms = excluded.due_ms,
    done = false, bytes = excluded.bytes
  WHERE orders.number < excluded.number AND orders.done`);

const select = statement<OrderColumns>(`
  SELECT number, due_ms, bytes FROM orders WHERE space = $1::uuid`);

const selectDue = statement<readonly [space: Uint8Array, ...OrderColumns]>(`
  SELECT space, number, due_ms, bytes FROM orders
  WHERE NOT done AND due_ms <= $1::bigint AND (due_ms, space) > ($2::bigint, $3::uuid)
  ORDER BY due_ms, space LIMIT $4::bigint`);

const setDone = statement(`
  UPDATE orders SET done = true WHERE space = $1::uuid AND number = $2::bigint`);

export async function putOrder(
  database: Database,
  space: SpaceTag,
  { number, dueMs, bytes }: StoredOrder,
): Promise<StoredOrder> {
  await database.query(put, bytesOfId(space), number, dueMs, bytes);
  const held = await readOrder(database, space);
  if (held === undefined) throw new Error("the prune command is missing after it was stored");
  return held;
}

export async function readOrder(
  database: Database,
  space: SpaceTag,
): Promise<StoredOrder | undefined> {
  const [row] = await database.query(select, bytesOfId(space));
  return row && orderOf(row);
}

export async function dueOrders(
  database: Database,
  nowMs: number,
  countMax: number,
  after: OrderPlace | undefined,
): Promise<DueOrder[]> {
  // -1 sorts before every due time.
  const place = after ? [after.dueMs, bytesOfId(after.space)] : [-1, new Uint8Array(16)];
  const rows = await database.query(selectDue, nowMs, ...place, countMax);
  return rows.map(([space, ...order]) => ({ space: spaceTag(space), order: orderOf(order) }));
}

export async function orderDone(
  database: Database,
  space: SpaceTag,
  number: number,
): Promise<void> {
  await database.query(setDone, bytesOfId(space), number);
}

const orderOf = ([number, dueMs, bytes]: OrderColumns): StoredOrder => ({ number, bytes, dueMs });
