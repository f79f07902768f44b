/**
 * Chat in a follower tab, and during a change of leader. This file imports components, which only
 * Vite can load.
 * @module-tag real-time
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ChosenFiles } from "@skein/client/features/files/chosen-files.ts";
import { saveFile } from "@skein/client/features/files/save-file.ts";
import {
  another,
  eventually,
  type Talker,
  talking,
  textsIn,
  untilKept,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

async function follower(leading: Talker): Promise<Talker> {
  const talker = await another(leading);
  await vi.waitFor(
    () => expect(talker.space.sync.get().network.kind).toBe("connected"),
    eventually,
  );
  return talker;
}

async function sentFile({ space, channel }: Talker) {
  const files = await space.files();
  const object = await files.keep(new Blob(["Plums"]), () => {}, new AbortController().signal);
  const file = { name: "list.txt", object, preview: undefined };
  await files.say([file]);
  await channel.post("", undefined, [file]);
  await vi.waitFor(() => expect(space.core.outgoing.get().size).toBe(0), eventually);
  return file;
}

it("a draft has the same files in all tabs, and is gone from all once it is sent", async () => {
  const [first] = await talking(world, "Ana");
  const second = await follower(first);
  const { id } = first.channel;
  const here = new ChosenFiles(await first.space.files(), id);
  const there = new ChosenFiles(await second.space.files(), id);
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

it("sent text is cleared from the composer of the tab that the user switched to", async () => {
  const [first] = await talking(world, "Ana");
  first.channel.changeDraft({ text: "Plums" });
  first.tab.active.set(false);
  const second = await follower(first);
  expect(second.channel.draft.get().text).toBe("Plums");
  await first.channel.post("Plums");
  first.channel.changeDraft({ text: "" });
  await vi.waitFor(() => expect(second.channel.draft.get().text).toBe(""), eventually);
});

it("a message that waits for an attachment does not include files chosen meanwhile", async () => {
  const [first] = await talking(world, "Ana");
  const chosen = new ChosenFiles(await first.space.files(), first.channel.id);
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

it("an inactive tab does not overwrite a draft typed in another", async () => {
  const [first] = await talking(world, "Ana");
  const { device, tag } = first.space.core;
  const kept = () => device.models.draft(tag, first.channel.id);
  first.channel.changeDraft({ text: "Hello and" });
  first.tab.active.set(false);
  const second = await follower(first);
  second.channel.changeDraft({ text: "Hello and more" });
  await vi.waitFor(async () => expect(await kept()).toContain("more"), eventually);
  // "Hello" has waited for its file, and goes out now.
  first.channel.changeDraft({ text: "and" });
  first.tab.hide();
  expect(await kept()).toContain("Hello and more");
});

it("leaving a tab saves its draft, even if another tab saved one meanwhile", async () => {
  const [ana] = await talking(world, "Ana");
  const { device, tag } = ana.space.core;
  await device.models.putDraft(tag, ana.channel.id, "the rest of a message that waited");
  ana.channel.changeDraft({ text: "Pasted" });
  ana.tab.active.set(false);
  expect(await device.models.draft(tag, ana.channel.id)).toContain("Pasted");
});

it("a file evicted by one tab shows as not downloaded in all tabs", async () => {
  const [first] = await talking(world, "Ana");
  const second = await follower(first);
  const { object } = await sentFile(first);
  const place = (await second.space.files()).place(object);
  await vi.waitFor(() => expect(place.get().kind).toBe("here"), eventually);
  expect(await (await first.space.files()).free([object])).toHaveLength(1);
  await vi.waitFor(() => expect(place.get().kind).toBe("away"), eventually);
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

it("a read mark takes effect even if the leader tab dies while handling it", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const second = await follower(ana);
  const posted = await second.channel.post("Plums");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  const receipt = second.channel.receipt(posted.message);
  await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
  ana.browser.muted.add(ana.tab.number);
  ben.channel.markRead(ben.channel.messages.get()[0]?.key ?? "");
  const known = ana.channel.receipt(ana.channel.messages.get()[0]?.key ?? "");
  await vi.waitFor(() => expect(known.get().level).toBe("read"), eventually);
  ben.tab.die();
  ana.tab.die();
  await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
});

it("in a space with many devices, a new tab's unread count leaves out messages read on the user's other device", async () => {
  // Effectively never, so anything shown within seconds came by ephemeral message.
  world.registers = { smallSpaceLogs: 1, renewMs: 3_600_000 };
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ana);
  const hasUnread = ({ space }: Talker, count: number) =>
    vi.waitFor(() => expect(space.channels.get()[0]?.unread).toBe(count), eventually);
  for (const text of ["Plums", "Pears"]) {
    await ben.channel.post(text);
    for (const each of [ana, phone]) await hasUnread(each, 1);
    phone.channel.markRead(phone.channel.messages.get().at(-1)?.key ?? "");
    await hasUnread(ana, 0);
  }
  await ben.channel.post("Beans");
  await hasUnread(ana, 1);
  await hasUnread(await follower(ana), 1);
});

it("the next leader tab answers a search that the previous one left unfinished", async () => {
  const [first] = await talking(world, "Ana");
  await first.channel.post("Plums");
  await untilKept(first.space, first.space);
  await follower(first);
  const third = await follower(first);
  expect(textsIn(third.channel)).toEqual(["Plums"]);
  first.browser.muted.add(first.tab.number);
  const found = third.space.search(wordsAlone("plums"));
  await new Promise((done) => setTimeout(done, 50));
  first.tab.die();
  expect(await found).toBeDefined();
});
