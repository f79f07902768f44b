/**
 * Finds the first message of a given date in a channel. Messages are ordered by Lamport time (a
 * logical clock), but dated by their authors' clocks, which may be years off. So a binary search
 * samples three positions per step and tolerates one wrong sample. In the remaining range, it picks
 * the boundary that the fewest dates contradict.
 */
import { type OrderKey, orderKey, stampOfKey, timeKey } from "@skein/shared/crdt/order-key.ts";
import type { MessageRecord } from "@skein/shared/read-models/message-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** The number of messages read at each sampled position. */
const sampleSize = 9;
/** The distance between the sampled positions is the remaining range divided by this. */
const spread = 16;
/**
 * The final scan's batch: two full log entries. Any number of messages can share a Lamport time.
 */
const scanBatchSize = 512;

/**
 * Returns the first message at or after `atMs`, or the newest message if there is none. Returns
 * undefined if that part of the channel is still downloading, or if the channel is empty.
 */
export async function messageSince(
  core: SpaceCore,
  channel: DocumentId,
  atMs: number,
): Promise<MessageRecord | undefined> {
  const { queries } = core.device;
  const counts = await queries.channel(core.tag, channel);
  if (counts === undefined) return undefined;
  const read = (key: OrderKey, limit: number) =>
    queries.messagesFrom(core.tag, channel, key, limit);
  const keyAt = (lamport: number) => timeKey(Math.max(0, lamport)) as OrderKey;
  const isSince = ({ timeMs }: MessageRecord): boolean => shownMs(timeMs) >= atMs;

  // Messages before Lamport time `low` are earlier than `atMs`. Messages from `high` on are not.
  let low = 0;
  let high = stampOfKey(counts.newest).lamport + 1;
  const isRangeSmall = async () => {
    const { messages, pending } = await read(keyAt(low - 1), scanBatchSize);
    return messages.length < scanBatchSize
      ? pending === undefined
      : (messages.at(-1)?.lamport ?? 0) >= high;
  };
  /**
   * In a gap between Lamport times, all three samples are the same. This takes three distinct ones:
   * before the gap, after it, and after that.
   */
  const sampleAroundGap = async (lamport: number, last: MessageRecord) => {
    const [before, at, after] = await Promise.all([
      queries.messagesBefore(core.tag, channel, keyAt(lamport), sampleSize),
      read(keyAt(lamport), sampleSize),
      read(`${orderKey(last)}\0` as OrderKey, sampleSize),
    ]);
    return after.pending === undefined
      ? [before.messages.length > 0 ? before : at, at, after]
      : undefined;
  };
  while (low < high) {
    const [middle, apart] = [Math.floor((low + high) / 2), Math.floor((high - low) / spread)];
    const places = await Promise.all(
      [-apart, 0, apart].map((by) => read(keyAt(middle + by), sampleSize)),
    );
    const [first, second, third] = places.map(({ messages }) => messages);
    // True if the three samples overlap.
    const isNear =
      (first?.at(-1)?.lamport ?? high) >= (second?.[0]?.lamport ?? 0) ||
      (second?.at(-1)?.lamport ?? high) >= (third?.[0]?.lamport ?? Infinity);
    if (isNear && (await isRangeSmall())) break;
    const last = isNear ? second?.at(-1) : undefined;
    const later = ((last && (await sampleAroundGap(middle, last))) ?? places).filter(
      ({ messages, pending }) =>
        // Messages that are still downloading are older than the stored ones.
        messages.length === 0
          ? pending === undefined
          : messages.filter(isSince).length * 2 > messages.length,
    );
    if (later.length > 1) high = middle + apart;
    else low = middle - apart + 1;
  }

  let found: MessageRecord | undefined;
  /** `lead` counts earlier minus later messages scanned so far, and `most` is its maximum. */
  let [lead, most] = [0, 0];
  for (let key = keyAt(low - 1); ;) {
    const { messages, pending } = await read(key, scanBatchSize + 1);
    for (const message of messages.slice(0, scanBatchSize)) {
      lead += isSince(message) ? -1 : 1;
      if (lead > most) [most, found] = [lead, undefined];
      else if (isSince(message)) found ??= message;
    }
    const next = messages[scanBatchSize];
    if (found !== undefined && (next === undefined || next.lamport > high)) return found;
    if (next === undefined) {
      return pending === undefined ? queries.message(core.tag, channel, counts.newest) : undefined;
    }
    key = orderKey(next);
  }
}
