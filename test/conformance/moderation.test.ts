/** Owners' deletions and announcement-only channels, as every device enforces them. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { encodeAnnouncement } from "@skein/shared/chat/announcements.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { stampOfName } from "@skein/client/runtime/api/chat.ts";
import { forward } from "@skein/client/runtime/api/forward.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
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
} from "../support/app-people.ts";
import { AppWorld, type RelayHost } from "../support/app-world.ts";
import { conversationOf, idle, keyOf, newcomer, remove, expectShown } from "../support/chatting.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../support/recoverable.ts";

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

it("erases a member's message and edits everywhere, snapshots included", async () => {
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
  await expectShown([ana, await another(fromLogs), fromSnapshot], ["(removed)", ...filler]);
}, 60_000);

it("counts a deletion only from its author's time as an owner", async () => {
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
  for (let count = 0; count < 9; count++) await ana.space.createNote("Plan");
  await ana.space.setRole(ben.space.core.me, "editor");
  await idle(ana);
  await forgeDeletion(ben, "after");
  await ben.tab.app.setOffline(false);
  await untilKept(ana.space, ben.space);
  const cleo = await newcomer(world, "Cleo", ana);
  await idle(ana, ben, cleo);
  await expectShown([ana, ben, await another(cleo)], ["before", "(removed)", "after"]);
});

it("converges when a message was erased before an offline demotion became known", async () => {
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

it.each(["has gone", "has had 30 days"])(
  "hides at once, and erases when an older device %s",
  async (how) => {
    const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
    await ben.channel.post("free cruise");
    const { features } = ana.space.core.board;
    const known = new Map([...features].filter(([replica]) => replica !== cleo.space.core.replica));
    vi.spyOn(features, "get").mockImplementation((replica) => known.get(replica));
    await remove(ana, "free cruise");
    await expectShown([ana, ben], ["(removed)"]);
    await idle(ana, ben, cleo);
    expect(await recoverableAtRelay(ana.space.core, relay.store)).toContain("free cruise");
    if (how === "has gone") await ana.space.removeMember(cleo.space.core.me);
    else {
      await goOffline(ana);
      world.aheadMs = 31 * dayMs;
      await ana.tab.app.setOffline(false);
    }
    await untilErased([ana, ben], "free cruise");
  },
);

it.each(["direct", "private"] as const)("lets nobody moderate a %s conversation", async (kind) => {
  const people = await talking(world, "Ana", "Ben");
  const [ana, ben] = await conversationOf(kind, ...people);
  await ben.channel.post("mine");
  await forgeDeletion(ana, "mine");
  await expect(restrict(ana, true)).rejects.toThrow("Only an owner");
  await idle(ana, ben);
  await expectShown([ana, ben], ["hello", "mine"]);
});

it("deletes all messages and comments of a removed member", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  const note = await ben.space.createNote("Plan");
  await (await ben.space.openComments(note)).add("cruise comment", undefined);
  await cleo.channel.post("stays");
  await keyOf(ben, "stays");
  await postTogether(
    ben,
    Array.from({ length: 130 }, () => "spam"),
  );
  await ben.space.setStays(ben.channel.id, 7);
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
  expect(ana.space.channels.get()).toMatchObject([{ isAnnouncementOnly: true, unread: 1 }]);
  expect((await ana.space.search(wordsAlone("forged")))?.texts).toEqual([]);
  const failed = { level: "failed", reason: { kind: "announcements only" } };
  expect(ben.channel.receipt(await keyOf(ben, "offline")).get()).toMatchObject(failed);

  await restrict(ana, false);
  await untilKept(ben.space, ana.space);
  await ben.channel.post("later");
  await expectShown([ana, await another(ana)], ["earlier", "news", "later"]);
});

it("keeps what others posted while the restricting owner was offline", async () => {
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

it("keeps a former owner's announcements and restriction", async () => {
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

it("shows announcements behind pages of refused posts, and exports the channel's setting", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await restrict(ana, true);
  await ana.channel.post("news");
  await idle(ana, ben);
  const spam = Array.from({ length: 200 }, () => "spam");
  for (let count = 0; count < 3; count++) await postTogether(ben, spam);
  await untilKept(ana.space, ben.space);
  expect(textsIn(await ana.space.openChannel(ana.channel.id))).toEqual(["news"]);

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
  expect(copy.channels.get()).toMatchObject([{ isAnnouncementOnly: true }]);
});
