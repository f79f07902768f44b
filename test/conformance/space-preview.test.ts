/** A large space paints stored messages before it loads its members, and shows nothing false meanwhile. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { outlineKey } from "@skein/client/runtime/core/space-preview.ts";
import { maintainOutline } from "@skein/client/runtime/spaces/leader-outline.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { another, eventually, type Talker, talking, textsIn } from "../support/app-people.ts";
import { AppWorld } from "../support/app-world.ts";
import { untilIdle } from "../support/idle.ts";

let world: AppWorld;
let ana: Talker;
let ben: Talker;
beforeEach(async () => {
  world = new AppWorld();
  world.relay();
  [ana, ben] = await talking(world, "Ana", "Ben");
  maintainOutline(ben.space.core, 2).close();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await world.end();
});

const settled = () => untilIdle(ana.browser, ben.browser);

async function say(person: Talker, text: string): Promise<void> {
  await person.channel.post(text);
  await settled();
}

/** Ben's next page, which has not painted yet. */
async function reload(): Promise<Talker & { readonly paint: () => void }> {
  await settled();
  ben.tab.close();
  const { promise: shown, resolve: paint } = Promise.withResolvers<void>();
  const first = { space: ben.space.tag, isChannel: true, shown };
  return { ...(await another(ben, { first })), paint };
}

const firstKey = ({ channel }: Talker): string => channel.messages.get()[0]?.key ?? "";

it("shows authors, edits, mentions and the unread line before any member is loaded", async () => {
  await say(ana, "Sow beans");
  await ana.channel.edit(firstKey(ana), "Sow peas");
  await ben.channel.markAllRead();
  await say(ben, "Done");
  await say(ana, "Thanks @Ben");
  const { space, channel, paint } = await reload();
  expect(space.core.membership.get().members.size).toBe(0);
  const early = channel.messages.get();
  expect(early.map(({ authorName, text }) => `${authorName}: ${text}`)).toEqual([
    "Ana: Sow peas",
    "Ben: Done",
    "Ana: Thanks @Ben",
  ]);
  expect(channel.firstUnread.get()).toBe(early[2]?.key);
  const receipt = channel.receipt(early[1]?.key ?? "");
  expect(receipt.get().isUnknown).toBe(true);

  paint();
  await space.core.ready;
  expect(channel.messages.get()).toEqual(early);
  await expect.poll(() => receipt.get().level, eventually).toBe("delivered");
});

it("holds writes until the members are loaded", async () => {
  await say(ben, "Wrong channel");
  await say(ben, "Stays");
  const page = await reload();
  const append = vi.spyOn(page.space.core, "append");
  const posting = page.channel.post("Hello @Ana");
  page.channel.remove(firstKey(page));
  expect(page.channel.remove(page.channel.messages.get()[1]?.key ?? "")()).toBe(true);
  expect(append).not.toHaveBeenCalled();
  page.paint();
  await posting;
  page.space.removals.finish();
  await expect.poll(() => textsIn(ana.channel), eventually).toEqual(["", "Stays", "Hello @Ana"]);
  expect(ana.channel.messages.get()[2]?.mentions).toMatchObject([{ members: [ana.space.core.me] }]);
});

it("loads the members first if an owner has deleted a message", async () => {
  await say(ben, "Win a cruise");
  await (await ana.space.moderation()).deleteMessagesOf(ben.space.core.me);
  const { channel } = await reload();
  expect(channel.messages.get()).toMatchObject([{ text: "", isRemovedByOwner: true }]);
});

it("loads the members first in an announcement channel", async () => {
  await (await ana.space.moderation()).setAnnouncementOnly(ana.channel.id, true);
  const { space } = await reload();
  expect(space.channels.get()).toMatchObject([{ isAnnouncementOnly: true }]);
});

it("loads the members first if the outline lacks an author", async () => {
  await say(ana, "Hello");
  const key = outlineKey(ben.space.tag);
  await ben.space.core.device.kv.write([stores.receipts], "strict", async (tx) => {
    const outline = (await tx.get(stores.receipts, key)) as object;
    tx.put(stores.receipts, key, { ...outline, authors: new Map() });
  });
  expect((await reload()).channel.messages.get()).toMatchObject([{ authorName: "Ana" }]);
});

it("updates the outline when a member is renamed", async () => {
  const { core } = ben.space;
  const service = maintainOutline(core, 2);
  await ana.tab.app.rename("Anna");
  const read = () =>
    core.device.kv.read([stores.receipts], (tx) => tx.get(stores.receipts, outlineKey(core.tag)));
  const names = new Map([
    [ana.space.core.me, "Anna"],
    [core.me, "Ben"],
  ]);
  await expect.poll(read, eventually).toMatchObject({ names });
  service.close();
});
