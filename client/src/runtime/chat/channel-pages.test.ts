import { expect, it } from "vitest";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { ChannelPages, type ChannelPagesOptions } from "./channel-pages.ts";
import { ChannelWindow } from "./channel-window.ts";

const message = (lamport: number): Message => ({
  id: { replica: "aa".repeat(16) as ReplicaId, seq: lamport, index: 0 },
  ...{ lamport, timeMs: lamport, text: `m${lamport}` },
});

it("what comes late to a place that is just being read is there afterwards", async () => {
  const window = new ChannelWindow();
  window.prepend({ messages: [message(5)], hasMore: true });
  const models = {
    async messagesBefore() {
      const messages = [message(2), message(4)];
      // Applied after the database has answered.
      window.add(message(3));
      return { messages, hasMore: false, pending: undefined };
    },
  };
  const pages = new ChannelPages({
    core: { device: { models } },
    ...{ window, amendments: { read: async () => {} } },
    ...{ onChanged() {}, onLeft() {}, onWanted() {} },
  } as unknown as ChannelPagesOptions);
  await pages.older();
  expect(window.rows.map(({ text }) => text)).toEqual(["m2", "m3", "m4", "m5"]);
});
