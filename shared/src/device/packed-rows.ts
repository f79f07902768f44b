/**
 * Packs many small records into a few long arrays, because a structured clone stores every object's
 * field names. A hundred messages are then stored five times faster, in half the space.
 */
import { concatBytes, toHex } from "../bytes/bytes.ts";
import type { ReplicaId } from "../id/id.ts";
import type { TailUpdate } from "./tail-rows.ts";

/** Updates of one document, in the order they were applied. */
export interface UpdateColumns {
  /** The distinct writer sessions of the updates. */
  readonly sessions: readonly { readonly replica: ReplicaId; readonly nonce: Uint8Array }[];
  /**
   * Eight numbers per update: index into `sessions`, seq, index, Lamport time, kind, `timeMs` (−1
   * if unknown), `appliedAtMs`, end offset in `payloads`.
   */
  readonly numbers: readonly number[];
  readonly payloads: Uint8Array;
}

const updateNumbers = 8;

export function packUpdates(updates: readonly TailUpdate[]): UpdateColumns {
  const sessions = new InternTable<UpdateColumns["sessions"][number]>();
  const numbers: number[] = [];
  let end = 0;
  for (const { id, lamport, kind, payload, nonce, timeMs, appliedAtMs } of updates) {
    const { replica, seq, index } = id;
    const session = sessions.of(replica + toHex(nonce), { replica, nonce });
    end += payload.length;
    numbers.push(session, seq, index, lamport, kind, timeMs ?? -1, appliedAtMs, end);
  }
  const payloads = concatBytes(...updates.map(({ payload }) => payload));
  return { sessions: sessions.items, numbers, payloads };
}

/** The returned payloads are views into `payloads`, not copies. */
export function unpackUpdates({ sessions, numbers, payloads }: UpdateColumns): TailUpdate[] {
  const updates: TailUpdate[] = [];
  let begin = 0;
  for (let at = 0; at < numbers.length; at += updateNumbers) {
    const { replica, nonce } = itemAt(sessions, itemAt(numbers, at));
    const timeMs = itemAt(numbers, at + 5);
    const end = itemAt(numbers, at + 7);
    updates.push({
      id: { replica, seq: itemAt(numbers, at + 1), index: itemAt(numbers, at + 2) },
      lamport: itemAt(numbers, at + 3),
      kind: itemAt(numbers, at + 4),
      payload: payloads.subarray(begin, end),
      nonce,
      timeMs: timeMs < 0 ? undefined : timeMs,
      appliedAtMs: itemAt(numbers, at + 6),
    });
    begin = end;
  }
  return updates;
}

/** Deduplicates items and assigns each an index. */
export class InternTable<Item> {
  readonly items: Item[] = [];
  readonly #indexes = new Map<string, number>();

  of(name: string, item: Item): number {
    const known = this.#indexes.get(name);
    if (known !== undefined) return known;
    const index = this.items.push(item) - 1;
    this.#indexes.set(name, index);
    return index;
  }
}

export function itemAt<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  if (item === undefined)
    throw new Error(`a packed row of ${items.length} items lacks item ${index}`);
  return item;
}
