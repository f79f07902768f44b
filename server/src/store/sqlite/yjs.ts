/** The SQL behind `YjsStore` (`yjs-store.ts`) in SQLite. Rooms are stored in plaintext. */
import { roomBytes, type StoredRoom, type StoredSnapshot, type YjsBatch } from "../yjs-store.ts";
import { blob, integer, type Rows } from "./rows.ts";

const noRoom: StoredRoom = { snapshot: undefined, updates: [], last: 0, bytes: 0 };

export function readRoom(rows: Rows, name: string, after: number): StoredRoom {
  const room = rows.get(`SELECT id, last, bytes FROM yjs_rooms WHERE name = ?`, name);
  if (room === undefined) return noRoom;
  const id = integer(room, "id");
  const snapshot = rows.get(
    `SELECT last, bytes FROM yjs_snapshots WHERE room = ? AND last > ?`,
    id,
    after,
  );
  const updates = rows.all(
    `SELECT bytes FROM yjs_updates WHERE room = ? AND number > ? ORDER BY number`,
    id,
    after,
  );
  return {
    snapshot: snapshot && { last: integer(snapshot, "last"), bytes: blob(snapshot, "bytes") },
    updates: updates.map((row) => blob(row, "bytes")),
    last: integer(room, "last"),
    bytes: integer(room, "bytes"),
  };
}

export function appendToRooms(
  rows: Rows,
  batches: readonly YjsBatch[],
  bytesMax: number,
): (number | "full")[] {
  return batches.map(({ room: name, updates }) => {
    const bytes = updates.reduce((sum, { length }) => sum + length, 0);
    if (bytes > bytesMax) return "full";
    const room = rows.get(
      `INSERT INTO yjs_rooms (name, last, bytes) VALUES (?, ?, ?)
       ON CONFLICT (name) DO UPDATE SET last = last + excluded.last, bytes = bytes + excluded.bytes
         WHERE bytes + excluded.bytes <= ?
       RETURNING id, last`,
      name,
      updates.length,
      bytes,
      bytesMax,
    );
    if (room === undefined) return "full";
    const last = integer(room, "last");
    for (const [index, update] of updates.entries()) {
      rows.run(
        `INSERT INTO yjs_updates (room, number, bytes) VALUES (?, ?, ?)`,
        integer(room, "id"),
        last - updates.length + 1 + index,
        update,
      );
    }
    return last;
  });
}

export function compactRoom(
  rows: Rows,
  name: string,
  snapshot: StoredSnapshot,
  base: number,
): boolean {
  const room = rows.get(
    `SELECT yjs_rooms.id, coalesce(yjs_snapshots.last, 0) AS base,
       coalesce(length(yjs_snapshots.bytes), 0) AS size
     FROM yjs_rooms LEFT JOIN yjs_snapshots ON room = id WHERE name = ?`,
    name,
  );
  if (room === undefined || integer(room, "base") !== base) return false;
  const id = integer(room, "id");
  const covered = rows.get(
    `SELECT coalesce(sum(length(bytes)), 0) AS bytes FROM yjs_updates
     WHERE room = ? AND number <= ?`,
    id,
    snapshot.last,
  );
  if (covered === undefined) throw new Error("an aggregate query returned no row");
  rows.run(`DELETE FROM yjs_updates WHERE room = ? AND number <= ?`, id, snapshot.last);
  rows.run(
    `INSERT INTO yjs_snapshots (room, last, bytes) VALUES (?, ?, ?)
     ON CONFLICT (room) DO UPDATE SET last = excluded.last, bytes = excluded.bytes`,
    id,
    snapshot.last,
    snapshot.bytes,
  );
  const freed = integer(covered, "bytes") + integer(room, "size") - snapshot.bytes.length;
  rows.run(`UPDATE yjs_rooms SET bytes = bytes - ? WHERE id = ?`, freed, id);
  return true;
}

export function totalOfRooms(rows: Rows): number {
  const total = rows.get(`SELECT coalesce(sum(bytes + ?), 0) AS bytes FROM yjs_rooms`, roomBytes);
  if (total === undefined) throw new Error("an aggregate query returned no row");
  return integer(total, "bytes");
}
