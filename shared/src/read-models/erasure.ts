/**
 * Cancels messages that have never left this device. The entry keeps its place in the hash chain,
 * but its body is erased and its effects are undone. Only messages and amendments can be
 * cancelled, because CRDT documents depend on all their changes.
 *
 * Invariant: an entry is erased in the same transaction that checks that the unsent marker
 * (device/unsent-marker.ts) covers it.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { amendmentOf, isAmendment, understandAmendment } from "../chat/amendment.ts";
import { fileKind, fileOf } from "../chat/file.ts";
import { orderKey } from "../crdt/order-key.ts";
import { postKind } from "../chat/post.ts";
import type { Stamp } from "../crdt/crdt.ts";
import { textChangedAt } from "../crdt/op/amendment.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { signerOf } from "../log/branch.ts";
import { labels } from "../log/chain.ts";
import type { Entry } from "../log/entry.ts";
import { clockKind, type Plain } from "../log/plain.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { amendmentStores, removeAmendment } from "./amendment-rows.ts";
import { deleteChunkRows } from "./chunk-rows.ts";
import { packMessages, unpackMessages, type MessageColumns } from "./columns.ts";
import type { DecryptedEntry } from "../device/delivery.ts";
import { beginningWith } from "../device/key.ts";
import type { Kv, Writing } from "../device/kv.ts";
import { segmentAfter, segmentHashes, type StoredBatch } from "../device/log-segments.ts";
import { channelCounts } from "./message-rows.ts";
import type { ChannelCounts } from "../device/snapshot/channel-format.ts";
import { headRow, readSegmentWith } from "../device/segment-rows.ts";
import { putSpare } from "../device/spares.ts";
import type { AppliedState } from "../device/store.ts";
import { stores } from "../device/stores.ts";
import { invalidateSearchIndex } from "./search-index-rows.ts";
import { unsentMarkerIn } from "../device/unsent-marker.ts";

export const erasureStores = [stores.heads, stores.segments, stores.spares] as const;
export const undoneStores = [
  stores.channels,
  stores.messages,
  ...amendmentStores,
  stores.files,
  stores.words,
] as const;

/** Whether erasing the entry is harmless: it has no dependencies and only message content. */
export function isErasableEntry({ plain }: { readonly plain: Content | undefined }): boolean {
  if (plain === undefined || plain.deps.length > 0) return false;
  const content = plain.operations.filter(({ kind }) => kind !== clockKind);
  return content.length > 0 && content.every(({ kind }) => isOfMessages(kind));
}

/** The part of an opened or applied entry that decides whether it can be erased. */
export interface Content extends Pick<Plain, "operations"> {
  readonly deps: readonly unknown[];
}

const isOfMessages = (kind: number): boolean =>
  kind === postKind || kind === fileKind || isAmendment(kind);

/**
 * Whether an entry's content allows cancelling it on its own. A deletion does not, because the
 * message would return without its files. Nor does a file without a message, because a note's text
 * still refers to it. Nor do imported messages that share an entry, because all of them would go.
 */
export function isCancellableEntry(entry: Pick<DecryptedEntry, "plain">): boolean {
  const operations = entry.plain?.operations ?? [];
  return (
    isErasableEntry(entry) &&
    operations.filter(({ kind }) => kind === postKind).length <= 1 &&
    operations.some(({ kind }) => kind === postKind || isAmendment(kind)) &&
    !operations.some((operation) => amendmentOf(operation)?.kind === "delete")
  );
}

/**
 * Erases entries of one log: a message, followed by its amendments. Returns the erased entries. It
 * changes nothing if the first may have been sent, cannot be cancelled, is not applied or is
 * unreadable.
 */
export async function eraseUnsentEntries(
  kv: Kv,
  suite: VerifyingSuite,
  space: SpaceTag,
  entries: readonly DecryptedEntry[],
): Promise<readonly DecryptedEntry[]> {
  const scope = [stores.leadership, stores.applied, ...erasureStores, ...undoneStores];
  return kv.write(scope, "strict", async (tx) => {
    const unsent = await unsentMarkerIn(tx, space);
    const applied = (await tx.get(stores.applied, space)) as AppliedState | undefined;
    const erased: DecryptedEntry[] = [];
    for (const entry of entries) {
      const { replica, seq, hash, plain } = entry;
      const isUnsent = unsent?.log === replica && seq >= unsent.from;
      // An unapplied entry may already be decrypted in memory, and would be applied with its body.
      const isApplied = (applied?.vector.get(replica) ?? 0) >= seq;
      // A deletion may be erased along with its message, since nothing reappears then.
      const isFit = erased.length === 0 ? isCancellableEntry(entry) : isErasableEntry(entry);
      const canBe = plain !== undefined && isFit && isUnsent && isApplied;
      if (canBe && (await eraseEntryBody(tx, suite, space, replica, seq, hash))) {
        await undo(tx, space, entry, plain);
        erased.push(entry);
      } else if (erased.length === 0) break;
    }
    return erased;
  });
}

/** Removes an entry's effects from read models and search, in a transaction on `undoneStores`. */
export async function undo(
  tx: Writing,
  space: SpaceTag,
  { replica, seq }: Pick<DecryptedEntry, "replica" | "seq">,
  { lamport, document, operations }: Plain,
): Promise<void> {
  const times = [lamport];
  for (const [index, operation] of operations.entries()) {
    const stamp = { id: { replica, seq, index }, lamport };
    if (operation.kind === postKind) await removeMessage(tx, space, document, stamp);
    else if (operation.kind === fileKind) {
      tx.delete(stores.files, [space, document, orderKey(stamp)]);
      const file = fileOf(operation);
      if (file !== undefined) deleteChunkRows(tx, space, document, { ...stamp, file });
    } else {
      const understood = understandAmendment(operation);
      if (understood.kind !== "known") continue;
      removeAmendment(tx, space, document, { ...stamp, op: understood.op });
      times.push(textChangedAt(understood.op) ?? lamport);
    }
  }
  await invalidateSearchIndex(tx, space, document, times);
}

/** Erases a body, in a transaction on `erasureStores`. False if it is missing or unreadable. */
export async function eraseEntryBody(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  replica: ReplicaId,
  seq: number,
  hash: Uint8Array,
): Promise<boolean> {
  return (await eraseInSegment(tx, suite, space, replica, seq, new Map([[seq, hash]]))).length > 0;
}

/** Erases all entries in `hashes` that share a segment with entry `seq`. Returns their seqs. */
export async function eraseInSegment(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  replica: ReplicaId,
  seq: number,
  hashes: ReadonlyMap<number, Uint8Array>,
): Promise<number[]> {
  const head = await headRow(tx, space, replica);
  if (head === undefined || seq < head.from || seq > head.to) return [];
  const read = await readSegmentWith({ tx, suite, space, replica, head }, seq);
  if ("detail" in read) return [];
  const { begin, segment, batches } = read;
  const signer = signerOf({ replica, ...(head.branch && { branch: head.branch }) });
  const found = new Set<number>();
  for (const [at, held] of segmentHashes(suite, space, signer, read).entries()) {
    const hash = hashes.get(begin + at);
    if (hash !== undefined && equalBytes(held, hash)) found.add(begin + at);
  }
  if (found.size === 0) return [];
  const emptied: StoredBatch[] = [];
  for (const batch of batches) {
    if (!batch.entries.some((_, at) => found.has(batch.first + at))) {
      emptied.push(batch);
      continue;
    }
    const entries = batch.entries.map((entry, at) =>
      found.has(batch.first + at) ? withoutBody(suite, entry) : entry,
    );
    const erased = { ...batch, entries };
    emptied.push(erased);
    // Erase the spare copy too, or a repair could restore the text.
    const spare = await tx.get(stores.spares, [space, signer, batch.first]);
    if (spare !== undefined) putSpare(tx, suite, space, signer, erased);
  }
  const rewritten = segmentAfter(suite, segment.previous, emptied);
  tx.put(stores.segments, [space, replica, begin], rewritten);
  return [...found];
}

function withoutBody(suite: VerifyingSuite, entry: Entry): Entry {
  const { body } = entry;
  if (body.kind === "erased") return entry;
  const hash = suite.hash(labels.body, body.encrypted);
  return { ...entry, body: { kind: "erased", hash, length: body.encrypted.length } };
}

async function removeMessage(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  stamp: Stamp,
): Promise<void> {
  const key = orderKey(stamp);
  const [row] = await tx.range(stores.messages, {
    from: [space, channel],
    before: [space, channel, `${key}\0`],
    reverse: true,
    limit: 1,
  });
  const counts = await channelCounts(tx, space, channel);
  if (row === undefined || counts === undefined) return;
  const messages = unpackMessages(row.value as MessageColumns);
  const rest = messages.filter((message) => orderKey(message) !== key);
  if (rest.length === messages.length) return;
  if (rest.length > 0) tx.put(stores.messages, row.key, packMessages(rest));
  else tx.delete(stores.messages, row.key);
  await decrementCounts(tx, space, channel, counts, stamp);
}

async function decrementCounts(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  { count, newest, authors }: ChannelCounts,
  { id }: Stamp,
): Promise<void> {
  const [last] = await tx.range(stores.messages, {
    ...beginningWith(space, channel),
    reverse: true,
    limit: 1,
  });
  // The count includes messages in snapshot parts that have not arrived yet.
  if (count === 1) return tx.delete(stores.channels, [space, channel]);
  const author = authors.get(id.replica);
  const left = new Map(authors);
  if (author === undefined || author.count === 1) left.delete(id.replica);
  else {
    const seqs = author.seqs.filter((seq) => seq !== id.seq);
    left.set(id.replica, { count: author.count - 1, seqs });
  }
  const newestLeft = last && unpackMessages(last.value as MessageColumns).at(-1);
  const row: ChannelCounts = {
    count: count - 1,
    newest: newestLeft === undefined ? newest : orderKey(newestLeft),
    authors: left,
  };
  tx.put(stores.channels, [space, channel], row);
}
