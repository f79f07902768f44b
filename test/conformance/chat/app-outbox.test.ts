// @module-tag slow
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { readUnsentMarker } from "@skein/shared/device/unsent-marker.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import { handingLock } from "@skein/client/runtime/outbox/sending-lock.ts";
import {
  another,
  eventually,
  talking,
  type Talker,
  spaceOf,
  textsIn,
  untilAlone,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };

const waitsFor = (person: Talker, words: readonly string[]) =>
  vi.waitFor(
    () => expect(person.space.outbox.items.get().map(({ label }) => label)).toEqual(words),
    eventually,
  );

const shows = (person: Talker, words: readonly string[]) =>
  vi.waitFor(() => expect(textsIn(person.channel)).toEqual(words), eventually);

function itemOf({ space }: Talker, words: string) {
  const item = space.outbox.items.get().find(({ label }) => label === words);
  if (item === undefined) throw new Error(`${words} does not wait`);
  return item;
}

it("the outbox shows a change's age even if its entry has no timestamp", async () => {
  const [ana] = await talking(world, "Ana");
  const { channel, space } = ana;
  await channel.post("Friday");
  await waitsFor(ana, []);
  await new Promise((done) => setTimeout(done, 600));
  world.aheadMs += 3 * 86_400_000;
  space.network.syncNow();
  await vi.waitFor(() => expect(space.sync.get()).toMatchObject({ equal: true }), eventually);
  await channel.post("Monday");
  await space.core.untilSent(space.core.head.get() + space.core.pending);
  relay.stop();
  await channel.react(channel.messages.get()[0]?.key ?? "", "👍", true);
  const age = async ({ space: its }: Talker) => {
    await vi.waitFor(
      () => expect(its.outbox.items.get().map(({ label }) => label)).toContain("👍"),
      eventually,
    );
    return Math.round(
      (world.env.clock.now() - (its.outbox.items.get()[0]?.sinceMs ?? 0)) / 86_400_000,
    );
  };
  expect(await age(ana)).toBe(0);

  world.aheadMs += 2 * 86_400_000;
  // After a backup, all unsent changes are read again.
  const before = space.outbox.items.get();
  await ana.tab.app.backups.backUp(cheap);
  await vi.waitFor(() => expect(space.outbox.items.get()).not.toBe(before), eventually);
  expect(await age(ana)).toBe(2);
  await channel.post("Wednesday");
  await untilKept(space, space);
  ana.tab.close();
  expect(await age(await another(ana))).toBe(2);
});

it("the outbox lists changes in the order written, with their displayed text", async () => {
  const [ana] = await talking(world, "Ana");
  const { channel, space } = ana;
  await channel.post("sent");
  await space.core.untilSent(space.core.head.get() + space.core.pending);
  await vi.waitFor(() => expect(space.sync.get().waiting).toBe(0), eventually);
  relay.stop();
  await untilAlone(ana);
  await channel.post("first");
  await waitsFor(ana, ["first"]);
  // Too soon for the entries to include another timestamp.
  world.aheadMs += 1_000;
  await channel.post("Plums");
  await waitsFor(ana, ["first", "Plums"]);
  const plums = channel.messages.get().at(-1)?.key ?? "";
  await channel.edit(plums, "Pears");
  await waitsFor(ana, ["first", "Plums", "Pears"]);
  await channel.edit(plums, `**See** [the plan](https://a.example/${"b".repeat(100)})`);
  const object = await (
    await space.files()
  ).keep(new Blob(["bees"]), () => {}, new AbortController().signal);
  await channel.post("", undefined, [
    { name: "__bees__\u202Egpj.exe", object, preview: undefined },
  ]);
  await channel.pin(plums, true);
  await waitsFor(ana, ["first", "Plums", "Pears", "See the plan", "__bees__gpj.exe", ""]);
  expect(space.outbox.items.get().at(-1)).toMatchObject({ kind: "amendment", does: "pin" });
});

it.each(["is down", "hangs"])(
  "a message that is written straight after a start can be cancelled if the relay %s",
  async (state) => {
    const [before] = await talking(world, "Ana");
    before.tab.close();
    if (state === "is down") relay.stop();
    else relay.accept = () => ({ receive() {}, wireClosed() {} }) as never;
    const ana = await another(before);
    await Promise.all([ana.channel.post("one"), ana.channel.post("two")]);
    await waitsFor(ana, ["one", "two"]);
    expect(ana.space.outbox.items.get().map(({ canTakeBack }) => canTakeBack)).toEqual([
      true,
      true,
    ]);
    expect(await ana.space.outbox.takeBack(itemOf(ana, "one").key)).toMatchObject({ text: "one" });
    await shows(ana, ["two"]);
  },
);

it("a reply to a cancelled message shows its parent as gone to everyone, also after a reload", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  relay.stop();
  await untilAlone(ana);
  await ana.channel.post("regretted");
  await waitsFor(ana, ["regretted"]);
  await ana.channel.post(
    "about that",
    ana.channel.nameOf(ana.channel.messages.get()[0]?.key ?? ""),
  );
  await waitsFor(ana, ["regretted", "about that"]);
  await ana.space.outbox.takeBack(itemOf(ana, "regretted").key);
  relay.start();
  const quotesGone = ({ channel }: Talker) =>
    expect
      .poll(() => channel.messages.get().map(({ answers }) => answers?.state), eventually)
      .toEqual(["gone"]);
  for (const person of [ana, ben]) await quotesGone(person);
  await quotesGone(await another(ben));
});

it("cancelling an unsent message removes it from every tab, and the rest are sent in order", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("a question");
  await shows(ana, ["a question"]);
  const second = await another(ana);
  relay.stop();
  await untilAlone(ana);
  const question = ana.channel.nameOf(ana.channel.messages.get()[0]?.key ?? "");
  await ana.channel.post("one", question);
  for (const words of ["two", "three"]) await ana.channel.post(words);
  await waitsFor(second, ["one", "two", "three"]);
  // Its dependencies were recorded before it, so the first message can be cancelled too.
  expect(second.space.outbox.items.get().map(({ canTakeBack }) => canTakeBack)).toEqual([
    true,
    true,
    true,
  ]);
  expect(second.space.sync.get().waiting).toBe(3);

  const taken = await second.space.outbox.takeBack(itemOf(second, "one").key);
  expect(taken).toEqual({ kind: "taken back", text: "one", answers: question, files: [] });
  for (const tab of [ana, second]) {
    await shows(tab, ["a question", "two", "three"]);
    await waitsFor(tab, ["two", "three"]);
    expect(tab.space.sync.get().waiting).toBe(2);
  }
  for (const { tab } of [ana, second]) tab.die();
  const again = await another(ana);
  await shows(again, ["a question", "two", "three"]);
  await waitsFor(again, ["two", "three"]);
  const key = itemOf(again, "three").key;
  expect(await again.space.outbox.takeBack(key)).toMatchObject({ kind: "taken back" });
  await again.channel.post("four");

  relay.start();
  for (const person of [again, ben]) await shows(person, ["a question", "two", "four"]);
  await waitsFor(again, []);
  await vi.waitFor(() => expect(again.space.sync.get()).toMatchObject({ equal: true }), eventually);
});

/**
 * Ana wrote while offline. A second tab has read that for its outbox, and gets the result when
 * `answer` is called.
 */
async function whileAnotherTabReads() {
  const [ana] = await talking(world, "Ana", "Ben");
  const second = await another(ana);
  await ana.space.core.untilSent(ana.space.core.head.get() + ana.space.core.pending);
  for (const { space } of [ana, second]) {
    await vi.waitFor(() => expect(space.sync.get().waiting).toBe(0), eventually);
  }
  relay.stop();
  await untilAlone(ana);
  const { store } = second.space.core.device;
  const read = store.read.bind(store);
  const answer = Promise.withResolvers<void>();
  let hasRead = false;
  store.read = async (...asked) => {
    const runs = await read(...asked);
    hasRead = true;
    await answer.promise;
    return runs;
  };
  for (const words of ["one", "two"]) await ana.channel.post(words);
  await waitsFor(ana, ["one", "two"]);
  await vi.waitUntil(() => hasRead, eventually);
  return { ana, second, answer: () => answer.resolve() };
}

it("a message cancelled while another tab loads its outbox is not listed there", async () => {
  const { ana, second, answer } = await whileAnotherTabReads();
  await ana.space.outbox.takeBack(itemOf(ana, "one").key);
  await shows(second, ["two"]);
  answer();
  await waitsFor(second, ["two"]);
  expect(second.space.sync.get().waiting).toBe(1);
});

it("a tab does not offer to cancel unsent messages that another tab backed up while the outbox was loading", async () => {
  const { ana, second, answer } = await whileAnotherTabReads();
  const told = new Promise((done) => second.space.core.onBackedUp.on(done));
  await ana.tab.app.backups.backUp(cheap);
  await told;
  answer();
  await waitsFor(second, ["one", "two"]);
  expect(second.space.outbox.items.get().map(({ canTakeBack }) => canTakeBack)).toEqual([
    false,
    false,
  ]);
});

it("a cancelled edit can be redone unless a later edit has replaced it", async () => {
  const [ana] = await talking(world, "Ana");
  const { channel, space } = ana;
  await channel.post("Plums");
  await space.core.untilSent(space.core.head.get() + space.core.pending);
  await vi.waitFor(() => expect(space.sync.get().waiting).toBe(0), eventually);
  relay.stop();
  await untilAlone(ana);
  for (const words of ["Pears", "Quinces"])
    await channel.edit(channel.messages.get()[0]?.key ?? "", words);
  await waitsFor(ana, ["Pears", "Quinces"]);
  expect(await space.outbox.takeBack(itemOf(ana, "Pears").key)).toMatchObject({ text: undefined });
  const taken = await space.outbox.takeBack(itemOf(ana, "Quinces").key);
  if (taken.kind !== "taken back") throw new Error(taken.kind);
  expect(taken.text).toBe("Quinces");
  await shows(ana, ["Plums"]);
  await channel.edit(taken.edits ?? "", "Quinces");
  await shows(ana, ["Quinces"]);
  // It also cannot be redone once the message is deleted: the text would be sent but never shown.
  channel.remove(channel.messages.get()[0]?.key ?? "");
  channel.close();
  await waitsFor(ana, ["Quinces", ""]);
  const again = await space.chat.open(channel.id);
  await expect(again.edit(taken.edits ?? "", "Medlars")).rejects.toThrow("not here any more");
});

it("unsent changes to a message can be cancelled, and attachments are cancelled with their message", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("a question");
  await shows(ana, ["a question"]);
  const [question] = ana.channel.messages.get();
  relay.stop();
  await untilAlone(ana);
  await ana.channel.react(question?.key ?? "", "👍", true);
  await ana.channel.post("regretted");
  await waitsFor(ana, ["👍", "regretted"]);
  const reactions = ({ channel }: Talker) => channel.messages.get()[0]?.reactions;
  expect(reactions(ana)).toHaveLength(1);
  await ana.space.outbox.takeBack(itemOf(ana, "👍").key);
  expect(reactions(ana)).toEqual([]);
  const { tag, core } = ana.space;
  const count = async () => (await core.device.queries.channel(tag, ana.channel.id))?.count;
  await ana.space.outbox.takeBack(itemOf(ana, "regretted").key);
  expect(await count()).toBe(1);
  const files = await ana.space.files();
  const stop = new AbortController();
  const object = await files.keep(new Blob(["plums"]), () => {}, stop.signal);
  await ana.channel.post("with a file", undefined, [{ name: "plums", object, preview: undefined }]);
  await waitsFor(ana, ["with a file"]);
  const taken = await ana.space.outbox.takeBack(itemOf(ana, "with a file").key);
  if (taken.kind !== "taken back") throw new Error(taken.kind);
  expect(taken).toMatchObject({ text: "with a file", files: [{ name: "plums", object }] });
  // Posted again with its attachments, and then cancelled permanently.
  expect(await files.say(taken.files)).toEqual([]);
  await ana.channel.post(taken.text ?? "", taken.answers, taken.files);
  await waitsFor(ana, ["with a file"]);
  expect(await (await files.open(object, ""))?.text()).toBe("plums");
  await ana.space.outbox.takeBack(itemOf(ana, "with a file").key);
  for (const file of taken.files) await files.discard(ana.channel.id, file);
  await vi.waitFor(async () => expect(await files.open(object, "")).toBeUndefined(), eventually);
  await waitsFor(ana, []);
  relay.start();
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  await ben.channel.post("another one");
  for (const person of [ana, ben]) await shows(person, ["a question", "another one"]);
  expect(reactions(ben)).toEqual([]);
});

it("cancelling a message cancels its edits, even while another message is being cancelled", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  relay.stop();
  await untilAlone(ana);
  for (const words of ["one", "two", "three"]) await ana.channel.post(words);
  await waitsFor(ana, ["one", "two", "three"]);
  const [one, two] = ana.channel.messages.get();
  await ana.channel.edit(one?.key ?? "", "one, better");
  await ana.channel.edit(one?.key ?? "", "one, best");
  await ana.channel.react(two?.key ?? "", "👍", true);
  await waitsFor(ana, ["one", "two", "three", "one, better", "one, best", "👍"]);
  ana.browser.slowMs = 20;
  const taken = await Promise.all(
    ["one", "three"].map((words) => ana.space.outbox.takeBack(itemOf(ana, words).key)),
  );
  expect(taken).toEqual([
    { kind: "taken back", text: "one, best", files: [] },
    { kind: "taken back", text: "three", files: [] },
  ]);
  await waitsFor(ana, ["two", "👍"]);
  await shows(ana, ["two"]);
  relay.start();
  await shows(ben, ["two"]);
  await waitsFor(ana, []);
});

it("a message that may have been transmitted can never be cancelled", async () => {
  const [ana] = await talking(world, "Ana");
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  // The relay has received it, but never acknowledges it.
  const append = relay.store.append.bind(relay.store);
  const arrived: number[] = [];
  relay.store.append = async (space, runs) => {
    if (space === ana.space.tag) arrived.push(...runs.map(lastSeq));
    throw new Error("the store is out of reach");
  };
  await ana.channel.post("on its way");
  await waitsFor(ana, ["on its way"]);
  // Waits for this entry, not an earlier unsent one or one in another space.
  const seq = Number(itemOf(ana, "on its way").key.split(":")[1]);
  await vi.waitFor(() => expect(Math.max(...arrived)).toBeGreaterThanOrEqual(seq), eventually);
  relay.stop();
  await untilAlone(ana);
  await waitsFor(ana, ["on its way"]);
  const { key } = itemOf(ana, "on its way");
  expect(await ana.space.outbox.takeBack(key)).toEqual({ kind: "too late" });
  ana.tab.die();
  const again = await another(ana);
  await waitsFor(again, ["on its way"]);
  expect(itemOf(again, "on its way").canTakeBack).toBe(false);
  expect(await again.space.outbox.takeBack(key)).toEqual({ kind: "too late" });

  // A frozen leader tab still has its connections, and may send at any moment.
  await untilAlone(again);
  await again.channel.post("new");
  await waitsFor(again, ["on its way", "new"]);
  const { core } = again.space;
  const frozen = Promise.withResolvers<void>();
  const held = core.device.platform.locks.request(
    handingLock(core),
    { mode: "shared" },
    () => frozen.promise,
  );
  expect(await again.space.outbox.takeBack(itemOf(again, "new").key)).toEqual({ kind: "too late" });
  frozen.resolve();
  await held;
  expect(await again.space.outbox.takeBack(itemOf(again, "new").key)).toMatchObject({
    text: "new",
  });

  relay.store.append = append;
  relay.start();
  await waitsFor(again, []);
  expect(textsIn(again.channel)).toEqual(["on its way"]);
});

/**
 * The user went offline just as a connection opened. The write that records the connection
 * completes when `answer` is called.
 */
async function offlineWhileBeginning() {
  const [ana] = await talking(world, "Ana");
  const { app } = ana.tab;
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  await app.setOffline(true);
  await untilAlone(ana);
  // The disconnection is fully reported before the write that records the connection completes.
  const { kv } = ana.space.core.device;
  const unhanded = () => readUnsentMarker(kv, ana.space.tag);
  const write = kv.write.bind(kv);
  const answer = Promise.withResolvers<void>();
  kv.write = async (scope, durability, body) => {
    const result = await write(scope, durability, body);
    if (scope.join() === "leadership,heads") await answer.promise;
    return result;
  };
  await app.setOffline(false);
  await vi.waitFor(async () => expect(await unhanded()).toBeUndefined(), eventually);
  await ana.channel.post("before");
  await waitsFor(ana, ["before"]);
  await vi.waitFor(() => expect(ana.space.sync.get().network.kind).toBe("connected"), eventually);
  await app.setOffline(true);
  await vi.waitFor(() => expect(ana.space.sync.get().network.kind).toBe("off"), eventually);
  return { ana, unhanded, answer: () => answer.resolve() };
}

it("sent messages do not become cancellable when a device reconnects before its previous connection's state is saved", async () => {
  const { ana, unhanded, answer } = await offlineWhileBeginning();
  await ana.tab.app.setOffline(false);
  await vi.waitFor(() => expect(ana.space.sync.get().network.kind).toBe("connected"), eventually);
  answer();
  await ana.channel.post("after");
  await ana.space.core.untilSent(ana.space.core.head.get());
  expect(await unhanded()).toBeUndefined();
});

it("a user who goes offline just as a connection opens can cancel their next message", async () => {
  const { ana, answer } = await offlineWhileBeginning();
  answer();
  await untilAlone(ana);

  await ana.channel.post("after");
  await waitsFor(ana, ["before", "after"]);
  expect(await ana.space.outbox.takeBack(itemOf(ana, "after").key)).toMatchObject({
    text: "after",
  });
  expect(await ana.space.outbox.takeBack(itemOf(ana, "before").key)).toEqual({ kind: "too late" });
});

it("a message cancelled on a device restored from a backup reappears if it had been sent after the backup was made", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  relay.stop();
  await untilAlone(ana);
  for (const words of ["one", "two"]) await ana.channel.post(words);
  await waitsFor(ana, ["one", "two"]);
  const putBack = await ana.browser.backUp();
  relay.start();
  await waitsFor(ana, []);
  await ana.channel.post("three");
  await shows(ben, ["one", "two", "three"]);
  ana.tab.die();
  relay.stop();

  putBack();
  const again = await another(ana);
  await waitsFor(again, ["one", "two"]);
  // This device cannot know that the message was sent.
  const { key } = itemOf(again, "one");
  expect(await again.space.outbox.takeBack(key)).toMatchObject({ kind: "taken back" });
  await shows(again, ["two"]);
  const later = itemOf(again, "two").key;
  relay.start();
  await shows(again, ["one", "two", "three"]);
  await waitsFor(again, []);

  relay.stop();
  await untilAlone(again);
  expect(await again.space.outbox.takeBack(later)).toEqual({ kind: "too late" });
  again.tab.die();
  await shows(await another(again), ["one", "two", "three"]);
});

it("a backup includes unsent messages, even of a space being removed from the device, and they can then no longer be cancelled", async () => {
  const [ana] = await talking(world, "Ana", "Ben");
  await ana.space.core.untilSent(ana.space.core.head.get());
  relay.stop();
  await untilAlone(ana);
  await ana.channel.post("one");
  const other = await another(ana);
  for (const each of [ana, other]) await waitsFor(each, ["one"]);
  expect([ana, other].map((each) => itemOf(each, "one").canTakeBack)).toEqual([true, true]);
  await ana.tab.app.putAway(ana.space.tag);
  const { file } = await ana.tab.app.backups.backUp(cheap);
  const found = await world.browser("a new one").tab();
  await found.app.backups.restore(file, cheap);
  const space = spaceOf(found, ana.space.tag);
  expect(textsIn(await space.chat.open(ana.channel.id))).toEqual(["one"]);
  expect(await ana.space.outbox.takeBack(itemOf(ana, "one").key)).toEqual({ kind: "too late" });
  // No tab offers to cancel it any more.
  for (const each of [ana, other]) {
    await vi.waitFor(() => expect(itemOf(each, "one").canTakeBack).toBe(false), eventually);
  }
});

it("a message that is included in a snapshot cannot be cancelled", async () => {
  const [ana] = await talking(world, "Ana");
  for (let at = 0; at < 10; at++) await ana.channel.post(`message ${at}`);
  await vi.waitFor(() => {
    // The relay has all of them, not only those that were committed by then.
    expect(ana.channel.messages.get().filter(({ pending }) => !pending)).toHaveLength(10);
    expect(ana.space.sync.get().equal).toBe(true);
  }, eventually);
  ana.tab.die();
  relay.stop();
  const soon = { idleAfterMs: 100, publishEntries: 10, spreadMs: 0, againAfterMs: 100 };
  world.snapshots = { ...snapshotPolicy, ...soon };
  const again = await another(ana);
  await untilAlone(again);
  relay.start();
  const { core } = again.space;
  const published = () => [...core.board.notices.values()].flatMap((each) => each.published ?? []);
  await vi.waitFor(() => expect(published()).toHaveLength(1), eventually);
  expect(await readUnsentMarker(core.device.kv, core.tag)).toBeUndefined();
});

it("stops reading the outbox once its space is closed", async () => {
  const [ana] = await talking(world, "Ana");
  relay.stop();
  await ana.channel.post("Plums");
  await vi.waitFor(() => expect(ana.space.outbox.items.get()).not.toEqual([]), eventually);
  await ana.space.catalog.setStays(ana.channel.id, 1);
  ana.tab.close();
  const read = vi.spyOn(ana.space.core.device.kv, "read");
  // Lets pending work finish, and then waits longer than the refresh interval.
  await new Promise((done) => setTimeout(done, 500));
  read.mockClear();
  await new Promise((done) => setTimeout(done, 600));
  expect(read).not.toHaveBeenCalled();
});

it("a message's deletion is completed at the next start if its tab closes during the undo period", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("regretted");
  await shows(ben, ["regretted"]);
  await waitsFor(ana, []);
  ana.channel.remove(ana.channel.messages.get()[0]?.key ?? "");
  ana.tab.hide();
  ana.tab.die();
  const noted = () => [...ana.browser.marks.keys()].filter((key) => key.includes("deleted"));
  expect(noted()).toHaveLength(1);
  const { channel } = await another(ana);
  expect(channel.messages.get()).toMatchObject([{ isDeleted: true }]);
  await vi.waitFor(
    () => expect(ben.channel.messages.get()).toMatchObject([{ isDeleted: true }]),
    eventually,
  );
  expect(noted()).toEqual([]);
});

it("a crash during the undo period loses no deletion, and another tab ends no undo period", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  for (const text of ["regretted", "wanted"]) await ana.channel.post(text);
  await shows(ben, ["regretted", "wanted"]);
  await waitsFor(ana, []);
  const [, undo] = ana.channel.messages.get().map(({ key }) => ana.channel.remove(key));
  const second = await another(ana);
  await second.channel.post("later");
  await shows(ben, ["regretted", "wanted", "later"]);
  second.tab.close();
  expect(undo?.()).toBe(true);
  await new Promise((done) => setTimeout(done, 10));
  // Unlike a crash, `die` still ends the undo period.
  const { marks } = ana.browser;
  const atCrash = new Map(marks);
  ana.tab.die();
  await new Promise((done) => setTimeout(done, 2_000));
  marks.clear();
  for (const [key, value] of atCrash) marks.set(key, value);
  await shows(ben, ["regretted", "wanted", "later"]);
  await another(ana);
  await expect
    .poll(() => ben.channel.messages.get(), eventually)
    .toMatchObject([{ isDeleted: true }, { text: "wanted" }, { text: "later" }]);
  expect([...marks.keys()].filter((key) => key.includes("delet"))).toEqual([]);
});

it("another open tab completes a message's deletion if its tab closes during the undo period", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await another(ana);
  await ana.channel.post("regretted");
  await shows(ben, ["regretted"]);
  await waitsFor(ana, []);
  ana.channel.remove(ana.channel.messages.get()[0]?.key ?? "");
  ana.tab.hide();
  ana.tab.die();
  await vi.waitFor(
    () => expect(ben.channel.messages.get()).toMatchObject([{ isDeleted: true }]),
    eventually,
  );
});

it("a pending deletion is written later if the disk was full when its undo period ended", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("regretted");
  await shows(ben, ["regretted"]);
  await waitsFor(ana, []);
  ana.browser.full = true;
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  try {
    ana.channel.remove(ana.channel.messages.get()[0]?.key ?? "");
    vi.runOnlyPendingTimers();
  } finally {
    vi.useRealTimers();
  }
  ana.tab.die();
  ana.browser.full = false;
  await another(ana);
  await vi.waitFor(
    () => expect(ben.channel.messages.get()).toMatchObject([{ isDeleted: true }]),
    eventually,
  );
});

it("a deletion cannot be cancelled from the outbox, because it also deletes attachments", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("regretted");
  await shows(ben, ["regretted"]);
  await vi.waitFor(() => expect(ana.space.sync.get().waiting).toBe(0), eventually);
  relay.stop();
  await untilAlone(ana);
  ana.channel.remove(ana.channel.messages.get()[0]?.key ?? "");
  ana.space.removals.finish();
  await waitsFor(ana, [""]);
  expect(ana.space.outbox.items.get()).toMatchObject([{ kind: "amendment", canTakeBack: false }]);
  expect(await ana.space.outbox.takeBack(itemOf(ana, "").key)).toEqual({ kind: "too late" });
});

it("deleting an unsent message cancels it, even if the user then switches channels", async () => {
  const [ana] = await talking(world, "Ana");
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  relay.stop();
  await untilAlone(ana);
  await ana.channel.post("regretted");
  await waitsFor(ana, ["regretted"]);
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  try {
    ana.channel.remove(ana.channel.messages.get()[0]?.key ?? "");
    ana.channel.close();
    vi.runOnlyPendingTimers();
  } finally {
    vi.useRealTimers();
  }
  await waitsFor(ana, []);
});

it.each(["is out of sight", "is gone before the deletion is written", "is gone after that"])(
  "deleting an unsent message cancels it even if its page %s",
  async (end) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
    relay.stop();
    await untilAlone(ana);
    await ana.channel.post("regretted");
    await waitsFor(ana, ["regretted"]);
    const { core } = ana.space;
    const head = core.head.get();
    if (end !== "is out of sight") {
      vi.spyOn(ana.space.outbox, "takeBack").mockReturnValue(new Promise(() => {}));
    }
    ana.channel.remove(ana.channel.messages.get()[0]?.key ?? "");
    ana.tab.hide();
    if (end !== "is gone before the deletion is written") {
      await vi.waitUntil(() => core.head.get() > head, eventually);
    }
    if (end !== "is out of sight") ana.tab.die();
    const next = end === "is out of sight" ? ana : await another(ana);
    await vi.waitFor(() => {
      expect([...ana.browser.marks.keys()].filter((key) => key.includes("deleted"))).toEqual([]);
      expect(next.space.sync.get().waiting).toBe(0);
    }, eventually);
    await next.channel.post("thought over");
    relay.start();
    await shows(ben, ["thought over"]);
    expect(ben.channel.messages.get()).toHaveLength(1);
  },
);

it("the outbox still lists a message after hundreds of later changes", async () => {
  const [ana] = await talking(world, "Ana", "Ben");
  await vi.waitFor(() => expect(ana.space.sync.get().equal).toBe(true), eventually);
  relay.stop();
  await untilAlone(ana);
  const words = Array.from({ length: 260 }, (_, number) => `${number}`);
  for (const text of words) await ana.channel.post(text);
  await waitsFor(ana, words);
  expect(itemOf(ana, "0").canTakeBack).toBe(true);
});
