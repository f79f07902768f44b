/** The app in a space that also holds programs' documents, which no catalog lists. */
import { Repo } from "@automerge/automerge-repo";
import { afterEach, beforeEach, expect, it } from "vitest";
import { exportWithPrivate } from "@skein/client/runtime/api/export-private.ts";
import type { LiveSpace } from "@skein/client/runtime/compose/space.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { checkPage, linkToPage } from "@skein/client/sdk/page-link.ts";
import {
  arrive,
  compared,
  eventually,
  inviteFrom,
  joined,
  spaceOf,
  type Talker,
  talking,
  untilAlone,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { idle } from "../../support/chatting.ts";
import { planText } from "../../support/program-documents.ts";
import { recoverableOnDevice } from "../../support/recoverable.ts";

let world: AppWorld;
let ana: Talker;
let ben: Talker;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
});
afterEach(() => world.end());

const text = "Kitchen taskItem @Ana";

async function benWrites(): Promise<void> {
  await planText(ben.space, text);
  await idle(ana, ben);
}

it("SDK documents are hidden from the app's notes, search, tasks and unread list, but are included when devices compare content", async () => {
  const before = await compared(ana.space);
  await benWrites();
  expect([ana.space.notes.get(), ana.space.news.get()]).toEqual([[], []]);
  await expect
    .poll(() => ana.space.search(wordsAlone("Kitchen")), eventually)
    .toMatchObject({ isReading: false, texts: [] });
  const { list } = await ana.space.tasks();
  const stop = list.subscribe(() => {});
  await expect.poll(() => list.get().state, eventually).toBe("current");
  expect(list.get().byNote.size).toBe(0);
  stop();
  expect(await compared(ana.space)).toMatchObject({
    documents: before.documents + 1,
    devices: [{ verdict: "same" }],
  });
  expect(ana.tab.app.troubles.get()).toEqual([]);
});

it("the app can cancel an unsent message queued between edits of an SDK document, but cannot cancel the edits", async () => {
  await ben.tab.app.setOffline(true);
  await untilAlone(ben);
  await planText(ben.space, "One");
  await ben.channel.post("Never mind");
  await planText(ben.space, " two");
  const { outbox } = ben.space;
  await expect
    .poll(() => outbox.get().map(({ canTakeBack }) => canTakeBack), eventually)
    .toEqual([false, true, false]);
  for (const { key, canTakeBack } of outbox.get())
    expect((await ben.space.takeBack(key)).kind === "taken back").toBe(canTakeBack);
  await ben.tab.app.setOffline(false);
  await expect.poll(() => planText(ana.space), eventually).toBe("One two");
});

it("includes SDK documents in a backup", async () => {
  await benWrites();
  const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };
  const browser = world.browser("restored");
  browser.online.set(false);
  const tab = await browser.tab();
  await tab.app.restore((await ana.tab.app.backUp(cheap)).file, cheap);
  expect(await planText(spaceOf(tab, ana.space.tag))).toBe(text);
});

it("includes SDK documents in an export and in a copy of the space, unless they are deleted", async () => {
  const { tab, space } = ana;
  const paths = async (): Promise<string[]> => {
    const written: string[] = [];
    await exportWithPrivate(tab.app, space, { write: async (path) => void written.push(path) }, {});
    return written.filter((path) => path.startsWith("documents/"));
  };
  await benWrites();
  const life = new Lifetime();
  const documentsOf = ({ core, link, notePeers }: LiveSpace) =>
    documentsFacade({ core, link, peers: notePeers }, life);
  const bens = documentsOf(ben.space);
  await bens.connect("tasks", new Repo().create({ count: 7 })).waitFor("sent");
  await life.flush();
  await idle(ana, ben);
  expect((await paths()).toSorted()).toEqual(["documents/plan.yjs", "documents/tasks.automerge"]);
  const copy = spaceOf(tab, (await tab.app.copySpace(space, "Garden 2")).tag);
  expect(await planText(copy)).toBe(text);
  const tasks = documentsOf(copy).connect("tasks", new Repo().create<object>());
  await tasks.whenLoaded;
  expect(tasks.doc.doc()).toEqual({ count: 7 });
  for (const provider of life.buffers) provider.destroy();

  await bens.deleteDocument("plan");
  await idle(ana, ben);
  expect(await paths()).toEqual(["documents/tasks.automerge"]);
  expect(await recoverableOnDevice(space.core, true)).not.toContain("Kitchen");
});

it("the app joins a space at the right relay through an invite link that points to another site's page", async () => {
  const link = linkToPage(
    await inviteFrom(ana.space),
    checkPage("https://my.app.test/a?b", "page"),
  );
  const { core } = await joined((await arrive(world, "Cleo")).tab, link);
  expect(core.record.get().relays).toEqual(ana.space.core.record.get().relays);
});
