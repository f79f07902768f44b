import { expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { ChannelNews } from "../../runtime/chat/api.ts";
import { mentionsInOrder, mentionLocationText } from "./inbox.ts";

/** Each argument lists the times of one channel's mentions, in that channel's order. */
const timesInOrder = (...channels: readonly number[][]) =>
  mentionsInOrder(
    channels.map(
      (times) => ({ mentions: times.map((atMs) => ({ atMs })) }) as unknown as ChannelNews,
    ),
  ).map(({ atMs }) => atMs);

it("sorts mentions from all channels oldest first", () => {
  expect(timesInOrder([2, 5], [1, 3], [4])).toEqual([1, 2, 3, 4, 5]);
});

it("keeps a channel's mentions in order even if a clock was set back", () => {
  expect(timesInOrder([4, 2, 6], [3, 5])).toEqual([3, 4, 2, 5, 6]);
});

it("describes a mention's location, using “to you” for a one-to-one conversation", () => {
  const other = (name: string) => ({ id: name as MemberId, name, called: name });
  const ofTwo = { kind: "direct", others: [other("Ben")], gone: [] } as const;
  expect(mentionLocationText("Ben", ofTwo)).toBe("to you");
  expect(
    mentionLocationText("Ben, Cleo", { ...ofTwo, others: [other("Ben"), other("Cleo")] }),
  ).toBe("in your conversation with Ben, Cleo");
  expect(mentionLocationText("Jam", { ...ofTwo, kind: "private" })).toBe("in Jam");
  expect(mentionLocationText("#general", undefined)).toBe("in #general");
});
