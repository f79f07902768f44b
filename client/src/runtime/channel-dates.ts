/**
 * Where a day begins in a channel. Messages stand in causal order and only say what their authors' clocks
 * said, so the place is found by halving the channel, asking a few messages at a time: one clock that is years
 * off leads nobody astray.
 */
import { type OrderKey, orderKey, stampOfKey, timeKey } from "@skein/shared/chat/order-key.ts";
import type { KeptMessage } from "@skein/shared/device/message-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { shownMs } from "./shown-ms.ts";
import type { SpaceCore } from "./space-core.ts";

const asked = 9;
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
  const from = (lamport: number, limit: number) =>
    models.messagesFrom(core.tag, channel, timeKey(lamport) as OrderKey, limit);
  const isSince = ({ timeMs }: KeptMessage): boolean => shownMs(timeMs) >= atMs;
  const areSince = (some: readonly KeptMessage[]): boolean =>
    some.filter(isSince).length * 2 > some.length;
  // What stands before `low` was said before; what stands from `high` on was not.
  let low = 0;
  let high = stampOfKey(counts.newest).lamport + 1;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const { messages: some, pending } = await from(middle, asked);
    const [first] = some;
    // What is still to come is older than what is here.
    if (first === undefined && pending !== undefined) low = middle + 1;
    else if (first === undefined || first.lamport >= high || areSince(some)) high = middle;
    else low = first.lamport + 1;
  }
  for (let key = timeKey(Math.max(0, low - 1)) as OrderKey; ;) {
    const page = await models.messagesFrom(core.tag, channel, key, lookedThrough + asked);
    const { messages } = page;
    // The last ones only say what comes after the others; the next page begins with them.
    const next = messages[lookedThrough];
    const near = messages.slice(0, lookedThrough);
    const found =
      near.find((each, at) => isSince(each) && areSince(messages.slice(at, at + asked))) ??
      near.find(({ lamport }) => lamport >= low);
    if (found !== undefined) return found;
    if (next === undefined) {
      return page.pending === undefined
        ? models.message(core.tag, channel, counts.newest)
        : undefined;
    }
    key = orderKey(next);
  }
}
