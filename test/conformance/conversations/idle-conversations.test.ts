/**
 * Conversations that a page lists without opening them behave as open ones do.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  deviceKey,
  deviceValue,
  levelKey,
  levelValue,
} from "@skein/client/model/settings/notify-settings.ts";
import { readSummaries } from "@skein/client/runtime/conversations/idle-rows.ts";
import { pendingReadmissions } from "@skein/client/runtime/conversations/readmissions.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { SpaceWatches } from "@skein/shared/device/space-watches.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import {
  another,
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  textsIn,
  together,
  untilNewKeys,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { byHand } from "../../support/by-hand.ts";
import { untilIdle } from "../../support/idle.ts";
import { PeerHub } from "../../support/peer-hub.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

type Options = Parameters<typeof another>[1];
const cost = { memoryKib: 64, passes: 1, lanes: 1 };
const opened = ({ space }: Person) => space.conversations.all.get().map(({ tag }) => tag);
const rows = ({ space }: Person) => space.conversations.rows.get();
const channelOf = ({ tab }: Person, tag: SpaceTag) => openGeneral(spaceOf(tab, tag));

/** Resolves with the entry's seq once it is committed. */
async function write(person: Person, tag: SpaceTag, text: string) {
  const channel = await channelOf(person, tag);
  const { head } = spaceOf(person.tab, tag).core;
  const before = head.get();
  await channel.post(text);
  await expect.poll(() => head.get(), eventually).toBeGreaterThan(before);
  return head.get();
}

async function page(person: Person, options: Options = {}) {
  const next = await another(person, {
    ...options,
    first: { space: undefined, shown: Promise.resolve() },
  });
  await expect.poll(() => next.tab.app.isWhole.get(), eventually).toBe(true);
  return next;
}

function reload(person: Person, options: Options = {}) {
  person.tab.close();
  return page(person, options);
}

/** Reloads until the conversation is idle, and the relay has confirmed its digests. */
async function idle(person: Person, tag: SpaceTag, options: Options = {}): Promise<Person> {
  const open = await reload(person);
  await expect
    .poll(async () => (await readSummaries(open.space.core.device.kv)).has(tag), eventually)
    .toBe(true);
  const add = vi.spyOn(SpaceWatches.prototype, "add").mockClear();
  const next = await reload(open, options);
  await expect
    .poll(() => (add.mock.contexts[0] as SpaceWatches | undefined)?.quietFrames, eventually)
    .toBeGreaterThan(1);
  expect(opened(next)).toEqual([]);
  return next;
}

/** Ben has written to Ana and closed his tab. */
async function pair(kind: "direct" | "private" = "direct") {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const tag = await ben.tab.app.conversations.start(ben.space.tag, {
    kind,
    name: "plums",
    others: [ana.space.core.me],
  });
  await (await channelOf(ben, tag)).post("Plums?");
  await expect.poll(() => rows(ana), eventually).toMatchObject([{ unread: 1 }]);
  ben.tab.close();
  return { ana, ben, tag };
}

async function alone(staysDays = 0) {
  const [ana] = await together(world, "Ana");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "plums",
    others: [],
  });
  const channel = await channelOf(ana, tag);
  if (staysDays > 0) await spaceOf(ana.tab, tag).catalog.setStays(channel.id, staysDays);
  await write(ana, tag, "Ripe");
  return { ana: await idle(ana, tag), tag };
}

it("an inactive conversation receives a message, updates its unread count, notifies the user and sends a receipt", async () => {
  const { tag, ...before } = await pair();
  const { app } = before.ana.tab;
  await app.notifyPermission(true);
  await app.setSetting(deviceKey(before.ana.space.core.identity().deviceId), deviceValue("text"));
  const ana = await idle(before.ana, tag, { isUnattended: true });
  expect(rows(ana)).toMatchObject([{ name: "Ben", unread: 1 }]);
  expect(ana.space.chat.news.get()).toMatchObject([{ conversation: tag, count: 1 }]);
  const totals = [ana.space.summary.get().unread];
  ana.space.summary.subscribe(() => totals.push(ana.space.summary.get().unread));

  relay.losesEphemerals = true;
  const bens = await channelOf(await another(before.ben), tag);
  const posted = await bens.post("Or pears?");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  await expect.poll(() => bens.receipt(posted.message).get().level, eventually).toBe("delivered");
  await expect.poll(() => ana.browser.tray.heard, eventually).toEqual(["Ben: Or pears?"]);
  await expect.poll(() => totals, eventually).toEqual([1, 2]);
});

it("an inactive conversation fetches messages sent while the page was closed", async () => {
  const { tag, ...before } = await pair();
  (await idle(before.ana, tag)).tab.close();
  const ben = await another(before.ben);
  await spaceOf(ben.tab, tag).core.untilSent(await write(ben, tag, "Or pears?"));
  ben.tab.close();
  const ana = await page(before.ana);
  await expect.poll(() => rows(ana), eventually).toMatchObject([{ unread: 2 }]);
});

it("an inactive direct chat is searched and backed up without being loaded, and starting it again creates no duplicate", async () => {
  const { tag, ben, ...before } = await pair();
  const ana = await idle(before.ana, tag);
  await expect
    .poll(async () => (await ana.space.search(wordsAlone("plums")))?.texts, eventually)
    .toHaveLength(1);
  const options = { passphrase: "four words of mine", cost };
  const { file } = await ana.tab.app.backups.backUp(options);
  expect(opened(ana)).toEqual([]);
  expect(
    await ana.tab.app.conversations.start(ana.space.tag, {
      kind: "direct",
      others: [ben.space.core.me],
    }),
  ).toBe(tag);

  relay.stop();
  const tab = await world.browser("new").tab();
  await tab.app.backups.restore(file, options);
  expect(textsIn(await openGeneral(spaceOf(tab, tag)))).toEqual(["Plums?"]);
});

it("a second tab can post to a conversation that was not loaded, and its message is sent after a reload if that tab crashes", async () => {
  const { ana, tag } = await alone();
  const [follower, third] = [await page(ana), await page(ana)];
  expect(opened(follower)).toEqual([]);
  await spaceOf(follower.tab, tag).core.untilSent(await write(follower, tag, "Sweet"));
  await expect.poll(() => opened(third), eventually).toEqual([tag]);
  for (const { tab } of [follower, third]) tab.close();

  const leader = await idle(ana, tag);
  const unheard = await page(leader);
  leader.browser.muted.add(unheard.tab.number);
  const head = await write(unheard, tag, "Gone");
  unheard.tab.die();
  await reload(leader);
  await expect.poll(() => relay.store.heads(tag), eventually).toMatchObject([{ to: head }]);
});

it("a conversation read just before the page closes shows no unread messages after a reload", async () => {
  const { tag, ...before } = await pair();
  const ana = await idle(before.ana, tag);
  relay.stop();
  const channel = await channelOf(ana, tag);
  await channel.markAllRead();
  const { core } = spaceOf(ana.tab, tag);
  await expect
    .poll(() => core.board.readMark(channel.id, core.replica).size, eventually)
    .toBeGreaterThan(0);
  const next = await reload(ana);
  await expect.poll(() => rows(next), eventually).toMatchObject([{ unread: 0 }]);
});

/** Ben has written in a private channel of four, which uses inboxes. */
async function group() {
  const [ana, ben, cleo, dan] = await together(world, "Ana", "Ben", "Cleo", "Dan");
  const others = [ana, cleo, dan].map(({ space }) => space.core.me);
  const tag = await ben.tab.app.conversations.start(ben.space.tag, {
    kind: "private",
    name: "plums",
    others,
  });
  await write(ben, tag, "Plums?");
  for (const each of [ana, cleo, dan])
    await expect.poll(() => rows(each), eventually).toMatchObject([{ unread: 1 }]);
  const settled = () => untilIdle(ana.browser, ben.browser, cleo.browser, dan.browser);
  await settled();
  return { ana, ben, cleo, dan, tag, settled };
}

function readerCount({ tab }: Person, tag: SpaceTag): number {
  const { board, documents, replica } = spaceOf(tab, tag).core;
  return [...board.readers(documents.general)].filter(
    ([by, mark]) => by !== replica && mark.size > 0,
  ).length;
}

it("reading a group message is reported to its author and the reader's other device, but not to another member", async () => {
  const { ana, ben, cleo, dan, tag, settled } = await group();
  const phone = await alsoOn(world, ana);
  await expect.poll(() => rows(phone), eventually).toMatchObject([{ unread: 1 }]);
  await untilIdle(phone.browser, ana.browser);
  await settled();
  for (const { tab } of [phone, ben, cleo, dan]) tab.close();
  (await idle(ana, tag)).tab.close();
  const reader = await another(phone);
  await (await channelOf(reader, tag)).markAllRead();
  await untilIdle(phone.browser);
  reader.tab.close();
  const laptop = await page(ana);
  await expect.poll(() => rows(laptop), eventually).toMatchObject([{ unread: 0 }]);
  const [author, other] = [await another(ben), await another(cleo)];
  await expect.poll(() => readerCount(author, tag), eventually).toBe(1);
  await settled();
  expect(readerCount(other, tag)).toBe(0);
});

it("a group message read offline is reported as read to its author the next time the app opens", async () => {
  const { ben, cleo, dan, tag, ...before } = await group();
  for (const { tab } of [ben, cleo, dan]) tab.close();
  const ana = await idle(before.ana, tag);
  relay.stop();
  await (await channelOf(ana, tag)).markAllRead();
  await expect
    .poll(
      async () => (await readSummaries(ana.space.core.device.kv)).get(tag)?.row.unread,
      eventually,
    )
    .toBe(0);
  ana.tab.close();
  relay.start();
  const next = await page(ana);
  await expect.poll(() => opened(next), eventually).toEqual([tag]);
  const author = await another(ben);
  await expect.poll(() => readerCount(author, tag), eventually).toBe(1);
});

it("once someone who left a group chat is added back, other members no longer list them as waiting to rejoin", async () => {
  const { ana, ben, cleo, tag, settled } = await group();
  await ana.tab.app.leave(tag);
  await expect.poll(() => ana.tab.app.space(tag) === undefined, eventually).toBe(true);
  await settled();
  await spaceOf(ben.tab, tag).people.admit([ana.space.core.me]);
  await expect.poll(() => rows(ana), eventually).toHaveLength(1);
  await settled();
  await expect
    .poll(() => pendingReadmissions(spaceOf(cleo.tab, tag).core).size, eventually)
    .toBe(0);
});

it("muting an inactive conversation updates its row in the conversation list", async () => {
  const { tag, ...before } = await pair();
  const ana = await idle(before.ana, tag);
  for (const { channel } of rows(ana))
    await ana.tab.app.setSetting(levelKey(tag, channel), levelValue("none"));
  await expect.poll(() => rows(ana), eventually).toMatchObject([{ unread: 1, wanted: 0 }]);
});

it("an inactive conversation rotates its keys when a member is removed from the space", async () => {
  const { tag, ben, ...before } = await pair("private");
  const ana = await idle(before.ana, tag);
  await ana.space.removeMember(ben.space.core.me);
  await expect.poll(() => rows(ana), eventually).toMatchObject([{ others: [] }]);
  await untilNewKeys(spaceOf(ana.tab, tag), 3);
});

it("an inactive conversation is loaded and shows the user as removed if that happened while the page was closed", async () => {
  const { tag, ...before } = await pair("private");
  (await idle(before.ana, tag)).tab.close();
  const ben = await another(before.ben);
  await spaceOf(ben.tab, tag).core.ready;
  await spaceOf(ben.tab, tag).removeMember(before.ana.space.core.me);
  await untilNewKeys(spaceOf(ben.tab, tag), 3);
  const ana = await page(before.ana);
  await expect.poll(() => opened(ana), eventually).toEqual([tag]);
  await expect.poll(() => spaceOf(ana.tab, tag).isRemoved.get(), eventually).toBe(true);
});

it("a member who was offline still receives the keys of a conversation that has since become inactive", async () => {
  const [first, away] = await together(world, "Ana", "Ben");
  away.tab.close();
  const others = [away.space.core.me];
  const tag = await first.tab.app.conversations.start(first.space.tag, {
    kind: "private",
    name: "plums",
    others,
  });
  const ana = await idle(first, tag);
  await ana.tab.app.conversations.start(ana.space.tag, { kind: "private", name: "pears", others });
  const { board, replica } = ana.space.core;
  await expect.poll(() => board.handovers.get(replica)?.handovers, eventually).toHaveLength(2);
  const ben = await another(away);
  await expect
    .poll(() => rows(ben), eventually)
    .toMatchObject([{ name: "pears" }, { name: "plums" }]);
});

it("the chat list sorts and previews an inactive conversation without loading it or caching its text", async () => {
  const { ana, tag } = await alone();
  const { page: listed } = await ana.tab.app.conversations.openList(ana.space.tag);
  const previews = () => listed.get()?.rows.map(({ last }) => last?.text);
  await expect.poll(previews, eventually).toEqual(["Ripe", undefined]);
  expect(opened(ana)).toEqual([]);
  const summaries = await readSummaries(ana.space.core.device.kv);
  expect(JSON.stringify(summaries.get(tag))).not.toContain("Ripe");
  await write(ana, tag, "Picked");
  await expect.poll(previews, eventually).toEqual(["Picked", undefined]);
});

it("an inactive conversation is loaded when one of its messages is due to expire", async () => {
  const { ana, tag } = await alone(1);
  const summary = (await readSummaries(ana.space.core.device.kv)).get(tag);
  ana.tab.close();
  relay.stop();
  world.aheadMs = (summary?.wakeAtMs ?? 0) - Date.now() - 500;
  expect(world.aheadMs / 86_400_000).toBeCloseTo(1, 1);
  const next = await page(ana);
  await expect.poll(() => opened(next), eventually).toEqual([tag]);
  const channel = await channelOf(next, tag);
  await expect.poll(() => textsIn(channel), eventually).toEqual([]);
});

it("an inactive conversation is uploaded again to a relay that has lost it", async () => {
  const { tag } = await alone();
  relay.stop();
  relay.store = new MemoryRelayStore();
  relay.start();
  await expect.poll(() => relay.store.heads(tag), eventually).toHaveLength(1);
});

it("a device subscribes to 24 inactive conversations and can post in each, although the relay rate-limits handshakes", async () => {
  const [first] = await together(world, "Ana");
  const tags = [];
  for (let count = 0; count < 24; count++) {
    const name = `bed ${count}`;
    tags.push(
      await first.tab.app.conversations.start(first.space.tag, {
        kind: "private",
        name,
        others: [],
      }),
    );
  }
  const open = await reload(first);
  await expect
    .poll(async () => (await readSummaries(open.space.core.device.kv)).size, eventually)
    .toBe(tags.length);
  const { roomCount } = relay;
  expect(roomCount).toBeGreaterThan(tags.length);
  open.tab.close();
  relay.stop();
  relay.helloSignatures = { perSecond: 20, burst: 20 };
  relay.start();

  const ana = await page(open);
  await expect.poll(() => relay.roomCount, eventually).toBe(roomCount);
  expect(opened(ana)).toEqual([]);
  await Promise.all(
    tags.map(async (tag) => spaceOf(ana.tab, tag).core.untilSent(await write(ana, tag, "Ripe"))),
  );
});

it("a device loads its inactive conversations when it finds that the relay has lost a file", async () => {
  const { ana, tag } = await alone();
  const files = await ana.space.files();
  const object = await files.keep(new Blob(["plan"]), () => {}, new AbortController().signal);
  const file = { name: "plan.txt", object, preview: undefined };
  await files.say([file]);
  await (await openGeneral(ana.space)).post("The plan", undefined, [file]);
  await expect.poll(() => ana.space.core.outgoing.get().size, eventually).toBe(0);
  expect(opened(ana)).toEqual([]);

  relay.stop();
  vi.spyOn(relay.store, "keepBlobs").mockImplementationOnce(async (_, hashes) => [...hashes]);
  relay.start();
  await expect.poll(() => opened(ana), eventually).toEqual([tag]);
});

it("an inactive conversation receives a message over a direct connection while the relay is down", async () => {
  world.peers = new PeerHub();
  const { tag, ...before } = await pair();
  const ana = await idle(before.ana, tag);
  relay.stop();
  const ben = await another(before.ben);
  await (await channelOf(ben, tag)).post("Or pears?");
  await byHand(ana.space, ben.space);
  await expect.poll(() => rows(ana), eventually).toMatchObject([{ unread: 2 }]);
});

it("a program without a user interface loads even inactive conversations at startup", async () => {
  const { ana, tag } = await alone();
  ana.tab.close();
  expect(opened(await another(ana))).toEqual([tag]);
});

it("an inactive conversation's cached summary is encrypted with the passphrase, and deleted when the user leaves", async () => {
  const { ana, tag } = await alone();
  const [disk] = ana.browser.disks.values();
  const stored = async () =>
    JSON.stringify(
      await disk?.open().read([stores.registers], (tx) => tx.get(stores.registers, tag)),
    );
  expect(await stored()).toContain("plums");
  await ana.tab.app.lock.setPassphrase("four words of mine", cost);
  expect(await stored()).toMatch(/^\{"sealed"/);
  const unlocked = await page(ana);
  expect([opened(unlocked), rows(unlocked)]).toMatchObject([[], [{ name: "plums" }]]);

  await unlocked.tab.app.leave(tag);
  await expect.poll(stored, eventually).toBeUndefined();
  await expect.poll(() => rows(ana), eventually).toEqual([]);
});
