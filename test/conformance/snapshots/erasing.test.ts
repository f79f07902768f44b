/** Deleting a message erases it from devices, search, snapshots and the relay. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { readErasures } from "@skein/shared/read-models/erasing.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { noMentions } from "@skein/client/model/chat/statements.ts";
import { stampOfName } from "@skein/client/runtime/chat/api.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  postTogether,
  type Talker,
  talking,
  textsIn,
  untilKept,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { asText, recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const keyOf = ({ channel }: Talker, wanted: string) =>
  vi.waitFor(() => {
    const message = channel.messages.get().find(({ text, pending }) => text === wanted && !pending);
    if (message === undefined) throw new Error(`no message "${wanted}"`);
    return message.key;
  }, eventually);

async function remove(person: Talker, text: string) {
  person.channel.remove(await keyOf(person, text));
  person.space.removals.finish();
}

async function newcomer(name: string, host: Talker): Promise<Talker> {
  const { browser, tab } = await arrive(world, name);
  const space = await joined(tab, await inviteFrom(host.space));
  await untilKept(space, host.space);
  return { browser, tab, space, channel: await openGeneral(space) };
}

/** Of `sought`, exactly `expected` can be read on each device and at the relay. */
const recovers = (people: [Talker, ...Talker[]], sought: string[], expected: string[]) =>
  vi.waitFor(
    async () => {
      const stores = await Promise.all([
        ...people.map(({ space }) => recoverableOnDevice(space.core)),
        recoverableAtRelay(people[0].space.core, relay.store),
      ]);
      const found = stores.map((all) => sought.filter((text) => all.includes(text)));
      expect(found).toEqual(stores.map(() => expected));
    },
    { timeout: 20_000, interval: 200 },
  );

const shownBy = async ({ space }: Talker) => {
  const channel = await openGeneral(space);
  channel.close();
  return channel.messages
    .get()
    .map(({ text, isDeleted, atMs, answers }) => ({ text, isDeleted, atMs, answers }));
};

const untilErased = ({ space }: Talker) =>
  vi.waitFor(
    async () => expect(await readErasures(space.core.device.kv, space.tag)).toHaveLength(1),
    eventually,
  );

it("deleting a message erases its text, edits and attachment key for members, the relay and a later newcomer", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("the code?");
  const files = await ben.space.files();
  const object = await files.keep(new Blob(["1234"]), () => {}, new AbortController().signal);
  const file = { name: "safe.txt", object, preview: undefined };
  await files.say([file]);
  await ben.channel.post("swordfish", await keyOf(ben, "the code?"), [file]);
  await ben.channel.edit(await keyOf(ben, "swordfish"), "barracuda");
  await ana.channel.post("thanks", await keyOf(ana, "barracuda"));
  const hits = async () => (await ana.space.search(wordsAlone("barracuda")))?.texts.length;
  await vi.waitFor(async () => expect(await hits()).toBe(1), eventually);
  const sought = ["thanks", "swordfish", "barracuda", "safe.txt", asText(file.object.key)];
  await recovers([ana, ben], sought, sought);

  await remove(ben, "barracuda");
  await recovers([ana, ben], sought, ["thanks"]);
  expect(await hits()).toBe(0);
  expect(await new DeviceFileStore(ben.space.core.device.kv, ben.space.tag).all()).toEqual([]);

  const cleo = await newcomer("Cleo", ana);
  await untilErased(cleo);
  await recovers([cleo], sought, ["thanks"]);
  expect(await shownBy(cleo)).toMatchObject([
    { text: "the code?" },
    { isDeleted: true, answers: { text: "the code?" } },
    { text: "thanks", answers: { state: "deleted" } },
  ]);
  expect(await shownBy(cleo)).toEqual(await shownBy(ana));
});

it("deleting a message on the author's other device erases it everywhere, including an edit that arrives afterwards", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  await ben.channel.post("swordfish");
  await keyOf(phone, "swordfish");
  await ben.tab.app.setOffline(true);
  await ben.channel.edit(await keyOf(ben, "swordfish"), "barracuda");
  await remove(phone, "swordfish");
  await recovers([ana, phone], ["swordfish"], []);
  await ben.tab.app.setOffline(false);
  await untilKept(ana.space, ben.space);
  await recovers([ana, ben, phone], ["swordfish", "barracuda"], []);
  expect(await shownBy(ana)).toMatchObject([{ isDeleted: true }]);
});

it("deleting a disappearing message erases its text without waiting for it to expire", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.catalog.setStays(ana.channel.id, 7);
  await ana.channel.post("swordfish");
  await recovers([ana, ben], ["swordfish"], ["swordfish"]);
  await remove(ana, "swordfish");
  await recovers([ana, ben], ["swordfish"], []);
  expect(await shownBy(ben)).toEqual([]);
});

it("does not erase other members' messages, or other messages in the same log entry", async () => {
  const [ben, ana] = await talking(world, "Ben", "Ana");
  await ben.channel.post("by Ben");
  const message = stampOfName(ana.channel.nameOf(await keyOf(ana, "by Ben")) ?? "");
  if (message === undefined) throw new Error("no stamp");
  await ana.space.core.append(ana.channel.id, () => [
    encodeAmendment({ kind: "erase", message, timeMs: 1, parent: undefined }),
  ]);
  await postTogether(ana, ["first import", "second import"]);
  await keyOf(ben, "first import");
  await remove(ana, "first import");
  const sought = ["first import", "second import"];
  await recovers([ana, ben], sought, ["second import"]);
  const cleo = await newcomer("Cleo", ana);
  await expect
    .poll(() => textsIn(cleo.channel), eventually)
    .toEqual(["by Ben", "", "second import"]);
  await recovers([cleo], sought, ["second import"]);
});

it("imported messages that an owner deletes reach no newcomer, and the others do", async () => {
  const eager = {
    ...snapshotPolicy,
    idleAfterMs: 100,
    spreadMs: 0,
    againAfterMs: 100,
    witnesses: 5,
  };
  world.snapshots = { ...eager, publishEntries: 4 };
  const [ana] = await talking(world, "Ana");
  world.snapshots = eager;
  const ben = await newcomer("Ben", ana);
  const sought = ["quince", "swordfish", "barracuda", "medlar"];
  await postTogether(ben, sought);
  await remove(ana, "swordfish");
  await recovers([ana, ben], sought, ["quince", "barracuda", "medlar"]);
  await remove(ben, "barracuda");
  await recovers([ana, ben], sought, ["quince", "medlar"]);

  const fromLogs = await newcomer("Cleo", ana);
  const notice = ({ space }: Talker) => ana.space.core.board.notices.get(space.core.replica);
  await vi.waitFor(() => {
    const digest = notice(ana)?.published?.digest;
    expect(notice(fromLogs)?.verdicts).toContainEqual({ digest, agrees: true });
  }, eventually);
  world.snapshots = { ...eager, worthEntries: 3 };
  const fromSnapshot = await newcomer("Dan", ana);
  const heads = await fromSnapshot.space.core.device.store.heads(ana.space.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(true);
  await recovers([fromLogs, fromSnapshot], sought, ["quince", "medlar"]);
  for (const each of [fromLogs, fromSnapshot])
    await expect.poll(() => shownBy(each), eventually).toEqual(await shownBy(ana));
  const verdicts = [ben, fromLogs].flatMap((each) => notice(each)?.verdicts ?? []);
  expect(verdicts.filter(({ agrees }) => !agrees)).toEqual([]);
}, 60_000);

it("erases an imported message whose deletion an earlier release left in its entry", async () => {
  const [ana] = await talking(world, "Ana");
  const sought = ["swordfish", "medlar"];
  await postTogether(ana, sought);
  // Without a repost, the device is left as those releases left it.
  const { rules, device, tag } = ana.space.core;
  const mayNotRepost = [
    vi.spyOn(rules, "isAnnouncementOnly").mockReturnValue(true),
    vi.spyOn(rules, "mayModerate", "get").mockReturnValue(false),
  ];
  const message = stampOfName(ana.channel.nameOf(await keyOf(ana, "swordfish")) ?? "")!;
  await ana.space.core.append(ana.channel.id, () => [
    encodeAmendment({ kind: "erase", message, timeMs: 1, parent: undefined }),
  ]);
  await untilErased(ana);
  await recovers([ana], sought, sought);
  for (const spy of mayNotRepost) spy.mockRestore();
  await device.kv.write(["expiries"], "strict", async (tx) =>
    tx.delete("expiries", [tag, "erased again"]),
  );
  ana.tab.close();
  const upgraded = await another(ana);
  await recovers([upgraded], sought, ["medlar"]);
  expect(textsIn(upgraded.channel)).toEqual(["", "medlar"]);
});

it("erasing a message's log entry preserves its causal dependencies in the log", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("earlier");
  await untilKept(ana.space, ben.space);
  await ana.channel.post("swordfish");
  await keyOf(ben, "swordfish");
  const { keyring, device, log, head } = ana.space.core;
  const lastDeps = async () =>
    (await decryptHeld({ keyring, store: device.store }, log, head.get(), 1))[0]?.plain?.deps;
  const deps = await lastDeps();
  expect(deps).toHaveLength(1);
  await remove(ana, "swordfish");
  await untilErased(ana);
  expect(await lastDeps()).toEqual(deps);
});

it("replaces snapshots that contain a deleted message, and devices that never saw it confirm the new ones", async () => {
  const eager = {
    ...snapshotPolicy,
    idleAfterMs: 100,
    spreadMs: 0,
    againAfterMs: 100,
    witnesses: 5,
  };
  world.snapshots = { ...eager, publishEntries: 12 };
  const [ana] = await talking(world, "Ana");
  world.snapshots = eager;
  const ben = await newcomer("Ben", ana);
  await ana.channel.post("the code?");
  // The erased entry then carries a clock as well as a dependency.
  await keyOf(ben, "the code?");
  world.aheadMs += 31_000;
  await ben.channel.post("swordfish");
  await ben.channel.edit(await keyOf(ben, "swordfish"), "barracuda");
  await keyOf(ana, "barracuda");
  for (let count = 0; count < 12; count++) await ana.channel.post("filler");
  const notice = ({ space }: Talker) => ana.space.core.board.notices.get(space.core.replica);
  const confirms = (witness: Talker) =>
    vi.waitFor(() => {
      const digest = notice(ana)?.published?.digest;
      expect(notice(witness)?.verdicts).toContainEqual({ digest, agrees: true });
    }, eventually);
  await confirms(ben);

  await remove(ben, "barracuda");
  const sought = ["filler", "swordfish", "barracuda"];
  await recovers([ana, ben], sought, ["filler"]);
  const fromLogs = await newcomer("Cleo", ana);
  await confirms(fromLogs);
  world.snapshots = { ...eager, worthEntries: 5 };
  const fromSnapshot = await newcomer("Dan", ana);
  const heads = await fromSnapshot.space.core.device.store.heads(ana.space.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(true);
  await recovers([ana, fromLogs, fromSnapshot], sought, ["filler"]);
  expect(await shownBy(fromSnapshot)).toEqual(await shownBy(ana));
  const verdicts = [ben, fromLogs].flatMap((each) => notice(each)?.verdicts ?? []);
  expect(verdicts.filter(({ agrees }) => !agrees)).toEqual([]);
}, 60_000);

it("a statement reaches newcomers through snapshots with its attestations, and deleting it erases its fact", async () => {
  const eager = { ...snapshotPolicy, idleAfterMs: 100, spreadMs: 0, againAfterMs: 100 };
  world.snapshots = { ...eager, publishEntries: 12 };
  const [ana] = await talking(world, "Ana");
  world.snapshots = { ...eager, worthEntries: 5 };
  const ben = await newcomer("Ben", ana);
  const factOf = (text: string) => ({ topic: 99, data: new TextEncoder().encode(text) });
  await ana.channel.post("the code?");
  await ben.channel.post("@Ana", await keyOf(ben, "the code?"), [], factOf("swordfish"));
  await ben.channel.post(noMentions, undefined, [], factOf("barracuda"));
  await ana.channel.attest(await keyOf(ana, "Unreadable message"), Uint8Array.of(7));
  for (let count = 0; count < 12; count++) await ana.channel.post("filler");
  const { board, me, replica } = ana.space.core;
  await expect.poll(() => board.snapshots.has(replica), eventually).toBe(true);
  const sought = ["swordfish", "barracuda"];
  await recovers([ana, ben], sought, sought);
  expect(ana.channel.messages.get()[1]).toMatchObject({
    text: "Unreadable message\n@Ana",
    mentions: [{ from: 19, to: 23, members: [me] }],
  });

  await remove(ben, "Unreadable message\n@Ana");
  await recovers([ana, ben], sought, ["barracuda"]);
  const cleo = await newcomer("Cleo", ana);
  const heads = await cleo.space.core.device.store.heads(ana.space.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(true);
  await recovers([cleo], sought, ["barracuda"]);
  await keyOf(cleo, "Unreadable message");
  expect(cleo.channel.messages.get().flatMap(({ statement }) => statement ?? [])).toEqual([
    { ...factOf("barracuda"), attestations: [{ member: me, data: Uint8Array.of(7) }] },
  ]);
}, 60_000);

it("an owner replaces an absent member's snapshot that contains a deleted message", async () => {
  const eager = { ...snapshotPolicy, idleAfterMs: 100, spreadMs: 0, againAfterMs: 100 };
  serveStorage(world, relay);
  world.snapshots = eager;
  const [ana] = await talking(world, "Ana");
  world.snapshots = { ...eager, publishEntries: 12 };
  const ben = await newcomer("Ben", ana);
  await ana.channel.post("swordfish");
  await keyOf(ben, "swordfish");
  for (let count = 0; count < 12; count++) await ana.channel.post("filler");
  const { board } = ana.space.core;
  await expect.poll(() => board.snapshots.has(ben.space.core.replica), eventually).toBe(true);
  ben.tab.close();

  await remove(ana, "swordfish");
  await recovers([ana], ["filler", "swordfish"], ["filler"]);
  expect(board.snapshots.has(ana.space.core.replica)).toBe(true);
});
