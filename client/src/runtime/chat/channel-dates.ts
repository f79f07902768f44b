/**
 * Where a day begins in a channel. Messages stand in causal order and only say what their authors' clocks said: some
 * in a row may be years off, or were written offline long after those beside them. So the channel is narrowed down by
 * asking at three places, of which one may lie; in what is left the day begins where fewest messages disagree.
 */
import { type OrderKey, orderKey, stampOfKey, timeKey } from "@skein/shared/chat/order-key.ts";
import type { KeptMessage } from "@skein/shared/device/message-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { shownMs } from "../core/shown-ms.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Messages at one place. */
const asked = 9;
/** The three places lie so many times nearer to each other than the ends of what is left. */
const spread = 16;
/** At a time: as many as two entries hold. Those of one share a Lamport time, and so may any number of entries. */
const lookedThrough = 512;

/**
 * The first message from `atMs` on, or the newest if there is none. Undefined if what stands there is still on
 * its way, or if there are no messages.
 */
export async function messageSince(
  core: SpaceCore,
  channel: DocumentId,
  atMs: number,
): Promise<KeptMessage | undefined> {
  const { models } = core.device;
  const counts = await models.channel(core.tag, channel);
  if (counts === undefined) return undefined;
  const read = (key: OrderKey, limit: number) => models.messagesFrom(core.tag, channel, key, limit);
  const keyAt = (lamport: number) => timeKey(Math.max(0, lamport)) as OrderKey;
  const isSince = ({ timeMs }: KeptMessage): boolean => shownMs(timeMs) >= atMs;

  // What stands before `low` was said before; what stands from `high` on was not.
  let low = 0;
  let high = stampOfKey(counts.newest).lamport + 1;
  const isLittle = async () => {
    const { messages, pending } = await read(keyAt(low - 1), lookedThrough);
    return messages.length < lookedThrough
      ? pending === undefined
      : (messages.at(-1)?.lamport ?? 0) >= high;
  };
  /** Three places for a gap between Lamport times, which has one: before it, after it, and after that. */
  const beside = async (lamport: number, last: KeptMessage) => {
    const [before, at, after] = await Promise.all([
      models.messagesBefore(core.tag, channel, keyAt(lamport), asked),
      read(keyAt(lamport), asked),
      read(`${orderKey(last)}\0` as OrderKey, asked),
    ]);
    return after.pending === undefined
      ? [before.messages.length > 0 ? before : at, at, after]
      : undefined;
  };
  while (low < high) {
    const [middle, apart] = [Math.floor((low + high) / 2), Math.floor((high - low) / spread)];
    const places = await Promise.all(
      [-apart, 0, apart].map((by) => read(keyAt(middle + by), asked)),
    );
    const [first, second, third] = places.map(({ messages }) => messages);
    // The places are not three any more.
    const isNear =
      (first?.at(-1)?.lamport ?? high) >= (second?.[0]?.lamport ?? 0) ||
      (second?.at(-1)?.lamport ?? high) >= (third?.[0]?.lamport ?? Infinity);
    if (isNear && (await isLittle())) break;
    const last = isNear ? second?.at(-1) : undefined;
    const later = ((last && (await beside(middle, last))) ?? places).filter(
      ({ messages, pending }) =>
        // What is still to come is older than what is here.
        messages.length === 0
          ? pending === undefined
          : messages.filter(isSince).length * 2 > messages.length,
    );
    if (later.length > 1) high = middle + apart;
    else low = middle - apart + 1;
  }

  let found: KeptMessage | undefined;
  /** By how many more of those so far were said before than since, and the most that was. */
  let [lead, most] = [0, 0];
  for (let key = keyAt(low - 1); ;) {
    const { messages, pending } = await read(key, lookedThrough + 1);
    for (const message of messages.slice(0, lookedThrough)) {
      lead += isSince(message) ? -1 : 1;
      if (lead > most) [most, found] = [lead, undefined];
      else if (isSince(message)) found ??= message;
    }
    const next = messages[lookedThrough];
    if (found !== undefined && (next === undefined || next.lamport > high)) return found;
    if (next === undefined) {
      return pending === undefined ? models.message(core.tag, channel, counts.newest) : undefined;
    }
    key = orderKey(next);
  }
}
