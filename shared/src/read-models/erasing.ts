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
import { type Amendment, type Authors, distanceToPost } from "../crdt/op/amendment.ts";
import {
  type Erasure,
  isEditOf,
  isErasure,
  isRepost,
  placeholdersFor,
  type Repost,
  stampsOf,
} from "../crdt/op/erasure.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { DamagedEntries } from "../log/damage.ts";
import { clockKind } from "../log/plain.ts";
import { putAmendment, removeAmendment } from "./amendment-rows.ts";
import { type MessageColumns, packMessages, unpackMessages } from "./columns.ts";
import { deleteChunkRows } from "./chunk-rows.ts";
import { deleteCovered } from "./covered-rows.ts";
import type { DecryptedEntry } from "../device/delivery.ts";
import { queuedErasures } from "./erasure-queue.ts";
import { disappears, type ExpiringOptions, decryptStored } from "./expiring.ts";
import { putRelayErasure } from "./expiry-queue.ts";
import { erasureStores, eraseEntryBody, undo, undoneStores } from "./erasure.ts";
import { beginningWith, partOf } from "../device/key.ts";
import type { Key, Kv, Writing } from "../device/kv.ts";
import { insertMessages, messagesAt } from "./message-rows.ts";
import { ReadModels } from "./read-models.ts";
import { neededReposts, type Reposted, restoreReposted } from "./shared-entries.ts";
import { stores } from "../device/stores.ts";
import { invalidateSearchIndex } from "./search-index-rows.ts";
import type { DoneErasure } from "../device/snapshot/erasures.ts";

/** Everything that this device holds of one deleted message. */
export interface Erased {
  readonly channel: DocumentId;
  readonly erasure: Erasure;
  readonly stamps: readonly Stamp[];
  readonly edits: readonly Delivered<Amendment>[];
  readonly facts: readonly Delivered<Amendment>[];
  readonly files: readonly PlacedFile[];
  /** The entries whose bodies are erased. */
  readonly entries: readonly DecryptedEntry[];
  /** What replaces the other messages in those entries. */
  readonly reposts: readonly Repost[];
}

/** The work for the messages of one Lamport time. */
interface Found extends Reposted {
  readonly erased: readonly Erased[];
  /** What a shared entry lacks before it can be erased. */
  readonly needed: readonly Repost["op"][];
}

export interface ErasingOptions extends Pick<
  ExpiringOptions,
  "kv" | "store" | "keyring" | "mayCommand"
> {
  readonly authors: Authors;
  /** Removes related data that could not be found afterwards. False postpones the erasure. */
  readonly beforeErasing: (erased: Erased) => Promise<boolean>;
  readonly onErased: (erased: Erased) => void;
  /** Whether an announcement channel refuses the operation. */
  readonly isRefused: (channel: DocumentId, operation: Stamp) => boolean;
  /** Writes and applies those that are this member's to write. False postpones the erasure. */
  readonly repost: (channel: DocumentId, reposts: readonly Repost["op"][]) => Promise<boolean>;
  /** Called when reposted messages were added to a channel. */
  readonly onRestored: () => void;
}

const doneErasures = "erased";
const requeued = "erased again";

/** Works through the queue. Resolves with false if some erasures have to wait. */
export async function eraseQueued(options: ErasingOptions, nowMs: number): Promise<boolean> {
  const { kv, keyring } = options;
  await requeueSharedEntries(options);
  const range = beginningWith(keyring.space, queuedErasures);
  const rows = await kv.read([stores.expiries], (tx) => tx.range(stores.expiries, range));
  if (rows.length === 0) return true;
  const pending = await new ReadModels(kv).documents.pending(keyring.space);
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

/** Releases before 0.6.0 left a deleted message in its shared entry. This runs once. */
async function requeueSharedEntries(options: ErasingOptions): Promise<void> {
  const { kv } = options;
  const { space } = options.keyring;
  if (await kv.read([stores.expiries], (tx) => tx.get(stores.expiries, [space, requeued]))) return;
  const done = await readErasures(kv, space);
  if (done.length === 0) return;
  const rows: (readonly [Key, number])[] = [];
  for (const { message } of done) {
    const [entry] = await decryptStored(options, message.replica, message.seq, 1).catch(
      (error: unknown) => {
        // A damaged entry cannot be read by anyone who gets it from here.
        if (error instanceof DamagedEntries) return [];
        throw error;
      },
    );
    if (entry?.plain === undefined) continue;
    const { document, lamport } = entry.plain;
    rows.push([[space, queuedErasures, document, orderKey({ id: message, lamport })], lamport]);
  }
  await kv.write([stores.expiries], "relaxed", async (tx) => {
    for (const [key, lamport] of rows) tx.put(stores.expiries, key, lamport);
    tx.put(stores.expiries, [space, requeued], true);
  });
}

/** The erased messages of one Lamport time; undefined while an entry is missing or damaged. */
async function collect(
  options: ErasingOptions,
  channel: DocumentId,
  lamport: number,
): Promise<Found | undefined> {
  const { kv, store, keyring, authors } = options;
  const { vector } = await store.applied(keyring.space);
  const beside = await new ReadModels(kv).besideMessages(keyring.space, channel, lamport, lamport);
  const found: Erased[] = [];
  const erasures = beside.amendments.filter((each) => isErasure(authors, each));
  const gone = erasures.map(({ op }) => op.message);
  const reposts = beside.amendments
    .filter((each) => isRepost(authors, each))
    .filter((each) => !options.isRefused(channel, each))
    .filter(({ op }) => gone.every((message) => compareStamps(message, op.message) !== 0));
  const needed: Repost["op"][] = [];
  const shared = new Set<string>();
  for (const erasure of erasures) {
    const { message, isFile } = erasure.op;
    const stamps = stampsOf(authors, vector, erasure);
    if (stamps.length === 0) return undefined;
    const ids = new Set(stamps.map(({ id }) => keyOfId(id)));
    const edits = beside.amendments.filter((each) => isEditOf(authors, message, each));
    const facts = beside.amendments.filter(
      ({ id, op }) => op.kind === "state" && ids.has(keyOfId({ ...id, index: id.index - op.back })),
    );
    const files = beside.files.filter(({ id, file }) =>
      ids.has(keyOfId({ ...id, index: id.index - (isFile ? 0 : file.back) })),
    );
    const entries: DecryptedEntry[] = [];
    try {
      for (const stamp of [...stamps, ...edits]) {
        const [entry] = await decryptStored(options, stamp.id.replica, stamp.id.seq, 1);
        if (entry?.plain?.document !== channel) continue;
        const position = keyOfId({ ...stamp.id, index: 0 });
        if (holdsOnly(entry, stamp, message)) entries.push(entry);
        else if (entry.plain.lamport === lamport && !shared.has(position)) {
          shared.add(position);
          const lacking = neededReposts(authors, entry, gone, reposts);
          if (lacking?.length === 0) entries.push(entry);
          else needed.push(...(lacking ?? []));
        }
      }
    } catch (error) {
      if (error instanceof DamagedEntries) return undefined;
      throw error;
    }
    found.push({ channel, erasure, stamps, edits, facts, files, entries, reposts });
  }
  return { channel, erased: found, reposts, needed, applied: vector };
}

/** Whether the entry holds only the post, edit or file at `stamp`, and not other imported messages. */
function holdsOnly({ plain }: DecryptedEntry, stamp: Stamp, message: Stamp): boolean {
  if (plain?.lamport !== stamp.lamport || stamp.id.index >= plain.operations.length) return false;
  const isPost = stamp.lamport === message.lamport;
  return plain.operations.every((operation, index) => {
    const op = amendmentOf(operation);
    const distance = index - stamp.id.index;
    if (distance === 0) {
      if (op?.kind === "edit" || op?.kind === "repost")
        return compareStamps(op.message, message) === 0;
      return isPost && (operation.kind === postKind || operation.kind === fileKind);
    }
    if (operation.kind === fileKind) {
      const isOfPost = plain.operations[stamp.id.index]?.kind === postKind;
      return isOfPost && fileOf(operation)?.back === distance;
    }
    if (distanceToPost(op) !== undefined) return isPost && distanceToPost(op) === distance;
    return operation.kind === clockKind || op?.kind === "expire";
  });
}

async function carryOut(
  options: ErasingOptions,
  [queued, ...alsoQueued]: readonly [Key, ...Key[]],
  { erased: found, needed, ...reposted }: Found,
  nowMs: number,
): Promise<boolean> {
  const { kv, keyring, mayCommand, beforeErasing, onErased } = options;
  const { suite, space } = keyring;
  for (const erased of found) if (!(await beforeErasing(erased))) return false;
  // They queue the entry again.
  if (needed.length > 0 && !(await options.repost(reposted.channel, needed))) return false;
  let isRestored = false;
  const scope = [stores.expiries, stores.pending, ...erasureStores, ...undoneStores];
  const isDone = await kv.write(scope, "relaxed", async (tx) => {
    // The read models may have been replaced meanwhile, by a snapshot or after a fork.
    const parts = { ...beginningWith(space, partOf<DocumentId>(queued, 2)), limit: 1 };
    if ((await tx.range(stores.pending, parts)).length > 0) return false;
    if ((await tx.get(stores.expiries, queued)) === undefined) return false;
    for (const key of [queued, ...alsoQueued]) tx.delete(stores.expiries, key);
    isRestored = await restoreReposted(tx, space, options.authors, reposted, nowMs);
    // A snapshot from before the last repost cannot be verified without the shared entry.
    for (const { op, ...stamp } of lastOfEachLog(reposted.reposts))
      tx.put(stores.expiries, [space, doneErasures, orderKey(stamp)], op.message.id);
    for (const erased of found) {
      for (const entry of erased.entries) {
        const { replica, seq, hash, plain } = entry;
        await eraseEntryBody(tx, suite, space, replica, seq, hash);
        deleteCovered(tx, space, entry);
        // Expiry skips erased entries, so it would never remove the placeholder.
        if (plain !== undefined && disappears(entry)) await undo(tx, space, entry, plain);
        if (mayCommand?.(replica) === true)
          putRelayErasure(tx, space, { replica, seq, hash, dueMs: 0 });
      }
      await replaceRows(tx, space, erased, nowMs);
    }
    return true;
  });
  if (isDone) for (const erased of found) onErased(erased);
  if (isDone && isRestored) options.onRestored();
  return isDone;
}

const lastOfEachLog = (reposts: readonly Repost[]): Iterable<Repost> =>
  new Map(reposts.toSorted(compareStamps).map((each) => [each.id.replica, each])).values();

async function replaceRows(
  tx: Writing,
  space: SpaceTag,
  { channel, erasure, stamps, edits, facts, files }: Erased,
  appliedAtMs: number,
): Promise<void> {
  const { message, parent } = erasure.op;
  for (const each of [...edits, ...facts]) removeAmendment(tx, space, channel, each);
  for (const file of files) {
    tx.delete(stores.files, [space, channel, orderKey(file)]);
    deleteChunkRows(tx, space, channel, file);
  }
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
