/**
 * Owners' deletions and announcement-only channels, as every device enforces them.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { readErasures } from "@skein/shared/read-models/erasing.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { encodeAnnouncement } from "@skein/shared/chat/announcements.ts";
import { encodeFile } from "@skein/shared/chat/file.ts";
import { AutomergeDocument } from "@skein/shared/crdt/engine/automerge-document.ts";
import { automergeActor, peerSeed } from "@skein/shared/crdt/engine/peer.ts";
import { authoredChanges } from "@skein/shared/read-models/authored-updates.ts";
import { catalogGenesis, channelBucket } from "@skein/shared/catalog/catalog-genesis.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { putReview, readReviews } from "@skein/shared/read-models/erasure-queue.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { CatalogEngine, type CatalogEditFn } from "@skein/client/runtime/catalog/catalog-engine.ts";
import { stampOfName } from "@skein/client/runtime/chat/api.ts";
import { forward } from "@skein/client/runtime/api/forward.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { savedMessages } from "@skein/client/runtime/export/saved-messages.ts";
import { filesIn } from "@skein/client/runtime/files/file-lists.ts";
import { amendFacade } from "@skein/client/sdk/amend.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { createFromSaved } from "@skein/client/runtime/import/saved-space.ts";
import type { SpaceFile } from "@skein/client/model/export/space-file.ts";
import {
  another,
  eventually,
  postTogether,
  type Talker,
  talking,
  textsIn,
  untilAlone,
  untilKept,
  wordsAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import {
  conversationOf,
  idle,
  keyOf,
  newcomer,
  remove,
  expectShown,
} from "../../support/chatting.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";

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

const untilErased = (people: [Talker, ...Talker[]], text: string) =>
  vi.waitFor(
    async () => {
      const stores = await Promise.all([
        ...people.map(({ space }) => recoverableOnDevice(space.core)),
        recoverableAtRelay(people[0].space.core, relay.store),
      ]);
      expect(stores.map((all) => all.includes(text))).toEqual(stores.map(() => false));
    },
    { ...eventually, interval: 200 },
  );

/** As a modified app would. */
async function forgeDeletion(person: Talker, text: string) {
  const message = stampOfName(person.channel.nameOf(await keyOf(person, text)) ?? "");
  if (message === undefined) throw new Error("no stamp");
  await person.space.core.append(person.channel.id, () => [
    encodeAmendment({ kind: "delete", message }),
    encodeAmendment({ kind: "erase", message, timeMs: 1, parent: undefined }),
  ]);
}

async function setRole(owner: Talker, { space }: Talker, role: "owner" | "editor") {
  await owner.space.setRole(space.core.me, role);
  await vi.waitFor(() => expect(space.myRole.get()).toBe(role), eventually);
}

const restrict = async ({ space, channel }: Talker, isOn: boolean) =>
  (await space.moderation()).setAnnouncementOnly(channel.id, isOn);

async function goOffline(person: Talker) {
  await person.tab.app.setOffline(true);
  await untilAlone(person);
}

it("a moderator's deletion erases a member's message and its edits everywhere, including snapshots", async () => {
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
  const ben = await newcomer(world, "Ben", ana);
  await ben.channel.post("free cruise");
  await ben.channel.edit(await keyOf(ben, "free cruise"), "free cruises");
  await keyOf(ana, "free cruises");
  await restrict(ana, true);
  await idle(ana, ben);
  await ben.channel.post("refused");
  await writeCatalog(ben, (catalog) =>
    catalog.describeChannel(ben.channel.id, { topic: "Spam" }, 1_000),
  );
  const filler = Array.from({ length: 12 }, () => "filler");
  for (const text of filler) await ana.channel.post(text);
  const notice = ({ space }: Talker) => ana.space.core.board.notices.get(space.core.replica);
  const confirms = (witness: Talker) =>
    vi.waitFor(() => {
      const digest = notice(ana)?.published?.digest;
      expect(notice(witness)?.verdicts).toContainEqual({ digest, agrees: true });
    }, eventually);
  await confirms(ben);

  await remove(ana, "free cruises");
  await untilErased([ana, ben], "free cruise");
  const fromLogs = await newcomer(world, "Cleo", ana);
  await confirms(fromLogs);
  world.snapshots = { ...eager, worthEntries: 5 };
  const fromSnapshot = await newcomer(world, "Dan", ana);
  const heads = await fromSnapshot.space.core.device.store.heads(ana.space.tag);
  expect(heads.some(({ from }) => from > 1)).toBe(true);
  // Cleo never had the message. Its placeholder appears in a channel that is opened after the erasure.
  const { device, tag } = fromLogs.space.core;
  await expect.poll(() => readErasures(device.kv, tag), eventually).toHaveLength(1);
  await expectShown([ana, await another(fromLogs), fromSnapshot], ["(removed)", ...filler]);
  expect(fromSnapshot.space.chat.channels.get()).toMatchObject([{ topic: undefined }]);
  expect(fromSnapshot.space.core.rules.recordedFields(ana.channel.id).name).toBe("general");
}, 60_000);

it("a member's deletion of someone else's message counts only if made while they were an owner, not before or after", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  for (const text of ["before", "during", "after"]) await ana.channel.post(text);
  await forgeDeletion(ben, "before");
  await idle(ana, ben);
  await setRole(ana, ben, "owner");
  await idle(ana, ben);
  await remove(ben, "during");
  await untilErased([ana, ben], "during");
  // Ben's next entry gets an earlier Lamport time than his demotion, as if backdated.
  await goOffline(ben);
  for (let count = 0; count < 9; count++) await ana.space.catalog.createNote("Plan");
  await ana.space.setRole(ben.space.core.me, "editor");
  await idle(ana);
  await forgeDeletion(ben, "after");
  await ben.tab.app.setOffline(false);
  await untilKept(ana.space, ben.space);
  const cleo = await newcomer(world, "Cleo", ana);
  await idle(ana, ben, cleo);
  await expectShown([ana, ben, await another(cleo)], ["before", "(removed)", "after"]);
});

it("a message erased by a moderator stays removed for everyone, even if an offline owner had already demoted the moderator", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await setRole(ana, ben, "owner");
  await cleo.channel.post("free cruise");
  await idle(ana, ben, cleo);
  await goOffline(cleo);
  await goOffline(ana);
  await ana.space.setRole(ben.space.core.me, "editor");
  await remove(ben, "free cruise");
  await untilErased([ben], "free cruise");
  await ana.tab.app.setOffline(false);
  await untilErased([ana], "free cruise");
  await cleo.tab.app.setOffline(false);
  await expectShown([ana, ben, cleo], ["(removed)"]);
});

it("erases a message at once although a device that never listed its features is away, and on that device when it returns", async () => {
  const silent = vi.spyOn(OwnRegisterStore.prototype, "setItems").mockReturnValue(false);
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  await ben.channel.post("free cruise");
  await idle(ana, ben, cleo);
  cleo.browser.closeAll();
  await remove(ana, "free cruise");
  await untilErased([ana, ben], "free cruise");

  silent.mockRestore();
  const updated = await another(cleo);
  await untilErased([updated, ana, ben], "free cruise");
  await expectShown([ana, ben, await another(updated)], ["(removed)"]);
});

it("erases a message that an owner's device had only hidden before it was updated", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("free cruise");
  const message = stampOfName(ana.channel.nameOf(await keyOf(ana, "free cruise")) ?? "")!;
  await goOffline(ana);
  const { core } = ana.space;
  const { kv, env } = core.device;
  await core.append(ana.channel.id, () => [encodeAmendment({ kind: "delete", message })]);
  await idle(ana);
  // The row with which 0.5.0 waited for other devices.
  const [review] = await readReviews(kv, core.tag);
  const reviewedFor = `${core.rules.ownersRevision} false`;
  const waiting = { ...review!, sinceMs: env.clock.now(), reviewedFor };
  await kv.write([stores.expiries], "strict", async (tx) => putReview(tx, core.tag, waiting));
  expect(await recoverableOnDevice(core)).toContain("free cruise");
  await ana.tab.app.setOffline(false);
  await untilErased([ana, ben], "free cruise");
});

it.each(["direct", "private"] as const)(
  "nobody can delete others' messages or restrict posting in a %s conversation",
  async (kind) => {
    const people = await talking(world, "Ana", "Ben");
    const [ana, ben] = await conversationOf(kind, ...people);
    await ben.channel.post("mine");
    await forgeDeletion(ana, "mine");
    await expect(restrict(ana, true)).rejects.toThrow("Only an owner");
    await idle(ana, ben);
    await expectShown([ana, ben], ["hello", "mine"]);
  },
);

it("deletes all messages and comments of a removed member", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const note = await ben.space.catalog.createNote("Plan");
  await (await ben.space.comments.open(note)).add("cruise comment", undefined);
  await cleo.channel.post("stays");
  await keyOf(ben, "stays");
  await postTogether(
    ben,
    Array.from({ length: 130 }, () => "spam"),
  );
  await ben.space.catalog.setStays(ben.channel.id, 7);
  await ben.channel.post("cruise for a week");
  await idle(ana, ben, cleo);
  const { me } = ben.space.core;
  await expect((await cleo.space.moderation()).deleteMessagesOf(me)).rejects.toThrow(
    "Only an owner",
  );
  await ana.space.removeMember(me);
  expect(await (await ana.space.moderation()).deleteMessagesOf(me)).toBe(132);
  await untilErased([ana, cleo], "cruise");
  await expectShown([ana, cleo], ["stays", ...Array.from({ length: 130 }, () => "(removed)")]);
});

it("refuses an editor's posts in an announcement channel, and tells their author", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("earlier");
  await idle(ana, ben);
  await goOffline(ben);
  await ben.channel.post("offline");
  await idle(ana);
  await restrict(ana, true);
  await idle(ana);
  await ben.tab.app.setOffline(false);
  await untilKept(ben.space, ana.space);
  const { core } = ben.space;
  await core.append(core.documents.settings, () =>
    encodeAnnouncement(ben.channel.id, "open", new Map()),
  );
  await ben.channel.post("forged");
  await idle(ana, ben);
  const [message] = ben.channel.messages.get();
  const { signal } = new AbortController();
  await expect(
    message &&
      forward({ from: ben.space, to: ben.space, message, channel: ben.channel.id, signal }),
  ).rejects.toThrow("only owners");
  await ana.channel.post("news");
  await idle(ana, ben);
  expect(textsIn(ana.channel)).toEqual(["earlier", "news"]);
  expect(ana.space.chat.channels.get()).toMatchObject([{ isAnnouncementOnly: true, unread: 1 }]);
  expect((await ana.space.search(wordsAlone("forged")))?.texts).toEqual([]);
  const failed = { level: "failed", reason: { kind: "announcements only" } };
  expect(ben.channel.receipt(await keyOf(ben, "offline")).get()).toMatchObject(failed);

  await restrict(ana, false);
  await untilKept(ben.space, ana.space);
  await ben.channel.post("later");
  await expectShown([ana, await another(ana)], ["earlier", "news", "later"]);
});

/** Changes the catalog as a modified app would, whatever the channel's rules. */
async function writeCatalog({ space: { core } }: Talker, ...gestures: CatalogEditFn[]) {
  const engine = await CatalogEngine.load(core, () => nextActor++);
  for (const gesture of gestures) {
    const logged = engine.edit(gesture);
    if (logged === undefined) throw new Error("the change has no effect");
    await logged;
  }
  engine.close();
}
let nextActor = 100;

/** Ana owns the space, and both have the channel "news" open. */
async function withNews(): Promise<[Talker, Talker]> {
  const people = await talking(world, "Ana", "Ben");
  const id = await people[0].space.catalog.createChannel("news", "Dates");
  await idle(...people);
  const open = async (each: Talker) => ({ ...each, channel: await each.space.chat.open(id) });
  return [await open(people[0]), await open(people[1])];
}

const rowOf = ({ space }: Pick<Talker, "space">, id: string) =>
  space.chat.channels.get().find((row) => row.id === id);

const untouched = {
  name: "news",
  topic: "Dates",
  archived: false,
  pinned: false,
  stays: undefined,
};

it("refuses an editor's edits, pins, replies and files in an announcement channel", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { id } = ana.channel;
  await ana.channel.post("AGM on 9 May");
  await ana.channel.pin(await keyOf(ana, "AGM on 9 May"), true);
  await idle(ana, ben);
  await ben.channel.post("see you");
  await ben.channel.edit(await keyOf(ben, "see you"), "see you there");
  await idle(ana, ben);
  await restrict(ana, true);
  await idle(ana, ben);
  const [agm, own] = [await keyOf(ben, "AGM on 9 May"), await keyOf(ben, "see you there")];
  const sdk = amendFacade(ben.tab.app, ben.space, Object.assign(new Lifetime(), { catchUpMs: 0 }));
  await expect(
    sdk.editMessage({ channel: id, id: ben.channel.nameOf(own) ?? "" }, "cancelled"),
  ).rejects.toMatchObject({ code: "read-only" });
  await ben.channel.edit(own, "@Ana it is cancelled");
  await ben.channel.pin(agm, false);
  await ben.channel.pin(own, true);
  await ben.channel.post("cancelled", agm);
  const { signal } = new AbortController();
  const object = await (await ben.space.files()).keep(new Blob(["x"]), () => {}, signal);
  const file = { name: "cancelled.txt", object, preview: undefined, back: 1, standsIn: false };
  await ben.space.core.append(id, () => [encodeFile(file)]);
  await idle(ana, ben);

  const expected = [
    { text: "AGM on 9 May", isPinned: true, answered: 0 },
    { text: "see you there", isPinned: false, earlier: [{ text: "see you" }] },
  ];
  expect(ana.channel.messages.get()).toMatchObject(expected);
  expect(JSON.stringify(ana.channel.messages.get())).not.toContain("cancelled");
  expect(ben.channel.messages.get()).toMatchObject([
    { ...expected[0], refusedPin: "unpin" },
    { ...expected[1], refusedPin: "pin", refusedEdit: "@Ana it is cancelled" },
    { isRefused: true },
  ]);
  expect((await filesIn(ana.space.core, id, undefined)).files).toEqual([]);
  expect((await ana.space.search(wordsAlone("cancelled")))?.texts).toEqual([]);
  expect(await savedMessages(ana.space.core, id, () => Promise.reject(new Error()))).toMatchObject([
    { pinned: true },
    { text: "see you there" },
  ]);

  await restrict(ana, false);
  await idle(ana, ben);
  expect((await another(ana)).channel.messages.get()).toMatchObject(expected);
});

it("ignores an editor's changes to an announcement channel, also without an owner online", async () => {
  const [ana, ben] = await withNews();
  const { id } = ana.channel;
  const cleo = await newcomer(world, "Cleo", ana);
  await restrict(ana, true);
  await idle(ana, ben, cleo);
  await goOffline(ana);
  for (const change of [
    () => ben.space.chat.describe(id, { topic: "AGM cancelled" }),
    () => ben.space.chat.archive(id, true),
    () => ben.space.chat.pin(id, true),
    () => ben.space.catalog.setStays(id, 1),
  ])
    await expect(change()).rejects.toThrow("Only owners");
  await writeCatalog(
    ben,
    (catalog) => catalog.describeChannel(id, { name: "old", topic: "AGM cancelled" }, 1_000),
    (catalog) => catalog.archiveChannel(id, true, 1_000),
    (catalog) => catalog.pinChannel(id, true, 1_000),
    (catalog) => catalog.setStays(id, { days: 1, setBy: ben.space.core.me, setMs: 1_000 }),
  );
  const namesake = await ben.space.catalog.createChannel("news");
  await idle(ben);
  await writeCatalog(ben, (catalog) => catalog.moveChannel(namesake, "first", 1_000));
  await idle(ben, cleo);
  expect(await cleo.space.catalog.storedChannel(id)).toMatchObject({ name: "old" });
  expect([rowOf(ben, id), rowOf(cleo, id)]).toMatchObject([untouched, untouched]);

  await ana.tab.app.setOffline(false);
  await untilKept(ana.space, ben.space);
  await ana.channel.post("Fees are due in June");
  await keyOf(ana, "Fees are due in June");
  expect(ana.channel.messages.get()[0]?.expiresMs).toBeUndefined();
  await ana.space.chat.describe(id, { topic: "Fees" });
  await idle(ana, ben, cleo);
  expect(rowOf(cleo, id)).toMatchObject({ ...untouched, topic: "Fees" });
  await restrict(ana, false);
  await idle(ana, ben, cleo);
  expect(await cleo.space.catalog.storedChannel(id)).toMatchObject({ ...untouched, topic: "Fees" });
});

it("an announcement channel stays listed when an editor forges its deletion", async () => {
  const [ana, ben] = await withNews();
  const { id } = ana.channel;
  await restrict(ana, true);
  await idle(ana, ben);
  await goOffline(ana);
  const { core } = ben.space;
  const stored = await core.device.models.document(core.tag, core.documents.catalog);
  const document = new AutomergeDocument(catalogGenesis);
  document.apply(authoredChanges(core.device.suite, core.documents.catalog, stored.updates));
  const seed = peerSeed(core.device.suite, core.replica, core.documents.catalog, core.nonce, 99);
  const actor = { actor: automergeActor(seed), seq: 0, counter: 99 };
  document.write(() => actor);
  const change = document.edit(1_000, (handle) => handle.delete(channelBucket(id), id));
  await writeCatalog(ben, () => change && { actor, change });
  await idle(ben);
  expect(await ben.space.catalog.storedChannel(id)).toBeUndefined();
  expect(rowOf(ben, id)).toMatchObject(untouched);
  await ana.tab.app.setOffline(false);
  await untilKept(ana.space, ben.space);
  await ana.space.chat.describe(id, { topic: "Fees" });
  await restrict(ana, false);
  await expect
    .poll(() => ben.space.catalog.storedChannel(id), eventually)
    .toMatchObject({ ...untouched, topic: "Fees" });
});

it("an editor's change to a channel is kept if made before it became announcement-only, and is reported as refused if made after", async () => {
  const [ana, ben] = await withNews();
  const { id } = ana.channel;
  await goOffline(ana);
  await restrict(ana, true);
  await ben.space.chat.describe(id, { name: "notices" });
  await idle(ben);
  await goOffline(ben);
  await ben.space.chat.describe(id, { topic: "Too late" });
  await ana.tab.app.setOffline(false);
  await vi.waitFor(() => expect(ana.space.core.rules.awaitingCut).toEqual([]), eventually);
  await ben.tab.app.setOffline(false);
  await untilKept(ana.space, ben.space);
  await restrict(ana, false);
  await idle(ana, ben);
  const expected = { name: "notices", topic: "Dates" };
  expect([rowOf(ana, id), rowOf(ben, id)]).toMatchObject([expected, expected]);
  const refused = async ({ space }: Talker) => (await space.moderation()).refusedChanges(id);
  expect(await refused(ben)).toMatchObject([{ field: "topic", value: "Too late" }]);
  expect(await refused(ana)).toEqual([]);
});

it("a restriction that was stored without a baseline gets one, accepts the owner's changes, and ignores an editor's", async () => {
  const [ana, ben] = await withNews();
  const { id } = ana.channel;
  const { core } = ana.space;
  await core.append(core.documents.settings, () =>
    (["restrict", "cut"] as const).flatMap((step) =>
      encodeAnnouncement(id, step, core.vector.get()),
    ),
  );
  await expect.poll(() => ben.space.core.rules.recordedFields(id).name, eventually).toBe("news");
  await writeCatalog(ana, (catalog) => catalog.describeChannel(id, { topic: "" }, 1_000));
  await idle(ana, ben);
  await writeCatalog(ben, (catalog) => catalog.describeChannel(id, { name: "old" }, 1_000));
  await idle(ana, ben);
  const expected = { name: "news", topic: undefined };
  expect([rowOf(ana, id), rowOf(ben, id)]).toMatchObject([expected, expected]);
});

it("posts made before an offline owner's switch to announcement-only has synced are kept, and later ones are refused", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await goOffline(ana);
  await restrict(ana, true);
  await ben.channel.post("meanwhile");
  await idle(ben);
  await ana.tab.app.setOffline(false);
  await vi.waitFor(() => expect(ana.space.core.rules.awaitingCut).toEqual([]), eventually);
  await ben.channel.post("too late");
  await idle(ana, ben);
  expect(textsIn(ana.channel)).toEqual(["meanwhile"]);
});

it("after an owner's demotion, their channel stays announcement-only and keeps their earlier announcements", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await setRole(ana, ben, "owner");
  await restrict(ben, true);
  await idle(ana, ben);
  await ben.channel.post("as owner");
  await idle(ana, ben);
  await setRole(ana, ben, "editor");
  await ben.channel.post("as editor");
  await untilKept(ana.space, ben.space);
  await expectShown([ana, await another(ana)], ["as owner"]);
});

it("an announcement is still shown after hundreds of refused posts, and an export keeps the channel announcement-only", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await restrict(ana, true);
  await ana.channel.post("news");
  await idle(ana, ben);
  const spam = Array.from({ length: 200 }, () => "spam");
  for (let count = 0; count < 3; count++) await postTogether(ben, spam);
  await untilKept(ana.space, ben.space);
  expect(textsIn(await ana.space.chat.open(ana.channel.id))).toEqual(["news"]);

  let json = "";
  await exportSpace(ana.space, {
    async write(path, content) {
      if (path === "space.json" && typeof content === "string") json = content;
    },
  });
  expect(json).not.toContain("spam");
  const file = JSON.parse(json) as SpaceFile;
  const copy = await createFromSaved(ana.tab.app, file, async () => undefined, {
    namesAuthors: false,
  });
  expect(copy.chat.channels.get()).toMatchObject([{ isAnnouncementOnly: true }]);
});
