/**
 * Conversations that only some members of a space can read, from creation until the last member
 * leaves.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { decryptBatch } from "@skein/shared/crypto/entry-cipher.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { type ReplicaId, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { type HandedOver, decryptHandover } from "@skein/shared/space/handover.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { levelKey, levelValue } from "@skein/client/model/settings/notify-settings.ts";
import { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import { textQuery } from "@skein/client/model/search/text-query.ts";
import { eventually, type Person, spaceOf, textsIn, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const idOf = ({ tab }: Person) => {
  const me = tab.app.me.get();
  if (me === undefined) throw new Error("nobody");
  return me.member;
};

async function open({ tab }: Person, conversation: SpaceTag) {
  const space = spaceOf(tab, conversation);
  return space.chat.open(space.core.documents.general);
}

/** The stores in which the device has data of that space. */
const storesWith = ({ space }: Person, tag: SpaceTag): Promise<string[]> =>
  space.core.device.kv.read(deviceStores, async (tx) => {
    const held: string[] = [];
    for (const store of deviceStores) {
      const rows = await tx.range(store, beginningWith(tag));
      if (rows.length > 0 || (await tx.get(store, tag)) !== undefined) held.push(store);
    }
    return held;
  });

const names = ({ space }: { readonly space: Space }) =>
  space.conversations.rows.get().map(({ name }) => name);

it("two members chat with receipts and search, and a third can neither see nor decrypt it", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  if (!ana || !ben || !cleo) throw new Error("nobody");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [idOf(ben)],
  });
  expect(names(ana)).toEqual(["Ben"]);
  const here = await open(ana, tag);
  const posted = await here.post("The plums are for Cleo");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  // He is a recipient from the first message, whether or not he has joined yet.
  await vi.waitFor(() => expect(here.receipt(posted.message).get().of).toBe(1), eventually);

  await vi.waitFor(() => expect(names(ben)).toEqual(["Ana"]), eventually);
  await vi.waitFor(() => expect(ben.space.summary.get().unread).toBe(1), eventually);
  await vi.waitFor(
    () => expect(ben.space.chat.news.get()).toMatchObject([{ conversation: tag, count: 1 }]),
    eventually,
  );
  expect(ben.tab.app.spaces.get()).toHaveLength(1);
  const there = await open(ben, tag);
  await vi.waitFor(() => expect(there.messages.get()).toHaveLength(1), eventually);
  there.markRead(there.messages.get()[0]?.key ?? "");
  await vi.waitFor(
    () => expect(here.receipt(posted.message).get()).toMatchObject({ level: "read", of: 1 }),
    eventually,
  );
  await vi.waitFor(() => expect(ben.space.summary.get().unread).toBe(0), eventually);
  // He gets the existing conversation.
  expect(
    await ben.tab.app.conversations.start(ben.space.tag, { kind: "direct", others: [idOf(ana)] }),
  ).toBe(tag);

  const found = ({ space }: Person) =>
    space.search(textQuery("plums", { members: [], documents: [] }));
  await expect.poll(async () => (await found(ben))?.texts.length, eventually).toBe(1);

  expect(names(cleo)).toEqual([]);
  expect((await found(cleo))?.texts).toEqual([]);
});

it("all relay data and all keys of the space cannot decrypt a conversation", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  if (!ana || !ben || !cleo) throw new Error("nobody");
  ben.tab.close();
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [idOf(ben)],
  });
  await (await open(ana, tag)).post("The plums are for Cleo");
  const { board } = cleo.space.core;
  await vi.waitFor(() => expect(board.handovers.size).toBe(1), eventually);
  await vi.waitFor(() => expect(ana.space.sync.get().waiting).toBe(0), eventually);

  /** Tries a member's own keys on the keys that are handed over. */
  const handedTo = async ({ space }: Person) => {
    const { device, seed = new Uint8Array(16) } = space.core.identity();
    const member = await memberOfSeed(space.core.device.suite, seed);
    const opened: HandedOver[] = [];
    for (const [from, { handovers }] of board.handovers) {
      for (const handover of handovers) {
        for (const { agreement } of [device, member]) {
          const place = { space: space.tag, from };
          const handed = await decryptHandover(space.core.device.suite, place, agreement, handover);
          if (handed !== undefined) opened.push(handed);
        }
      }
    }
    return opened;
  };
  /** Tries a content key on the relay's logs, whatever each entry's epoch. */
  const readWith = async (contentKey: Uint8Array) => {
    const { suite } = cleo.space.core.device;
    const keyring = new Keyring(suite, tag, contentKey);
    const opener = {
      ...{ suite, space: tag },
      logKey: (_: unknown, replica: ReplicaId, nonce: Uint8Array) =>
        keyring.logKey(keyring.current, replica, nonce),
    };
    let words = "";
    for (const { replica, to } of await relay.store.heads(tag)) {
      const nonces = new Map<number, Uint8Array>();
      for (let first = 1; first <= to;) {
        const run = await relay.store.read(tag, replica, first, limits.batchBytesMax);
        if (run === undefined) throw new Error(`no entry ${first}`);
        const known = await relay.store.hashes(tag, replica, Math.max(1, first - 1), to);
        const [previous, hashes] = first === 1 ? [zeroHash, known] : [known[0], known.slice(1)];
        if (previous === undefined) throw new Error("no hash");
        for (const [at, { writer }] of run.entries.entries()) {
          if (writer.kind === "opens") nonces.set(first + at, writer.nonce);
        }
        const opened = await decryptBatch(opener, { ...run, previous, hashes }, (at) =>
          nonces.get(at),
        );
        for (const plain of opened) {
          if (typeof plain === "string") continue;
          for (const { payload } of plain.operations) words += new TextDecoder().decode(payload);
        }
        first += run.entries.length;
      }
    }
    return words;
  };

  const [handed] = await handedTo(ben);
  const [contentKey] = handed?.keys.contentKeys ?? [];
  if (contentKey === undefined) throw new Error("nothing is handed over to Ben");
  expect(await readWith(contentKey)).toContain("The plums are for Cleo");

  expect(await handedTo(cleo)).toEqual([]);
  for (const key of cleo.space.core.keyring.keys) expect(await readWith(key)).toBe("");
});

it("a private channel can be renamed, shared with its history with a new member, and left", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  if (!ana || !ben || !cleo) throw new Error("nobody");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    ...{ kind: "private", name: "party", others: [idOf(ben)] },
  });
  await (await open(ana, tag)).post("Cake");
  await vi.waitFor(() => expect(names(ben)).toEqual(["party"]), eventually);
  const bens = spaceOf(ben.tab, tag);
  await bens.chat.describe(bens.core.documents.general, { name: "feast", topic: "Saturday" });
  await vi.waitFor(
    () =>
      expect(ana.space.conversations.rows.get()).toMatchObject([
        { name: "feast", topic: "Saturday" },
      ]),
    eventually,
  );

  // One read receipt setting covers the space and all its conversations.
  await ben.space.people.setSharesReads(false);
  expect(bens.people.sharesReads.get()).toBe(false);

  await spaceOf(ana.tab, tag).people.admit([idOf(cleo)]);
  await vi.waitFor(() => expect(names(cleo)).toEqual(["feast"]), eventually);
  const cleos = await open(cleo, tag);
  await vi.waitFor(
    () => expect(cleos.messages.get()).toMatchObject([{ text: "Cake" }]),
    eventually,
  );
  // A draft that did not fit on the disk when the page closed is stored outside the database.
  cleo.browser.full = true;
  cleos.changeDraft({ text: "Shall I bring" });
  cleo.tab.hide();
  cleos.close();
  const drafts = () => [...cleo.browser.marks.keys()].filter((key) => key.includes(tag));
  expect(drafts()).toHaveLength(1);
  cleo.browser.marks.set(`skein.place.${tag}`, "a channel");
  cleo.browser.full = false;
  expect(await storesWith(cleo, tag)).toContain("messages");

  await cleo.tab.app.leave(tag);
  expect(names(cleo)).toEqual([]);
  const others = () => ana.space.conversations.rows.get()[0]?.others.map(({ name }) => name);
  await vi.waitFor(() => expect(others()).toEqual(["Ben"]), eventually);
  await vi.waitFor(() => expect(cleo.tab.app.space(tag)).toBeUndefined(), eventually);
  await expect.poll(() => storesWith(cleo, tag), eventually).toEqual(["spaces"]);
  expect(drafts()).toEqual([]);
  cleo.tab.close();
  const again = await cleo.browser.tab();
  expect(spaceOf(again, cleo.space.tag).conversations.rows.get()).toEqual([]);
});

it("each participant can mute, pin, archive and mark a conversation unread for themselves", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [idOf(ben)],
  });
  await (await open(ana, tag)).post("Are you there?");
  await vi.waitFor(() => expect(ben.space.summary.get().unread).toBe(1), eventually);
  const [bens, second] = [spaceOf(ben.tab, tag), await ben.browser.tab()];
  const { general } = bens.core.documents;
  await ben.tab.app.setSetting(levelKey(tag, general), levelValue("none"));
  await bens.chat.pin(general, true);
  await bens.chat.archive(general, true);

  const there = { space: spaceOf(second, ben.space.tag) };
  const row = { pinned: true, archived: true };
  await vi.waitFor(
    () => expect(there.space.conversations.rows.get()).toMatchObject([row]),
    eventually,
  );
  const muted = { ...row, unread: 1, wanted: 0 };
  await vi.waitFor(
    () => expect(spaceOf(second, tag).chat.channels.get()).toMatchObject([muted]),
    eventually,
  );
  expect(there.space.summary.get().unread).toBe(0);
  // Unarchiving restores its position.
  await spaceOf(second, tag).chat.archive(general, false);
  const isBack = () =>
    expect(bens.chat.channels.get()).toMatchObject([{ ...row, archived: false }]);
  await vi.waitFor(isBack, eventually);
  expect(ana.space.conversations.rows.get()).toMatchObject([{ pinned: false, archived: false }]);

  const channel = await open(ben, tag);
  const [{ key } = { key: "" }] = channel.messages.get();
  channel.markRead(key);
  const unread = (count: number) => () =>
    expect(there.space.conversations.rows.get()).toMatchObject([{ unread: count }]);
  await vi.waitFor(unread(0), eventually);
  await channel.markUnread(key);
  await vi.waitFor(unread(1), eventually);
});

it("a conversation started offline waits in the space's outbox, and reaches an offline member", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  if (!ana || !ben) throw new Error("nobody");
  ben.tab.close();
  relay.stop();
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [idOf(ben)],
  });
  await (await open(ana, tag)).post("Are you there?");
  await vi.waitFor(
    () => expect(ana.space.outbox.items.get()).toMatchObject([{}, { label: "Are you there?" }]),
    eventually,
  );
  expect(ana.space.sync.get().waiting).toBe(2);
  relay.start();
  ana.tab.app.connectNow();
  await vi.waitFor(() => expect(ana.space.sync.get().waiting).toBe(0), eventually);
  ana.tab.close();
  const back = await ben.browser.tab();
  await vi.waitFor(
    () =>
      expect(spaceOf(back, ben.space.tag).conversations.rows.get()).toMatchObject([
        { name: "Ana", unread: 1 },
      ]),
    eventually,
  );
});

it("channels created concurrently with one name get distinct labels, the same for both, until one is renamed", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  relay.stop();
  for (const { space } of [ana, ben]) await space.catalog.createChannel("plans");
  relay.start();
  for (const { tab } of [ana, ben]) tab.app.connectNow();
  const channels = ({ space }: Person) => space.chat.channels.get().map(({ name }) => name);
  await vi.waitFor(() => {
    for (const each of [ana, ben])
      expect(channels(each)).toEqual(["general", "plans", "plans (2)"]);
  }, eventually);
  const places = ({ space }: Person) => space.chat.channels.get().map(({ id }) => id);
  expect(places(ana)).toEqual(places(ben));

  const plans = ana.space.chat.channels.get().find(({ name }) => name === "plans");
  if (plans === undefined) throw new Error("no channel");
  await ana.space.chat.describe(plans.id, { name: "seeds" });
  await vi.waitFor(() => expect(channels(ben)).toEqual(["general", "seeds", "plans"]), eventually);
});

it("a private channel keeps its name when others with the same name arrive", async () => {
  const [ana] = await together(world, "Ana");
  const tags: SpaceTag[] = [];
  for (let count = 0; count < 5; count++) {
    tags.push(
      await ana.tab.app.conversations.start(ana.space.tag, {
        kind: "private",
        name: "board",
        others: [],
      }),
    );
    world.aheadMs += 1_000;
  }
  expect(ana.space.conversations.rows.get().map(({ space }) => space)).toEqual(tags);
  expect(names(ana).slice(0, 2)).toEqual(["board", "board (2)"]);
});

it("an added member can join even if the creator or inviter has left or is offline", async () => {
  const [ana, ben, cleo, dora] = await together(world, "Ana", "Ben", "Cleo", "Dora");
  cleo.tab.close();
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    ...{ kind: "private", name: "party", others: [idOf(ben), idOf(cleo)] },
  });
  await vi.waitFor(() => expect(names(ben)).toEqual(["party"]), eventually);
  await (await open(ben, tag)).post("Cake");
  await ana.tab.app.leave(tag);
  await vi.waitFor(() => expect(ana.tab.app.space(tag)).toBeUndefined(), eventually);
  ana.tab.close();
  await spaceOf(ben.tab, tag).people.admit([idOf(dora)]);
  await vi.waitFor(() => expect(names(dora)).toEqual(["party"]), eventually);
  const back = await cleo.browser.tab();
  const cleos = spaceOf(back, cleo.space.tag);
  await vi.waitFor(() => expect(names({ space: cleos })).toEqual(["party"]), eventually);
});

it("leaving a conversation resumes after a crash", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  if (!ana || !ben) throw new Error("nobody");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    ...{ kind: "private", name: "party", others: [idOf(ben)] },
  });
  await vi.waitFor(() => expect(names(ben)).toEqual(["party"]), eventually);
  const { core } = spaceOf(ben.tab, tag);
  await core.introduce();
  // Counting entries would not work, because an entry with only dependencies may come first.
  await new Promise<void>((done) => {
    core.onWritten.on(() => {
      ben.tab.die();
      done();
    });
    void ben.tab.app.leave(tag).catch(() => {});
  });

  relay.stop();
  const second = await ben.browser.tab();
  expect(names({ space: spaceOf(second, ben.space.tag) })).toEqual([]);
  const { record } = spaceOf(second, tag).core;
  const died = new Promise<void>((done) => {
    record.subscribe(() => {
      if (record.get().left !== "gone") return;
      second.die();
      done();
    });
  });
  relay.start();
  second.app.connectNow();
  await died;

  const third = await ben.browser.tab();
  const space = spaceOf(third, ben.space.tag);
  await expect.poll(() => storesWith({ ...ben, space }, tag), eventually).toEqual(["spaces"]);
  const others = () => ana.space.conversations.rows.get()[0]?.others;
  await vi.waitFor(() => expect(others()).toEqual([]), eventually);
});

it("a page loads the requested conversation first, and the others after painting it", async () => {
  const [ana] = await together(world, "Ana");
  const begin = (name: string) =>
    ana.tab.app.conversations.start(ana.space.tag, { kind: "private", name, others: [] });
  const [plums, pears] = [await begin("plums"), await begin("pears"), await begin("quinces")];
  const shown = Promise.withResolvers<void>();
  const tab = await ana.browser.tab({ first: { space: plums, shown: shown.promise } });
  const space = spaceOf(tab, ana.space.tag);
  expect([tab.app.space(plums)?.tag, tab.app.space(pears)]).toEqual([plums, undefined]);
  expect(tab.app.isWhole.get()).toBe(false);

  shown.resolve();
  await vi.waitFor(() => expect(tab.app.isWhole.get()).toBe(true), eventually);
  await vi.waitFor(
    () => expect(names({ space })).toEqual(["pears", "plums", "quinces"]),
    eventually,
  );
});

it("a conversation that fails to open is reported, and blocks no existing or later one", async () => {
  const [ana] = await together(world, "Ana");
  const begin = (name: string) =>
    ana.tab.app.conversations.start(ana.space.tag, { kind: "private", name, others: [] });
  const plums = await begin("plums");
  // Records are read in tag order, so this one is first.
  const broken = spaceTag(new Uint8Array(16));
  await new SpaceRecords(ana.space.core.device.kv).add(
    broken,
    spaceOf(ana.tab, plums).core.record.get(),
  );
  const openCore = SpaceCore.open.bind(SpaceCore);
  const spy = vi
    .spyOn(SpaceCore, "open")
    .mockImplementation((device, tag, ...rest) =>
      tag === broken
        ? Promise.reject(new Error("its key is spoilt"))
        : openCore(device, tag, ...rest),
    );
  onTestFinished(() => spy.mockRestore());
  const apps = [];
  for (const space of [undefined, broken]) {
    const { app } = await ana.browser.tab({ first: { space, shown: Promise.resolve() } });
    await vi.waitFor(() => expect(app.isWhole.get()).toBe(true), eventually);
    expect([broken, plums].map((tag) => app.space(tag)?.tag)).toEqual([undefined, plums]);
    expect(app.troubles.get()).toMatchObject([{ kind: "not opened", space: broken }]);
    apps.push(app);
  }

  const pears = await begin("pears");
  for (const app of apps) {
    await vi.waitFor(() => expect(app.space(pears)).toBeDefined(), eventually);
    expect(app.troubles.get()).toHaveLength(1);
  }
});

it("if a private channel cannot be opened when the user leaves its space, its data is deleted at the next start", async () => {
  const [ana] = await together(world, "Ana");
  const { tag } = ana.space;
  const plums = await ana.tab.app.conversations.start(tag, {
    kind: "private",
    name: "plums",
    others: [],
  });
  await vi.waitFor(() => expect(ana.space.sync.get().waiting).toBe(0), eventually);
  ana.tab.close();
  const openCore = SpaceCore.open.bind(SpaceCore);
  const spy = vi
    .spyOn(SpaceCore, "open")
    .mockImplementation((device, its, ...rest) =>
      its === plums ? Promise.reject(new Error("not now")) : openCore(device, its, ...rest),
    );
  onTestFinished(() => spy.mockRestore());
  const tab = await ana.browser.tab();
  await tab.app.leave(tag);
  await vi.waitFor(() => expect(tab.app.space(tag)).toBeUndefined(), eventually);
  spy.mockRestore();
  tab.close();
  const again = await ana.browser.tab();
  const space = spaceOf(again, await again.app.createSpace("Orchard"));
  const held = () => storesWith({ ...ana, space }, plums);
  await vi.waitFor(async () => expect(await held()).toEqual(["spaces"]), eventually);
  expect(again.app.troubles.get()).toEqual([]);
});

it("restoring a space to a device also restores its conversations", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { app } = ana.tab;
  const tag = await app.conversations.start(ana.space.tag, { kind: "direct", others: [idOf(ben)] });
  await (await open(ana, tag)).post("Plums?");
  await vi.waitFor(() => expect(names(ben)).toEqual(["Ana"]), eventually);
  await app.putAway(ana.space.tag);
  const held = () => [app.space(ana.space.tag), app.space(tag)];
  await vi.waitFor(() => expect(held()).toEqual([undefined, undefined]), eventually);
  await (await open(ben, tag)).post("Pears");
  await app.joining.bringBack(ana.space.tag);
  const space = spaceOf(ana.tab, ana.space.tag);
  await vi.waitFor(() => expect(names({ space })).toEqual(["Ben"]), eventually);
  const channel = await open(ana, tag);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["Plums?", "Pears"]), eventually);
});

it("starting a conversation reuses an empty one that the other member created", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [idOf(ben)],
  });
  const members = () => spaceOf(ben.tab, tag).members.get();
  await vi.waitFor(() => expect(members()).toHaveLength(2), eventually);
  expect(names(ben)).toEqual([]);
  const others = [idOf(ana)];
  expect(await ben.tab.app.conversations.start(ben.space.tag, { kind: "direct", others })).toBe(
    tag,
  );
  expect(names(ben)).toEqual(["Ana"]);
});

it("starting a conversation does not reuse one that the user was removed from", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [idOf(ben)],
  });
  await (await open(ana, tag)).post("Plums?");
  await vi.waitFor(() => expect(names(ben)).toEqual(["Ana"]), eventually);
  await spaceOf(ana.tab, tag).removeMember(idOf(ben));
  const { record } = spaceOf(ben.tab, tag).core;
  await vi.waitFor(() => expect(record.get().removed).toBeDefined(), eventually);
  const others = [idOf(ana)];
  expect(await ben.tab.app.conversations.start(ben.space.tag, { kind: "direct", others })).not.toBe(
    tag,
  );
});

it("a member removed from a private channel can be added again, and gets the missed messages", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const others = [idOf(ben)];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "plums",
    others,
  });
  const hers = spaceOf(ana.tab, tag);
  await vi.waitFor(() => expect(hers.members.get()[1]?.devices).toHaveLength(1), eventually);
  await hers.removeMember(idOf(ben));
  const his = spaceOf(ben.tab, tag);
  await vi.waitFor(() => expect(his.core.record.get().removed).toBeDefined(), eventually);
  await (await open(ana, tag)).post("Meanwhile");
  expect(ana.space.conversations.rows.get()[0]?.gone).toEqual([]);
  await hers.people.admit(others);
  ben.tab.close();
  const again = { ...ben, tab: await ben.browser.tab() };
  const channel = await open(again, tag);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["Meanwhile"]), eventually);

  // A device that stays open has long stopped asking for keys.
  await hers.removeMember(idOf(ben));
  await (await open(ana, tag)).post("Later");
  await new Promise((done) => setTimeout(done, 45_000));
  await hers.people.admit(others);
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(["Meanwhile", "Later"]), eventually);
});

it("a removed member cannot start a conversation, because nobody would receive its keys", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await ana.space.removeMember(idOf(ben));
  await vi.waitFor(() => expect(ben.space.core.record.get().removed).toBeDefined(), eventually);
  const beginning = ben.tab.app.conversations.start(ben.space.tag, {
    kind: "direct",
    others: [idOf(ana)],
  });
  await expect(beginning).rejects.toThrow("removed");
});

it("a conversation lists the members who have not joined yet, once it has messages", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const others = [idOf(ben)];
  ben.tab.close();
  const tag = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  const awaited = () => ana.space.conversations.rows.get()[0]?.awaited;
  expect(awaited()).toEqual([]);
  await (await open(ana, tag)).post("Plums?");
  await vi.waitFor(() => expect(awaited()).toEqual(others), eventually);
  await ben.browser.tab();
  await vi.waitFor(() => expect(awaited()).toEqual([]), eventually);
});

it("starting a conversation before all are loaded finds the existing one", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const direct = { kind: "direct", others: [idOf(ben)] } as const;
  const tag = await ben.tab.app.conversations.start(ben.space.tag, {
    kind: "direct",
    others: [idOf(ana)],
  });
  await (await open(ben, tag)).post("Plums?");
  await vi.waitFor(() => expect(names(ana)).toEqual(["Ben"]), eventually);
  const shown = Promise.withResolvers<void>();
  const { app } = await ana.browser.tab({ first: { space: undefined, shown: shown.promise } });
  const again = app.conversations.start(ana.space.tag, direct);
  shown.resolve();
  expect(await again).toBe(tag);
});

it("an unrelated setting does not notify subscribers of the conversation list", async () => {
  const [{ tab, space }] = await together(world, "Ana");
  for (const name of ["plums", "pears", "quinces"]) {
    await tab.app.conversations.start(space.tag, { kind: "private", name, others: [] });
  }
  await vi.waitFor(() => expect(space.sync.get().waiting).toBe(0), eventually);
  const heard = vi.fn<() => void>();
  for (const shown of [space.conversations.rows, space.chat.news, space.summary]) {
    shown.get();
    shown.subscribe(heard);
  }
  await tab.app.setSetting("theme", "dark");
  expect(heard).not.toHaveBeenCalled();
});

it("checking the privacy settings of twelve private channels at once takes at most two database reads", async () => {
  const [ana] = await together(world, "Ana");
  for (let number = 0; number < 12; number++) {
    await ana.tab.app.conversations.start(ana.space.tag, {
      kind: "private",
      name: `${number}`,
      others: [],
    });
  }
  await vi.waitFor(() => expect(ana.space.sync.get().waiting).toBe(0), eventually);
  const next = spaceOf(await ana.browser.tab(), ana.space.tag);
  await vi.waitFor(() => expect(names({ space: next })).toHaveLength(12), eventually);
  const { privacy, models } = next.core.device;
  await privacy.settled(next.tag);
  const read = vi.spyOn(models, "operations");
  await Promise.all(next.conversations.rows.get().map(({ space }) => privacy.settled(space)));
  expect(read.mock.calls.length).toBeLessThanOrEqual(2);
});
