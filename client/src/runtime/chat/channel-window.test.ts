import { describe, expect, it } from "vitest";
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { ChannelWindow } from "./channel-window.ts";

const a = "aa".repeat(16) as ReplicaId;

const message = (lamport: number, text = `m${lamport}`): Message => ({
  id: { replica: a, seq: lamport, index: 0 },
  lamport,
  timeMs: lamport,
  text,
});
const page = (first: number, last: number, hasMore: boolean) => ({
  messages: Array.from({ length: last - first + 1 }, (_, at) => message(first + at)),
  hasMore,
});
const texts = (window: ChannelWindow) => window.rows.map(({ text }) => text);

describe("the part of a channel held in memory", () => {
  it("contains a message only once when it both arrives live and is loaded from storage (invariant 1)", () => {
    const window = new ChannelWindow();
    window.add(message(3));
    window.prepend(page(2, 3, true));
    expect(window.add(message(3))).toBe(false);
    expect(window.add(message(4))).toBe(true);
    window.prepend(page(1, 2, false));
    expect(texts(window)).toEqual(["m1", "m2", "m3", "m4"]);
  });

  it("drops the messages after a gap in the history, so that the loaded messages are consecutive (invariant 2)", () => {
    const after = (newest: ReturnType<typeof page>, holeTo?: OrderKey) => {
      const window = new ChannelWindow();
      window.prepend(page(1, 2, false));
      window.add(message(9));
      return [window.endBefore(newest, holeTo), ...texts(window)];
    };
    const behind = (lamport: number) => `${orderKey(message(lamport))}\0` as OrderKey;
    expect(after(page(7, 9, true))).toEqual([true, "m1", "m2"]);
    expect(after(page(9, 9, true), behind(8))).toEqual([true, "m1", "m2"]);
    // The range still to be downloaded ends inside the window, so there is no gap.
    expect(after(page(9, 9, true), behind(2))).toEqual([false, "m1", "m2", "m9"]);
    expect(after(page(2, 9, true), orderKey(message(2)))).toEqual([false, "m1", "m2", "m9"]);
    expect(after(page(2, 9, true))).toEqual([false, "m1", "m2", "m9"]);
  });

  it("ignores a late-arriving message that is older than those loaded, until older history is loaded (invariant 2)", () => {
    const window = new ChannelWindow();
    window.prepend(page(5, 6, true));
    expect(window.add(message(2))).toBe(false);
    expect(texts(window)).toEqual(["m5", "m6"]);
    window.prepend(page(2, 4, false));
    expect(window.hasOlder).toBe(false);
    expect(window.add(message(1))).toBe(true);
    expect(texts(window)).toEqual(["m1", "m2", "m3", "m4", "m5", "m6"]);
  });

  it("stops growing at 2,000 messages, and reports that newer ones exist (invariant 2)", () => {
    const window = new ChannelWindow();
    window.prepend(page(1, 1_999, false));
    window.add(message(2_000));
    expect(window.hasNewer).toBe(false);
    for (const lamport of [2_001, 2_002]) window.add(message(lamport));
    expect(window.length).toBe(2_000);
    expect(window.hasNewer).toBe(true);
  });

  it("shows messages that the user has just written at the end, in order, before they are saved (invariant 5)", () => {
    const window = new ChannelWindow();
    window.prepend(page(1, 1, false));
    window.write("x", "one", 10);
    window.write("y", "two", 11);
    window.add(message(2));
    expect(texts(window)).toEqual(["m1", "m2", "one", "two"]);
    expect(window.message("x")).toBeUndefined();
    expect(window.isPending("x")).toBe(true);
  });

  it.each([
    ["reported before it is applied", ["commit", "add"]],
    ["applied before it is reported", ["add", "commit"]],
  ])(
    "shows the user's new message in one unchanged row when its save is %s (invariants 1, 3)",
    (_, order) => {
      const window = new ChannelWindow();
      window.prepend(page(1, 1, false));
      window.write("x", "hi", 10);
      const committed = message(2, "hi");
      for (const step of order) {
        if (step === "add") window.add(committed);
        else window.commit("x", committed);
      }
      expect(window.rows.map(({ key }) => key)).toEqual([keyOfId(message(1).id), "x"]);
      expect(window.message("x")).toEqual(committed);
      expect(window.isPending("x")).toBe(false);
    },
  );

  it("keeps only the user's unsaved messages when it is reset for a reload (invariant 4)", () => {
    const window = new ChannelWindow();
    window.prepend(page(1, 3, true));
    window.write("x", "mine", 10);
    window.commit("x", message(4, "mine"));
    window.write("y", "on its way", 11);
    window.beginAnew();
    expect(texts(window)).toEqual(["on its way"]);
    const theirs = message(4, "another's");
    for (const each of [message(1), message(2), message(3), theirs]) window.add(each);
    expect(texts(window)).toEqual(["m1", "m2", "m3", "another's", "on its way"]);
    expect(window.message(keyOfId(theirs.id))?.text).toBe("another's");
    expect(window.hasOlder).toBe(false);
  });

  it("counts the user's unsaved messages when deciding whether a message is among the newest three (invariant 5)", () => {
    const window = new ChannelWindow();
    window.prepend(page(1, 5, false));
    const amongThree = () => [3, 4, 5].filter((time) => window.isAmongNewest(message(time), 3));
    expect(amongThree()).toEqual([3, 4, 5]);
    for (const key of ["x", "y"]) window.write(key, "on its way", 6);
    expect(amongThree()).toEqual([5]);
    window.write("z", "on its way", 6);
    expect(amongThree()).toEqual([]);
  });

  it("keeps at most 2,000 messages, including the newest, when it is reset and 2,500 are added", () => {
    const window = new ChannelWindow();
    window.beginAnew();
    for (let seq = 1; seq <= 2_500; seq++) window.add(message(seq));
    expect(window.rows.length).toBeLessThanOrEqual(2_000);
    expect(texts(window).at(-1)).toBe("m2500");
    expect(window.hasOlder).toBe(true);
    const first = window.rows[0]?.stored?.id.seq ?? 0;
    window.prepend(page(first - 50, first - 1, true));
    expect(window.rows[0]?.stored?.id.seq).toBe(first - 50);
  });
});
