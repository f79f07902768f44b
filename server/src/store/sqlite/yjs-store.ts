/** Yjs rooms in the relay's SQLite file, through its thread and group commit. */
import type { StoreThread } from "./thread.ts";
import type { StoredRoom, StoredSnapshot, YjsBatch, YjsStore } from "../yjs-store.ts";

export class SqliteYjsStore implements YjsStore {
  readonly #thread: StoreThread;

  constructor(thread: StoreThread) {
    this.#thread = thread;
  }

  async read(room: string, after: number): Promise<StoredRoom> {
    return this.#thread.call("readRoom", [room, after]);
  }

  async append(batches: readonly YjsBatch[], bytesMax: number): Promise<(number | "full")[]> {
    let bytes = 0;
    for (const { updates } of batches) for (const { length } of updates) bytes += length;
    return this.#thread.call("appendToRooms", [batches, bytesMax], bytes);
  }

  async compact(room: string, snapshot: StoredSnapshot, base: number): Promise<boolean> {
    return this.#thread.call("compactRoom", [room, snapshot, base], snapshot.bytes.length);
  }

  async total(): Promise<number> {
    return this.#thread.call("totalOfRooms", []);
  }
}
