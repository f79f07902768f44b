/**
 * Imported messages share log entries, and an entry can only be erased whole. When one of them is
 * deleted, its author reposts each of the others, and devices that get the erased entry take them
 * from there.
 */
import { amendmentOf } from "../chat/amendment.ts";
import { fileKind, fileOf } from "../chat/file.ts";
import { postKind, postOf } from "../chat/post.ts";
import { sortBatch } from "../chat/segment.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { keyOfId, type Stamp } from "../crdt/crdt.ts";
import { type Authors, distanceToPost, signedId } from "../crdt/op/amendment.ts";
import { missingMessages, type Repost, stampsOf } from "../crdt/op/erasure.ts";
import { orderKey } from "../crdt/order-key.ts";
import type { DecryptedEntry } from "../device/delivery.ts";
import type { Writing } from "../device/kv.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { clockKind } from "../log/plain.ts";
import { insertMessages, messagesAt } from "./message-rows.ts";
import { invalidateSearchIndex } from "./search-index-rows.ts";

/**
 * The reposts that the entry still needs before it can be erased. Undefined if it holds something
 * that a repost cannot carry.
 */
export function neededReposts(
  authors: Authors,
  { replica, seq, plain }: DecryptedEntry,
  erased: readonly Stamp[],
  reposts: readonly Repost[],
): Repost["op"][] | undefined {
  if (plain === undefined) return undefined;
  const { lamport, operations } = plain;
  const idAt = (index: number): Stamp["id"] => signedId(authors, { replica, seq, index });
  const gone = new Set(erased.map(({ id }) => keyOfId(id)));
  const carried = new Set(reposts.map(({ op }) => keyOfId(op.message.id)));
  const isGone = (index: number): boolean =>
    operations[index]?.kind === postKind && gone.has(keyOfId(idAt(index)));
  const needed: Repost["op"][] = [];
  for (const [index, operation] of operations.entries()) {
    if (operation.kind === clockKind || isGone(index)) continue;
    const post = operation.kind === postKind ? postOf(operation) : undefined;
    if (post === undefined) {
      const file = operation.kind === fileKind ? fileOf(operation) : undefined;
      const back = distanceToPost(amendmentOf(operation)) ?? file?.back;
      if (back === undefined || !isGone(index - back)) return undefined;
    } else if (!carried.has(keyOfId(idAt(index)))) {
      const message = { id: idAt(index), lamport };
      needed.push({ kind: "repost", message, timeMs: post.timeMs, text: post.text });
    }
  }
  return needed;
}

export interface Reposted {
  readonly channel: DocumentId;
  readonly reposts: readonly Repost[];
  readonly applied: VersionVector;
}

/** Adds the reposted messages that this device lacks. Returns whether there were any. */
export async function restoreReposted(
  tx: Writing,
  space: SpaceTag,
  authors: Authors,
  { channel, reposts, applied }: Reposted,
  appliedAtMs: number,
): Promise<boolean> {
  if (reposts.length === 0) return false;
  const keys = reposts.flatMap((repost) => stampsOf(authors, applied, repost).map(orderKey));
  const stored = await messagesAt(tx, space, channel, [...new Set(keys)].sort());
  const missing = sortBatch(missingMessages(authors, applied, reposts, stored));
  const [first] = missing;
  if (first === undefined) return false;
  await insertMessages(
    tx,
    space,
    channel,
    missing.map((message) => ({ ...message, appliedAtMs })),
  );
  await invalidateSearchIndex(tx, space, channel, [first.lamport]);
  return true;
}
