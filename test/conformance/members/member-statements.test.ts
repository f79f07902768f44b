/**
 * What the app says about members and devices follows their current state.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { eventLineTexts } from "@skein/client/views/chat/event-line-text.ts";
import { pillState } from "@skein/client/views/sync/pill-state.ts";
import { withoutIsolates } from "@skein/client/language/t.ts";
import { wordsOf } from "@skein/shared/space/linking-secret.ts";
import {
  another,
  eventually,
  type Person,
  spaceOf,
  talking,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { conversationOf, idle } from "../../support/chatting.ts";
import { deviceOf, revoke } from "../../support/revoking.ts";
import { alsoOn, linked } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const pass = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

async function linesOf({ space }: Person): Promise<readonly string[]> {
  const nowMs = world.env.clock.now();
  const events = (await space.people.events()).map((event) => ({ ...event, atMs: nowMs }));
  return eventLineTexts(events, nowMs, nowMs).map(withoutIsolates);
}

const untilLines = (person: Person, lines: readonly string[]): Promise<void> =>
  expect.poll(() => linesOf(person), eventually).toEqual(lines);

const untilNamed = ({ space }: Person, name: string): Promise<void> =>
  expect.poll(() => space.description.get().name, eventually).toBe(name);

it("lines and labels follow a removal, a readmission and a departure", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const [group] = await conversationOf("direct", ana, cleo);
  await group.space.people.admit([ben.space.core.me]);
  await idle(ana, ben, cleo);
  const [joins = ""] = await linesOf(ana);
  expect(joins).toMatch(/^(Ben and Cleo|Cleo and Ben) joined$/);

  await ana.space.removeMember(ben.space.core.me);
  await untilLines(cleo, [joins, "Ana removed Ben"]);
  await untilNamed(group, "Cleo, Ben (removed)");
  await untilLines(group, ["Ben was removed"]);
  await idle(ana, ben, cleo);
  expect(ben.space.people.isBack.get()).toBe(false);

  await ana.space.setRole(ben.space.core.me, "editor");
  await untilLines(cleo, [joins, "Ana removed Ben", "Ben is back"]);
  await untilNamed(group, "Cleo, Ben (not in this chat)");
  await idle(ana, cleo);
  ben.tab.close();
  const back = await another(ben);
  await untilLines(back, [joins, "You were removed", "You are back"]);
  await expect.poll(() => back.space.people.isBack.get(), eventually).toBe(true);
  await back.space.people.acknowledgeReturn();
  await expect.poll(() => back.space.people.isBack.get(), eventually).toBe(false);

  await cleo.tab.app.leave(cleo.space.tag);
  await untilLines(ana, [joins, "Ana removed Ben", "Ben is back", "Cleo left"]);
  await untilNamed(group, "Cleo (left), Ben (not in this chat)");
});

it("the outbox is empty after a removal from a conversation that the device was still joining", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const [group] = await conversationOf("direct", ana, cleo);
  await idle(ana, ben, cleo);
  await group.space.people.admit([ben.space.core.me]);
  await vi.waitFor(() => expect(spaceOf(ben.tab, group.space.tag).core.head.get()).toBe(1), {
    ...eventually,
    interval: 1,
  });
  await ben.tab.app.setOffline(true);
  await ana.space.removeMember(ben.space.core.me);
  await idle(ana, cleo);
  await ana.space.setRole(ben.space.core.me, "editor");
  await idle(ana, cleo);
  await ben.tab.app.setOffline(false);
  const lost = spaceOf(ben.tab, group.space.tag);
  await expect.poll(() => lost.isRemoved.get(), eventually).toBe(true);
  await pass(10_000);
  expect(lost.core.sent.get().storedTo).toBe(0);
  expect([ben.space.outbox.items.get(), lost.outbox.items.get()]).toEqual([[], []]);
  expect(pillState(ben.space.sync.get(), [], true).kind).toBe("equal");
});

it.each(["online", "offline"])(
  "leaving never reads as a removal on the user's other device that is %s",
  async (state) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    await conversationOf("private", ana, ben);
    const phone = await alsoOn(world, ben);
    await idle(ana, ben, phone);
    const { app } = phone.tab;
    const said: unknown[] = [];
    app.troubles.subscribe(() => said.push(...app.troubles.get()));
    // A slow device learns of the new keys before it has deleted the space.
    const part = app.held.exit.part.bind(app.held.exit);
    app.held.exit.part = (...given) => pass(8_000).then(() => part(...given));
    await app.setOffline(state === "offline");
    await ben.tab.app.leave(ben.space.tag);
    await idle(ana, ben);
    await app.setOffline(false);
    await expect.poll(() => phone.space.people.hasLeft.get(), eventually).toBe(true);
    await expect.poll(() => app.spaces.get(), eventually).toEqual([]);
    expect(said).toEqual([]);
  },
);

it("revoking a linked device ends the notice about a new device", async () => {
  // Introductions tie on their Lamport time, so the random replica ids order them.
  const [ana, ...others] = await talking(world, "Ana", "Ben", "Cleo", "Dan", "Eve");
  for (const member of others) {
    const phone = await alsoOn(world, member);
    await expect.poll(() => ana.space.people.furtherDevices.get(), eventually).toHaveLength(1);
    await revoke(member.tab, phone);
    await expect.poll(() => ana.space.people.furtherDevices.get(), eventually).toEqual([]);
  }
});

it("a device's last-seen time is recent, although no other device was online with it", async () => {
  const [ana] = await talking(world, "Ana");
  const phone = await alsoOn(world, ana);
  await idle(ana, phone);
  ana.tab.close();
  await pass(6 * 60_000);
  const offlineMs = world.env.clock.now();
  phone.tab.die();
  await pass(60_000);
  const devices = await (await another(ana)).tab.app.devices.own();
  const seenMs = () => devices.get().find(({ device }) => device === deviceOf(phone))?.seenAtMs;
  await expect.poll(seenMs, eventually).toBeGreaterThanOrEqual(offlineMs - 121_000);
  expect(seenMs()).toBeLessThanOrEqual(offlineMs);
}, 600_000);

it("a linked device is not up to date until its conversations have arrived", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await conversationOf("direct", ana, cleo);
  await conversationOf("direct", ben, ana);
  await idle(ana, ben, cleo);
  const tab = await linked(ana.tab, world.browser("Ana’s phone"));
  // A slow device, whose space is in sync long before the conversations.
  const { entry } = tab.app.held;
  const enter = entry.enterOwn.bind(entry);
  entry.enterOwn = (tag, record) => pass(record.within ? 2_000 : 0).then(() => enter(tag, record));
  const { sync, conversations } = await vi.waitFor(() => spaceOf(tab, ana.space.tag), {
    ...eventually,
    interval: 1,
  });
  const countsWhenDone = new Set<number>();
  const look = (): void => {
    const received = conversations.all.get().filter(({ core }) => core.vector.get().size > 1);
    if (pillState(sync.get(), [], true).kind === "equal") countsWhenDone.add(received.length);
  };
  look();
  sync.subscribe(look);
  await pass(10_000);
  expect([...countsWhenDone]).toEqual([2]);
  expect(conversations.rows.get()).toHaveLength(2);
});

it("recovery with words that the relay does not know says so, even if asked at once", async () => {
  const { app } = await world.browser("Ana").tab();
  const asked = new Promise<ReturnType<typeof app.devices.arrival>>((resolve) => {
    app.me.subscribe(() => resolve(app.devices.arrival()));
  });
  await app.account.link(wordsOf(new Uint8Array(16).fill(7)));
  const arrival = await asked;
  await expect.poll(() => arrival.get(), eventually).toEqual({ kind: "nothing", isUnknown: true });
});

it("search labels a voice message without its file extension", async () => {
  const [{ space, channel }] = await talking(world, "Ana");
  const files = await space.files();
  const object = await files.keep(new Blob(["hum"]), () => {}, new AbortController().signal);
  await channel.post("", undefined, [{ name: "Voice message.weba", object, preview: undefined }]);
  const excerpts = async () =>
    (await space.search(wordsAlone("voice")))?.texts.map(({ excerpt }) => excerpt);
  await expect.poll(excerpts, eventually).toEqual(["Voice message"]);
});
