/**
 * Follows up on deletions of other members' messages. It erases the messages that an owner has
 * only hidden, and repeats erasures that took place before their author's demotion was known,
 * because the text cannot be brought back.
 */
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import { isErasure } from "@skein/shared/crdt/op/erasure.ts";
import {
  putReview,
  queuedErasures,
  queueErasure,
  type Review,
} from "@skein/shared/read-models/erasure-queue.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { fetchEntries } from "../backfill/relay-reads.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { findMessage } from "../messages/find-message.ts";
import { appendDeletions } from "./owner-actions.ts";

type Sessions = () => Iterable<Session>;

/** Resolves with false if it has to be tried again. */
export async function reviewDeletions(
  core: SpaceCore,
  reviews: readonly Review[],
  sessions: Sessions,
  isClosed: () => boolean,
): Promise<boolean> {
  const { kv, models } = core.device;
  // Wait for the snapshot's remaining parts. Each one that arrives starts another review.
  if ((await models.pending(core.tag)).length > 0) return true;
  const reviewedFor = core.rules.ownersRevision;
  let isDone = true;
  for (const review of reviews) {
    if (isClosed()) break;
    if (review.reviewedFor === reviewedFor) continue;
    if (await followUp(core, review, sessions)) {
      await kv.write([stores.expiries], "relaxed", async (tx) =>
        putReview(tx, core.tag, { ...review, reviewedFor }),
      );
    } else isDone = false;
  }
  return isDone;
}

async function followUp(
  core: SpaceCore,
  { channel, message: stamp }: Review,
  sessions: Sessions,
): Promise<boolean> {
  const { tag, rules, device } = core;
  const authors = authorsIn(core);
  const queries = new ReadModels(device.kv);
  const all = await queries.amendments(tag, channel, stamp.lamport, stamp.lamport);
  const stored = await findMessage(core, queries, channel, stamp);
  const amended = new AmendedMessage(stored ?? { ...stamp, timeMs: 0, text: "" }, all, authors);
  const erasure = amended.amendments.find((each) => isErasure(authors, each));
  if (erasure !== undefined) {
    if (stored?.text === "") return true;
    // It may have been applied before its author's promotion.
    const key = [tag, queuedErasures, channel, orderKey(erasure)];
    if (
      (await device.kv.read([stores.expiries], (tx) => tx.get(stores.expiries, key))) !== undefined
    )
      return true;
    await device.kv.write([stores.expiries, stores.amendments], "relaxed", (tx) =>
      queueErasure(tx, tag, channel, erasure),
    );
    core.tellFilled(channel);
    return true;
  }
  const isAuthor = core.mayWrite && authors.memberOf(stamp.id.replica) === core.me;
  if (stored === undefined || !(rules.mayModerate || isAuthor)) return true;
  const { owners } = core.membership.get();
  const isByFormerOwner = amended.amendments.some(
    ({ id, op }) =>
      op.kind === "erase" && owners.some((owner) => owner === authors.memberOf(id.replica)),
  );
  const isDue =
    (rules.mayModerate && amended.isRemovedByOwner) ||
    (isByFormerOwner && (stored.text === "" || (await isErasedAtRelay(core, sessions, stored.id))));
  if (isDue === true) await appendDeletions(core, channel, [amended]);
  return isDue !== undefined;
}

/**
 * Whether the relay has erased the entry, which it does only for the holder of the current admin
 * key. Undefined if it does not reply now.
 */
export async function isErasedAtRelay(
  { device }: SpaceCore,
  sessions: Sessions,
  { replica, seq }: OpId,
): Promise<boolean | undefined> {
  const relay = [...sessions()].find(({ withRelay, isFollowing }) => withRelay && isFollowing);
  if (relay === undefined || relay.reader !== undefined) return undefined;
  if (!relay.mayLend(replica, seq)) return false;
  const batch = await fetchEntries(device.scheduler, relay, replica, seq, seq);
  return batch && batch.entries[0]?.body.kind === "erased";
}
