import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  decodePacket,
  encodePacket,
  GapDetector,
  type Packet,
  PacketCounter,
} from "./numbering.ts";

const message = Uint8Array.of(1);

describe("a packet", () => {
  const packet: Packet = {
    relay: 2 ** 48 - 2,
    before: 300,
    beforeMs: 1_000,
    isAfterLoss: true,
    messages: [Uint8Array.of(1, 2), new Uint8Array(0), new Uint8Array(1_000).fill(7)],
  };

  test("is read back as it was", () => {
    expect(decodePacket(encodePacket(packet))).toEqual(packet);
    const repeated = { ...packet, isAfterLoss: false, messages: [] };
    expect(decodePacket(encodePacket(repeated))).toEqual(repeated);
    expect(encodePacket(repeated)).toHaveLength(2 + 8 + 2 + 2);
  });

  test("is refused if it is cut short, or of a version or kind that is not known", () => {
    const bytes = encodePacket(packet);
    const changed = (at: number) => bytes.map((byte, index) => (index === at ? 9 : byte));
    for (const wrong of [bytes.subarray(0, -1), changed(0), changed(1), new Uint8Array(0)]) {
      expect(isMalformed(decodePacket(wrong))).toBe(true);
    }
  });
});

describe("who hears a relay's packets", () => {
  const all = (packets: readonly Packet[], hearing = new GapDetector(0), nowMs = 0) =>
    packets.map((packet) => hearing.isAfterGap(packet, nowMs));

  test("misses none while all come", () => {
    const telling = new PacketCounter(1);
    const packets = [[message], [message, message], [], [message], []].map((messages) =>
      telling.packet(messages, 0),
    );
    expect(all(packets)).toEqual([false, false, false, false, false]);
  });

  test("notices a missing one by the next, and a missing last one by the count, once", () => {
    const telling = new PacketCounter(1);
    const next = (messages = [message]) => telling.packet(messages, 0);
    const [one, _lost, three, _last, ...repeated] = [
      ...[next(), next(), next(), next()],
      ...[next([]), next([]), next()],
    ];
    expect(all([one, three, ...repeated].filter((packet) => packet !== undefined))).toEqual([
      ...[false, true],
      ...[true, false, false],
    ]);
  });

  test("tells a relay that was never heard before from one that was not heard in time", () => {
    const telling = new PacketCounter(1);
    telling.packet([message], 0);
    const repeated = telling.packet([], 10_000);
    expect(all([repeated], new GapDetector(-60_000), 10_000)).toEqual([true]);
    // It came after that message, and has read of it in the store.
    expect(all([repeated], new GapDetector(5_000), 10_000)).toEqual([false]);
  });

  test("believes a relay that says it has lost something, unless that was long before it listened", () => {
    const telling = new PacketCounter(1);
    telling.dropped(0);
    expect(telling.owes).toBe(true);
    const packet = telling.packet([], 10_000);
    expect(telling.owes).toBe(false);
    expect(all([packet], new GapDetector(0), 10_000)).toEqual([true]);
    expect(all([packet], new GapDetector(1_000), 10_000)).toEqual([true]);
    expect(all([packet], new GapDetector(9_000), 10_000)).toEqual([false]);
    telling.failed();
    expect(telling.packet([], 10_000).isAfterLoss).toBe(true);
  });

  test("is not alarmed by a relay that has forgotten its count", () => {
    const hearing = new GapDetector(0);
    const [old, young] = [new PacketCounter(1), new PacketCounter(1)];
    const packets = [old, old, young, young].map((telling) => telling.packet([message], 0));
    expect(all(packets, hearing)).toEqual([false, false, false, false]);
  });

  test("is told of every loss and of nothing else, whatever comes through", () => {
    const step = fc.record({
      relay: fc.integer({ min: 0, max: 2 }),
      comes: fc.boolean(),
      isRepeated: fc.boolean(),
    });
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const relays = [0, 1, 2].map((relay) => ({
          telling: new PacketCounter(relay),
          misses: false,
        }));
        const hearing = new GapDetector(0);
        let nowMs = 3_000;
        const hear = (packet: Packet, relay: { misses: boolean }) => {
          expect(hearing.isAfterGap(packet, nowMs)).toBe(relay.misses);
          relay.misses = false;
        };
        for (const { relay: index, comes, isRepeated } of steps) {
          const relay = relays[index];
          if (relay === undefined) throw new Error("three relays");
          const packet = relay.telling.packet(isRepeated ? [] : [message], nowMs);
          if (comes) hear(packet, relay);
          else relay.misses ||= !isRepeated;
          nowMs += 1;
        }
        // Each has said its last, and repeats its count when it has been quiet for a while.
        for (const relay of relays) hear(relay.telling.packet([], nowMs), relay);
      }),
    );
  });
});
