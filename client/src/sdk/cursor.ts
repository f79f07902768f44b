/**
 * How far a subscription has read a channel. A message written offline can sort far back in the history,
 * so there is one position for each log. Positions refer to messages and therefore survive snapshots.
 */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Reading } from "@skein/shared/device/kv.ts";
import {
  channelCounts,
  type MessageRecord,
  messagesBefore,
} from "@skein/shared/read-models/message-rows.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";
import { pageSize } from "./stored-messages.ts";

/** A message without its text, so that a long backlog stays small. */
export type Arrival = Omit<MessageRecord, "text">;

/** A handled message, or the seq of a wholly handled entry. */
type Position = Arrival | number;

export interface Cursor {
  readonly positions: Map<ReplicaId, Position>;
  /** The branches accounted for. A log forks into branches if copies of a device both append. */
  readonly branches: Set<ReplicaId>;
}

export const cursorAt = (start: VersionVector): Cursor => ({
  positions: new Map(start),
  branches: new Set(start.keys()),
});

const seqAt = (position: Position = 0): number =>
  typeof position === "number" ? position : position.id.seq;

function isHandled({ id }: Stamp, position: Position = 0): boolean {
  return typeof position === "number" || id.seq !== position.id.seq
    ? id.seq <= seqAt(position)
    : id.index <= position.id.index;
}

/** Returns the messages after these positions, oldest first, reading back only as far as needed. */
export async function messagesAfter(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  positionOf: (log: ReplicaId) => Position | undefined,
): Promise<Arrival[]> {
  /** At most how many are still to be found in each log. */
  const left = new Map<ReplicaId, number>();
  for (const [log, { count, seqs }] of (await channelCounts(tx, space, channel))?.authors ?? []) {
    const position = positionOf(log) ?? 0;
    const last = seqAt(position);
    // One entry can hold several messages.
    const isPartial = typeof position !== "number" && seqs.indexOf(last) !== seqs.lastIndexOf(last);
    const newer = seqs.filter((seq) => seq > last || (isPartial && seq === last)).length;
    const isExact =
      newer < seqs.length && (typeof position === "number" || seqs[0] !== last || newer === 0);
    const most = isExact ? newer : count;
    if (most > 0) left.set(log, most);
  }
  const newestFirst: Arrival[] = [];
  for (let end: OrderKey | undefined; left.size > 0;) {
    // The wanted messages are usually the newest ones.
    const wanted = end === undefined ? [...left.values()].reduce((a, b) => a + b) : pageSize;
    const { messages } = await messagesBefore(tx, space, channel, end, Math.min(wanted, pageSize));
    if (messages[0] === undefined) break;
    end = orderKey(messages[0]);
    for (const { id, lamport, timeMs, appliedAtMs } of messages.toReversed()) {
      const rest = left.get(id.replica);
      if (rest === undefined) continue;
      const isNew = !isHandled({ id, lamport }, positionOf(id.replica));
      if (isNew) newestFirst.push({ id, lamport, timeMs, appliedAtMs });
      if (isNew && rest > 1) left.set(id.replica, rest - 1);
      else left.delete(id.replica);
    }
  }
  return newestFirst.reverse();
}

/** Reads the message. Undefined if it is gone, or a fork has put another one in its place. */
export async function readArrival(
  { device, tag }: SpaceCore,
  channel: DocumentId,
  arrival: Arrival,
): Promise<MessageRecord | undefined> {
  const stored = await device.queries.message(tag, channel, orderKey(arrival));
  return stored?.timeMs === arrival.timeMs ? stored : undefined;
}

/**
 * A fork may move handled messages to a new branch and give their seqs to unhandled ones. The position then
 * moves with its message. Where that cannot be found, the log is read again from the fork.
 */
export async function followFork(
  core: SpaceCore,
  channel: DocumentId,
  { positions, branches }: Cursor,
  { replica: branchId, branch }: LogHead,
): Promise<void> {
  branches.add(branchId);
  if (branch === undefined) return;
  for (const log of core.logsOf(branch.signer).filter((each) => each !== branchId)) {
    const position = positions.get(log) ?? 0;
    if (seqAt(position) < branch.seq) continue;
    if (typeof position !== "number") {
      if (await readArrival(core, channel, position)) continue;
      const moved = { ...position, id: { ...position.id, replica: branchId } };
      if (await readArrival(core, channel, moved)) positions.set(branchId, moved);
    }
    positions.set(log, branch.seq - 1);
  }
}
