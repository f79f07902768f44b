/**
 * Finds unread messages that were written long ago but arrived late. They sort too far back in the
 * channel for the normal scan to reach, so they are located through their log entries, which give
 * their positions.
 */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { decryptEntries } from "@skein/shared/device/decryption.ts";
import type { MessageRecord, Unread } from "@skein/shared/read-models/message-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { ifBranch } from "@skein/shared/log/branch.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface FarMessages {
  /** In channel order. */
  readonly messages: readonly MessageRecord[];
  /**
   * For each author, the last entry before those messages, if it precedes `since` or is no longer
   * stored.
   */
  readonly before: VersionVector;
}

export async function farMessages(
  core: SpaceCore,
  channel: DocumentId,
  far: Unread["far"],
  since: OrderKey,
): Promise<FarMessages> {
  const messages: MessageRecord[] = [];
  const before = new Map<ReplicaId, number>();
  for (const { replica, seq } of far) {
    const found = await messagesOf(core, channel, replica, seq);
    const later = found.filter((message) => orderKey(message) > since);
    const isFirst = !messages.some(({ id }) => id.replica === replica);
    if (later.length === 0 && isFirst) before.set(replica, seq);
    messages.push(...later);
  }
  return { messages: messages.sort((a, b) => (orderKey(a) < orderKey(b) ? -1 : 1)), before };
}

async function messagesOf(
  core: SpaceCore,
  channel: DocumentId,
  replica: ReplicaId,
  seq: number,
): Promise<readonly MessageRecord[]> {
  const plain = await plainOf(core, replica, seq);
  if (plain === undefined) return [];
  const { lamport, operations } = plain;
  const found = operations.map(async (operation, index) => {
    if (postOf(operation) === undefined) return undefined;
    const key = orderKey({ id: { replica, seq, index }, lamport });
    return core.device.queries.message(core.tag, channel, key);
  });
  return (await Promise.all(found)).filter((message) => message !== undefined);
}

async function plainOf(core: SpaceCore, replica: ReplicaId, seq: number) {
  const { device, tag, keyring } = core;
  const { store } = device;
  try {
    const run = await store.read(tag, replica, seq, 1);
    const [entry] = run?.entries ?? [];
    if (run === undefined || entry === undefined) return undefined;
    const hashes = await store.hashes(tag, replica, Math.max(1, seq - 1), seq);
    const [previous, hash] = seq === 1 ? [zeroHash, hashes[0]] : hashes;
    if (previous === undefined || hash === undefined) return undefined;
    const { decrypted } = await decryptEntries(
      { keyring, sessionNonce: (of, at) => store.sessionNonce(tag, of, at) },
      { replica, first: seq, entries: [entry], previous, hashes: [hash], ...ifBranch(run.branch) },
      new Map(),
    );
    return decrypted[0]?.plain;
  } catch (error) {
    if (error instanceof DamagedEntries) return undefined;
    throw error;
  }
}
