/** Reads what a catalog's Automerge history ever held, even for removed items. */
import { decodeChange } from "@automerge/automerge/slim";
import type { Fields, Handle } from "../crdt/engine/automerge-document.ts";
import type { DocumentId } from "../id/id.ts";
import { channelBucket, generalObject, noteBucket } from "./catalog-genesis.ts";
import { readBucketKey } from "./catalog-items.ts";
import { staysOf } from "./catalog-view.ts";
import type { ItemKind } from "./field-store.ts";

interface ItemName {
  readonly kind: ItemKind;
  readonly id: DocumentId;
}

export interface FieldWrite extends ItemName {
  /** The hash of its change. */
  readonly change: string;
  /** The operation's Lamport counter. */
  readonly counter: number;
  /** Undefined if it creates the item. Deleting the item's map sets `removed`. */
  readonly name: string | undefined;
  readonly value: unknown;
}

/** Yields every write in causal order. Reads the whole history. */
export function* fieldWrites(handle: Handle, general: DocumentId): Generator<FieldWrite> {
  const items = new Map<string, ItemName>([[generalObject, { kind: "channel", id: general }]]);
  for (const bytes of handle.getChanges([])) {
    const { ops, startOp, actor, hash: change } = decodeChange(bytes);
    for (const [at, { action, obj, key, value: written }] of ops.entries()) {
      const counter = startOp + at;
      const value = action === "set" ? written : undefined;
      const owner = items.get(obj);
      if (owner !== undefined) {
        yield { ...owner, change, counter, name: key, value };
        continue;
      }
      const { id, field } = readBucketKey(key) ?? {};
      if (id === undefined || ![noteBucket(id), channelBucket(id)].includes(obj)) continue;
      const item: ItemName = { kind: obj === noteBucket(id) ? "note" : "channel", id };
      if (field !== undefined) yield { ...item, change, counter, name: field, value };
      else if (action !== "makeMap")
        yield { ...item, change, counter, name: "removed", value: true };
      else {
        items.set(`${counter}@${actor}`, item);
        yield { ...item, change, counter, name: undefined, value };
      }
    }
  }
}

const roomMark = "room ";
const staysMark = "stays ";

/**
 * The Yjs rooms and message lifetimes that an item ever had, as fields. They are needed to empty the
 * rooms and to erase the messages, so they are carried over from the first catalog.
 */
export function formerValues(writes: readonly FieldWrite[], carried: Fields = {}): Fields {
  const former = Object.fromEntries(
    Object.entries(carried).filter(
      ([name]) => name.startsWith(roomMark) || name.startsWith(staysMark),
    ),
  );
  let { published: room, publishedToken: token } = carried;
  for (const { name, value } of writes) {
    if (typeof value !== "string") continue;
    const days = name === "stays" ? staysOf(value)?.days : undefined;
    if (days !== undefined) former[staysMark + days] = days;
    if (name === "published") room = value;
    if (name === "publishedToken") token = value;
    if (name?.startsWith("published") && typeof room === "string")
      former[roomMark + room] = token ?? true;
  }
  return former;
}

export interface FormerRoom {
  readonly room: string;
  readonly token: string | undefined;
}

export const roomsIn = (former: Fields): FormerRoom[] =>
  Object.entries(former).flatMap(([name, token]) => {
    const room = name.slice(roomMark.length);
    return name.startsWith(roomMark) && /^[0-9a-f]{32}$/u.test(room)
      ? [{ room, token: typeof token === "string" ? token : undefined }]
      : [];
  });

export const lifetimesIn = (former: Fields): number[] =>
  Object.entries(former).flatMap(([name, days]) =>
    name.startsWith(staysMark) && Number.isSafeInteger(days) ? [Number(days)] : [],
  );
