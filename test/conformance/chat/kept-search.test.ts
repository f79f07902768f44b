/**
 * The persistent search index in whole apps: it saves the next search work, and is never stale.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import * as Y from "yjs";
import { importedHeader } from "@skein/client/model/chat/imported.ts";
import type { MessageTerms } from "@skein/client/model/search/message-scan.ts";
import { SpaceSearch } from "@skein/client/runtime/search/space-search.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { fairRoller } from "@skein/shared/device/stories.contract.ts";
import { SearchIndexStore } from "@skein/shared/read-models/search-index-store.ts";
import {
  eventually,
  type Talker,
  talking,
  textsIn,
  untilAlone,
  untilKept,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { stampOfName } from "@skein/client/runtime/chat/api.ts";
import { IdleIndexer } from "@skein/client/runtime/search/idle-indexer.ts";
import { cacheChannel } from "@skein/client/runtime/search/cache-channel.ts";
import { untilIdle as untilIdleDevices } from "../../support/idle.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await world.end();
});

/** The index batch size in these tests. */
const messagesAtOnce = 4;

const searchOf = ({ space }: Talker) => new SpaceSearch(space.core, messagesAtOnce);

async function excerpts(search: SpaceSearch, typed: string): Promise<string[]> {
  for (;;) {
    const found = await search.find(wordsAlone(typed));
    if (!found.isReading) return found.texts.map(({ excerpt }) => excerpt);
  }
}

/** Searches with only the stored index, as after a restart. */
async function foundAnew(person: Talker, typed: string): Promise<string[]> {
  const search = searchOf(person);
  return excerpts(search, typed).finally(() => search.close());
}

const onDisk = async ({ space: { core, tag } }: Talker): Promise<string> =>
  JSON.stringify(
    await core.device.kv.read([stores.words], (tx) => tx.range(stores.words, beginningWith(tag))),
  );

/** In one entry, so that all have one Lamport time. */
const sayAtOnce = ({ space, channel }: Talker, texts: readonly string[]) =>
  space.core.append(channel.id, () =>
    texts.map((text) => {
      const draft = draftPost(text, Date.now());
      if (draft.kind !== "ready") throw new Error(`a text that is ${draft.kind}`);
      return draft.operation;
    }),
  );

const numbered = (word: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${word} n${at}x`);

async function say(person: Talker, texts: readonly string[]): Promise<void> {
  for (const text of texts) await person.channel.post(text);
  await untilKept(person.space, person.space);
}

const keyOf = ({ channel }: Talker, words: string): string =>
  channel.messages.get().find(({ text }) => text === words)?.key ?? "";

/** Skips the undo period. */
async function remove({ space, channel }: Talker, key: string): Promise<void> {
  const message = stampOfName(channel.nameOf(key) ?? "");
  if (message === undefined) throw new Error(`no message ${key}`);
  await space.core.append(channel.id, () => [encodeAmendment({ kind: "delete", message })]);
  await untilKept(space, space);
}

it("a later search does not reindex unchanged messages or notes", async () => {
  const [ana] = await talking(world, "Ana");
  const plums = numbered("plum", 30);
  await say(ana, plums);
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Orchard"));
  const write = async (words: string) => {
    note.doc.getXmlFragment(note.fragment).push([new Y.XmlText(words)]);
    await expect.poll(() => foundAnew(ana, words), eventually).toHaveLength(1);
  };
  await write("quinces");
  expect(await foundAnew(ana, "plum")).toEqual(plums.toReversed());

  const { models, queries } = ana.space.core.device;
  const [pages, notes] = [vi.spyOn(queries, "messagesBefore"), vi.spyOn(models, "document")];
  expect(await foundAnew(ana, "plum")).toEqual(plums.toReversed());
  expect(await foundAnew(ana, "quince")).toEqual(["quinces"]);
  // One read each time, to check for newer messages.
  expect(pages).toHaveBeenCalledTimes(2);
  expect(notes).not.toHaveBeenCalled();

  await ana.channel.edit(keyOf(ana, "plum n9x"), "pear");
  await untilKept(ana.space, ana.space);
  pages.mockClear();
  expect(await foundAnew(ana, "pear")).toEqual(["pear"]);
  expect(pages).toHaveBeenCalledTimes(2);

  // Between one and one and a half batches.
  await say(ana, numbered("quince", messagesAtOnce));
  await foundAnew(ana, "plum");
  pages.mockClear();
  await foundAnew(ana, "plum");
  expect(pages).toHaveBeenCalledOnce();
  await write("medlars");
  await note.close();
});

it("rebuilds the batches of release 0.5.0, so that from: finds the author of an imported message", async () => {
  const [ana] = await talking(world, "Ana");
  const plums = numbered("plum", 3 * messagesAtOnce);
  await say(
    ana,
    plums.map((text) => `${importedHeader("Cleo", "Slack")}\n${text}`),
  );
  await foundAnew(ana, "plum");
  // A device folder has no migration that drops them.
  const cache = new SearchIndexStore(ana.space.core.device.kv, ana.space.tag);
  const batches = await cache.stretches(ana.channel.id, Number.MAX_SAFE_INTEGER, plums.length);
  expect(batches).not.toEqual([]);
  await cache.lease(ana.channel.id, "0.5.0");
  for (const batch of batches) {
    const { authors, numbers, lines } = batch.words as MessageTerms;
    const words = { form: 4, authors, numbers, lines };
    expect(await cache.keep(ana.channel.id, "0.5.0", { ...batch, words })).toBe(true);
  }
  expect(await foundAnew(ana, "from:cleo plum")).toEqual(plums.toReversed());
});

it("deleting a message removes its text from the stored index, even with no search running", async () => {
  const [ana] = await talking(world, "Ana");
  const isKept = async (word: string) => {
    await foundAnew(ana, word);
    expect(await onDisk(ana)).toContain(word);
  };
  await say(ana, ["edited", "deleted", ...numbered("plum", 4)]);
  await isKept("edited");
  await ana.channel.edit(keyOf(ana, "edited"), "otherwise");
  await untilKept(ana.space, ana.space);
  expect(await onDisk(ana)).not.toContain("edited");

  await isKept("deleted");
  await remove(ana, keyOf(ana, "deleted"));
  expect(await onDisk(ana)).not.toContain("deleted");

  await ana.space.catalog.setStays(ana.channel.id, 1);
  await vi.waitFor(() => expect(ana.space.chat.channels.get()[0]?.stays?.days).toBe(1), eventually);
  await say(ana, numbered("fleeting", 5));
  await isKept("fleeting");
  world.aheadMs += 4 * dayMs;
  ana.space.network.syncNow();
  await expect.poll(() => onDisk(ana), eventually).not.toContain("fleeting");
  expect(await foundAnew(ana, "plum")).toHaveLength(4);
});

it("cancelled changes leave the stored index, and the text before a cancelled edit is found again", async () => {
  const [ana] = await talking(world, "Ana");
  await say(ana, numbered("plum", 12));
  relay.stop();
  await untilAlone(ana);
  const regret = async () => {
    await expect.poll(() => foundAnew(ana, "regretted"), eventually).toEqual(["regretted"]);
    expect(await onDisk(ana)).toContain("regretted");
    const item = await vi.waitFor(() => {
      const found = ana.space.outbox.items
        .get()
        .find((each) => each.canTakeBack && each.label.includes("regretted"));
      if (found === undefined) throw new Error("nothing to take back yet");
      return found;
    }, eventually);
    expect(await ana.space.outbox.takeBack(item.key)).toMatchObject({ kind: "taken back" });
    expect(await onDisk(ana)).not.toContain("regretted");
  };
  await ana.channel.edit(keyOf(ana, "plum n3x"), "regretted");
  await regret();
  expect(await foundAnew(ana, "n3x")).toEqual(["plum n3x"]);
  await say(ana, [...numbered("plum", 3), "regretted"]);
  await regret();
});

it("does not index a message deleted between being read and being stored", async () => {
  const [ana] = await talking(world, "Ana");
  await say(ana, [...numbered("plum", 6), "secret"]);
  const keeping = vi.spyOn(SearchIndexStore.prototype, "keep");
  keeping.mockImplementationOnce(async function (this: SearchIndexStore, channel, lease, stretch) {
    expect(JSON.stringify(stretch)).toContain("secret");
    await remove(ana, keyOf(ana, "secret"));
    return this.keep(channel, lease, stretch);
  });
  expect(await foundAnew(ana, "plum")).toHaveLength(6);
  expect(await onDisk(ana)).toContain("plum");
  expect(await onDisk(ana)).not.toContain("secret");
});

it("search does not bring back edited or deleted text when its author is no longer recognised as a member", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await say(ben, ["plum edited", "plum deleted", "pear", "pear"]);
  await ben.channel.edit(keyOf(ben, "plum edited"), "plum otherwise");
  await remove(ben, keyOf(ben, "plum deleted"));
  await untilKept(ana.space, ben.space);
  expect(await foundAnew(ana, "plum")).toEqual(["plum otherwise"]);
  const { membership } = ana.space.core;
  const all = membership.get().memberByReplica;
  const his = (isHis: boolean) =>
    new Map([...all].filter(([, member]) => (member === ben.space.core.me) === isHis));
  membership.set({ ...membership.get(), memberByReplica: his(false), strangers: his(true) });
  expect(await foundAnew(ana, "plum")).toEqual(["plum otherwise"]);
});

it("search works when the disk is full", async () => {
  const [ana] = await talking(world, "Ana");
  await say(ana, numbered("plum", 10));
  ana.browser.full = true;
  expect(await foundAnew(ana, "plum")).toHaveLength(10);
  expect(await onDisk(ana)).toBe("[]");
});

it.each([1, 2, 3, 4])(
  "after random changes to a channel, both a running search and a new one find exactly the messages shown (seed %i)",
  async (seed) => {
    const roll = fairRoller(2 * seed);
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const open = searchOf(ana);
    let number = 0;
    const text = () => `${roll(2) === 0 ? "plum" : "pear"} n${number++}x`;
    for (let round = 0; round < 4; round++) {
      // Ben's concurrent messages sort among those that Ana has already indexed.
      await ben.tab.app.setOffline(true);
      for (let turn = 0; turn < 8; turn++) {
        const who = roll(3) === 0 ? ben : ana;
        await untilKept(who.space, who.space);
        const said = who.channel.messages.get().filter(({ pending }) => !pending);
        const mine = said.filter(({ isMine, isDeleted }) => isMine && !isDeleted);
        const key = mine[roll(mine.length + 1)]?.key;
        const deed = roll(6);
        if (deed === 0 && key !== undefined) await who.channel.edit(key, text());
        else if (deed === 1 && key !== undefined) await remove(who, key);
        else if (deed === 2) await sayAtOnce(who, Array.from({ length: 1 + roll(6) }, text));
        else await who.channel.post(text());
        // Not awaited, so that the search reads while the next change is written.
        if (roll(2) === 0) void excerpts(open, "plum").catch(() => {});
      }
      await foundAnew(ana, "plum");
      await ben.tab.app.setOffline(false);
      await Promise.all([untilKept(ana.space, ben.space), untilKept(ana.space, ana.space)]);
      for (const word of ["plum", "pear"]) {
        const shown = () => textsIn(ana.channel).filter((each) => each.startsWith(word));
        await vi.waitFor(async () => {
          expect(await foundAnew(ana, word)).toEqual(shown().toReversed());
          expect(await excerpts(open, word)).toEqual(shown().toReversed());
        }, eventually);
      }
      const gone = (await onDisk(ana)).match(/n\d+x/g)?.filter((word) => {
        return !textsIn(ana.channel).some((each) => each.endsWith(word));
      });
      expect(gone).toEqual([]);
    }
    open.close();
  },
);

it("background indexing covers old and new messages, and pauses during user input or a search", async () => {
  const [ana] = await talking(world, "Ana");
  await say(ana, numbered("plum", 12));
  const idle = Promise.withResolvers<void>();
  const [untilIdle, isSearching] = [
    vi.fn<() => Promise<void>>(() => idle.promise),
    vi.fn<() => boolean>(() => true),
  ];
  const options = { untilIdle, isSearching, messagesMin: messagesAtOnce, delayMs: 1 };
  const indexer = new IdleIndexer(ana.space.core, options);
  onTestFinished(() => indexer.close());
  await expect.poll(() => untilIdle, eventually).toHaveBeenCalled();
  expect(isSearching).not.toHaveBeenCalled();
  idle.resolve();
  await expect.poll(() => isSearching.mock.calls.length, eventually).toBeGreaterThan(5);
  expect(await onDisk(ana)).toBe("[]");

  isSearching.mockReturnValue(false);
  await expect.poll(() => onDisk(ana), eventually).toContain("plum n0x");
  await sayAtOnce(ana, numbered("pear", 8));
  await expect.poll(() => onDisk(ana), eventually).toContain("pear n0x");
  indexer.close();
});

it("interrupted search indexing can be finished later, after which a search reads only one page of stored messages", async () => {
  const [ana] = await talking(world, "Ana");
  const plums = numbered("plum", 30);
  await say(ana, plums);
  const { core } = ana.space;
  await untilIdleDevices(ana.browser);
  const cache = (steps: number) =>
    cacheChannel(core, ana.channel.id, messagesAtOnce, async () => steps-- > 0);
  expect(await cache(1)).toBe(false);
  expect(await onDisk(ana)).not.toContain("plum n0x");
  expect(await cache(Infinity)).toBe(true);
  // One step, to see that nothing is newer.
  expect(await cache(1)).toBe(true);
  const pages = vi.spyOn(core.device.queries, "messagesBefore");
  expect(await foundAnew(ana, "plum")).toEqual(plums.toReversed());
  expect(pages).toHaveBeenCalledTimes(1);
});

it("reports the progress of an unfinished search", async () => {
  const [ana] = await talking(world, "Ana");
  await say(ana, numbered("plum", 12));
  const disk = Promise.withResolvers<boolean>();
  vi.spyOn(SearchIndexStore.prototype, "keep").mockReturnValue(disk.promise);
  const search = searchOf(ana);
  const find = () => search.find(wordsAlone("plum"));
  await expect.poll(find, eventually).toMatchObject({ texts: { length: 3 }, progress: 0.25 });
  disk.resolve(false);
  await expect.poll(find, eventually).not.toHaveProperty("progress");
  search.close();
});

const cacheAll = ({ space, channel }: Talker): Promise<boolean> =>
  cacheChannel(space.core, channel.id, messagesAtOnce, async () => true);

it("idle indexing does not store a message that was erased after it was read", async () => {
  const [ana] = await talking(world, "Ana");
  await say(ana, [...numbered("plum", 8), "secret"]);
  await untilIdleDevices(ana.browser);
  const keep = vi.spyOn(SearchIndexStore.prototype, "keep");
  keep.mockImplementationOnce(async function (this: SearchIndexStore, ...batch) {
    ana.channel.remove(keyOf(ana, "secret"));
    ana.space.removals.finish();
    await untilIdleDevices(ana.browser);
    return this.keep(...batch);
  });
  expect(await cacheAll(ana)).toBe(false);
  expect(JSON.stringify(keep.mock.calls[0])).toContain("secret");
  expect(await onDisk(ana)).not.toContain("secret");
});

it("idle indexing does not store an expired message that is not erased yet", async () => {
  const [ana] = await talking(world, "Ana");
  await say(ana, numbered("plum", 8));
  await ana.space.catalog.setStays(ana.channel.id, 1);
  await untilIdleDevices(ana.browser);
  await say(ana, ["secret"]);
  await untilIdleDevices(ana.browser);
  const { clock } = ana.space.core.device.env;
  const laterMs = clock.now() + 3 * 86_400_000;
  vi.spyOn(clock, "now").mockReturnValue(laterMs);
  await cacheAll(ana);
  expect(await onDisk(ana)).not.toContain("secret");
});

it("a written-out umlaut finds an old message with the umlaut, and none of the newer ones without it", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.channel.post("Wie schön");
  for (let count = 0; count < 55; count++) await ana.channel.post("Schon da");
  await ana.channel.post("Sehr schoen");
  await vi.waitFor(
    async () => expect(await foundAnew(ana, "schoen")).toEqual(["Sehr schoen", "Wie schön"]),
    eventually,
  );
});
