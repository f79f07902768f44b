/**
 * Erases deleted messages from a device. One transaction erases the entries of the message and its
 * edits, replaces its rows with a placeholder, and queues an order to the relay (body-drops.ts). It
 * is idempotent.
 */
import { amendmentOf } from "../chat/amendment.ts";
import { fileKind, fileOf, type PlacedFile } from "../chat/file.ts";
import { type OrderKey, orderKey, stampOfKey } from "../crdt/order-key.ts";
import { postKind } from "../chat/post.ts";
import { compareStamps, type Delivered, keyOfId, type OpId, type Stamp } from "../crdt/crdt.ts";
import type { Amendment, Authors } from "../crdt/op/amendment.ts";
import {
  type Erasure,
  isEditOf,
  isErasure,
  placeholdersFor,
  stampsOf,
} from "../crdt/op/erasure.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { DamagedEntries } from "../log/damage.ts";
import { clockKind } from "../log/plain.ts";
import { putAmendment, removeAmendment } from "./amendment-rows.ts";
import { type MessageColumns, packMessages, unpackMessages } from "./columns.ts";
import { deleteCovered } from "./covered-rows.ts";
import type { OpenedEntry } from "../device/delivery.ts";
import { queuedErasures } from "./erasure-queue.ts";
import { disappears, type ExpiringOptions, openStored } from "./expiring.ts";
import { putRelayErasure } from "./expiry-rows.ts";
import { erasureStores, eraseEntryBody, undo, undoneStores } from "./erasure.ts";
import { beginningWith, partOf } from "../device/key.ts";
import type { Key, Kv, Writing } from "../device/kv.ts";
import { insertMessages, messagesAt } from "./message-rows.ts";
import { ReadModels } from "./read-models.ts";
import { stores } from "../device/stores.ts";
import { invalidateSearchIndex } from "./search-index-rows.ts";
import type { DoneErasure } from "../device/snapshot/erasures.ts";

/** Everything that this device holds of one deleted message. */
export interface Erased {
  readonly channel: DocumentId;
  readonly erasure: Erasure;
  readonly stamps: readonly Stamp[];
  readonly edits: readonly Delivered<Amendment>[];
  readonly files: readonly PlacedFile[];
  /** The entries whose bodies are erased. */
  readonly entries: readonly OpenedEntry[];
}

export interface ErasingOptions extends Pick<
  ExpiringOptions,
  "kv" | "store" | "keyring" | "mayOrder"
> {
  readonly authors: Authors;
  /** Removes related data that could not be found afterwards. False postpones the erasure. */
  readonly beforeErasing: (erased: Erased) => Promise<boolean>;
  readonly onErased: (erased: Erased) => void;
}

const doneErasures = "erased";

/** Works through the queue. Resolves with false if some erasures have to wait. */
export async function eraseQueued(options: ErasingOptions, nowMs: number): Promise<boolean> {
  const { kv, keyring } = options;
  const range = beginningWith(keyring.space, queuedErasures);
  const rows = await kv.read([stores.expiries], (tx) => tx.range(stores.expiries, range));
  if (rows.length === 0) return true;
  const pending = await new ReadModels(kv).pending(keyring.space);
  // A pending snapshot part would restore the text.
  const incomplete = new Set(pending.map(({ document }) => document));
  let isDone = true;
  // Imported messages share a Lamport time, and are erased in one go.
  const groups = Map.groupBy(
    rows,
    ({ key, value }) => `${partOf<DocumentId>(key, 2)} ${value as number}`,
  );
  for (const [first, ...rest] of groups.values()) {
    if (first === undefined) continue;
    const { key, value } = first;
    const keys = [key, ...rest.map((row) => row.key)] as const;
    const channel = partOf<DocumentId>(key, 2);
    const found = incomplete.has(channel)
      ? undefined
      : await collect(options, channel, value as number);
    if (found === undefined || !(await carryOut(options, keys, found, nowMs))) isDone = false;
  }
  return isDone;
}

export async function readErasures(kv: Kv, space: SpaceTag): Promise<DoneErasure[]> {
  const range = beginningWith(space, doneErasures);
  const rows = await kv.read([stores.expiries], (tx) => tx.range(stores.expiries, range));
  return rows.map(({ key, value }) => ({
    id: stampOfKey(partOf<OrderKey>(key, 2)).id,
    message: value as OpId,
  }));
}

/** The erased messages of one Lamport time; undefined while an entry is missing or damaged. */
async function collect(
  options: ErasingOptions,
  channel: DocumentId,
  lamport: number,
): Promise<Erased[] | undefined> {
  const { kv, store, keyring, authors } = options;
  const { vector } = await store.applied(keyring.space);
  const beside = await new ReadModels(kv).besideMessages(keyring.space, channel, lamport, lamport);
  const found: Erased[] = [];
  for (const erasure of beside.amendments.filter((each) => isErasure(authors, each))) {
    const { message, isFile } = erasure.op;
    const stamps = stampsOf(authors, vector, erasure);
    if (stamps.length === 0) return undefined;
    const ids = new Set(stamps.map(({ id }) => keyOfId(id)));
    const edits = beside.amendments.filter((each) => isEditOf(authors, message, each));
    const files = beside.files.filter(({ id, file }) =>
      ids.has(keyOfId({ ...id, index: id.index - (isFile ? 0 : file.back) })),
    );
    const entries: OpenedEntry[] = [];
    try {
      for (const stamp of [...stamps, ...edits]) {
        const [entry] = await openStored(options, stamp.id.replica, stamp.id.seq, 1);
        if (entry?.plain?.document === channel && holdsOnly(entry, stamp, message))
          entries.push(entry);
      }
    } catch (error) {
      if (error instanceof DamagedEntries) return undefined;
      throw error;
    }
    found.push({ channel, erasure, stamps, edits, files, entries });
  }
  return found;
}

/** Whether the entry holds only the post, edit or file at `stamp`, and not other imported messages. */
function holdsOnly({ plain }: OpenedEntry, stamp: Stamp, message: Stamp): boolean {
  if (plain?.lamport !== stamp.lamport || stamp.id.index >= plain.operations.length) return false;
  const isPost = stamp.lamport === message.lamport;
  return plain.operations.every((operation, index) => {
    const op = amendmentOf(operation);
    const distance = index - stamp.id.index;
    if (distance === 0) {
      if (op?.kind === "edit") return compareStamps(op.message, message) === 0;
      return isPost && (operation.kind === postKind || operation.kind === fileKind);
    }
    if (operation.kind === fileKind) {
      const isOfPost = plain.operations[stamp.id.index]?.kind === postKind;
      return isOfPost && fileOf(operation)?.back === distance;
    }
    if (op?.kind === "answer") return isPost && distance === 1;
    return operation.kind === clockKind || op?.kind === "expire";
  });
}

async function carryOut(
  options: ErasingOptions,
  [queued, ...alsoQueued]: readonly [Key, ...Key[]],
  found: readonly Erased[],
  nowMs: number,
): Promise<boolean> {
  const { kv, keyring, mayOrder, beforeErasing, onErased } = options;
  const { suite, space } = keyring;
  for (const erased of found) if (!(await beforeErasing(erased))) return false;
  const scope = [stores.expiries, stores.pending, ...erasureStores, ...undoneStores];
  const isDone = await kv.write(scope, "relaxed", async (tx) => {
    // The read models may have been replaced meanwhile, by a snapshot or after a fork.
    const parts = { ...beginningWith(space, partOf<DocumentId>(queued, 2)), limit: 1 };
    if ((await tx.range(stores.pending, parts)).length > 0) return false;
    if ((await tx.get(stores.expiries, queued)) === undefined) return false;
    for (const key of [queued, ...alsoQueued]) tx.delete(stores.expiries, key);
    for (const erased of found) {
      for (const entry of erased.entries) {
        const { replica, seq, hash, plain } = entry;
        await eraseEntryBody(tx, suite, space, replica, seq, hash);
        deleteCovered(tx, space, entry);
        // Expiry skips erased entries, so it would never remove the placeholder.
        if (plain !== undefined && disappears(entry)) await undo(tx, space, entry, plain);
        if (mayOrder?.(replica) === true)
          putRelayErasure(tx, space, { replica, seq, hash, dueMs: 0 });
      }
      await replaceRows(tx, space, erased, nowMs);
    }
    return true;
  });
  if (isDone) for (const erased of found) onErased(erased);
  return isDone;
}

async function replaceRows(
  tx: Writing,
  space: SpaceTag,
  { channel, erasure, stamps, edits, files }: Erased,
  appliedAtMs: number,
): Promise<void> {
  const { message, parent } = erasure.op;
  for (const edit of edits) removeAmendment(tx, space, channel, edit);
  for (const file of files) tx.delete(stores.files, [space, channel, orderKey(file)]);
  const stored = await messagesAt(tx, space, channel, stamps.map(orderKey));
  for (const placeholder of placeholdersFor(erasure, stamps, stored)) {
    const { id, lamport } = placeholder;
    if (stored.length > 0) await clearText(tx, space, channel, orderKey(placeholder));
    else await insertMessages(tx, space, channel, [{ ...placeholder, appliedAtMs }]);
    if (parent !== undefined) {
      const op = { kind: "answer", message: parent } as const;
      putAmendment(tx, space, channel, { id: { ...id, index: id.index + 1 }, lamport, op });
    }
    tx.put(stores.expiries, [space, doneErasures, orderKey(erasure)], id);
  }
  if (erasure.op.isFile && stamps[0] !== undefined)
    tx.put(stores.expiries, [space, doneErasures, orderKey(erasure)], stamps[0].id);
  await invalidateSearchIndex(tx, space, channel, [message.lamport]);
}

async function clearText(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  key: OrderKey,
): Promise<void> {
  const range = { from: [space, channel], before: [space, channel, `${key}\0`] };
  const [row] = await tx.range(stores.messages, { ...range, reverse: true, limit: 1 });
  if (row === undefined) return;
  const messages = unpackMessages(row.value as MessageColumns).map((message) =>
    orderKey(message) === key ? { ...message, text: "" } : message,
  );
  tx.put(stores.messages, row.key, packMessages(messages));
}
