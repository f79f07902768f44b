/**
 * Whole apps with direct connections, first with a relay and then without.
 * @module-tag slow
 */
import { webcrypto } from "node:crypto";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { EntryEncryptor } from "@skein/shared/crypto/entry-cipher.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { FrameCutter } from "@skein/shared/protocol/stream.ts";
import { encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import { inviteFrom, type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { codeOf } from "../../support/by-hand.ts";
import { PeerHub } from "../../support/peer-hub.ts";

const eventually = { timeout: 15_000, interval: 20 };

let world: AppWorld;
let relay: RelayHost;
let hub: PeerHub;
/** The invite to the space that `company` created last. */
let link = "";
beforeEach(() => {
  world = new AppWorld();
  hub = new PeerHub();
  world.peers = hub;
  relay = world.relay();
});
afterEach(() => world.end());

/** Members of one space, who all know of each other. */
async function company(...names: readonly string[]): Promise<readonly Person[]> {
  const people = await together(world, ...names);
  const [founder] = people;
  if (founder !== undefined) link = await inviteFrom(founder.space);
  return people;
}

const allDirect = (people: readonly Person[]) =>
  vi.waitFor(
    () =>
      expect(people.map(({ space }) => space.sync.get().devicesDirect)).toEqual(
        people.map(() => people.length - 1),
      ),
    eventually,
  );

const general = (space: Space) => {
  const [first] = space.chat.channels.get();
  if (first === undefined) throw new Error("no channel");
  return space.chat.open(first.id);
};

/** How far behind each member's device is shown to be. */
const behind = (space: Space) =>
  space.members.get().flatMap(({ devices }) => devices.map((device) => device.behind));

it("a member sees that an offline device is three messages behind, although someone else wrote those messages", async () => {
  const [ana, ben, eva] = await company("Ana", "Ben", "Eva");
  if (ana === undefined || ben === undefined || eva === undefined) throw new Error("three");
  const lacking = (...counts: readonly number[]) =>
    counts.map((count) => ({ count, of: "everybody" }));
  await vi.waitFor(() => expect(behind(ana.space)).toEqual(lacking(0, 0, 0)), eventually);
  await eva.tab.app.setOffline(true);
  const bens = await general(ben.space);
  for (const text of ["One", "Two", "Three"]) await bens.post(text);
  await vi.waitFor(() => expect(behind(ana.space)).toEqual(lacking(0, 0, 3)), eventually);
});

describe("the connection map", () => {
  it("shows each device's relay and direct connections and counts their traffic, but stays empty until someone views it", async () => {
    const people = await company("Ana", "Ben", "Eva");
    await allDirect(people);
    const [ana, ben, eva] = people.map(({ space }) => space);
    if (ana === undefined || ben === undefined || eva === undefined) throw new Error("three");
    expect(ana.network.connections.get()).toEqual([]);
    const stop = ana.network.watchConnections();
    /** For each device, whether it has a relay, and its number of direct connections. */
    const lines = () =>
      ana.network.connections
        .get()
        .map(({ connections: said }) => said && [said.relay !== undefined, said.peers.length]);
    const whole = [true, 2];
    await vi.waitFor(() => expect(lines()).toEqual([whole, whole, whole]), eventually);
    // Nobody else is watching.
    expect(ben.network.connections.get()).toEqual([]);

    relay.stop();
    const alone = [false, 2];
    await vi.waitFor(() => expect(lines()).toEqual([alone, alone, alone]), eventually);
    const passed = () =>
      ana.network.connections
        .get()
        .flatMap(({ connections: said }) => said?.peers ?? [])
        .reduce((sum, each) => sum + each.passed, 0);
    const before = passed();
    await (await general(eva)).post("Is anybody there?");
    await vi.waitFor(() => expect(passed()).toBeGreaterThan(before), eventually);
    stop();
  });
});

describe("three devices whose relay dies", () => {
  it("keep chatting with read receipts, and upload everything when it returns", async () => {
    const people = await company("Ana", "Ben", "Eva");
    await allDirect(people);
    relay.stop();
    const channels = await Promise.all(people.map(({ space }) => general(space)));
    const [anas, bens, evas] = channels;
    if (anas === undefined || bens === undefined || evas === undefined) throw new Error("three");
    const posted = await anas.post("Is anybody there?");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    await bens.post("I am");
    for (const channel of channels) {
      await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(2), eventually);
    }
    const receipt = anas.receipt(posted.message);
    await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
    for (const channel of [bens, evas]) {
      for (const { key } of channel.messages.get()) channel.markRead(key);
    }
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
    const ana = people[0]?.space;
    await vi.waitFor(
      () => expect(ana?.sync.get()).toMatchObject({ waiting: 0, equal: true, devicesDirect: 2 }),
      eventually,
    );
    expect(ana?.sync.get().network.kind).not.toBe("connected");
    expect(ana?.members.get().map(({ devices }) => devices[0]?.path)).toEqual([
      undefined,
      "direct",
      "direct",
    ]);

    // A device that uses only the relay receives everything.
    relay.start();
    for (const { space, tab } of people) {
      tab.app.connectNow();
      await vi.waitFor(() => expect(space.sync.get().network.kind).toBe("connected"), eventually);
    }
    world.peers = undefined;
    const late = await world.browser("Late").tab();
    await late.app.introduce("Late");
    const tag = await late.app.join(link);
    if (typeof tag !== "string") throw new Error(`${tag.reason}: ${tag.detail}`);
    const lates = await general(spaceOf(late, tag));
    await vi.waitFor(() => expect(lates.messages.get()).toHaveLength(2), eventually);
  });
});

describe("in a large space", () => {
  beforeEach(() => {
    // Effectively never, so anything shown within seconds came by ephemeral message.
    world.registers = { smallSpaceLogs: 1, renewMs: 3_600_000 };
  });

  it("an author sees receipts and who is up to date without waiting for periodic updates", async () => {
    const [ana, ben, eva] = await company("Ana", "Ben", "Eva");
    if (ana === undefined || ben === undefined || eva === undefined) throw new Error("three");
    const anas = await general(ana.space);
    const posted = await anas.post("Hello");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    const receipt = anas.receipt(posted.message);
    await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
    // Receipts for other authors' messages do not arrive this soon.
    const has = (of: "everybody" | "this device") => ({ count: 0, of });
    const all = [has("everybody"), has("this device"), has("this device")];
    await vi.waitFor(() => expect(behind(ana.space)).toEqual(all), eventually);
    for (const { space } of [ben, eva]) {
      const channel = await general(space);
      await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(1), eventually);
      for (const { key } of channel.messages.get()) channel.markRead(key);
    }
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);

    // The status is also correct after a reload, and in another tab.
    ana.tab.die();
    const [again, beside] = [await ana.browser.tab(), await ana.browser.tab()];
    for (const tab of [again, beside]) {
      const space = spaceOf(tab, ana.space.tag);
      await vi.waitFor(() => expect(behind(space)).toEqual(all), eventually);
      const channel = await general(space);
      await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(1), eventually);
      const after = channel.receipt(channel.messages.get()[0]?.key ?? "");
      await vi.waitFor(() => expect(after.get().level).toBe("read"), eventually);
    }
    await (await general(spaceOf(beside, ana.space.tag))).post("And again");
    for (const tab of [again, beside]) {
      const channel = await general(spaceOf(tab, ana.space.tag));
      await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(2), eventually);
      const after = channel.receipt(channel.messages.get()[1]?.key ?? "");
      await vi.waitFor(() => expect(after.get().level).toBe("delivered"), eventually);
    }
  });

  it("receipts arrive through the relay when a direct connection has failed undetected", async () => {
    const people = await company("Ana", "Ben");
    await allDirect(people);
    const [ana] = people;
    if (ana === undefined) throw new Error("two");
    hub.loses = () => true;
    const anas = await general(ana.space);
    const posted = await anas.post("Hello");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    const receipt = anas.receipt(posted.message);
    await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
    expect(ana.space.sync.get()).toMatchObject({ devicesOnline: 1, devicesDirect: 1 });
  });

  it("an author requests the receipts missed during an undetected network outage", async () => {
    world.peers = undefined;
    const [ana, ben] = await company("Ana", "Ben");
    if (ana === undefined || ben === undefined) throw new Error("two");
    const [anas, bens] = [await general(ana.space), await general(ben.space)];
    const posted = await anas.post("Hello");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    const receipt = anas.receipt(posted.message);
    await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);

    // From here on, Ben's ephemeral messages are lost without his knowledge.
    relay.losesEphemerals = true;
    for (const { key } of bens.messages.get()) bens.markRead(key);
    await new Promise((done) => setTimeout(done, 2_000));
    expect(receipt.get().level).toBe("delivered");
    relay.losesEphemerals = false;
    ana.browser.online.set(false);
    ana.browser.online.set(true);
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
  });

  it("an author requests a receipt from an online member if the relay dropped it", async () => {
    world.peers = undefined;
    const [ana, ben] = await company("Ana", "Ben");
    if (ana === undefined || ben === undefined) throw new Error("two");
    const [anas, bens] = [await general(ana.space), await general(ben.space)];
    const post = async (text: string) => {
      const posted = await anas.post(text);
      if (posted.kind !== "posted") throw new Error(posted.kind);
      return anas.receipt(posted.message);
    };
    const isDelivered = async (receipt: Awaited<ReturnType<typeof post>>) =>
      vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
    await isDelivered(await post("Hello"));
    relay.losesEphemerals = true;
    const lost = await post("Are you there?");
    await vi.waitFor(() => expect(bens.messages.get()).toHaveLength(2), eventually);
    // He has sent the receipt by then.
    await new Promise((done) => setTimeout(done, 1_500));
    relay.losesEphemerals = false;
    await isDelivered(lost);
  });

  it("a returning author gets live receipts from online members and stored ones from the rest", async () => {
    const [ana, ben, eva] = await company("Ana", "Ben", "Eva");
    if (ana === undefined || ben === undefined || eva === undefined) throw new Error("three");
    await eva.tab.app.setOffline(true);
    const anas = await general(ana.space);
    const posted = await anas.post("I have to go");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    const receipt = anas.receipt(posted.message);
    await vi.waitFor(() => expect(receipt.get()).toMatchObject({ delivered: 1 }), eventually);
    await ana.tab.app.setOffline(true);

    await eva.tab.app.setOffline(false);
    for (const { space } of [ben, eva]) {
      const channel = await general(space);
      await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(1), eventually);
      for (const { key } of channel.messages.get()) channel.markRead(key);
    }
    // Ben is online when Ana returns. Eva is not: her page was hidden, as it is before closing.
    const evas = eva.space.members.get().flatMap(({ devices }) => devices);
    const device = evas.find(({ isThis }) => isThis)?.replica;
    await vi.waitFor(async () => {
      eva.tab.hide();
      const registers = await relay.store.registers(ana.space.tag);
      // Her clock, her name, and what she has read.
      expect(registers.filter(({ replica }) => replica === device)).toHaveLength(3);
    }, eventually);
    eva.tab.close();
    await ana.tab.app.setOffline(false);
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
  });
});

describe("two people without any relay", () => {
  it("connect their devices by exchanging connection codes", async () => {
    hub.isUp = false;
    const [ana, ben] = await company("Ana", "Ben");
    if (ana === undefined || ben === undefined) throw new Error("two");
    relay.stop();
    hub.isUp = true;
    const offer = codeOf(await ana.space.invites.makeHandCode());
    expect(await ana.space.invites.takeHandCode(offer)).toEqual({
      kind: "refused",
      reason: "own code",
    });
    // A messaging app has split the code, and there is text around it.
    const answer = codeOf(
      await ben.space.invites.takeHandCode(`Here: ${offer.slice(0, 90)}\n${offer.slice(90)}`),
    );
    const cut = await ana.space.invites.takeHandCode(answer.slice(0, -9));
    expect(cut).toEqual({ kind: "refused", reason: "damaged" });
    expect(await ana.space.invites.takeHandCode(answer)).toEqual({
      kind: "connecting",
      name: "Ben",
    });
    await allDirect([ana, ben]);
    const [anas, bens] = [await general(ana.space), await general(ben.space)];
    await anas.post("We have no relay");
    await vi.waitFor(() => expect(bens.messages.get()).toHaveLength(1), eventually);
    // A used code does not work again.
    expect(await ana.space.invites.takeHandCode(answer)).toEqual({
      kind: "refused",
      reason: "outdated",
    });
  });

  it("keep a space's original relay address when one joins by connection code from an app hosted elsewhere", async () => {
    const other = world.relay("https://other.test");
    const ana = await world.browser("Ana").tab();
    const ben = await world.browser("Ben", other.origin).tab();
    await ana.app.introduce("Ana");
    await ben.app.introduce("Ben");
    const here = spaceOf(ana, await ana.app.createSpace("Garden"));
    await (await general(here)).post("Before you came");
    await ben.app.join(codeOf(await here.invites.inviteByHand()));
    expect(spaceOf(ben, here.tag).core.record.get().relays).toEqual([relay.origin]);
  });

  it("share a space that never had a relay, by joining with a connection code", async () => {
    relay.stop();
    const [ana, ben] = [await world.browser("Ana").tab(), await world.browser("Ben").tab()];
    await ana.app.introduce("Ana");
    await ben.app.introduce("Ben");
    const here = spaceOf(ana, await ana.app.createSpace("Garden"));
    await (await general(here)).post("Before you came");
    const invite = codeOf(await here.invites.inviteByHand());
    expect(await ben.app.readInvite(invite)).toMatchObject({
      ...{ kind: "invite", space: "Garden", inviter: "Ana", mine: undefined, relay: undefined },
    });
    for (const cut of [20, 21, 22, 23]) {
      expect(await ben.app.readInvite(invite.slice(0, -cut))).toMatchObject({ reason: "damaged" });
    }
    const tag = await ben.app.join(invite);
    if (typeof tag !== "string") throw new Error(`${tag.reason}: ${tag.detail}`);
    const there = spaceOf(ben, tag);
    await here.invites.takeHandCode(codeOf(await there.invites.takeHandCode(invite)));
    for (const space of [here, there]) {
      await vi.waitFor(() => expect(space.members.get()).toHaveLength(2), eventually);
    }
    const bens = await general(there);
    await vi.waitFor(() => expect(bens.messages.get()).toHaveLength(1), eventually);
    await bens.post("I am here");
    const anas = await general(here);
    await vi.waitFor(() => expect(anas.messages.get()).toHaveLength(2), eventually);

    relay.start();
    for (const { app } of [ana, ben]) app.connectNow();
    await vi.waitFor(() => expect(there.sync.get().network.kind).toBe("connected"), eventually);
  });

  it("reconnect a reloaded device with one connection code, after which it connects to the other members too", async () => {
    const people = await company("Ana", "Ben", "Eva");
    await allDirect(people);
    relay.stop();
    const [ana, ben, eva] = people;
    if (ana === undefined || ben === undefined || eva === undefined) throw new Error("three");
    // Connections do not survive a reload, and nothing can tell the new page about the other
    // devices.
    eva.tab.die();
    const evas = spaceOf(await eva.browser.tab(), eva.space.tag);
    await (await general(ben.space)).post("Where is Eva?");
    await ana.space.invites.takeHandCode(
      codeOf(await evas.invites.takeHandCode(codeOf(await ana.space.invites.makeHandCode()))),
    );
    await vi.waitFor(() => expect(evas.sync.get().devicesDirect).toBe(2), eventually);
    const { messages } = await general(evas);
    await vi.waitFor(() => expect(messages.get()).toHaveLength(1), eventually);
  });

  it("get an explanation when they enter someone else's connection code", async () => {
    const [ana, ben] = await company("Ana", "Ben");
    const [eva] = await company("Eva");
    if (ana === undefined || ben === undefined || eva === undefined) throw new Error("three");
    const reasonOf = async (code: string) => {
      const answer = await ana.space.invites.takeHandCode(code);
      return answer.kind === "refused" ? answer.reason : answer.kind;
    };
    expect(await reasonOf(codeOf(await eva.space.invites.makeHandCode()))).toBe("other space");
    expect(await reasonOf("Hello")).toBe("not a code");
    await ana.tab.app.setRelayOnly(true);
    expect(await reasonOf(codeOf(await ben.space.invites.makeHandCode()))).toBe("switched off");
  });
});

it("cursors are forwarded by a common peer when there is no relay or direct connection", async () => {
  const people = await company("Ana", "Ben", "Eva");
  const id = await people[0]?.space.catalog.createNote("Plan");
  if (id === undefined) throw new Error("nobody");
  await allDirect(people);
  await vi.waitFor(
    () => expect(people.map(({ space }) => space.catalog.notes.get().length)).toEqual([1, 1, 1]),
    eventually,
  );
  relay.stop();
  hub.isUp = false;
  hub.cutOne();
  const notes = await Promise.all(people.map(({ space }) => space.notes.open(id)));
  for (const [at, { awareness }] of notes.entries()) awareness.setLocalStateField("at", at);
  await vi.waitFor(
    () => expect(notes.map(({ awareness }) => awareness.getStates().size)).toEqual([3, 3, 3]),
    eventually,
  );
  expect(hub.openChannels).toBe(2);
});

describe("direct connections", () => {
  it("are set up through a common peer once the relay is gone", async () => {
    const people = await company("Ana", "Ben", "Eva");
    await allDirect(people);
    relay.stop();
    // Whichever pair was disconnected, only the third device can forward their signals.
    for (let round = 0; round < 3; round++) {
      expect(hub.cutOne()).toBe(true);
      expect(hub.openChannels).toBe(2);
      await vi.waitFor(() => expect(hub.openChannels).toBe(3), eventually);
      await allDirect(people);
    }
  });

  it("are not set up from a connection request that is broadcast instead of addressed to one device", async () => {
    const people = await company("Ana", "Ben", "Eva");
    await allDirect(people);
    const [ana] = people;
    if (ana === undefined) throw new Error("three");
    const { core } = spaceOf(await ana.browser.tab(), ana.space.tag);
    // Right after a connection was made, another one with the same device is refused anyway.
    await new Promise((done) => setTimeout(done, 600));
    const made = hub.made;
    const description = {
      ...{ user: "user", password: "a".repeat(22), fingerprint: new Uint8Array(32) },
      candidates: [{ type: "host", priority: 1, port: 80, address: "192.0.2.1" }],
    } as const;
    for (const kind of ["offer", "call"] as const) {
      const attempt = crypto.getRandomValues(new Uint8Array(8));
      const signal = kind === "call" ? { kind, attempt } : { kind, attempt, round: 0, description };
      const encrypted = await core.encryptEphemeral(
        encodeEphemeralContent({ kind: "signal", signal }),
        undefined,
      );
      // Ana's leader tab forwards a message that another of her tabs encrypted.
      const wish = { kind: "whisper", space: ana.space.tag, sealed: encrypted } as const;
      core.device.tabs.post({ kind: "wish", wish });
    }
    // Ephemeral messages are ordered, so a device that received the next one has received these.
    await (await general(ana.space)).post("Did you hear that?");
    for (const { space } of people) {
      const { messages } = await general(space);
      await vi.waitFor(() => expect(messages.get()).toHaveLength(1), eventually);
    }
    expect(hub.made).toBe(made);
  });

  it("are refused to a non-member who has the keys, and diagnostics report it", async () => {
    const people = await company("Ana", "Ben");
    await allDirect(people);
    const [ana, ben] = people;
    if (ana === undefined || ben === undefined) throw new Error("two");
    const { core } = ben.space;
    const { suite } = core.device;
    const { secret, publicKey } = await suite.newSigningPair();
    const outsider = {
      ...core.encryptor,
      secret,
      publicKey,
      replica: replicaIdOf(suite, publicKey),
    };
    const to = ana.space.core.replica;
    /** As if Ben's device had passed it on. */
    const pass = (publicKey: Uint8Array, ephemeral: Uint8Array): void => {
      const cutter = new FrameCutter();
      cutter.push(encodeFrame({ type: "ephemeral", space: 0, publicKey, ephemeral }));
      hub.inject(cutter.take() ?? new Uint8Array());
    };
    const call = async (encryptor: EntryEncryptor): Promise<void> => {
      // Right after a connection was made, another one with the same device is refused anyway.
      await new Promise((done) => setTimeout(done, 600));
      const nonce = crypto.getRandomValues(new Uint8Array(16));
      const description = {
        ...{ user: "user", password: "a".repeat(22), fingerprint: new Uint8Array(32) },
        candidates: [],
      };
      const signal = { attempt: new Uint8Array(8), round: 0, description };
      for (const kind of ["offer", "call"] as const) {
        const plain = encodeEphemeralContent({ kind: "signal", signal: { kind, ...signal } });
        const counter = kind === "offer" ? 1 : 2;
        const ephemeral = await encryptEphemeral(encryptor, { to, nonce, counter, plain });
        pass(encryptor.publicKey, ephemeral);
      }
      await new Promise((done) => setTimeout(done, 300));
    };
    const ofNoMember = async () =>
      Number(/(\d+) of no member/.exec(await ana.tab.app.devices.diagnostics())?.[1] ?? 0);
    const before = await ofNoMember();
    const made = hub.made;
    await call(outsider);
    expect(hub.made).toBe(made);
    await call(core.encryptor);
    await expect.poll(() => hub.made, eventually).toBeGreaterThan(made);

    const unheardOf = await core.encryptEphemeral(new Uint8Array(), to);
    const forged = unheardOf.slice();
    forged[forged.length - 1] = (forged.at(-1) ?? 0) ^ 1;
    for (const ephemeral of [forged, unheardOf, unheardOf])
      pass(core.encryptor.publicKey, ephemeral);
    const told = async (words: RegExp) =>
      vi.waitFor(
        async () => expect(await ana.tab.app.devices.diagnostics()).toMatch(words),
        eventually,
      );
    for (const reason of ["1 forged", "1 malformed", "\\d+ heard before"]) {
      await told(new RegExp(`ephemeral messages ignored: .*\\b${reason}`));
    }
    // A new member's signals arrive before their membership entry.
    expect(await ofNoMember()).toBe(before + 2);
    // Data that is not a frame ends the connection.
    hub.inject(new Uint8Array(9).fill(255));
    await told(/ [0-9a-f]{8} let go at .*Z \(\d+\): ./);
  });

  it("forged presence updates cause only limited work", async () => {
    const people = await company("Ana", "Ben", "Eva");
    const [ana, ben] = people;
    if (ana === undefined || ben === undefined) throw new Error("three");
    const { core } = spaceOf(await ana.browser.tab(), ana.space.tag);
    const replica = ben.space.core.replica;
    const forged = new Uint8Array(64).fill(1);
    const presenceUpdates = Array.from({ length: 100 }, (_, index) => ({
      ...{ replica: index % 2 === 0 ? replica : core.replica, signature: forged },
      ...{ incarnation: 2 ** 47, version: index, status: "left" as const },
      ...{ where: undefined, typing: false },
    }));
    const plain = encodeEphemeralContent({ kind: "presence", presenceUpdates });
    const encrypted = await core.encryptEphemeral(plain, undefined);
    const verify = vi.spyOn(webcrypto.subtle, "verify");
    const checks = () =>
      verify.mock.calls.filter(([, , signature]) => equalBytes(signature as Uint8Array, forged));
    // Ana's leader tab forwards a message that another of her tabs encrypted.
    const wish = { kind: "whisper", space: ana.space.tag, sealed: encrypted } as const;
    core.device.tabs.post({ kind: "wish", wish });
    await vi.waitFor(() => expect(checks().length).toBeGreaterThanOrEqual(2), eventually);
    // Long enough to verify all of them.
    await (await general(ana.space)).post("Did you hear that?");
    const { messages } = await general(ben.space);
    await vi.waitFor(() => expect(messages.get()).toHaveLength(1), eventually);
    // By Ben's device and by Eva's.
    expect(checks()).toHaveLength(2);
    vi.restoreAllMocks();
  });

  it("close under the Work offline and Relays only settings, and resume afterwards", async () => {
    const people = await company("Ana", "Ben");
    await allDirect(people);
    const [ana] = people;
    if (ana === undefined) throw new Error("two");
    await ana.tab.app.setRelayOnly(true);
    await vi.waitFor(() => expect(hub.openChannels).toBe(0), eventually);
    expect(ana.space.sync.get().network.kind).toBe("connected");
    await ana.tab.app.setRelayOnly(false);
    await allDirect(people);
    await ana.tab.app.setOffline(true);
    await vi.waitFor(() => expect(hub.openChannels).toBe(0), eventually);
  });

  it("are not opened by a tab that takes over syncing after another tab turned on hiding the IP address", async () => {
    const people = await company("Ana", "Ben");
    await allDirect(people);
    const [ana] = people;
    if (ana === undefined) throw new Error("two");
    const second = await ana.browser.tab();
    ana.browser.muted.add(ana.tab.number);
    await ana.tab.app.setRelayOnly(true);
    await vi.waitFor(() => expect(hub.openChannels).toBe(0), eventually);
    ana.tab.die();
    const { sync } = spaceOf(second, ana.space.tag);
    await vi.waitFor(() => {
      expect(sync.get().network.kind).toBe("connected");
      expect(sync.get().devicesOnline).toBe(1);
    }, eventually);
    // Long enough to set up a connection.
    await new Promise((done) => setTimeout(done, 1_500));
    expect(hub.openChannels).toBe(0);
    expect(second.app.relayOnly.get()).toBe(true);
  });

  it("close even if the disk is too full to save the setting to hide the IP address", async () => {
    const people = await company("Ana", "Ben");
    await allDirect(people);
    const [ana] = people;
    if (ana === undefined) throw new Error("two");
    ana.browser.full = true;
    await expect(ana.tab.app.setRelayOnly(true)).rejects.toThrow("full");
    await vi.waitFor(() => expect(hub.openChannels).toBe(0), eventually);
    ana.browser.full = false;
  });

  it("are re-established after a failure and after a reload", async () => {
    const people = await company("Ana", "Ben");
    await allDirect(people);
    hub.cut();
    await allDirect(people);
    const [ana, ben] = people;
    if (ana === undefined || ben === undefined) throw new Error("two");
    for (const { browser, tab, space } of [ana, ben]) {
      tab.die();
      const again = await browser.tab();
      await vi.waitFor(
        () => expect(spaceOf(again, space.tag).sync.get().devicesDirect).toBe(1),
        eventually,
      );
    }
  });
});
