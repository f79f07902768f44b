import { expect, it } from "vitest";
import { toHex } from "../bytes/bytes.ts";
import type { RawOperation } from "../crdt/crdt.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import { encodeSetting } from "../space/setting.ts";
import {
  encodeAnnouncement,
  encodeChannelFields,
  isRestricted,
  restrictionsIn,
} from "./announcements.ts";

const channel = "0123456789abcdef" as DocumentId;
const logAt = (at: number) => String(at).padStart(16, "0").repeat(2) as ReplicaId;
const allAt = (seq: number) => new Map(Array.from({ length: 3_000 }, (_, at) => [logAt(at), seq]));
const stamped = (operations: readonly RawOperation[]) =>
  operations.map((each, at) => ({
    ...each,
    lamport: at + 1,
    id: { replica: logAt(0), seq: at + 1, index: 0 },
  }));

it("encodes announcement channel settings as specified", () => {
  const key = toHex(new TextEncoder().encode(`announce/${channel}`));
  const payloads = encodeAnnouncement(channel, "cut", new Map([[logAt(7), 5]]));
  expect(payloads.map(({ payload }) => toHex(payload))).toEqual([
    `19${key}0b0201000000000000000705`,
  ]);
});

it("a post is refused only if its channel was announcement-only when it was written, even with 3,000 authors", () => {
  const operations = stamped([
    ...encodeAnnouncement(channel, "restrict", allAt(1)),
    ...encodeAnnouncement(channel, "cut", allAt(2)),
    ...encodeAnnouncement(channel, "cut", allAt(1)),
    ...encodeAnnouncement(channel, "open", allAt(4)),
    ...encodeAnnouncement(channel, "restrict", allAt(6)),
    ...encodeAnnouncement(channel, "cut", allAt(6)),
    encodeSetting({ key: `announce/${channel}`, value: Uint8Array.of(0, 9) }),
  ]);
  for (const order of [operations, [...operations].reverse()]) {
    const all = restrictionsIn(order).get(channel) ?? [];
    const refused = [1, 2, 3, 4, 5, 6, 7].filter((seq) =>
      isRestricted(all, { replica: logAt(2_999), seq, index: 0 }),
    );
    expect(refused).toEqual([3, 4, 7]);
  }
});

it("an announcement channel's name, topic and pin each take their latest edit, or their initial value if never edited", () => {
  const news = "00000000000000c1" as DocumentId;
  const repeated = encodeChannelFields(news, { name: "old" }, 3);
  expect(toHex(repeated.payload).slice(-24)).toBe("040301046e616d65036f6c64");
  const operations = [
    ...encodeAnnouncement(news, "restrict", new Map()),
    encodeChannelFields(news, { name: "a", topic: "a", pinned: "" }, "baseline"),
    encodeChannelFields(news, { topic: "b" }, 2),
    encodeChannelFields(news, { name: "new" }, "new"),
    repeated,
    encodeChannelFields(news, { name: "c", topic: "c", pinned: "1" }, "baseline"),
  ].map((operation, at) => ({
    ...operation,
    id: { replica: "0".repeat(32) as ReplicaId, seq: at + 1, index: 0 },
    lamport: at + 1,
  }));
  for (const order of [operations, [...operations].reverse()]) {
    const fields = restrictionsIn(order).get(news)?.[0]?.fields ?? [];
    expect(Array.from(fields, ([, { value }]) => value)).toEqual(["new", "b", ""]);
  }
});
