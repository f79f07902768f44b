import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { isMalformed } from "../bytes/malformed.ts";
import type { ReplicaId } from "../id/id.ts";
import { bucketCount, type Gossip, mentionBytesMax, printOf, silenceSMax } from "./gossip.ts";
import { type PresenceUpdate, presenceUpdateCountMax } from "./presence-update.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
  type GossipContent,
} from "./ephemeral-content.ts";

const replica = (byte: number) => byte.toString(16).padStart(2, "0").repeat(16) as ReplicaId;

const counts = fc.nat({ max: presenceUpdateCountMax });
const mentions = fc.record({
  replica: fc.nat(255).map(replica),
  incarnation: counts,
  version: counts,
  silentS: fc.option(fc.nat({ max: silenceSMax }), { nil: undefined }),
});
const presenceUpdates: fc.Arbitrary<PresenceUpdate> = fc.record({
  replica: fc.nat(255).map(replica),
  incarnation: counts,
  version: counts,
  status: fc.constantFrom("online" as const, "away" as const, "left" as const),
  where: fc.constant(undefined),
  typing: fc.boolean(),
  signature: fc.constant(new Uint8Array(64)),
});
const print = fc.nat({ max: 2 ** 32 - 1 });
const gossips: fc.Arbitrary<Gossip> = fc.record({
  prints: fc.oneof(
    fc.tuple(print),
    fc.array(print, { minLength: bucketCount, maxLength: bucketCount }),
  ),
  whole: fc.array(fc.nat(bucketCount - 1), { maxLength: 4 }),
  mentions: fc.array(mentions, { maxLength: 5 }),
  presenceUpdates: fc.array(presenceUpdates, { maxLength: 3 }),
});
const contents: fc.Arbitrary<GossipContent> = fc.oneof(
  fc.record({
    kind: fc.constantFrom("probe" as const, "answer" as const),
    number: fc.nat(),
    gossip: gossips,
  }),
  fc.record({
    kind: fc.constant("errand" as const),
    number: fc.nat(),
    replica: fc.nat(255).map(replica),
    gossip: gossips,
  }),
  fc.record({ kind: fc.constant("gossip" as const), gossip: gossips }),
);

describe("a gossip message", () => {
  it("round-trips through its encoding", async () => {
    await fc.assert(
      fc.property(contents, (content) => {
        expect(decodeEphemeralContent(encodeEphemeralContent(content))).toEqual(content);
      }),
    );
  });

  it("is rejected if its bytes are malformed", () => {
    const gossip: Gossip = {
      prints: [1],
      whole: [63],
      mentions: [{ replica: replica(1), incarnation: 1, version: 1, silentS: 0 }],
      presenceUpdates: [],
    };
    const bytes = encodeEphemeralContent({ kind: "gossip", gossip });
    for (let length = 0; length < bytes.length; length++) {
      expect(isMalformed(decodeEphemeralContent(bytes.subarray(0, length)))).toBe(true);
    }
    const changed = (at: number, byte: number) => {
      const copy = bytes.slice();
      copy[at] = byte;
      return decodeEphemeralContent(copy);
    };
    // No fingerprints, and a 65th bucket.
    expect(isMalformed(changed(1, 0))).toBe(true);
    expect(isMalformed(changed(7, bucketCount))).toBe(true);
    expect(isMalformed(changed(7, bucketCount - 1))).toBe(false);
  });

  it("keeps a device summary within its size limit, and caps the reported idle time", () => {
    const longest = {
      replica: replica(1),
      incarnation: presenceUpdateCountMax,
      version: presenceUpdateCountMax,
      silentS: silenceSMax + 1_000,
    };
    const lengthOf = (list: readonly (typeof longest)[]) => {
      const gossip = { prints: [0], whole: [], mentions: list, presenceUpdates: [] };
      return encodeEphemeralContent({ kind: "gossip", gossip }).length;
    };
    expect(lengthOf([longest]) - lengthOf([])).toBe(mentionBytesMax);
  });
});

describe("the hashes that summarise a device's online status", () => {
  it("differ if the device id, generation counter or version number differs", () => {
    const seen = new Set<number>();
    for (let of = 0; of < 20; of++) {
      for (let number = 0; number < 20; number++) {
        seen.add(printOf(replica(of), 1_750_000_000_000 + number, 1));
        seen.add(printOf(replica(of), 1_750_000_000_000, 2 + number));
      }
    }
    expect(seen.size).toBe(20 * 40);
  });
});
