/**
 * Decides which content an `erase` operation removes. Device stores and snapshots apply the same
 * rules, so that a device that saw the message and one that only received its erased entry end up
 * with the same placeholder.
 */
import type { VersionVector } from "../../clock/version-vector.ts";
import type { ReplicaId } from "../../id/id.ts";
import { compareStamps, type Delivered, type Stamp } from "../crdt.ts";
import { orderKey } from "../order-key.ts";
import type { Amendment, Authors } from "./amendment.ts";
import type { Message } from "./channel.ts";

export type Erasure = Delivered<Extract<Amendment, { readonly kind: "erase" }>>;

export type Repost = Delivered<Extract<Amendment, { readonly kind: "repost" }>>;

export function isByAuthor(authors: Authors, log: ReplicaId, message: Stamp): boolean {
  if (authors.signerOf(log) === message.id.replica) return true;
  const member = authors.memberOf(log);
  return member !== undefined && member === authors.memberOf(message.id.replica);
}

/** Only its author, from any of their devices, or an owner erases a message. */
export function isErasure(authors: Authors, amendment: Delivered<Amendment>): amendment is Erasure {
  const { id, lamport, op } = amendment;
  if (op.kind !== "erase") return false;
  const { message, parent } = op;
  // A reply's reference to its parent is the next operation, and 255 is the last index.
  if (parent !== undefined && message.id.index === 255) return false;
  return (
    message.id.seq > 0 &&
    message.lamport < lamport &&
    (isByAuthor(authors, id.replica, message) || authors.isByOwner?.(amendment) === true)
  );
}

/** Only its author reposts a message. */
export function isRepost(authors: Authors, amendment: Delivered<Amendment>): amendment is Repost {
  const { id, lamport, op } = amendment;
  if (op.kind !== "repost" || op.message.id.seq === 0) return false;
  return op.message.lamport < lamport && isByAuthor(authors, id.replica, op.message);
}

/** Whether `amendment` is an edit or a repost of `message` by its author. */
export const isEditOf = (
  authors: Authors,
  message: Stamp,
  { id, op }: Delivered<Amendment>,
): boolean =>
  (op.kind === "edit" || op.kind === "repost") &&
  compareStamps(op.message, message) === 0 &&
  isByAuthor(authors, id.replica, message);

/**
 * The stamps under which the message may be stored, likeliest first. There are none until its entry
 * is applied, and several if its signer wrote conflicting logs (a fork).
 */
export function stampsOf(
  authors: Authors,
  applied: VersionVector,
  { id, op }: Erasure | Repost,
): Stamp[] {
  const { message } = op;
  return [...applied]
    .filter(([log, seq]) => authors.signerOf(log) === message.id.replica && seq >= message.id.seq)
    .map(([log]) => log)
    .sort((a, b) => Number(b === id.replica) - Number(a === id.replica) || (a < b ? -1 : 1))
    .map((replica) => ({ id: { ...message.id, replica }, lamport: message.lamport }));
}

/** The reposted messages that are not among `stored`. The first repost of each counts. */
export function missingMessages(
  authors: Authors,
  applied: VersionVector,
  reposts: readonly Repost[],
  stored: readonly Message[],
): Message[] {
  const held = new Set(stored.map(orderKey));
  return reposts.toSorted(compareStamps).flatMap((repost) => {
    const stamps = stampsOf(authors, applied, repost);
    const [stamp] = stamps;
    if (stamp === undefined || stamps.some((each) => held.has(orderKey(each)))) return [];
    held.add(orderKey(stamp));
    return [{ ...stamp, timeMs: repost.op.timeMs, text: repost.op.text }];
  });
}

/** The empty messages that replace the `stored` copies, or stand in if there are none. */
export function placeholdersFor(
  { op }: Erasure,
  [stamp]: readonly Stamp[],
  stored: readonly Message[],
): Message[] {
  if (stored.length > 0) return stored.map((message) => ({ ...message, text: "" }));
  return stamp === undefined || op.timeMs === 0 ? [] : [{ ...stamp, timeMs: op.timeMs, text: "" }];
}
