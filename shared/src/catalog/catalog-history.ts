/**
 * Lists and undoes user actions on the note tree, from the catalog's Automerge history. Each change
 * is one action, or "gesture". Undo is a new change that restores the old values of the fields that
 * nobody has changed since.
 */
import type { Handle } from "../crdt/engine/automerge-document.ts";
import type { DocumentId } from "../id/id.ts";
import {
  type CatalogItems,
  type Item,
  readBucketKey,
  type Scalar,
  type Written,
} from "./catalog-items.ts";

export interface ChangedField {
  readonly name: string;
  /** Undefined if the field was unset. */
  readonly before: Scalar;
  readonly after: Scalar;
}

export interface ChangedNote {
  readonly id: DocumentId;
  readonly isNew: boolean;
  /** In the order in which they were written. */
  readonly fields: readonly ChangedField[];
}

export interface NoteGesture {
  /** The hash of the Automerge change. */
  readonly hash: string;
  readonly actor: string;
  /** Its place among the actor's changes, from 1. */
  readonly seq: number;
  /** By the author's clock. */
  readonly timeMs: number;
  readonly notes: readonly ChangedNote[];
}

/** Lists the actions on notes after the heads `since`, newest first. Channels are omitted. */
export function noteGestures(
  handle: Handle,
  items: CatalogItems,
  notes: readonly DocumentId[],
  countMax: number,
  since: readonly string[],
): readonly NoteGesture[] {
  const byPlace = notesByPlace(items, notes);
  const gestures: NoteGesture[] = [];
  const changes = handle.getChangesMeta([...since]);
  for (let at = changes.length - 1; at >= 0 && gestures.length < countMax; at--) {
    const gesture = gestureOf(handle, items, changes[at]?.hash ?? "", byPlace);
    if (gesture !== undefined && gesture.notes.length > 0) gestures.push(gesture);
  }
  return gestures;
}

/** The field values that undo a change, by note. A note that it created goes to the trash. */
export function undoFields(
  handle: Handle,
  items: CatalogItems,
  notes: readonly DocumentId[],
  hash: string,
): ReadonlyMap<DocumentId, Written> {
  const gesture = gestureOf(handle, items, hash, notesByPlace(items, notes));
  return new Map(
    (gesture?.notes ?? []).map(({ id, isNew, fields }) => {
      if (isNew) return [id, { trashed: true }] as const;
      const item = items.find("note", id);
      const current = item && items.read(item);
      const same = fields.filter(({ name, after }) => scalar(current?.[name]) === after);
      // A position consists of two fields, so restore both or neither.
      const isMoved = (name: string) => name === "parent" || name === "order";
      const isPlaceSame = fields.every((field) => !isMoved(field.name) || same.includes(field));
      const put = same.filter(({ name }) => isPlaceSame || !isMoved(name));
      return [id, Object.fromEntries(put.map(({ name, before }) => [name, before]))] as const;
    }),
  );
}

/** Keyed by object and key prefix. */
const notesByPlace = (
  items: CatalogItems,
  notes: readonly DocumentId[],
): ReadonlyMap<string, Item> =>
  new Map(
    notes
      .flatMap((id) => items.find("note", id) ?? [])
      .map((item) => [item.object + item.prefix, item]),
  );

function gestureOf(
  handle: Handle,
  items: CatalogItems,
  hash: string,
  byPlace: ReadonlyMap<string, Item>,
): NoteGesture | undefined {
  const change = handle.getDecodedChangeByHash(hash);
  if (change === null) return undefined;
  const { actor, seq, time, startOp, deps, ops } = change;
  const notes = new Map<DocumentId, { isNew: boolean; fields: Map<string, ChangedField> }>();
  for (const [at, { action, obj, key: wholeKey, value }] of ops.entries()) {
    const made = action === "makeMap" ? byPlace.get(`${startOp + at}@${actor}`) : undefined;
    if (made !== undefined) notes.set(made.id, { isNew: true, fields: new Map() });
    const item = byPlace.get(obj) ?? byPlace.get(`${obj}${readBucketKey(wholeKey)?.id}/`);
    if (item === undefined || !wholeKey.startsWith(item.prefix)) continue;
    const { id, prefix, carried } = item;
    const key = wholeKey.slice(prefix.length);
    const name = items.nameOf(id, key);
    // A permanent deletion cannot be undone.
    if (name === undefined || name === "removed") continue;
    const note = notes.get(id) ?? { isNew: false, fields: new Map<string, ChangedField>() };
    notes.set(id, note);
    const stored = note.isNew ? undefined : items.stored(item, key, deps);
    const before = scalar(stored === undefined ? carried?.[name] : items.valueOf(id, key, stored));
    const after = action === "set" ? scalar(items.valueOf(id, key, value)) : undefined;
    note.fields.set(name, { name, before: note.fields.get(name)?.before ?? before, after });
  }
  return {
    hash,
    actor,
    seq,
    timeMs: time * 1_000,
    notes: [...notes].map(([id, { isNew, fields }]) => ({
      id,
      isNew,
      fields: [...fields.values()],
    })),
  };
}

const scalar = (value: unknown): Scalar =>
  typeof value === "string" || typeof value === "number" || value === true ? value : undefined;
