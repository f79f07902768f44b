/**
 * Whom a sending device wakes, and with what. The relay's `/push` route is a stand-in that records requests.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import {
  deviceKey,
  deviceValue,
  levelKey,
  levelValue,
  quietKey,
  quietValue,
} from "@skein/client/model/settings/notify-settings.ts";
import { pushKey } from "@skein/client/model/settings/push-preferences.ts";
import type { PushDevice, PushPort } from "@skein/client/platform/push-port.ts";
import { recipientsIn } from "@skein/client/runtime/push/recipients.ts";
import { hasUnsentPushes } from "@skein/client/runtime/push/sender.ts";
import { fromBase64Url } from "@skein/shared/bytes/base64url.ts";
import { announceTask } from "@skein/client/runtime/api/announce-task.ts";
import { assignmentText } from "@skein/client/model/chat/assignment.ts";
import { decodeNotice, wordNotice } from "@skein/client/model/chat/event-notice.ts";
import { decryptPreview } from "@skein/shared/chat/push-preview.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { PushRequest, WebPushSubscription } from "@skein/shared/protocol/push.ts";
import {
  another,
  eventually,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
  textsIn,
  untilAlone,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { alsoOn } from "../../support/second-device.ts";
import { untilIdle } from "../../support/idle.ts";
import { block, phoneOf } from "../../support/phones.ts";
import { isBlockedPush } from "@skein/client/model/settings/block-filter.ts";

let world: AppWorld;
let relay: RelayHost;
let ana: Talker;
let ben: Talker;
let phone: PushDevice | undefined;
/** What Ben's phone can read of each push. */
let pushed: string[];
let endpoints: string[];
/** Statuses for the next requests. */
let refusals: number[];

const port: PushPort = {
  subscribe: async (expired) => ({
    endpoint: expired ? "renewed" : "first",
    keys: { p256dh: "", auth: "" },
  }),
  read: async () => phone,
  write: async (device) => void (phone = device),
  forget: async () => void (phone = undefined),
};

beforeEach(async () => {
  [world, phone, pushed, endpoints, refusals] = [new AppWorld(), undefined, [], [], []];
  world.advertisesCalls = true;
  relay = world.relay();
  const otherRoutes = relay.fetch.bind(relay);
  relay.fetch = async (address, init) => {
    const [, space] = address.split("/push/");
    if (space === undefined) return otherRoutes(address, init);
    const status = refusals.shift();
    if (status !== undefined) return new Response("", { status });
    const { pushes = [], subscription } = JSON.parse(init.body as string) as Partial<
      PushRequest & { subscription: WebPushSubscription }
    >;
    if (subscription) endpoints.push(subscription.endpoint);
    for (const { data } of pushes) {
      const seed = phone?.spaces[space]?.seed ?? new Uint8Array(32);
      const preview = await decryptPreview(ana.space.core.device.suite, seed, fromBase64Url(data));
      const { secret = "", ids = [] } = phone?.blocking ?? {};
      if (preview && isBlockedPush(secret + space, ids, preview)) continue;
      const notice = preview?.notice && decodeNotice(preview.notice);
      const body = notice ? wordNotice(notice, phone.texts.events, false) : preview?.body;
      pushed.push(`${preview?.title}|${body}`);
    }
    return new Response("");
  };
  [ana, ben] = await talking(world, "Ana", "Ben");
  Object.assign(ben.browser.tray, { push: port });
  await ben.tab.app.setSetting(deviceKey(deviceOf(ben)), deviceValue("text"));
  await ben.tab.app.setSetting(pushKey(deviceOf(ben)), "1");
  await anaKnows({});
  // Subscribing is independent of publishing, and a late request would consume a test's refusal.
  await untilIdle(ben.browser);
});
afterEach(() => world.end());

const deviceOf = ({ space }: Talker) => space.core.identity().deviceId;

const anaKnows = (...recipients: object[]) =>
  vi.waitFor(() => expect(recipientsIn(ana.space.core)).toMatchObject(recipients), eventually);

async function closePhone() {
  ben.tab.active.set(false);
  await vi.waitFor(
    () => expect(ana.space.members.get().find(({ isMe }) => !isMe)?.presence).not.toBe("online"),
    eventually,
  );
  ben.tab.close();
}

/** Resolves once the sender has decided about the message. */
async function say(text: string) {
  const { device, tag, replica, head } = ana.space.core;
  const before = head.get();
  await ana.channel.post(text);
  const cursor = () =>
    device.kv.read([stores.receipts], (tx) => tx.get(stores.receipts, [tag, "pushed", replica]));
  await vi.waitFor(async () => expect(await cursor()).toBeGreaterThan(before), eventually);
}

it("sends push notifications for new messages, but not for notes, edits or reactions", async () => {
  await closePhone();
  await say("**Lunch?**");
  const key = ana.channel.messages.get()[0]?.key ?? "";
  await ana.channel.edit(key, "Dinner?");
  await ana.channel.react(key, "👍", true);
  await ana.space.catalog.createNote("Menu");
  await say("語".repeat(500));
  expect(pushed).toEqual(["Ana in #general|Lunch?", `Ana in #general|${"語".repeat(160)}…`]);
});

it("leaves the wording of a notice about an event to the recipient's device", async () => {
  const events = await ana.space.events();
  const note = await events.create({ title: "Choir", when: { start: "2127-03-04", days: 1 } });
  await events.invite(note, "2127-03-04", ana.channel.id);
  await untilIdle(ana.browser, ben.browser);
  await ben.channel.react(ben.channel.messages.get()[0].key, "1️⃣", true);
  await untilIdle(ana.browser, ben.browser);
  await closePhone();
  phone = { ...phone, texts: { ...phone.texts, events: { ...phone.texts.events, locale: "de" } } };
  await events.change(note, { kind: "cancel", scope: "all", key: "2127-03-04" });
  await expect
    .poll(() => pushed.at(-1), eventually)
    .toBe("Ana mentioned you in #general|Event cancelled · Choir · Di., 4. März 2127");
});

it("pushes respect settings changed on another device while the phone's app is closed", async () => {
  await closePhone();
  ben = await another(ben, { isUnattended: true });
  const { app } = (await alsoOn(world, ben)).tab;
  const words = await ben.tab.app.account.recoveryWords();
  ben.tab.close();
  const level = levelKey(ana.space.tag, ana.channel.id);
  await app.setSetting(level, levelValue("none"));
  await anaKnows({ muted: [ana.channel.id] });
  await say("@Ben muted");
  await say("@everyone muted");
  await app.setSetting(level, levelValue("mentions"));
  await anaKnows({ muted: [] });
  await say("no mention");
  await say("@Ben hello");
  const allDay = quietValue({ from: "00:00", to: "00:00" });
  await app.setSetting(level, levelValue("all"));
  await app.setSetting(quietKey, allDay);
  await anaKnows({ quiet: allDay, mentionsOnly: [] });
  await say("@Ben quiet");
  expect(pushed).toEqual(["Ana mentioned you in #general|@Ben hello"]);
  await (await app.devices.manager()).signOut(deviceOf(ben), words);
  await anaKnows();
});

it("pushes the first message of a conversation, and nothing to a removed member", async () => {
  await closePhone();
  const { me } = ben.space.core;
  const direct = spaceOf(
    ana.tab,
    await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others: [me] }),
  );
  await (await openGeneral(direct)).post("psst");
  await vi.waitFor(() => expect(pushed).toEqual(["Ana|psst"]), eventually);
  const without = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "mine",
    others: [],
  });
  expect(recipientsIn(spaceOf(ana.tab, without).core)).toEqual([]);
  await ana.space.removeMember(me);
  await anaKnows();
  expect(recipientsIn(direct.core)).toEqual([]);
});

/** Ana calls Ben's closed phone and hangs up. Resolves once the sender has nothing left to push. */
async function callClosedPhone(prepare?: (tag: SpaceTag) => Promise<unknown>) {
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  const caller = await phoneOf(ana, tag);
  await phoneOf(ben, tag);
  await prepare?.(tag);
  await untilIdle(ana.browser, ben.browser);
  await closePhone();
  caller.start(true);
  const { core } = spaceOf(ana.tab, tag);
  await expect.poll(() => textsIn(caller.channel), eventually).toEqual(["📞 Video call"]);
  await expect.poll(() => hasUnsentPushes(core), eventually).toBe(false);
  caller.controls.hangUp();
  await expect
    .poll(() => textsIn(caller.channel), eventually)
    .toEqual(["📞 Video call · Cancelled"]);
  await untilIdle(ana.browser);
}

it("a call sends one push notification to a closed app", async () => {
  await callClosedPhone();
  expect(pushed).toEqual(["Ana|📞 Video call"]);
});

it.each<[string, (tag: SpaceTag) => Promise<unknown>]>([
  ["has blocked the caller", () => block(ben, ana)],
  [
    "has muted the conversation",
    (tag) =>
      ben.tab.app.setSetting(
        levelKey(tag, spaceOf(ben.tab, tag).core.documents.general),
        levelValue("none"),
      ),
  ],
  [
    "is in quiet hours",
    () => ben.tab.app.setSetting(quietKey, quietValue({ from: "00:00", to: "00:00" })),
  ],
])("a call shows no push notification to a member who %s", async (_, prepare) => {
  await callClosedPhone(prepare);
  expect(pushed).toEqual([]);
});

it("messages written offline cause one push notification, despite reloads and a refused request", async () => {
  await closePhone();
  await ana.tab.app.setOffline(true);
  await untilAlone(ana);
  for (const text of ["one", "two"]) await ana.channel.post(text);
  await vi.waitFor(() => expect(ana.space.core.pending).toBe(0), eventually);
  ana.tab.close();
  ana = await another(ana);
  refusals.push(409);
  await ana.tab.app.setOffline(false);
  await vi.waitFor(() => expect(pushed).toEqual(["2 messages in #general|Ana: two"]), eventually);
  await say("three");
  ana.tab.close();
  ana = await another(ana);
  await say("four");
  expect(pushed.slice(1)).toEqual(["Ana in #general|three", "Ana in #general|four"]);
});

it("a device that appears online gets a push notification only for a message whose delivery it does not confirm", async () => {
  await vi.waitFor(
    () =>
      expect(ana.space.members.get().map(({ presence }) => presence)).toEqual(["online", "online"]),
    eventually,
  );
  await say("seen");
  const { board, log, head } = ana.space.core;
  await vi.waitFor(
    () => expect(board.clock(ben.space.core.replica).get(log)).toBe(head.get()),
    eventually,
  );
  ben.browser.full = true;
  refusals.push(503);
  await say("missed");
  await vi.waitFor(() => expect(pushed).toEqual(["Ana in #general|missed"]), eventually);
});

/** Makes the stand-in a relay that holds pushes, and lists its requests. */
function holdPushes(): PushRequest[] {
  const otherRoutes = relay.fetch.bind(relay);
  const requests: PushRequest[] = [];
  relay.fetch = async (address, init) => {
    if (!address.includes("/push/") || init.method !== "POST") return otherRoutes(address, init);
    requests.push(JSON.parse(init.body as string) as PushRequest);
    return new Response("", { status: 201 });
  };
  return requests;
}

it("a sender requests the push notification without waiting for the relay to store the message", async () => {
  await closePhone();
  const requests = holdPushes();
  const { store } = relay;
  const [append, disk] = [store.append.bind(store), Promise.withResolvers<void>()];
  store.append = (...runs) => disk.promise.then(() => append(...runs));
  await ana.channel.post("Bye");
  await vi.waitFor(() => expect(requests).toMatchObject([{ pushes: [{}], held: [] }]), eventually);
  expect(ana.space.core.sent.get().storedTo).toBeLessThan(requests[0]?.entry.seq ?? 0);
  disk.resolve();
});

it("if the app closes before requesting a push notification for its first message, it does so at the next start", async () => {
  await closePhone();
  await untilIdle(ana.browser);
  const { core } = ana.space;
  // The sender never hears of the entry, as if the tab had closed just before.
  vi.spyOn(core.onApplied, "emit").mockReturnValue();
  const before = core.head.get();
  await ana.channel.post("Bye");
  await vi.waitFor(() => expect(core.sent.get().storedTo).toBeGreaterThan(before), eventually);
  await untilIdle(ana.browser);
  expect(pushed).toEqual([]);
  ana.tab.close();
  ana = await another(ana);
  await vi.waitFor(() => expect(pushed).toEqual(["Ana in #general|Bye"]), eventually);
});

it("a conversation's unsent push notification goes out at the next start, and a topic change leaves none pending", async () => {
  // Ben subscribes only after the conversation has opened.
  await ben.tab.app.setSetting(pushKey(deviceOf(ben)), "");
  await anaKnows();
  const others = [ben.space.core.me];
  const direct = spaceOf(
    ana.tab,
    await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others }),
  );
  const { core } = direct;
  const channel = await openGeneral(direct);
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setSetting(pushKey(deviceOf(ben)), "1");
  await anaKnows({});
  await closePhone();
  await untilIdle(ana.browser);
  await direct.chat.describe(channel.id, { topic: "Not a message" });
  await untilIdle(ana.browser);
  expect(await hasUnsentPushes(core)).toBe(false);

  vi.spyOn(core.onApplied, "emit").mockReturnValue();
  const before = core.head.get();
  await channel.post("Bye");
  await vi.waitFor(() => expect(core.sent.get().storedTo).toBeGreaterThan(before), eventually);
  await untilIdle(ana.browser);
  expect(pushed).toEqual([]);
  ana.tab.close();
  ana = await another(ana);
  await vi.waitFor(() => expect(pushed).toEqual(["Ana|Bye"]), eventually);
});

it("shows a message as sent only once the relay has also accepted its push notification", async () => {
  await closePhone();
  const accepted = Promise.withResolvers<Response>();
  relay.fetch = () => accepted.promise;
  // The two-second limit on the delay must not race the test.
  const schedule = setTimeout;
  vi.spyOn(globalThis, "setTimeout").mockImplementation((run, ms) =>
    schedule(run, ms === 2_000 ? 60_000 : ms),
  );
  onTestFinished(() => void vi.restoreAllMocks());
  const { core } = ana.space;
  const seq = core.head.get() + 1;
  const posted = await ana.channel.post("Bye");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  const level = () => ana.channel.receipt(posted.message).get().level;
  await expect
    .poll(() => [core.sent.get().storedTo >= seq, level()], eventually)
    .toEqual([true, "waiting"]);
  accepted.resolve(new Response("", { status: 201 }));
  await expect.poll(level, eventually).toBe("sent");
});

it("asks the relay to delay the push notification to an online device, and withdraws it once the message is delivered", async () => {
  await vi.waitFor(
    () =>
      expect(ana.space.members.get().map(({ presence }) => presence)).toEqual(["online", "online"]),
    eventually,
  );
  const requests = holdPushes();
  const { core } = ana.space;
  const to = recipientsIn(core)[0]?.target.id;
  // The test decides when Ana sees the receipt, so that it races no timeout.
  const clock = core.board.clock.bind(core.board);
  vi.spyOn(core.board, "clock").mockImplementation((replica) =>
    replica === ben.space.core.replica
      ? new Map(requests.map(({ entry }) => [entry.log, entry.seq]))
      : clock(replica),
  );
  await ana.channel.post("seen");
  await vi.waitFor(
    () => expect(requests).toMatchObject([{ pushes: [], held: [{ to }] }, { withdrawn: [to] }]),
    eventually,
  );
  expect(requests[0]?.ticket).toMatch(/^[0-9a-f]{32}$/);
  expect(requests[1]?.ticket).toBe(requests[0]?.ticket);
});

it("the push notification of a disappearing message omits its text", async () => {
  await closePhone();
  await ana.space.catalog.setStays(ana.channel.id, 1);
  await say("secret");
  expect(pushed).toEqual(["Ana in #general|"]);
});

it("a device registers for push notifications again after reconnecting", async () => {
  await ben.tab.app.setOffline(true);
  await untilAlone(ben);
  await ben.tab.app.setOffline(false);
  await vi.waitFor(() => expect(endpoints).toEqual(["first", "first"]), eventually);
});

it("sends no text or names to a device with a passphrase", async () => {
  await ben.tab.app.lock.setPassphrase("correct horse battery");
  await anaKnows({ target: { shows: "nothing" } });
  await closePhone();
  await say("secret");
  expect(pushed).toEqual(["|"]);
});

it("a device replaces an expired push endpoint, and deletes its push keys when push is turned off or the device is erased", async () => {
  ben.tab.close();
  refusals.push(410);
  ben = await another(ben);
  await vi.waitFor(() => expect(endpoints).toEqual(["first", "renewed"]), eventually);
  await ben.tab.app.setSetting(pushKey(deviceOf(ben)), "");
  await anaKnows();
  expect(phone).toBeUndefined();
  await ben.tab.app.setSetting(pushKey(deviceOf(ben)), "1");
  await anaKnows({});
  await ben.tab.app.lock.erase();
  expect(phone).toBeUndefined();
});

it("a phone whose app is closed shows no push notifications from a member blocked on another device", async () => {
  const laptop = await alsoOn(world, ben);
  laptop.tab.active.set(false);
  await closePhone();
  const moderation = await laptop.space.moderation();
  for (const isBlocked of [true, false]) {
    await moderation.setBlocked(ana.space.core.me, isBlocked);
    await untilIdle(laptop.browser, ana.browser);
    expect(JSON.stringify(recipientsIn(ana.space.core))).not.toContain(ana.space.core.me);
    await say(isBlocked ? "blocked" : "unblocked");
  }
  expect(pushed).toEqual(["Ana in #general|unblocked"]);
});

it("pushes an assigned task only to its assignee", async () => {
  await closePhone();
  const note = await ana.space.catalog.createNote("Plans");
  const comments = await ana.space.comments.open(note);
  await comments.channel.post(assignmentText(["Cy"], "Dig"));
  comments.close();
  await announceTask(ana.space, note, "Sow @Ben", [ben.space.core.me]);
  await untilIdle(ana.browser);
  expect(pushed).toEqual(["Ana assigned you a task in Plans|Sow"]);
});
