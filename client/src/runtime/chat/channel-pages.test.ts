import { expect, it } from "vitest";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { ChannelPages, type ChannelPagesOptions } from "./channel-pages.ts";
import { ChannelReads } from "../messages/channel-reads.ts";
import { ChannelWindow } from "./channel-window.ts";

const message = (lamport: number): Message => ({
  id: { replica: "aa".repeat(16) as ReplicaId, seq: lamport, index: 0 },
  ...{ lamport, timeMs: lamport, text: `m${lamport}` },
});

/**
 * A window containing m5. The database has m2 and m4 before it, and m6 and m8 after it. `meanwhile`
 * runs after each database read.
 */
function paging(meanwhile: (window: ChannelWindow, reads: ChannelReads) => void) {
  const [window, reads] = [new ChannelWindow(), new ChannelReads()];
  window.prepend({ messages: [message(5), message(6)], hasMore: true });
  window.dropNewest(1);
  const answer = (times: readonly number[]) => async () => {
    meanwhile(window, reads);
    return { messages: times.map(message), hasMore: false, pending: undefined };
  };
  const pages = new ChannelPages({
    core: { device: { queries: { messagesBefore: answer([2, 4]), messagesFrom: answer([6, 8]) } } },
    ...{ window, amendments: { reads, read: async () => {} } },
    ...{ onChanged() {}, onLeft() {}, onWanted() {} },
  } as unknown as ChannelPagesOptions);
  return { pages, texts: () => window.rows.map(({ text }) => text) };
}

it("a message that arrives late, while the messages around it are loading, appears in its place", async () => {
  const { pages, texts } = paging((window) => window.add(message(3)));
  await pages.older();
  expect(texts()).toEqual(["m2", "m3", "m4", "m5"]);
});

it.each([
  ["older", ["m4", "m5"]],
  ["newer", ["m5", "m8"]],
  ["newest", ["m4"]],
] as const)(
  "a channel omits a message that was removed while %s messages were loading",
  async (way, left) => {
    const { pages, texts } = paging((_, reads) => {
      for (const time of [2, 6]) reads.remove(message(time).id);
    });
    await pages[way]();
    expect(texts()).toEqual(left);
  },
);

it("a message that is replaced while older messages load shows its new text, and is not hidden from later loads", async () => {
  let isFirst = true;
  const { pages, texts } = paging((window, reads) => {
    if (!isFirst) return;
    reads.remove(message(2).id);
    window.add({ ...message(2), text: "applied since" });
  });
  await pages.older();
  expect(texts()).toEqual(["applied since", "m4", "m5"]);
  isFirst = false;
  await pages.newest();
  expect(texts()).toEqual(["m2", "m4"]);
});
