/** Stores Yjs rooms in a cluster's PostgreSQL, with two statements however many rooms write. */
import { compareBytes } from "@skein/shared/bytes/bytes.ts";
import { bytesOfId, spaceTag } from "@skein/shared/id/id.ts";
import { type Database, type Session, statement } from "./database.ts";
import { bigints, byteas, uuids } from "./values.ts";
import { addressOfRoom } from "../yjs-address.ts";
import {
  roomBytes,
  type StoredRoom,
  type StoredSnapshot,
  type YjsBatch,
  type YjsStore,
} from "../yjs-store.ts";

/** One statement, so that it sees the room as it was at one moment. A room may have no parts. */
const readRoom = statement<
  readonly [
    last: number,
    roomBytes: number,
    isSnapshot: boolean | null,
    to: number,
    bytes: Uint8Array,
  ]
>(`
  SELECT yjs_rooms.last, yjs_rooms.bytes, part.is_snapshot, part.number, part.bytes
  FROM yjs_rooms LEFT JOIN LATERAL (
    SELECT true AS is_snapshot, last AS number, bytes FROM yjs_snapshots
      WHERE room = yjs_rooms.room AND last > $2::bigint
    UNION ALL
    SELECT false, number, bytes FROM yjs_updates
      WHERE room = yjs_rooms.room AND number > $2::bigint
  ) AS part ON true
  WHERE yjs_rooms.room = $1::uuid
  ORDER BY part.is_snapshot DESC, part.number`);

/** Rooms come in the order of their ids, so that no two relays wait for each other. */
const count = statement<readonly [room: Uint8Array, last: number]>(`
  INSERT INTO yjs_rooms (room, name, last, bytes)
  SELECT room, convert_from(name, 'UTF8'), last, bytes
  FROM unnest($1::uuid[], $2::bytea[], $3::bigint[], $4::bigint[]) AS new (room, name, last, bytes)
  ON CONFLICT (room) DO UPDATE
    SET last = yjs_rooms.last + excluded.last, bytes = yjs_rooms.bytes + excluded.bytes
    WHERE yjs_rooms.bytes + excluded.bytes <= $5::bigint
  RETURNING room, last`);

const append = statement(`
  INSERT INTO yjs_updates (room, number, bytes)
  SELECT * FROM unnest($1::uuid[], $2::bigint[], $3::bytea[])`);

const lockRoom = statement<readonly [last: number]>(`
  SELECT last FROM yjs_rooms WHERE room = $1::uuid FOR UPDATE`);

const readBase = statement<readonly [last: number, size: number]>(`
  SELECT last, octet_length(bytes)::bigint FROM yjs_snapshots WHERE room = $1::uuid`);

const dropUpdates = statement<readonly [bytes: number]>(`
  WITH dropped AS (
    DELETE FROM yjs_updates WHERE room = $1::uuid AND number <= $2::bigint
    RETURNING octet_length(bytes) AS size
  )
  SELECT coalesce(sum(size), 0)::bigint FROM dropped`);

const putSnapshot = statement(`
  INSERT INTO yjs_snapshots (room, last, bytes) VALUES ($1::uuid, $2::bigint, $3::bytea)
  ON CONFLICT (room) DO UPDATE SET last = excluded.last, bytes = excluded.bytes`);

const free = statement(`
  UPDATE yjs_rooms SET bytes = bytes - $2::bigint WHERE room = $1::uuid`);

const addUp = statement<readonly [bytes: number]>(`
  SELECT coalesce(sum(bytes + $1::bigint), 0)::bigint FROM yjs_rooms`);

const utf8 = new TextEncoder();

export class PostgresYjsStore implements YjsStore {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  async read(name: string, after: number): Promise<StoredRoom> {
    const rows = await this.#database.query(readRoom, bytesOfId(addressOfRoom(name)), after);
    const [first] = rows;
    if (first === undefined) return { snapshot: undefined, updates: [], last: 0, bytes: 0 };
    const [last, bytes, isSnapshot, to, content] = first;
    return {
      snapshot: isSnapshot === true ? { last: to, bytes: content } : undefined,
      updates: rows.flatMap(([, , isWhole, , update]) => (isWhole === false ? [update] : [])),
      last,
      bytes,
    };
  }

  append(batches: readonly YjsBatch[], bytesMax: number): Promise<(number | "full")[]> {
    return this.#database.transact((session) => appendAll(session, batches, bytesMax));
  }

  compact(name: string, snapshot: StoredSnapshot, base: number): Promise<boolean> {
    const room = bytesOfId(addressOfRoom(name));
    return this.#database.transact(async (session) => {
      const locked = await session.query(lockRoom, room);
      const [[held, size] = [0, 0]] = await session.query(readBase, room);
      if (locked.length === 0 || held !== base) return false;
      const [[dropped] = [0]] = await session.query(dropUpdates, room, snapshot.last);
      session.send(putSnapshot, room, snapshot.last, snapshot.bytes);
      session.send(free, room, dropped + size - snapshot.bytes.length);
      return true;
    });
  }

  async total(): Promise<number> {
    const [[bytes] = [0]] = await this.#database.query(addUp, roomBytes);
    return bytes;
  }
}

async function appendAll(
  session: Session,
  batches: readonly YjsBatch[],
  bytesMax: number,
): Promise<(number | "full")[]> {
  const fitting = batches
    .map(({ room: name, updates }, index) => {
      const room = bytesOfId(addressOfRoom(name));
      const bytes = updates.reduce((sum, { length }) => sum + length, 0);
      return { index, name, room, updates, bytes };
    })
    .filter(({ bytes }) => bytes <= bytesMax)
    .sort((a, b) => compareBytes(a.room, b.room));
  const rows = await session.query(
    count,
    uuids(fitting.map(({ room }) => room)),
    byteas(fitting.map(({ name }) => utf8.encode(name))),
    bigints(fitting.map(({ updates }) => updates.length)),
    bigints(fitting.map(({ bytes }) => bytes)),
    bytesMax,
  );
  const lastByRoom = new Map(rows.map(([room, last]) => [spaceTag(room), last]));
  const answers = batches.map((): number | "full" => "full");
  const added: { room: Uint8Array; number: number; update: Uint8Array }[] = [];
  for (const { index, room, updates } of fitting) {
    const last = lastByRoom.get(spaceTag(room));
    if (last === undefined) continue;
    answers[index] = last;
    const before = last - updates.length;
    for (const [at, update] of updates.entries())
      added.push({ room, number: before + at + 1, update });
  }
  session.send(
    append,
    uuids(added.map(({ room }) => room)),
    bigints(added.map(({ number }) => number)),
    byteas(added.map(({ update }) => update)),
  );
  return answers;
}
