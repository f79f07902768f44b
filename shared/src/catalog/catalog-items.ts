/**
 * Reads and writes the fields of notes and channels, wherever they are stored.
 *
 * An item is normally a map in its bucket. One that was carried over from the first catalog has no
 * map, because two devices that both created it would lose one's edits. Its changed fields are the
 * bucket's keys `<id>/<field>`, where `false` unsets a carried field.
 *
 * A note's title, icon and tags are stored as references to texts that can be erased.
 */
import { getOrInsert } from "../bytes/maps.ts";
import {
  type AutomergeDocument,
  type Fields,
  type Handle,
  isRecord,
} from "../crdt/engine/automerge-document.ts";
import { type DocumentId, idBytes } from "../id/id.ts";
import {
  allChannelBuckets,
  allNoteBuckets,
  channelBucket,
  generalObject,
  noteBucket,
} from "./catalog-genesis.ts";
import { clipped, tagField, isTag, isTextField } from "./catalog-view.ts";
import type { ExternalFields, ItemKind } from "./field-store.ts";
import { lifetimeField } from "./item-fields.ts";

export type Scalar = string | number | boolean | undefined;
/** `undefined` and `false` unset a field. */
export type Written = Readonly<Record<string, Scalar>>;

/** Where an item's fields are: in the keys of `object` that start with `prefix`. */
export interface Item {
  readonly id: DocumentId;
  readonly object: string;
  readonly prefix: string;
  /** The values of fields that have no key. */
  readonly carried: Fields | undefined;
}

const bucketKeyForm = new RegExp(`^([0-9a-f]{${idBytes.document * 2}})(?:/(.*))?$`, "su");

/** The item that a bucket's key belongs to. The key of a map names no field. */
export function readBucketKey(
  key: unknown,
): { readonly id: DocumentId; readonly field: string | undefined } | undefined {
  const [, id, field] = (typeof key === "string" && bucketKeyForm.exec(key)) || [];
  return id === undefined ? undefined : { id: id as DocumentId, field };
}

const bucketOf = (kind: ItemKind, id: DocumentId): string =>
  kind === "note" ? noteBucket(id) : channelBucket(id);

const isUnset = (value: unknown): boolean => value === undefined || value === false;

export class CatalogItems {
  readonly #document: Pick<AutomergeDocument, "handle" | "read">;
  readonly #external: ExternalFields;
  readonly #general: DocumentId;

  constructor(
    document: Pick<AutomergeDocument, "handle" | "read">,
    external: ExternalFields,
    general: DocumentId,
  ) {
    this.#document = document;
    this.#external = external;
    this.#general = general;
  }

  find(kind: ItemKind, id: DocumentId): Item | undefined {
    if (kind === "channel" && id === this.#general)
      return { id, object: generalObject, prefix: "", carried: this.#external.carried(kind, id) };
    const bucket = bucketOf(kind, id);
    const value = this.#document.handle.getWithType(bucket, id);
    if (value?.[0] === "map") return { id, object: value[1], prefix: "", carried: undefined };
    const carried = this.#external.carried(kind, id);
    return carried && { id, object: bucket, prefix: `${id}/`, carried };
  }

  read(item: Item): Fields {
    const { id, object, prefix, carried } = item;
    if (prefix === "") return this.#resolve(id, carried, this.#document.read(object));
    const stored = this.#keys(item).map((key) => [key, this.stored(item, key)] as const);
    return this.#resolve(id, carried, Object.fromEntries(stored));
  }

  /** Every note, or every channel but the general one. Reads each bucket once. */
  readAll(kind: ItemKind): Map<DocumentId, Fields> {
    const all = new Map<DocumentId, Fields>();
    const changed = new Map<DocumentId, [string, unknown][]>();
    for (const bucket of kind === "note" ? allNoteBuckets : allChannelBuckets) {
      for (const [key, value] of Object.entries(this.#document.read(bucket))) {
        const { id, field } = readBucketKey(key) ?? {};
        if (id === undefined || bucketOf(kind, id) !== bucket) continue;
        if (field !== undefined) getOrInsert(changed, id, () => []).push([field, value]);
        else if (isRecord(value)) all.set(id, this.#resolve(id, undefined, value));
      }
    }
    for (const id of this.#external.carriedIds(kind)) {
      if (all.has(id)) continue;
      const stored = Object.fromEntries(changed.get(id) ?? []);
      all.set(id, this.#resolve(id, this.#external.carried(kind, id), stored));
    }
    if (kind === "channel") all.delete(this.#general);
    return all;
  }

  /** The value of a key, now or at `heads`. */
  stored({ object, prefix }: Item, key: string, heads?: string[]): unknown {
    return this.#document.handle.getWithType(object, prefix + key, heads)?.[1];
  }

  /** The field that a key holds. Undefined for a tag whose text was erased. */
  nameOf(id: DocumentId, key: string): string | undefined {
    if (!isTag(key)) return key;
    const tag = this.#external.text(id, key.slice(1));
    return tag === undefined ? undefined : tagField(tag);
  }

  valueOf(id: DocumentId, key: string, stored: unknown): unknown {
    return isTextField(key) && typeof stored === "string"
      ? this.#external.text(id, stored)
      : stored;
  }

  create(handle: Handle, kind: ItemKind, id: DocumentId, fields: Written): void {
    const object = handle.putObject(bucketOf(kind, id), id, {});
    const item: Item = { id, object, prefix: "", carried: undefined };
    for (const [name, value] of Object.entries(fields)) {
      if (value !== undefined && value !== false)
        this.#put(handle, item, this.#newKey(id, name), value);
    }
  }

  /** Writes the fields that differ. */
  write(handle: Handle, item: Item, fields: Written): void {
    for (const [name, value] of Object.entries(fields)) {
      // Devices that add the same tag concurrently give it different keys.
      const keys = (isTag(name) ? this.#keys(item) : [name]).filter(
        (key) => this.nameOf(item.id, key) === name,
      );
      const held = keys.flatMap((key) =>
        handle
          .getAll(item.object, item.prefix + key)
          .map((each) => this.valueOf(item.id, key, each[1])),
      );
      const current = held.length > 0 ? held : [item.carried?.[name]];
      if (value === undefined || value === false) {
        if (!current.every(isUnset)) this.#unset(handle, item, name, keys);
      } else if (current.length > 1 || current[0] !== value) {
        this.#put(handle, item, keys[0] ?? this.#newKey(item.id, name), value);
      }
    }
  }

  #unset(handle: Handle, item: Item, name: string, keys: readonly string[]): void {
    for (const key of keys.length > 0 ? keys : [this.#newKey(item.id, name)]) {
      if (item.carried === undefined) handle.delete(item.object, key);
      else this.#put(handle, item, key, false);
    }
  }

  #put(handle: Handle, item: Item, key: string, value: string | number | boolean): void {
    const isText = isTextField(key) && typeof value === "string";
    const stored = isText ? this.#external.reference(item.id, clipped(value)) : value;
    const type = typeof value === "string" ? "str" : typeof value === "number" ? "int" : "boolean";
    if (key === lifetimeField) this.#external.mark(item.id, key);
    handle.put(item.object, item.prefix + key, stored, type);
  }

  #newKey(id: DocumentId, name: string): string {
    return isTag(name) ? tagField(this.#external.reference(id, clipped(name.slice(1)))) : name;
  }

  #keys({ object, prefix }: Item): string[] {
    return this.#document.handle
      .keys(object)
      .flatMap((key) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : []));
  }

  #resolve(id: DocumentId, carried: Fields | undefined, stored: Fields): Fields {
    const fields: Record<string, unknown> = {};
    for (const [key, value] of Object.entries(stored)) {
      const name = this.nameOf(id, key);
      // One key that adds a tag outweighs others that remove it.
      if (name !== undefined && fields[name] !== true) fields[name] = this.valueOf(id, key, value);
    }
    return carried === undefined ? fields : { ...carried, ...fields };
  }
}
