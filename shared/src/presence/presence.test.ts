import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Mention } from "../gossip/gossip.ts";
import type { PresenceUpdate, PresenceUpdateContent } from "../gossip/presence-update.ts";
import { presenceUpdateCountMax } from "../gossip/presence-update.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import { Prng } from "../simulated/prng.ts";
import { Presence, presenceTimes } from "./presence.ts";
import { type OwnPresence, voiceTimes } from "./voice.ts";

const replica = (name: string) => name.padEnd(32, "0") as ReplicaId;
const [anas, bens, cleos] = [replica("a"), replica("b"), replica("c")];
const general = "11".repeat(8) as DocumentId;
const { graceMs, staleMs, cutOffMs } = presenceTimes;
const { renewTypingMs, typingMs, gapMs, refuteEveryMs } = voiceTimes;

const here: OwnPresence = { status: "online", where: undefined, typing: false };
/** A fake signature that differs for each device. */
const sign = (content: PresenceUpdateContent): PresenceUpdate => ({
  ...content,
  signature: new Uint8Array(64).fill(content.replica.charCodeAt(0)),
});
const presenceUpdate = (of: ReplicaId, more: Partial<PresenceUpdateContent> = {}): PresenceUpdate =>
  sign({ replica: of, incarnation: 1, version: 1, ...here, ...more });
const presenceOf = (self: ReplicaId, incarnation = 1, replicasMax = 1_000) =>
  new Presence({ self, incarnation, replicasMax, random: new Prng(1) });
const mention = (of: ReplicaId, more: Partial<Mention> = {}): Mention => ({
  replica: of,
  incarnation: 1,
  version: 1,
  silentS: undefined,
  ...more,
});

/** Signs and records the device's presence update at the given time. Undefined if none is due. */
function speak({ voice }: Presence, nowMs: number): PresenceUpdate | undefined {
  const content = voice.due(nowMs);
  if (content === undefined) return undefined;
  const said = sign(content);
  voice.said(said);
  return said;
}
const seen = (presence: Presence, whom: ReplicaId, nowMs: number) =>
  presence.devices(nowMs).find((device) => device.replica === whom);

describe("this device's own presence", () => {
  it("is announced immediately, and then only when it changes", () => {
    const presence = presenceOf(anas, 7);
    expect(speak(presence, 0)).toMatchObject({ incarnation: 7, version: 1, status: "online" });
    expect(speak(presence, 86_400_000)).toBeUndefined();
    expect(presence.voice.dueAtMs).toBe(Number.POSITIVE_INFINITY);
    presence.voice.set({ ...here, status: "away" });
    expect(speak(presence, gapMs)).toMatchObject({ version: 2, status: "away" });
    presence.voice.set({ ...here, status: "away" });
    expect(speak(presence, 2 * gapMs)).toBeUndefined();
  });

  it("combines rapid changes into one update", () => {
    const presence = presenceOf(anas);
    speak(presence, 0);
    presence.voice.set({ ...here, where: general });
    expect(speak(presence, gapMs - 1)).toBeUndefined();
    expect(presence.voice.dueAtMs).toBe(gapMs);
    presence.voice.set({ ...here, where: general, typing: true });
    expect(speak(presence, gapMs)).toMatchObject({ version: 2, where: general, typing: true });
  });

  it("is renewed while the user types", () => {
    const presence = presenceOf(anas);
    presence.voice.set({ status: "online", where: general, typing: true });
    speak(presence, 0);
    expect(presence.voice.dueAtMs).toBe(renewTypingMs);
    expect(speak(presence, renewTypingMs)).toBeDefined();
  });
});

describe("other devices", () => {
  it("have the status of their newest presence update while they keep responding", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens, { status: "away", where: general })], bens, 1_000);
    expect(seen(presence, bens, 86_400_000)).toEqual({
      replica: bens,
      presence: "away",
      where: general,
      typing: false,
      heardAtMs: 1_000,
      via: undefined,
    });
    expect(presence.wakeAtMs).toBe(Number.POSITIVE_INFINITY);
  });

  it("go offline a few seconds after becoming unreachable (invariant 1)", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens)], bens, 1_000);
    presence.gaveSign(bens, 5_000);
    presence.fellSilent(bens, 60_000, 63_000);
    expect(seen(presence, bens, 63_000 + graceMs - 1)?.presence).toBe("online");
    expect(presence.expire(63_000 + graceMs - 1)).toBe(false);
    expect(presence.wakeAtMs).toBe(63_000 + graceMs);
    // Other devices got replies until about then.
    const gone = { presence: "offline", where: undefined, heardAtMs: 60_000 };
    expect(seen(presence, bens, 63_000 + graceMs)).toMatchObject(gone);
    expect(presence.expire(63_000 + graceMs)).toBe(true);
    expect(presence.expire(63_000 + graceMs)).toBe(false);
  });

  it("go offline immediately when they announce it", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens)], bens, 0);
    const left = presenceUpdate(bens, { version: 2, status: "left" });
    expect(presence.hear([left], bens, 1)).toEqual([left]);
    expect(seen(presence, bens, 2)).toMatchObject({ presence: "offline", heardAtMs: 1 });
  });

  it("are iterated round-robin in id order, skipping unresponsive ones", () => {
    const presence = presenceOf(bens);
    expect(presence.after(bens)).toBeUndefined();
    presence.hear(
      [presenceUpdate(anas), presenceUpdate(cleos), presenceUpdate(replica("d"))],
      cleos,
      0,
    );
    expect(presence.after(bens)).toBe(cleos);
    expect(presence.after(replica("d"))).toBe(anas);
    presence.fellSilent(cleos, 0, 0);
    expect(presence.after(bens)).toBe(replica("d"));
  });

  it("have each presence update treated as new only once (invariant 2)", () => {
    const presence = presenceOf(anas);
    const first = presenceUpdate(bens);
    expect(presence.isNews(first)).toBe(true);
    expect(presence.hear([first], cleos, 0)).toEqual([first]);
    expect(presence.isNews(first)).toBe(false);
    expect(presence.hear([first], cleos, 1)).toEqual([]);
    expect(seen(presence, bens, 1)?.via).toBe(cleos);
    const changed = presenceUpdate(bens, { version: 2 });
    expect(presence.hear([changed], bens, 2)).toEqual([changed]);
    expect(seen(presence, bens, 2)?.via).toBeUndefined();
  });

  it("are not brought back online by old presence updates (invariant 3)", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens, { version: 5 })], bens, 0);
    presence.fellSilent(bens, 0, 0);
    presence.hear(
      [presenceUpdate(bens, { version: 5 }), presenceUpdate(bens, { version: 4 })],
      cleos,
      graceMs,
    );
    expect(seen(presence, bens, graceMs)?.presence).toBe("offline");
    presence.hear([presenceUpdate(bens, { version: 6 })], cleos, graceMs);
    expect(seen(presence, bens, graceMs)?.presence).toBe("online");
  });

  it("stop showing as typing unless they renew it", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens, { where: general, typing: true })], bens, 0);
    expect(seen(presence, bens, typingMs - 1)?.typing).toBe(true);
    expect(presence.wakeAtMs).toBe(typingMs);
    expect(seen(presence, bens, typingMs)).toMatchObject({ typing: false, presence: "online" });
    expect(presence.expire(typingMs)).toBe(true);
  });

  it("are evicted above the limit, longest offline first", () => {
    const presence = presenceOf(anas, 1, 2);
    presence.hear([presenceUpdate(bens)], bens, 0);
    presence.hear([presenceUpdate(cleos, { status: "left" })], cleos, 1);
    presence.hear([presenceUpdate(replica("d"))], replica("d"), 2);
    expect(presence.devices(3).map(({ replica: id }) => id)).toEqual([anas, bens, replica("d")]);
  });
});

describe("a second-hand presence report", () => {
  it("triggers a request if it is newer, and a correction if it is older", () => {
    const presence = presenceOf(anas);
    expect(presence.hearMention(mention(bens), cleos, 0)).toBe("ask");
    expect(presence.hearMention(mention(bens, { silentS: 5 }), cleos, 0)).toBeUndefined();
    presence.hear([presenceUpdate(bens, { version: 4 })], bens, 0);
    expect(presence.hearMention(mention(bens, { version: 5 }), cleos, 0)).toBe("ask");
    expect(presence.hearMention(mention(bens, { version: 4 }), cleos, 0)).toBeUndefined();
    expect(presence.hearMention(mention(bens, { version: 3 }), cleos, 0)).toBe("tell");
    expect(presence.hearMention(mention(bens, { incarnation: 0, version: 9 }), cleos, 0)).toBe(
      "tell",
    );
  });

  it("that a device is offline is accepted only if it refers to that device's latest update, and a newer update overrides it (invariant 5)", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens, { version: 4 })], bens, 0);
    // Unsigned version numbers change nothing.
    const farFetched = {
      incarnation: presenceUpdateCountMax,
      version: presenceUpdateCountMax,
      silentS: 1,
    };
    expect(presence.hearMention(mention(bens, farFetched), cleos, 1)).toBe("ask");
    expect(presence.hearMention(mention(bens, { version: 3, silentS: 1 }), cleos, 1)).toBe("tell");
    expect(presence.isHere(bens)).toBe(true);

    const silent = mention(bens, { version: 4, silentS: 2 });
    expect(presence.hearMention(silent, cleos, 10_000)).toBe("warned");
    expect(presence.isHere(bens)).toBe(false);
    expect(presence.mentionOf(bens, 10_000)).toEqual(silent);
    expect(presence.hearMention(mention(bens, { version: 4 }), cleos, 10_001)).toBe("warn");
    expect(seen(presence, bens, 10_000 + graceMs)).toMatchObject({
      presence: "offline",
      heardAtMs: 8_000,
      via: cleos,
    });
    presence.hear([presenceUpdate(bens, { incarnation: 2 })], cleos, 10_000 + graceMs);
    expect(seen(presence, bens, 10_000 + graceMs)?.presence).toBe("online");
  });

  it("gives a new device the last-seen times of offline devices, unless implausible", () => {
    const presence = presenceOf(anas);
    const now = 100 * 86_400_000;
    const hear = (of: ReplicaId, silentS: number) =>
      presence.hearMention(mention(of, { silentS }), cleos, now);
    expect([hear(bens, 600), hear(bens, 700), hear(replica("d"), 2 ** 32 - 2)]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    expect(presence.devices(now).slice(1)).toEqual([
      {
        ...{ replica: bens, presence: "offline", heardAtMs: now - 600_000, via: cleos },
        ...{ where: undefined, typing: false },
      },
    ]);
    // The device's own update wins, whatever its version numbers.
    presence.hear([presenceUpdate(bens)], bens, now);
    expect(seen(presence, bens, now)?.presence).toBe("online");
    expect(presence.devices(now)).toHaveLength(2);
  });

  it("that a device went silent long ago does not mark a device that is known to be online as offline", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens)], bens, 0);
    const old = mention(bens, { silentS: staleMs / 1_000 + 1 });
    expect(presence.hearMention(old, cleos, 100_000)).toBe("doubt");
    expect(presence.isHere(bens)).toBe(true);
  });

  it("never moves a last-seen time backwards or into the future", () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens)], bens, 9_000);
    presence.hearMention(mention(bens, { silentS: 12 }), cleos, 10_000);
    const { heardAtMs, via } = seen(presence, bens, 10_000 + graceMs) ?? {};
    expect([heardAtMs, via]).toEqual([9_000, undefined]);
  });
});

describe("a disconnected device", () => {
  const cut = () => {
    const presence = presenceOf(anas);
    presence.hear([presenceUpdate(bens), presenceUpdate(cleos, { status: "left" })], bens, 0);
    presence.cutOff(1_000);
    presence.cutOff(2_000);
    return presence;
  };

  it("shows no other device as online after a while (invariant 1)", () => {
    const presence = cut();
    expect(seen(presence, bens, 1_000 + cutOffMs - 1)?.presence).toBe("online");
    expect(presence.wakeAtMs).toBe(1_000 + cutOffMs);
    expect(seen(presence, bens, 1_000 + cutOffMs)?.presence).toBe("offline");
    expect(presence.expire(1_000 + cutOffMs)).toBe(true);
    expect(presence.expire(1_000 + cutOffMs)).toBe(false);
    expect(presence.wakeAtMs).toBe(Number.POSITIVE_INFINITY);
  });

  it("keeps its presence list after a short outage", () => {
    const presence = cut();
    expect(presence.reconnected(1_000 + cutOffMs - 1)).toBe(0);
    expect(seen(presence, bens, 1_000 + cutOffMs)?.presence).toBe("online");
  });

  it("shows a device as online after a long outage once it hears of it again", () => {
    const presence = cut();
    const later = 1_000 + cutOffMs;
    expect(presence.reconnected(later)).toBe(1);
    expect(seen(presence, bens, later)?.presence).toBe("offline");
    expect(presence.hereCount).toBe(0);
    expect(presence.isNews(presenceUpdate(bens))).toBe(true);
    expect(presence.hear([presenceUpdate(bens)], cleos, later)).toEqual([presenceUpdate(bens)]);
    expect(seen(presence, bens, later)?.presence).toBe("online");
    expect(seen(presence, cleos, later)?.presence).toBe("offline");

    const other = cut();
    other.reconnected(later);
    expect(other.hearMention(mention(bens), cleos, later)).toBe("found");
    expect(seen(other, bens, later)?.presence).toBe("online");

    const third = cut();
    third.reconnected(later);
    expect([third.gaveSign(bens, later), third.gaveSign(cleos, later)]).toEqual([true, false]);
    expect(seen(third, bens, later)?.presence).toBe("online");
  });
});

describe("inflated presence version numbers (invariant 4)", () => {
  it("cannot silence a device, which replies with a higher one", () => {
    const presence = presenceOf(anas, 5);
    speak(presence, 0);
    const foreign = presenceUpdate(anas, { incarnation: 900, version: 44, status: "left" });
    expect(presence.isNews(foreign)).toBe(true);
    presence.hear([foreign], bens, 1);
    expect(speak(presence, refuteEveryMs)).toMatchObject({ incarnation: 901, version: 1 });
    expect(presence.isNews(foreign)).toBe(false);
  });

  it("do not overflow when a device replies to one at the maximum value", () => {
    const presence = presenceOf(anas);
    const last = presenceUpdate(anas, { incarnation: presenceUpdateCountMax, version: 44 });
    presence.hear([last], bens, 0);
    const answer = speak(presence, 0);
    expect(answer).toMatchObject({ incarnation: presenceUpdateCountMax, version: 45 });
    const end = presenceUpdate(anas, {
      incarnation: presenceUpdateCountMax,
      version: presenceUpdateCountMax,
    });
    presence.hear([end], bens, 1);
    expect(speak(presence, refuteEveryMs)?.version).toBe(presenceUpdateCountMax);
    presence.voice.set({ ...here, status: "away" });
    expect(speak(presence, refuteEveryMs + gapMs)?.version).toBe(presenceUpdateCountMax);
  });

  it("are not assumed when a device receives an echo of its own update, so it sends no correction", () => {
    const presence = presenceOf(anas);
    const said = speak(presence, 0);
    if (said === undefined) throw new Error("nothing said");
    expect(presence.isNews(said)).toBe(false);
    presence.hear([said], bens, 1);
    expect(presence.hearMention(mention(anas), bens, 1)).toBeUndefined();
    expect(speak(presence, refuteEveryMs)).toBeUndefined();
  });

  it("do not make a device and its clone correct each other's online status more than about once a second", () => {
    const [one, other] = [presenceOf(anas), presenceOf(anas)];
    other.voice.set({ ...here, status: "away" });
    let words = 0;
    for (let now = 0; now < 60_000; now += 10) {
      const [said, answered] = [speak(one, now), speak(other, now)];
      if (said !== undefined) other.hear([said], anas, now);
      if (answered !== undefined) one.hear([answered], anas, now);
      words += Number(said !== undefined) + Number(answered !== undefined);
    }
    expect(words).toBeGreaterThan(60);
    expect(words).toBeLessThan(2 * 60 + 10);
  });

  it("let a device refute false reports that it is offline, at most once a second", () => {
    const presence = presenceOf(anas, 5);
    speak(presence, 0);
    const accuse = (now: number) => {
      const { incarnation, version } = presence.voice.presenceUpdate ?? presenceUpdate(anas);
      presence.hearMention(mention(anas, { incarnation, version, silentS: 0 }), bens, now);
    };
    accuse(1);
    expect(speak(presence, 1)).toMatchObject({ incarnation: 6, version: 1 });
    accuse(2);
    expect(speak(presence, refuteEveryMs)).toBeUndefined();
    expect(speak(presence, 1 + refuteEveryMs)).toMatchObject({ incarnation: 7, version: 1 });
  });
});

describe("reordered and repeated presence updates", () => {
  const presenceUpdates = fc.array(
    fc.record({
      of: fc.constantFrom(bens, cleos),
      incarnation: fc.nat(2),
      version: fc.nat(2),
      status: fc.constantFrom("online" as const, "away" as const, "left" as const),
      typing: fc.boolean(),
    }),
    { maxLength: 12 },
  );

  it("converge to the same presence state", async () => {
    const pair = presenceUpdates.chain((all) => {
      const said = all.map(({ of, ...more }) => presenceUpdate(of, more));
      return fc.tuple(
        fc.constant(said),
        fc.shuffledSubarray([...said, ...said], { minLength: 2 * said.length }),
      );
    });
    await fc.assert(
      fc.property(pair, ([said, again]) => {
        const [one, other] = [presenceOf(anas), presenceOf(anas)];
        one.hear(said, bens, 0);
        for (const each of again) other.hear([each], bens, 0);
        const byReplica = (presence: Presence) =>
          new Map(presence.devices(1).map((device) => [device.replica, device]));
        expect(byReplica(other)).toEqual(byReplica(one));
        expect(other.prints).toEqual(one.prints);
      }),
      { numRuns: 300 },
    );
  });
});
