/**
 * Messages that are deleted or moved before they first leave the device.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { currentId } from "@skein/client/sdk/channels.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  type Talker,
  talking,
  textsIn,
  untilAlone,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { idle, keyOf, expectShown } from "../../support/chatting.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

it.each(["stands", "is undone", "is made in another tab", "outlives its page"])(
  "a message written and deleted offline is never shown to others unless the user undoes the deletion (the deletion %s)",
  async (how) => {
    const [first, ben] = await talking(world, "Ana", "Ben");
    let ana = how === "is made in another tab" ? await another(first) : first;
    const seen = new Set<string>();
    ben.channel.messages.subscribe(() => textsIn(ben.channel).forEach((text) => seen.add(text)));
    await ana.tab.app.setOffline(true);
    await untilAlone(ana);
    const note = await ben.space.catalog.createNote("Plan");
    for (const text of ["earlier", "password", "later"]) await ana.channel.post(text);
    await keyOf(ana, "later");
    const undo = ana.channel.remove(await keyOf(ana, "password"));
    if (how === "outlives its page") {
      ana.tab.die();
      ana = await another(ana);
    }
    await ana.tab.app.setOffline(false);
    // Receiving goes on meanwhile.
    await vi.waitFor(
      () => expect(ana.space.catalog.tree.get().get(note)).toBeDefined(),
      eventually,
    );
    const isUndone = how === "is undone" && undo();
    ana.space.removals.finish();
    const texts = isUndone ? ["earlier", "password", "later"] : ["earlier", "later"];
    await expectShown([ana, ben], texts);
    expect([...seen]).toEqual(texts);
  },
);

const history = Array.from({ length: 20 }, (_, at) => `old ${at}`);

async function invited() {
  const [ana] = await talking(world, "Ana");
  for (const text of history) await ana.channel.post(text);
  await idle(ana);
  return { ana, link: await inviteFrom(ana.space), ...(await arrive(world, "Ben")) };
}

it("places a new member's immediate messages after the existing history", async () => {
  const { ana, link, browser, tab } = await invited();
  const space = await joined(tab, link);
  const ben: Talker = { browser, tab, space, channel: await openGeneral(space) };
  await ben.channel.post("hello");
  await expectShown([ana, ben], [...history, "hello"]);
});

it("messages a new member wrote offline appear after the channel's earlier messages, keeping their edits, replies and files", async () => {
  const [ana, ben] = await offlineNewcomer();
  const { tab, space } = ben;
  const files = await space.files();
  const object = await files.keep(new Blob(["1234"]), () => {}, new AbortController().signal);
  const file = { name: "plan.txt", object, preview: undefined };
  await files.say([file]);
  await ben.channel.post("helo");
  await ben.channel.edit(await keyOf(ben, "helo"), "hello");
  await ben.channel.post("anyone?", await keyOf(ben, "hello"), [file]);
  const message = ben.channel.nameOf(await keyOf(ben, "anyone?")) ?? "";
  ben.channel.changeDraft({ edit: { message, text: "anybody?" } });
  await tab.app.setOffline(false);
  await expectShown([ana, ben], [...history, "hello", "anyone?"]);
  expect(ben.channel.draft.get().edit?.text).toBe("anybody?");
  await vi.waitFor(() => expect(ben.channel.draftAbout.get()?.text).toBe("anyone?"), eventually);
  expect(currentId(space.core, message)).toBe(ana.channel.nameOf(await keyOf(ana, "anyone?")));
  const theirs = await ana.space.files();
  theirs.fetch(object);
  await vi.waitFor(async () => {
    expect(ana.channel.messages.get().at(-1)?.answers?.text).toBe("hello");
    expect(await (await theirs.open(object, ""))?.text()).toBe("1234");
  }, eventually);
});

async function offlineNewcomer(): Promise<[Talker, Talker]> {
  const { ana, link, browser, tab } = await invited();
  await tab.app.setOffline(true);
  const space = await joined(tab, link);
  return [ana, { browser, tab, space, channel: await openGeneral(space) }];
}

/** Connects, and pauses the move before it writes copy number `count`. Settle the result to go on. */
async function pauseMove(
  { space: { core }, tab }: Talker,
  count: number,
): Promise<PromiseWithResolvers<void>> {
  const paused = Promise.withResolvers<void>();
  const resumed = Promise.withResolvers<void>();
  const append = core.append.bind(core);
  let copies = 0;
  vi.spyOn(core, "append").mockImplementation(async (document, ...rest) => {
    if (document === core.documents.general && ++copies === count) {
      paused.resolve();
      await resumed.promise;
    }
    return append(document, ...rest);
  });
  await tab.app.setOffline(false);
  await paused.promise;
  return resumed;
}

it.each(["this", "another"])(
  "keeps an edit and a deletion made in %s tab while a newcomer's offline messages are moved below the history",
  async (which) => {
    const [ana, leader] = await offlineNewcomer();
    const ben = which === "this" ? leader : await another(leader);
    const seen = new Set<string>();
    ana.channel.messages.subscribe(() => textsIn(ana.channel).forEach((text) => seen.add(text)));
    for (const text of ["helo", "password"]) await ben.channel.post(text);
    const [typo, password] = [await keyOf(ben, "helo"), await keyOf(ben, "password")];
    await idle(ben);
    const pause = await pauseMove(leader, 1);
    await ben.channel.edit(typo, "hello");
    ben.channel.remove(password);
    await keyOf(leader, "hello");
    pause.resolve();
    await vi.waitFor(() => expect(ben.channel.nameOf(password)).toBeUndefined(), eventually);
    ben.space.removals.finish();
    await expectShown([ana, ben], [...history, "hello"]);
    expect(seen).not.toContain("password");
  },
);

it("keeps the last edit if the page closes while a newcomer's offline messages are moved below the history", async () => {
  const [ana, ben] = await offlineNewcomer();
  await ben.channel.post("one");
  const key = await keyOf(ben, "one");
  for (const text of ["two", "three"]) await ben.channel.edit(key, text);
  const pause = await pauseMove(ben, 3);
  ben.tab.die();
  // Frees the locks, as a browser does.
  pause.reject(new Error("the page has closed"));
  const again = await another(ben);
  await idle(ana, again);
  await untilKept(ana.space, again.space);
  expect(textsIn(ana.channel)).toEqual([...history, "three"]);
});
