/**
 * Which reminders the relay holds for Ben's phone, and which the open app shows. The clock starts on 2 June 2025.
 *
 * @module-tag slow
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { remindAfterAnswer } from "@skein/client/views/reminders/event-answer.ts";
import { taskLine } from "@skein/client/views/tasks/message-task.ts";
import type { Schedule } from "@skein/client/model/events/event.ts";
import {
  dueValue,
  eventReminderKey,
  messageReminderKey,
  taskRemindersKey,
} from "@skein/client/model/reminders/reminder-settings.ts";
import { deviceKey, deviceValue } from "@skein/client/model/settings/notify-settings.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { agendaAudiences } from "@skein/client/runtime/events/agenda-api.ts";
import { rosterOf } from "@skein/client/runtime/messages/member-roster.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import {
  another,
  eventually,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { type Decrypt, enablePush, ReminderRelay } from "../../support/reminder-relay.ts";
import { revoke } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

vi.setConfig({ testTimeout: 600_000 });

let world: AppWorld;
let host: RelayHost;
let relay: ReminderRelay;
let ana: Talker;
let ben: Talker;
let phone: Decrypt;

beforeEach(async () => {
  world = new AppWorld();
  host = world.relay();
  relay = new ReminderRelay(world, host);
  [ana, ben] = await talking(world, "Ana", "Ben");
  phone = await enablePush(ben);
});
afterEach(() => world.end());

const patiently = { ...eventually, interval: 500 };
/** Longer than any delay before the reminders are derived again. */
const settle = () => sleep(10_000);
const expectBodies = (device = phone) =>
  expect.poll(async () => (await relay.rows(device)).map(({ body }) => body), patiently);
const expectTimes = () =>
  expect.poll(async () => (await relay.rows(phone)).map(({ dueMs }) => new Date(dueMs)), patiently);
const dates = (...texts: string[]) => texts.map((text) => new Date(text));
const stateOf = async ({ tab }: Talker) => (await tab.app.reminders()).state.get();
const expectDelivery = (person = ben) =>
  expect.poll(async () => (await stateOf(person)).delivery.get(ana.space.tag), patiently);

const evening = { start: "2025-06-10T19:00", minutes: 60, zone: "Europe/Berlin" };

async function goingTo(schedule: Schedule) {
  const events = await ana.space.events();
  const note = await events.create({ title: "Choir", place: "Hall", ...schedule });
  await remindAfterAnswer(ben.tab.app, ben.space, note, "2025-06-10", "going");
  return { events, note };
}

/** Ana posts, and Ben asks to be reminded of it. */
async function remindOf(text: string, inMs = dayMs, space: Space = ana.space) {
  const channel = await openGeneral(space);
  await channel.post(text);
  const { key } = await vi.waitUntil(() =>
    channel.messages.get().find((each) => each.text === text && !each.pending),
  );
  const place = { space: space.tag, channel: channel.id, message: channel.nameOf(key) ?? key };
  await ben.tab.app.setSetting(messageReminderKey(place), dueValue(world.env.clock.now() + inMs));
  return { place, remove: () => channel.remove(key) };
}

async function privateChannel(): Promise<Space> {
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "board",
    others,
  });
  await settle();
  return spaceOf(ana.tab, tag);
}

it("follows an event that is declined, moved, cancelled, given another audience and trashed", async () => {
  const { events, note } = await goingTo({ when: evening, repeat: "FREQ=WEEKLY;COUNT=3" });
  await expectTimes().toEqual(dates("2025-06-10T16:00Z", "2025-06-17T16:00Z", "2025-06-24T16:00Z"));
  await expectBodies().toContainEqual(expect.stringMatching(/^Choir · .*2025.* · Hall$/u));
  await ben.tab.app.setSetting(eventReminderKey(ben.space, note), "1 60");
  await remindAfterAnswer(ben.tab.app, ben.space, note, "2025-06-10", "not going");
  await events.change(note, { kind: "cancel", key: "2025-06-17", scope: "one" });
  const when = { ...evening, start: "2025-06-25T20:00" };
  await events.change(note, { kind: "move", key: "2025-06-24", scope: "one", when, place: "Hall" });
  await expectTimes().toEqual(dates("2025-06-25T17:00Z"));

  const board = await privateChannel();
  const moved = await (await ana.tab.app.sharing.open(ana.space.tag, note)).move(board.tag);
  await settle();
  expect(await relay.rows(phone)).toMatchObject([{ space: board.tag, note: moved }]);
  await board.catalog.trashNote(moved, true);
  await expectBodies().toEqual([]);
});

it.each([undefined, "FREQ=WEEKLY;COUNT=2"])(
  "keeps an answer's effect when its date moves to another day (rule: %s)",
  async (repeat) => {
    const events = await ana.space.events();
    const note = await events.create({ title: "Choir", when: evening, repeat });
    await events.invite(note, "2025-06-10", ana.channel.id);
    const message = String((await events.readAll()).get(note).invitations[0].message);
    const answer = (given: "going" | "not going", isWithdrawn = false) =>
      remindAfterAnswer(ben.tab.app, ben.space, note, message, given, { isWithdrawn });
    const later = (text: string) => (repeat ? [text] : []);
    await answer("going");
    await expectTimes().toEqual(dates("2025-06-10T16:00Z", ...later("2025-06-17T16:00Z")));
    await answer("going", true);
    await expectTimes().toEqual([]);
    await ben.tab.app.setSetting(eventReminderKey(ben.space, note), "1 0");
    await answer("going");
    await expectTimes().toEqual(dates("2025-06-10T17:00Z", ...later("2025-06-17T17:00Z")));
    await answer("not going");
    const when = { ...evening, start: "2025-06-12T19:00" };
    await events.change(note, {
      kind: "move",
      key: "2025-06-10",
      scope: "all",
      when,
      repeat,
      place: "",
    });
    await settle();
    await expectTimes().toEqual(dates(...later("2025-06-19T17:00Z")));
    await answer("not going", true);
    await expectTimes().toEqual(dates("2025-06-12T17:00Z", ...later("2025-06-19T17:00Z")));
  },
);

it("reminds of all-day events in the morning, 60 days ahead, and keeps the user's choice", async () => {
  const { note } = await goingTo({
    when: { start: "2025-06-10", days: 1 },
    repeat: "FREQ=MONTHLY",
  });
  await expectTimes().toEqual(dates("2025-06-10T09:00", "2025-07-10T09:00"));
  await ben.tab.app.setSetting(eventReminderKey(ben.space, note), "1 1440");
  await expectTimes().toEqual(dates("2025-06-09T09:00", "2025-07-09T09:00"));
  await ben.tab.app.setSetting(eventReminderKey(ben.space, note), "1 none");
  await remindAfterAnswer(ben.tab.app, ben.space, note, "2025-06-10", "maybe");
  await expectTimes().toEqual([]);
});

it("reminds of the user's own due tasks, unless they are ticked or that is turned off", async () => {
  const note = await ana.space.catalog.createNote("Garden");
  const tasks = await ana.space.tasks();
  for (const text of ["Sow @Ben", "Dig @Ana", "Water"])
    await tasks.add(note, taskLine(text, "", "2025-06-05", rosterOf(ana.space.core)));
  await expectBodies().toEqual([expect.stringMatching(/^Sow · due [^·]+$/u)]);
  await ben.tab.app.setSetting(taskRemindersKey, "1 off");
  await expectTimes().toEqual([]);
  await ben.tab.app.setSetting(taskRemindersKey, "");
  await expectTimes().toEqual(dates("2025-06-05T09:00"));
  const { byNote } = await (await ana.space.events()).read();
  for (const task of byNote.get(note) ?? []) await tasks.change(note, task, { isDone: true });
  await expectTimes().toEqual([]);
});

it("cancels a message's reminder on request, on deletion, on expiry and on blocking", async () => {
  const [first, second] = [await remindOf("One"), await remindOf("Two", 2 * dayMs)];
  await ana.space.catalog.setStays(ana.channel.id, 7);
  await settle();
  await remindOf("Disappears afterwards", 3 * dayMs);
  await remindOf("Disappears before", 9 * dayMs);
  await expectBodies().toEqual(["Ana: One", "Ana: Two", "Ana"]);
  await ben.tab.app.setSetting(messageReminderKey(first.place), "");
  second.remove();
  await expectBodies().toEqual(["Ana"]);
  await (await ben.space.moderation()).setBlocked(ana.space.core.me, true);
  await expectBodies().toEqual([]);
});

it("cancels a reminder again when a restored relay has it back", async () => {
  const { place } = await remindOf("One");
  await remindOf("Two", 2 * dayMs);
  await expectBodies().toEqual(["Ana: One", "Ana: Two"]);
  const restore = relay.backUp();
  await ben.tab.app.setSetting(messageReminderKey(place), "");
  await expectBodies().toEqual(["Ana: Two"]);
  await settle();
  host.stop();
  await restore();
  await expectBodies().toEqual(["Ana: One", "Ana: Two"]);
  await expect.poll(() => ben.space.sync.get().network.kind, patiently).not.toBe("connected");
  host.start();
  await expectBodies().toEqual(["Ana: Two"]);
});

it("sends no text to a device that hides previews or has a passphrase", async () => {
  const key = deviceKey(ben.space.core.identity().deviceId);
  await remindOf("One");
  await ben.tab.app.setSetting(key, deviceValue("names"));
  await expectBodies().toEqual([""]);
  await ben.tab.app.setSetting(key, deviceValue("text"));
  await expectBodies().toEqual(["Ana: One"]);
  await ben.tab.app.lock.setPassphrase("correct horse battery");
  await expectBodies().toEqual([""]);
});

it("cancels a closed app's reminders on removal from a private channel, then from the space", async () => {
  const board = await privateChannel();
  await remindOf("Public");
  await remindOf("Private", 2 * dayMs, board);
  await expectBodies().toEqual(["Ana: Public", "Ana: Private"]);
  ben.tab.close();
  await board.removeMember(ben.space.core.me);
  await expectBodies().toEqual(["Ana: Public"]);
  await ana.space.removeMember(ben.space.core.me);
  await expectBodies().toEqual([]);
});

it("cancels a closed app's reminders when the user leaves on another device", async () => {
  const board = await privateChannel();
  const laptop = await alsoOn(world, ben);
  await remindOf("Public");
  await remindOf("Private", 2 * dayMs, board);
  await settle();
  await expectBodies().toHaveLength(2);
  for (const { tab } of [ana, ben]) tab.close();
  await laptop.tab.app.leave(board.tag);
  await expectBodies().toEqual(["Ana: Public"]);
  await laptop.tab.app.leave(ana.space.tag);
  await expectBodies().toEqual([]);
});

it("schedules for a closed device in its zone, and cancels on its revocation without an owner", async () => {
  const lost = await alsoOn(world, ben);
  vi.stubEnv("TZ", "Asia/Tokyo");
  const tablet = await enablePush(lost);
  await settle();
  lost.tab.close();
  vi.unstubAllEnvs();
  await goingTo({ when: { start: "2025-06-10", days: 1 } });
  await settle();
  expect(await relay.rows(tablet)).toMatchObject([{ dueMs: Date.parse("2025-06-10T00:00Z") }]);
  ana.tab.close();
  await revoke(ben.tab, lost);
  await expectBodies(tablet).toEqual([]);
  await settle();
  await expectTimes().toEqual(dates("2025-06-10T09:00"));
  await expectDelivery().toBe("scheduled");
});

it("does not cancel reminders from a device that is still catching up", async () => {
  const laptop = await alsoOn(world, ben);
  await settle();
  laptop.tab.close();
  await remindOf("Private", dayMs, await privateChannel());
  await expectBodies().toHaveLength(1);
  ben.tab.close();
  const before = relay.requests;
  laptop.browser.slowMs = 1_500;
  await another(laptop);
  await vi.waitUntil(() => relay.requests > before, { timeout: 200_000 });
  expect(await relay.rows(phone)).toHaveLength(1);
});

it("reads an idle conversation without opening it, and sends nothing while nothing changes", async () => {
  const board = await privateChannel();
  const first = { space: undefined, shown: Promise.resolve() };
  await remindOf("Private", dayMs, board);
  await expectBodies().toHaveLength(1);
  // A member who is online would keep the conversation open.
  ana.tab.close();
  for (let load = 0; load < 2; load++) {
    await settle();
    ben.tab.close();
    ben = await another(ben, { first });
  }
  await expectDelivery().toBe("scheduled");
  const before = relay.requests;
  await ben.channel.post("Hello");
  await sleep(70_000);
  expect(relay.requests).toBe(before);
  expect(ben.space.conversations.all.get()).toHaveLength(0);
  await expectBodies().toEqual(["Ana: Private"]);
});

it("tells every tab when reminders arrive only while the app is open", async () => {
  await expectDelivery(ana).toBe("push off");
  await expectDelivery().toBe("scheduled");
  const follower = await another(ben);
  await expectDelivery(follower).toBe("scheduled");
  const { note } = await goingTo({ when: evening, repeat: "FREQ=WEEKLY" });
  await settle();
  await ben.tab.app.setOffline(true);
  await settle();
  await ben.tab.app.setSetting(eventReminderKey(ben.space, note), "1 0");
  await expectDelivery(follower).toBe("waiting");
  relay.offer = undefined;
  await ben.tab.app.setOffline(false);
  await expectDelivery(follower).toBe("unsupported");
  relay.offer = { rowsMax: 1, aheadMs: 62 * dayMs };
  ben.tab.close();
  await expectDelivery(follower).toBe("full");
  await expectTimes().toEqual(dates("2025-06-10T17:00Z"));
});

it("notifies once while open and offline, and never of a reminder that was set too late", async () => {
  const { tray } = ben.browser;
  await remindOf("Too late", -1_000);
  const { place } = await remindOf("Soon", 15_000);
  await settle();
  await expectBodies().toEqual(["Ana: Soon"]);
  await ben.tab.app.setOffline(true);
  expect(tray.heard).toEqual([]);
  await settle();
  expect(tray.addresses).toEqual([`/#/s/${place.space}/c/${place.channel}/m/${place.message}`]);
  tray.sweep();
  ben.tab.close();
  ben = await another(ben);
  await settle();
  expect(tray.heard).toEqual(["Reminder: Ana: Soon"]);
});

it("reminds a removed member of private events while the app is open, but not of shared ones", async () => {
  const own = spaceOf(ben.tab, await ben.tab.app.conversations.onlyMe(ben.space.tag));
  const start = new Date(world.env.clock.now() + 120_000).toJSON().slice(0, 16);
  const when = { start, minutes: 60, zone: "UTC" };
  for (const [title, space] of Object.entries({ Run: own, Choir: ben.space })) {
    const note = await (await space.events()).create({ title, when });
    await ben.tab.app.setSetting(eventReminderKey(space, note), "1 0");
  }
  await settle();
  await ana.space.removeMember(ben.space.core.me);
  await sleep(130_000);
  expect(ben.browser.tray.lines).toEqual([expect.stringMatching(/^Reminder: Run/u)]);
  await expectDelivery().toBe("removed");
  await expectBodies().toEqual([]);
});

it("leaves a lost private channel out of the agenda and the reminders of a member who is back", async () => {
  const { me } = ben.space.core;
  const board = { kind: "private", name: "board", others: [me] } as const;
  const tag = await ana.tab.app.conversations.start(ana.space.tag, board);
  const events = await spaceOf(ana.tab, tag).events();
  const note = await events.create({ title: "Budget", when: evening });
  const audiences = () => agendaAudiences([ben.space]).get();
  const expectKinds = () => expect.poll(() => audiences().map(({ kind }) => kind), patiently);
  await expectKinds().toEqual(["space", "private"]);
  await remindAfterAnswer(ben.tab.app, spaceOf(ben.tab, tag), note, "2025-06-10", "going");
  await expectBodies().toEqual([expect.stringContaining("Budget")]);

  await ana.space.removeMember(me);
  await expect.poll(() => spaceOf(ben.tab, tag).isRemoved.get(), patiently).toBe(true);
  await settle();
  await expectKinds().toEqual(["space", "private"]);
  await ana.space.setRole(me, "editor");
  await settle();
  ben.tab.close();
  ben = await another(ben);
  await expect.poll(() => ben.space.isRemoved.get(), patiently).toBe(false);
  await expect.poll(() => ben.space.audiences.get(), patiently).toHaveLength(2);
  await expectKinds().toEqual(["space"]);
  await goingTo({ when: evening });
  await expectBodies().toEqual([expect.stringContaining("Choir")]);
});

it("closes a shown reminder when its message is deleted", async () => {
  const expectLines = () => expect.poll(() => ben.browser.tray.lines, patiently);
  const { remove } = await remindOf("Soon", 8_000);
  await expectLines().toEqual(["Reminder: Ana: Soon"]);
  remove();
  await expectLines().toEqual([]);
});

it("shows a missed reminder in the app without notifications, until a tab dismisses it", async () => {
  await ben.tab.app.setSetting(deviceKey(ben.space.core.identity().deviceId), "");
  await remindOf("Soon", 15_000);
  await settle();
  // The first version of the stored row, which later versions must read.
  expect(
    await ben.space.core.device.kv.read(["meta"], (tx) => tx.get("meta", "reminders")),
  ).toEqual({
    form: 1,
    value: new Map([[expect.stringMatching(/^[\da-f]+$/), expect.any(Number)]]),
  });
  ben.tab.close();
  await settle();
  ben = await another(ben);
  const follower = await another(ben);
  const notice = await vi.waitUntil(async () => (await stateOf(follower)).notices[0], patiently);
  expect([notice.text, ben.browser.tray.heard]).toEqual(["Ana: Soon", []]);
  (await follower.tab.app.reminders()).dismiss(notice.id);
  await expect.poll(async () => (await stateOf(ben)).notices).toEqual([]);
  ben.tab.close();
  await settle();
  expect((await stateOf(follower)).notices).toEqual([]);
});
