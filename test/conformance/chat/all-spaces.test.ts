/** *Chats*, *Unread* and search for a person in several spaces. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { previewText } from "@skein/client/views/channels/preview-text.ts";
import { channelPinKey, channelPinValue } from "@skein/client/model/settings/channel-pins.ts";
import { levelKey, levelValue } from "@skein/client/model/settings/notify-settings.ts";
import type { ChatRow, ChatScope } from "@skein/client/runtime/conversations/chat-list-api.ts";
import { inboxNews, inboxSpaces } from "@skein/client/runtime/api/inbox.ts";
import { searchSpaces } from "@skein/client/runtime/api/search-spaces.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  eventually,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { conversationOf, idle, keyOf, remove } from "../../support/chatting.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** Ana and Ben are in Garden. `home` is Ben in his own space, Family, whose last message is older. */
async function twoSpaces(): Promise<{ ana: Talker; ben: Talker; home: Talker }> {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const space = spaceOf(ben.tab, await ben.tab.app.createSpace("Family"));
  const home = { ...ben, space, channel: await openGeneral(space) };
  await home.channel.post("Dinner at six");
  await idle(ana, ben);
  return { ana, ben, home };
}

function lineOf({ tab }: Talker, row: ChatRow): string {
  const { workspace, name, pinned, unread, draft, last, unsent } = row;
  const marks = [pinned && "pinned", unread > 0 && `${unread} unread`, unsent?.level];
  return [
    `${spaceOf(tab, workspace!).name.get()}/${name}:`,
    draft ? `draft ${previewText(draft)}` : last ? previewText(last) : "-",
    ...marks.flatMap((mark) => (mark ? `(${mark})` : [])),
  ].join(" ");
}

/** Opens the list, and returns an assertion on its rows. */
async function listOf(
  person: Talker,
  scope: ChatScope = "inbox",
): Promise<(...rows: string[]) => Promise<void>> {
  const { page } = await person.tab.app.conversations.openList(person.space.tag, scope);
  const lines = () => page.get()?.rows.map((row) => lineOf(person, row));
  return (...rows) => expect.poll(lines, eventually).toEqual(rows);
}

const inboxOf = ({ tab, space }: Talker): readonly Space[] => inboxSpaces(tab.app, space.tag).get();

const newsIn = (spaces: readonly Space[]): string[] =>
  inboxNews(spaces)
    .get()
    .flatMap(({ space, news }) =>
      news.map(({ count, mentions }) => `${space.name.get()}: ${count}, @${mentions.length}`),
    );

async function expectFound(person: Talker, typed: string, ...texts: string[]): Promise<void> {
  const search = async () => {
    const { found } = await searchSpaces(inboxOf(person), typed);
    if (found?.isReading !== false) return undefined;
    return found.texts.map(({ space, excerpt }) => `${space.name.get()}: ${excerpt}`);
  };
  await expect.poll(search, eventually).toEqual(texts);
}

const dinner = "Family/general: Dinner at six";

it("lists, counts and finds a mention in a space that is not open, until it is read", async () => {
  const { ana, ben, home } = await twoSpaces();
  const expectRows = await listOf(home);
  const expectFiltered = await listOf(home, "space");
  await ana.channel.post("@Ben training is cancelled");
  await expectRows("Garden/general: @Ben training is cancelled (1 unread)", dinner);
  await expectFiltered(dinner);
  expect(newsIn(inboxOf(home))).toEqual(["Garden: 1, @1"]);
  await ben.tab.app.setOffline(true);
  await expectFound(home, "cancelled", "Garden: @Ben training is cancelled");
  await ben.channel.markAllRead();
  await expectRows("Garden/general: @Ben training is cancelled", dinner);
  expect(newsIn(inboxOf(home))).toEqual([]);
});

it("orders the results of all spaces by time, and applies filters in each", async () => {
  const { ana, home } = await twoSpaces();
  await ana.channel.post("Dinner on the terrace");
  await idle(ana, home);
  await home.channel.post("Dinner is ready");
  const [ready, terrace, six] = [
    "Family: Dinner is ready",
    "Garden: Dinner on the terrace",
    "Family: Dinner at six",
  ];
  await expectFound(home, "dinner in:general", ready, terrace, six);
  await expectFound(home, "from:ana dinner", terrace);
});

it("names a space that cannot be searched, and still searches the others", async () => {
  const { ben, home } = await twoSpaces();
  ben.space.search = () => Promise.reject(new Error("no index"));
  await expectFound(home, "dinner", "Family: Dinner at six");
  const { found } = await searchSpaces(inboxOf(home), "dinner");
  expect(found?.failedSpaces.map(({ tag }) => tag)).toEqual([ben.space.tag]);
});

it.each(["left", "put away"] as const)(
  "drops a space from the list, Unread and search once it is %s",
  async (how) => {
    const { ana, ben, home } = await twoSpaces();
    await ana.channel.post("Plums");
    const expectRows = await listOf(home);
    await expectRows("Garden/general: Plums (1 unread)", dinner);
    await expectFound(home, "plums", "Garden: Plums");
    if (how === "left") await ben.tab.app.leave(ben.space.tag);
    else await ben.tab.app.putAway(ben.space.tag);
    await expectRows(dinner);
    expect(newsIn(inboxOf(home))).toEqual([]);
    await expectFound(home, "plums");
  },
);

it("keeps a removed member's unsent message in the list, and shows nothing newer", async () => {
  const { ana, ben, home } = await twoSpaces();
  await ben.tab.app.setOffline(true);
  await ben.channel.post("Running late");
  await ana.space.removeMember(ben.space.core.me);
  await ana.channel.post("Running without Ben");
  await ben.tab.app.setOffline(false);
  await expect.poll(() => ben.space.isRemoved.get(), eventually).toBe(true);
  const expectRows = await listOf(home);
  await expectRows("Garden/general: Running late (failed)", dinner);
  await expectFound(home, "without");
});

it("finds a message by the other spelling of an umlaut", async () => {
  const { ana, home } = await twoSpaces();
  await ana.channel.post("Herr Mueller wohnt in Köln");
  await expectFound(home, "müller", "Garden: Herr Mueller wohnt in Köln");
  await expectFound(home, "koeln", "Garden: Herr Mueller wohnt in Köln");
});

it("shows nothing of another space's private channel, deleted message or blocked member", async () => {
  const { ana, ben, home } = await twoSpaces();
  const expectRows = await listOf(home);
  const secret = { kind: "private", name: "secret", others: [] } as const;
  const hidden = spaceOf(ana.tab, await ana.tab.app.conversations.start(ana.space.tag, secret));
  await (await openGeneral(hidden)).post("hello to myself");
  await ana.channel.post("hello all");
  await ana.channel.post("hello by mistake");
  await keyOf(ben, "hello by mistake");
  await remove(ana, "hello by mistake");
  await conversationOf("direct", ana, ben);
  await expectRows("Garden/Ana: hello (1 unread)", "Garden/general: hello all (1 unread)", dinner);
  await expectFound(home, "hello", "Garden: hello", "Garden: hello all");
  await (await home.space.moderation()).setBlocked(ana.space.core.me, true);
  await expectRows(dinner, "Garden/general: -");
  await expectFound(home, "hello");
  await expect.poll(() => newsIn(inboxOf(home)), eventually).toEqual([]);
});

it("leaves a muted chat out of Unread, except in its own space's", async () => {
  const { ana, ben, home } = await twoSpaces();
  await ana.channel.post("@Ben plums");
  await expect.poll(() => newsIn(inboxOf(home)), eventually).toEqual(["Garden: 1, @1"]);
  await ben.tab.app.setSetting(levelKey(ben.space.tag, ben.channel.id), levelValue("none"));
  expect(newsIn(inboxOf(home))).toEqual([]);
  expect(newsIn([ben.space])).toEqual(["Garden: 1, @1"]);
});

it("a personal pin reaches the user's other devices and no other member", async () => {
  const { ana, ben, home } = await twoSpaces();
  const phone = await alsoOn(world, home);
  const expectRows = await listOf(phone);
  const pin = (pinned: boolean): Promise<void> =>
    ben.tab.app.setSetting(channelPinKey(ben.space.tag, ben.channel.id), channelPinValue(pinned));
  await pin(true);
  await expectRows("Garden/general: - (pinned)", dinner);
  const expectAnas = await listOf(ana);
  await expectAnas("Garden/general: -");
  await pin(false);
  await expectRows(dinner, "Garden/general: -");
});

it("a pin for everyone applies only in the list of its own space", async () => {
  const { ana, ben, home } = await twoSpaces();
  await ana.space.chat.pin(ana.channel.id, true);
  const expectFiltered = await listOf(ben, "space");
  await expectFiltered("Garden/general: - (pinned)");
  const expectRows = await listOf(home);
  await expectRows(dinner, "Garden/general: -");
});

it("shows a draft until it is cleared, also after a reload", async () => {
  const [ana] = await talking(world, "Ana");
  const expectRows = await listOf(ana);
  await expectRows("Garden/general: -");
  ana.channel.changeDraft({ text: "half a draft" });
  await expectRows("Garden/general: draft half a draft");
  await idle(ana);
  ana.tab.close();
  const tab = await ana.browser.tab();
  const reloaded = { ...ana, tab, space: spaceOf(tab, ana.space.tag) };
  const expectReloaded = await listOf(reloaded);
  await expectReloaded("Garden/general: draft half a draft");
  (await openGeneral(reloaded.space)).changeDraft({ text: " " });
  await expectReloaded("Garden/general: -");
});

it("shows a draft that has only attachments, until they are sent", async () => {
  const [ana] = await talking(world, "Ana");
  const files = await ana.space.files();
  const object = await files.keep(new Blob(["seeds"]), () => {}, new AbortController().signal);
  const file = { name: "list.txt", object, preview: undefined };
  await files.intoDraft(ana.channel.id, file, 0);
  const expectRows = await listOf(ana);
  await expectRows("Garden/general: draft list.txt");
  await files.say([file]);
  await ana.channel.post("The list", undefined, [file]);
  await files.sent(ana.channel.id, [file]);
  await expectRows("Garden/general: The list");
});

it("marks the user's last message as waiting until it is sent, on that device only", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const [expectRows, expectOnPhone] = [await listOf(ben), await listOf(phone)];
  await ben.tab.app.setOffline(true);
  await ben.channel.post("Running late");
  await expectRows("Garden/general: Running late (waiting)");
  await ben.tab.app.setOffline(false);
  await keyOf(ana, "Running late");
  await expectRows("Garden/general: Running late");
  await expectOnPhone("Garden/general: Running late");
});

it("marks a message that an announcement channel refused as not sent, for its author only", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.tab.app.setOffline(true);
  await ben.channel.post("Running late");
  await (await ana.space.moderation()).setAnnouncementOnly(ana.channel.id, true);
  await idle(ana);
  await ben.tab.app.setOffline(false);
  const expectRows = await listOf(ben);
  await expectRows("Garden/general: Running late (failed)");
  await idle(ana, ben);
  const expectAnas = await listOf(ana);
  await expectAnas("Garden/general: -");
});
