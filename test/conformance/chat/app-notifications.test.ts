// @module-tag slow
import { afterEach, beforeEach, expect, inject, it, vi } from "vitest";
import {
  deviceKey,
  type DeviceNotifies,
  deviceValue,
  levelKey,
  levelValue,
  quietKey,
} from "@skein/client/model/settings/notify-settings.ts";
import { announceTask } from "@skein/client/runtime/api/announce-task.ts";
import { untilIdle } from "../../support/idle.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import {
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type Tab } from "../../support/app-world.ts";
import "../../support/property-seed.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** Turns notifications on as the settings do, and makes the user inactive. */
async function wantNotifications({ tab }: Person, notifies: DeviceNotifies = "text") {
  const { app } = tab;
  const me = app.me.get();
  if (me === undefined) throw new Error("nobody");
  expect(await app.notifyPermission(true)).toBe("granted");
  await app.setSetting(deviceKey(me.device), deviceValue(notifies));
  await pause();
  leave(tab);
}

/** Several times the batching delay, so that every due notification has been shown. */
const pause = () => new Promise((done) => setTimeout(done, 500));

function leave(...tabs: Tab[]) {
  for (const tab of tabs) tab.active.set(false);
}

async function say(person: Person, ...texts: string[]) {
  const channel = await openGeneral(person.space);
  for (const text of texts) await channel.post(text);
  return channel;
}

it("notifies once per message with two tabs, even if the leader tab crashes", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await wantNotifications(ana);
  const { tray } = ana.browser;
  const second = await ana.browser.tab({ isUnattended: true });
  await pause();
  // The tab crashes after showing the notification and before recording it.
  tray.onShow = () => ana.tab.die();
  await say(ben, "Hello **Ana**");
  await vi.waitFor(() => expect(tray.heard).toEqual(["Ben in #general: Hello Ana"]), eventually);
  tray.onShow = () => {};
  const here = spaceOf(second, ana.space.tag);
  await vi.waitFor(() => expect(here.sync.get().network.kind).toBe("connected"), eventually);
  await pause();
  expect(tray.heard).toHaveLength(1);

  // A message whose notification was dismissed before the next tab took over is not new either.
  await say(ben, "And more");
  await vi.waitFor(() => expect(tray.heard).toHaveLength(2), eventually);
  expect(tray.heard[1]).toBe("2 messages in #general: Ben: And more");
  await pause();
  tray.sweep();
  second.die();
  const third = await ana.browser.tab({ isUnattended: true });
  const again = spaceOf(third, ana.space.tag);
  await vi.waitFor(() => expect(again.sync.get().network.kind).toBe("connected"), eventually);
  await pause();
  expect(tray.heard).toHaveLength(2);
  expect(tray.lines).toEqual([]);
});

it("shows one notification per channel after a long absence, and clears it when the channel is read", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await wantNotifications(ana);
  const { tray } = ana.browser;
  const plans = await ben.space.catalog.createChannel("plans");
  await vi.waitFor(() => expect(ana.space.chat.channels.get()).toHaveLength(2), eventually);
  ana.browser.online.set(false);
  ana.tab.die();
  const general = await say(ben, ...Array.from({ length: 12 }, (_, number) => `No. ${number}`));
  const other = await ben.space.chat.open(plans);
  await other.post("Saturday?");
  await vi.waitFor(() => expect(ben.space.sync.get().waiting).toBe(0), eventually);

  ana.browser.online.set(true);
  // As in a browser, catching up ends when nothing has arrived for this long.
  world.notifyAfterMs = 1_000;
  const tab = await ana.browser.tab({ isUnattended: true });
  const all = ["12 messages in #general: Ben: No. 11", "Ben in #plans: Saturday?"];
  await vi.waitFor(() => expect(tray.lines.toSorted()).toEqual(all), eventually);
  expect(tray.heard).toHaveLength(2);
  await vi.waitFor(() => expect(tray.count).toBe(13), eventually);

  // Deleted text leaves the notification without a new alert.
  const newest = general.messages.get().at(-1);
  general.remove(newest?.key ?? "");
  ben.space.removals.finish();
  general.close();
  await vi.waitFor(
    () => expect(tray.lines).toContain("11 messages in #general: Ben: No. 10"),
    eventually,
  );
  const space = spaceOf(tab, ana.space.tag);
  const here = await space.chat.open(plans);
  here.markRead(here.messages.get()[0]?.key ?? "");
  await vi.waitFor(() => expect(tray.lines).toHaveLength(1), eventually);
  tab.active.set(true);
  await vi.waitFor(() => expect(tray.lines).toEqual([]), eventually);
  expect(tray.heard).toHaveLength(2);
});

it("does not notify a user who is active, muted the channel, is not addressed or paused notifications", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { tag } = ana.space;
  const [general] = ana.space.chat.channels.get();
  if (general === undefined) throw new Error("no channel");
  const { app } = ana.tab;
  const { tray } = ana.browser;
  const second = await ana.browser.tab();
  await wantNotifications(ana, "names");
  const arrived = (count: number) =>
    vi.waitFor(() => expect(ana.space.chat.channels.get()[0]?.unread).toBe(count), eventually);

  await say(ben, "While somebody is at the other tab");
  await arrived(1);
  await pause();
  leave(second);
  await app.setSetting(levelKey(tag, general.id), levelValue("mentions"));
  await say(ben, "To nobody in particular");
  await arrived(2);
  await pause();
  expect(tray.heard).toEqual([]);
  await say(ben, "Are you there, @Ana?");
  await vi.waitFor(() => expect(tray.heard).toEqual(["Ben mentioned you in #general"]), eventually);
  // The badge does not count the other messages either.
  await vi.waitFor(() => expect(tray.count).toBe(1), eventually);

  await app.setSetting(levelKey(tag, general.id), levelValue("none"));
  await vi.waitFor(() => expect(tray.lines).toEqual([]), eventually);
  expect(ana.space.chat.channels.get()[0]).toMatchObject({ notify: "none", unread: 3 });
  expect(tray.count).toBe(0);
  await say(ben, "@Ana?");
  await arrived(4);
  await pause();
  await app.setSetting(levelKey(tag, general.id), levelValue("all"));
  await app.setSetting(quietKey, "1 00:00 00:00");
  await say(ben, "@Ana!");
  await arrived(5);
  await pause();
  await app.setSetting(quietKey, "");
  await pause();
  expect(tray.heard).toHaveLength(1);
});

it.each(["@everyone", "@channel"])(
  "%s notifies a user who chose mentions only, but not in a muted chat or from a blocked author",
  async (mention) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const { tray } = ben.browser;
    const level = levelKey(ben.space.tag, ben.space.core.documents.general);
    const channel = await openGeneral(ben.space);
    const arrive = async (text: string): Promise<void> => {
      await say(ana, text);
      await vi.waitFor(() => expect(channel.messages.get().at(-1)?.text).toBe(text), eventually);
      await pause();
    };
    await wantNotifications(ben, "names");
    await ben.tab.app.setSetting(level, levelValue("mentions"));
    await arrive(`${mention} plums`);
    const heard = ["Ana mentioned you in #general"];
    await vi.waitFor(() => expect(tray.heard).toEqual(heard), eventually);

    await ben.tab.app.setSetting(level, levelValue("none"));
    await arrive(`${mention} muted`);
    expect([tray.heard, tray.count]).toEqual([heard, 0]);

    await (await ben.space.moderation()).setBlocked(ana.space.core.me, true);
    await ben.tab.app.setSetting(level, levelValue("all"));
    await arrive(`${mention} blocked`);
    expect([tray.heard, tray.count]).toEqual([heard, 0]);
  },
);

// Each schedule opens tabs and reconnects, which takes a busy machine a second, so each test runs
// ten.
it.each([0, 1])(
  "notifies of each message exactly once in random sequences of events",
  async (part) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    await wantNotifications(ana);
    const { browser } = ana;
    const { tray } = browser;
    const channel = await openGeneral(ben.space);
    const random = new Prng(inject("propertySeed") + part);
    const tabs = [ana.tab];
    let said = 0;
    const steps: readonly (() => unknown)[] = [
      () => channel.post(`No. ${++said}`),
      () => channel.post(`No. ${++said}`),
      () => {
        const held = channel.messages.get().findLast(({ pending }) => !pending);
        return held && channel.edit(held.key, `Rather ${held.text}`);
      },
      async () => tabs.length < 3 && tabs.push(await browser.tab({ isUnattended: true })),
      // Usually the leader tab.
      () => tabs.shift()?.die(),
      () => tabs.pop()?.close(),
      () => browser.online.set(!browser.online.get()),
      () => tray.sweep(),
      () => new Promise((done) => setTimeout(done, random.between(0, 250))),
    ];
    await channel.post(`No. ${++said}`);
    for (let schedule = 0; schedule < 10; schedule++) {
      for (let step = 0; step < 8; step++) await random.pick(steps)();
      if (tabs.length === 0) tabs.push(await browser.tab({ isUnattended: true }));
      browser.online.set(true);
      await channel.post(`No. ${++said}`);
      const all = `${said} messages in #general: Ben: No. ${said}`;
      await vi.waitFor(() => expect(tray.lines).toEqual([all]), eventually);
    }
    await pause();
    expect(new Set(tray.newest).size).toBe(tray.newest.length);
  },
);

it("a mention added by an edit notifies a user who chose mentions only", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { documents, tag } = ana.space.core;
  await ana.tab.app.setSetting(levelKey(tag, documents.general), levelValue("mentions"));
  await wantNotifications(ana);
  const channel = await say(ben, "Can somebody look?");
  await pause();
  const key = channel.messages.get()[0]?.key ?? "";
  await channel.edit(key, "Can @Ana look?");
  const { tray } = ana.browser;
  await vi.waitFor(() => expect(tray.heard).toHaveLength(1), eventually);
  await channel.edit(key, "Can @Ana look, please?");
  await pause();
  expect(tray.heard).toHaveLength(1);
});

it("notifications resume after a space is removed from the device and restored", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { app } = ana.tab;
  await wantNotifications(ana);
  await app.putAway(ana.space.tag);
  await vi.waitFor(() => expect(app.away.get()).toHaveLength(1), eventually);
  await vi.waitFor(() => expect(app.space(ana.space.tag)).toBeUndefined(), eventually);
  await pause();
  await app.joining.bringBack(ana.space.tag);
  const back = spaceOf(ana.tab, ana.space.tag);
  await vi.waitFor(() => expect(back.sync.get().equal).toBe(true), eventually);
  await pause();
  await say(ben, "There you are");
  const { tray } = ana.browser;
  await vi.waitFor(
    () => expect(tray.heard).toEqual(["Ben in #general: There you are"]),
    eventually,
  );
});

it("notifies of a conversation's first message, which arrives together with the conversation", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await wantNotifications(ana);
  ana.browser.online.set(false);
  ana.tab.die();
  const others = [ana.space.core.me];
  const tag = await ben.tab.app.conversations.start(ben.space.tag, { kind: "direct", others });
  await say({ ...ben, space: spaceOf(ben.tab, tag) }, "Plums?");
  await vi.waitFor(() => expect(ben.space.sync.get().waiting).toBe(0), eventually);
  ana.browser.online.set(true);
  world.notifyAfterMs = 1_000;
  await ana.browser.tab({ isUnattended: true });
  await vi.waitFor(() => expect(ana.browser.tray.heard).toEqual(["Ben: Plums?"]), eventually);
});

it("notifications present a three-person conversation as a group, even after one has left", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  await wantNotifications(ana);
  const { tray } = ana.browser;
  const others = [ana.space.core.me, cleo.space.core.me];
  const tag = await ben.tab.app.conversations.start(ben.space.tag, { kind: "direct", others });
  const talk = await say({ ...ben, space: spaceOf(ben.tab, tag) }, "Plums?");
  const first = "Ben in your conversation with Ben, Cleo: Plums?";
  await vi.waitFor(() => expect(tray.lines).toEqual([first]), eventually);
  await vi.waitFor(() => expect(cleo.space.conversations.rows.get()).toHaveLength(1), eventually);
  await cleo.tab.app.leave(tag);
  await talk.post("Pears?");
  const both = "2 messages in your conversation with Ben, Cleo (left): Ben: Pears?";
  await vi.waitFor(() => expect(tray.lines).toEqual([both]), eventually);
});

it("does not notify of a message that the user is reading on another device", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const plans = await ben.space.chat.open(await ben.space.catalog.createChannel("plans"));
  const phone = await alsoOn(world, ana);
  await wantNotifications(phone);
  const open = await openGeneral(ana.space);
  ana.space.setFocus(open.id);
  const me = () => phone.space.members.get().find(({ isMe }) => isMe);
  await vi.waitFor(() => expect(me()?.where).toBe(open.id), eventually);
  await say(ben, "Before her eyes");
  await plans.post("Where she does not look");
  await vi.waitFor(() => expect(open.messages.get()).toHaveLength(1), eventually);
  // Reading takes some time.
  await pause();
  open.markRead(open.messages.get()[0]?.key ?? "");
  const { heard } = phone.browser.tray;
  await vi.waitFor(() => expect(heard).not.toEqual([]), eventually);
  expect(heard).toEqual(["Ben in #plans: Where she does not look"]);
});

it("notifies of a mention added by an edit while the notification is delayed because another device is in use", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const plans = await ben.space.chat.open(await ben.space.catalog.createChannel("plans"));
  const phone = await alsoOn(world, ana);
  await wantNotifications(phone);
  const { heard } = phone.browser.tray;
  await plans.post("one");
  await vi.waitFor(() => expect(heard).toHaveLength(1), eventually);
  await pause();
  const open = await openGeneral(ana.space);
  ana.space.setFocus(open.id);
  const me = () => phone.space.members.get().find(({ isMe }) => isMe);
  await vi.waitFor(() => expect(me()?.where).toBe(open.id), eventually);
  await plans.post("two");
  await pause();
  await plans.edit(plans.messages.get().at(-1)?.key ?? "", "two @Ana");
  await vi.waitFor(() => expect(heard.at(-1)).toContain("Ben mentioned you"), eventually);
});

it("a comment's notification links to the comment, and the app badge counts only comments that mention the user", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await wantNotifications(ana);
  const note = await ben.space.catalog.createNote("Plans");
  const comments = await ben.space.comments.open(note);
  await comments.channel.post("Why?");
  await vi.waitFor(() => expect(ana.space.chat.news.get()).toHaveLength(1), eventually);
  const address = `/#/s/${ana.space.tag}/n/${note}/m/${ana.space.chat.news.get()[0]?.first}`;
  await vi.waitFor(() => expect(ana.browser.tray.addresses).toEqual([address]), eventually);
  // The badge and the page title count only comments that mention the user.
  await comments.channel.post("Do you know, @Ana?");
  await expect.poll(() => ana.space.chat.news.get()[0]?.count, eventually).toBe(2);
  await expect.poll(() => ana.browser.tray.count, eventually).toBe(1);
  await ben.space.catalog.trashNote(note, true);
  await expect.poll(() => ana.browser.tray.count, eventually).toBe(0);
  comments.close();
});

it("an assigned task notifies only its assignee, if they can read it and have not blocked the assigner", async () => {
  const people = await together(world, "Ana", "Ben", "Cy");
  const [ana, ben, cy] = people;
  for (const person of people) await wantNotifications(person);
  const assign = async (space: Person["space"], text: string, ...assignees: Person[]) => {
    await announceTask(
      space,
      await space.catalog.createNote("Plans"),
      text,
      assignees.map((each) => each.space.core.me),
    );
    await untilIdle(...people.map(({ browser }) => browser));
  };
  await assign(ana.space, "Ask @Cy for seeds @Ana @Ben 📅 2027-01-01", ana, ben);
  await assign(
    spaceOf(ana.tab, await ana.tab.app.conversations.onlyMe(ana.space.tag)),
    "Secret @Ben",
    ben,
  );
  await (await cy.space.moderation()).setBlocked(ben.space.core.me, true);
  await assign(ben.space, "Dig @Cy", cy);
  const excerpt = "Ask Cy for seeds due 1 Jan 2027";
  expect(people.map(({ browser }) => browser.tray.heard)).toEqual([
    [],
    [`Ana assigned you a task in Plans: ${excerpt}`],
    [],
  ]);
  expect(people.map(({ space }) => space.chat.news.get())).toMatchObject([
    [],
    [{ mentions: [{ excerpt, isTask: true }] }],
    [],
  ]);
});

it("a task that is assigned as the tab closes is announced once by the next tab", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await wantNotifications(ben);
  const note = await ana.space.catalog.createNote("Plans");
  await untilIdle(ana.browser, ben.browser);
  const { marks } = ana.browser;
  const key = `/draft/${ana.space.tag}/assigning ${note} ${ana.space.core.head.get()} `;
  announceTask(ana.space, note, "Sow @Ben", [ben.space.core.me]).catch(() => {});
  const records = [...marks].filter(([each]) => each.includes(key));
  ana.tab.close();
  // The second time, the page has closed after posting but before deleting the record.
  for (let load = 0; load < 2; load++) {
    const tab = await ana.browser.tab();
    await untilIdle(ana.browser, ben.browser);
    expect(ben.browser.tray.heard).toEqual(["Ana assigned you a task in Plans: Sow"]);
    expect(ben.space.comments.unreadCount(note).get()).toBe(1);
    expect([...marks.keys()].filter((each) => each.includes(key))).toEqual([]);
    tab.close();
    for (const record of records) marks.set(...record);
  }
  expect(records.map(([, value]) => value)).toEqual(["*Assigned a task to* @Ben\nSow"]);
});

it("leaving a space clears its notifications", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await wantNotifications(ana);
  const { tray } = ana.browser;
  await say(ben, "Between us");
  await expect.poll(() => tray.shown(), eventually).toHaveLength(1);
  await ana.tab.app.leave(ana.space.tag);
  await expect.poll(() => tray.shown(), eventually).toEqual([]);
});

it("leaving a space also clears notifications that were about to be shown", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await wantNotifications(ana);
  const { tray } = ana.browser;
  const { show } = tray;
  tray.show = async (...what) => {
    await ana.tab.app.leave(ana.space.tag);
    await expect.poll(() => ana.tab.app.space(ana.space.tag), eventually).toBeUndefined();
    await pause();
    await show(...what);
  };
  await say(ben, "Between us");
  await expect.poll(() => tray.heard, eventually).toHaveLength(1);
  await expect.poll(() => tray.lines, eventually).toEqual([]);
});
