/**
 * Choosing files in the composer and saving them, in one tab or several. This file imports
 * components, which only Vite can load.
 * @module-tag real-time
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ChosenFiles } from "@skein/client/views/files/chosen-files.ts";
import { saveFile } from "@skein/client/views/files/save-file.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  another,
  eventually,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { fileIn, hashOf, looked, sentFile } from "../../support/attachments.ts";
import { follower } from "../../support/follower-tab.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

it("an attachment stays in the draft until it is sent, even if the tab closes", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { tag } = ana.space;
  const before = spaceOf(ana.tab, tag);
  const { general } = before.core.documents;
  const texts = ["letter.txt", "list.txt"].map((name) => new File([`My ${name}`], name));
  new ChosenFiles(before.files, general).add(texts, 1e6);
  const drafted = async (space: Space) =>
    (await (await space.files()).draft(general)).map(({ name }) => name);
  const isKept = async () => expect(await drafted(before)).toEqual(["letter.txt", "list.txt"]);
  await vi.waitFor(isKept, eventually);
  ana.tab.die();

  const after = spaceOf(await ana.browser.tab(), tag);
  const back = new ChosenFiles(after.files, general);
  await back.bringBack();
  const [letter, list] = back.all.get();
  if (letter?.state.kind !== "ready" || list?.state.kind !== "ready") throw new Error("not back");
  const { object } = list.state.file;
  back.remove(list.id);
  const files = await after.files();
  await vi.waitFor(async () => expect(await files.open(object, "")).toBeUndefined(), eventually);
  expect(await drafted(after)).toEqual(["letter.txt"]);
  const mine = await openGeneral(after);
  await mine.post("", undefined, await back.say());
  await vi.waitFor(async () => expect(await drafted(after)).toEqual([]), eventually);
  const there = spaceOf(ben.tab, tag);
  expect(await looked(there, await fileIn(await openGeneral(there)))).toBe(
    hashOf(Buffer.from("My letter.txt")),
  );
});

it("a draft has the same files in all tabs, and is gone from all once it is sent", async () => {
  const [first] = await talking(world, "Ana");
  const second = await follower(first);
  const { id } = first.channel;
  const here = new ChosenFiles(first.space.files, id);
  const there = new ChosenFiles(second.space.files, id);
  (await second.space.files()).onDraft.on(() => void there.bringBack());
  const namesThere = () => there.all.get().map(({ name }) => name);
  first.channel.changeDraft({ text: "Here is the contract" });
  here.add([new File(["Signed"], "contract.txt")], 1e6);
  await vi.waitFor(() => expect(namesThere()).toEqual(["contract.txt"]), eventually);
  first.tab.active.set(false);
  second.tab.active.set(false);
  await vi.waitFor(() => {
    second.tab.active.set(!second.tab.active.get());
    expect(second.channel.draft.get().text).toBe("Here is the contract");
  }, eventually);
  second.tab.active.set(true);

  const sending = first.channel.post("Here is the contract", undefined, await here.say());
  first.channel.changeDraft({ text: "" });
  await sending;
  await vi.waitFor(() => expect(namesThere()).toEqual([]), eventually);
  await vi.waitFor(() => expect(second.channel.draft.get().text).toBe(""), eventually);
});

it("a tab keeps its attachment when another tab removes it, also after a reload", async () => {
  const [first] = await talking(world, "Ana");
  const second = await follower(first);
  const listIn = async ({ space, channel }: Talker) => {
    const chosen = new ChosenFiles(space.files, channel.id);
    await chosen.bringBack();
    return chosen;
  };
  const namesIn = async (talker: Talker) =>
    (await listIn(talker)).all.get().map(({ name }) => name);
  const remove = async (talker: Talker) => {
    const chosen = await listIn(talker);
    for (const { id } of chosen.all.get()) chosen.remove(id);
    await expect.poll(() => namesIn(talker), eventually).toEqual([]);
  };
  (await listIn(first)).add([new File(["Signed"], "contract.txt")], 1e6);
  await expect.poll(() => namesIn(second), eventually).toEqual(["contract.txt"]);
  await remove(second);
  first.tab.close();
  const again = await another(first);
  expect(await namesIn(again)).toEqual(["contract.txt"]);
  await remove(again);
  expect(await namesIn(await another(second))).toEqual([]);
});

it("a message that waits for an attachment does not include files chosen meanwhile", async () => {
  const [first] = await talking(world, "Ana");
  const chosen = new ChosenFiles(first.space.files, first.channel.id);
  chosen.add([new File(["Signed"], "contract.txt")], 1e6);
  const saying = chosen.say();
  const object = await (
    await first.space.files()
  ).keep(new Blob(["Later"]), () => {}, new AbortController().signal);
  const state = { kind: "ready", file: { name: "later.txt", object, preview: undefined } } as const;
  chosen.all.set([
    ...chosen.all.get(),
    { id: 99, name: "later.txt", size: 5, picture: undefined, state },
  ]);
  expect((await saying)?.map(({ name }) => name)).toEqual(["contract.txt"]);
});

it("a download cancelled in one tab is not saved by another if the file still arrives", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const second = await follower(ana);
  const file = await sentFile(ben);
  relay.stop();
  const [here, there] = [await ana.space.files(), await second.space.files()];
  const opening = vi.spyOn(there, "open");
  const left = vi.fn<() => void>();
  there.onLeft.on(left);
  saveFile(there, file);
  const place = there.place(file.object);
  await vi.waitFor(
    () => expect(place.get()).toMatchObject({ transfer: { way: "in" } }),
    eventually,
  );
  here.leave(file.object);
  await vi.waitFor(() => expect(left).toHaveBeenCalled(), eventually);
  relay.start();
  here.fetch(file.object);
  await vi.waitFor(() => expect(place.get().kind).toBe("here"), eventually);
  expect(opening).not.toHaveBeenCalled();
});
