/**
 * Devices that load a snapshot get the disappearing messages that it covers.
 *
 * @module-tag slow
 */
import { expect, it, onTestFinished, vi } from "vitest";
import { readBackfillState } from "@skein/client/runtime/backfill/backfill-state.ts";
import { LogScan } from "@skein/client/runtime/backfill/log-scan.ts";
import { limitPruning } from "@skein/client/runtime/backfill/prune-limit.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { readBacklog } from "@skein/client/runtime/conversations/idle-rows.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { subscribe } from "@skein/client/sdk/subscribe.ts";
import { RelayTransport } from "@skein/client/transport/relay-transport.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { pruneLabel } from "@skein/shared/log/prune-command.ts";
import { Session } from "@skein/shared/sync/session.ts";
import { tempFolder } from "../../support/admin.ts";
import {
  another,
  openGeneral,
  type Talker,
  talking,
  textsIn,
  untilKept,
  untilNewKeys,
} from "../../support/app-people.ts";
import { allTexts, chatUntilPruneCommand, intactFiles } from "../../support/archive-suite.ts";
import {
  ArchiveWorld,
  deleteMessage,
  eagerSnapshots,
  onlyConfirming,
  patiently,
  sendFile,
  untilSpace,
} from "../../support/archive-world.ts";
import { untilIdle } from "../../support/idle.ts";

vi.setConfig({ testTimeout: 120_000 });

interface Position {
  readonly log: ReplicaId;
  readonly seq: number;
}

const isBrief = (text: string): boolean => text.startsWith("brief");
const briefTexts = async (space: Space): Promise<string[]> =>
  (await allTexts(space)).filter(isBrief);

const coveredRows = ({ core: { device, tag } }: Space) =>
  device.kv.read([stores.expiries], (tx) =>
    tx.range(stores.expiries, beginningWith(tag, "covered")),
  );

async function post({ space, channel }: Talker, text: string): Promise<Position> {
  await channel.post(text);
  await vi.waitUntil(() => space.core.pending === 0, patiently);
  return { log: space.core.log, seq: space.core.head.get() };
}

async function setLifetime({ space, channel }: Talker, days: number): Promise<void> {
  await space.catalog.setStays(channel.id, days);
  await vi.waitUntil(() => space.chat.channels.get()[0]?.stays?.days === days, patiently);
}

/** Ana owns a space whose messages last 90 days. Nobody publishes a snapshot until `publish`. */
async function setUp(world = ArchiveWorld.inMemory()) {
  world.snapshots = onlyConfirming;
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const words = await ana.tab.app.account.recoveryWords();
  const { tag } = ana.space;
  await setLifetime(ana, 90);
  await untilIdle(ana.browser, ben.browser);
  const spare = world.browser("Ana's new device");
  const recover = async (): Promise<Space> => {
    const tab = await spare.tab();
    await tab.app.account.link(words);
    const space = await untilSpace(tab, tag);
    await vi.waitUntil(() => readBackfillState(space.core), patiently);
    return space;
  };
  return {
    ...{ world, ana, ben, tag, spare, recover },
    reopen: async (): Promise<Space> => untilSpace(await spare.tab(), tag),
    publish: async (): Promise<Talker> => {
      await setLifetime(ana, 0);
      await world.settle(ana.space, ben.space);
      ana.tab.close();
      world.snapshots = eagerSnapshots;
      const again = await another(ana);
      world.snapshots = onlyConfirming;
      await chatUntilPruneCommand(world, again, "Ana");
      await world.settle(again.space, ben.space);
      return again;
    },
    atRelay: async ({ log, seq }: Position): Promise<string> =>
      (await world.store.read(tag, log, seq, 1))?.entries[0]?.body.kind ?? "pruned",
    /** Skips retry delays. */
    hurry: (space: Space, check: () => Promise<void>): Promise<void> =>
      vi.waitFor(() => {
        world.aheadMs += 1_000;
        space.network.syncNow();
        return check();
      }, patiently),
  };
}

it(
  "recovers disappearing messages with their files, edits and reactions after pruning, and erases them on deletion or expiry",
  { tags: "real-time" },
  async () => {
    const world = await ArchiveWorld.start({ SKEIN_DATA: tempFolder() });
    const { ana, ben, tag, publish, recover, reopen, atRelay } = await setUp(world);
    const cem = await world.join("Cem", ana.space);
    const first = await post(ana, "brief typo");
    const { chunks } = (await sendFile(ana, "brief.txt")).object;
    await ana.space.removeMember(cem.space.core.me);
    await untilNewKeys(ana.space, 2);
    await post(ana, "brief, deleted before");
    const later = await post(ana, "brief, deleted after");
    await world.settle(ana.space, ben.space);
    const bens = await post(ben, "brief from Ben");
    await ana.channel.edit(ana.channel.messages.get()[0]?.key ?? "", "brief edit");
    await ben.channel.react(ben.channel.messages.get()[0]?.key ?? "", "👍", true);
    await deleteMessage(ana.space, "brief, deleted before");
    await publish();
    world.eraseDevices();
    await world.idle(45);
    expect(await atRelay({ ...first, seq: first.seq - 1 })).toBe("pruned");

    const space = await recover();
    await world.settle(space);
    expect(await briefTexts(space)).toEqual([
      "brief edit",
      "brief.txt",
      "brief, deleted after",
      "brief from Ben",
    ]);
    expect((await openGeneral(space)).messages.get()[0]?.reactions).toMatchObject([
      { emoji: "👍" },
    ]);
    expect(await intactFiles(space)).toEqual(["brief.txt"]);

    const { length } = await coveredRows(space);
    await deleteMessage(space, "brief, deleted after");
    await expect.poll(() => atRelay(later), patiently).toBe("erased");
    expect(await coveredRows(space)).toHaveLength(length - 1);

    await world.idle(100);
    const expired = await reopen();
    await expect
      .poll(() => Promise.all([first, bens].map(atRelay)), patiently)
      .toEqual(["erased", "erased"]);
    await expect.poll(() => coveredRows(expired), patiently).toEqual([]);
    expect(await briefTexts(expired)).toEqual([]);
    await world.untilReclaimed(expired);
    expect(await world.lacking(tag, chunks)).toEqual(chunks);
  },
);

it("a recovered device hides a message that expired while no device existed, and erases it from the relay", async () => {
  const { world, ana, publish, recover, reopen, atRelay } = await setUp();
  const message = await post(ana, "brief");
  await publish();
  world.eraseDevices();
  await world.idle(91);
  const space = await recover();
  await world.settle(space);
  expect([await briefTexts(space), await coveredRows(space)]).toEqual([[], []]);
  await world.idle(2);
  await reopen();
  await expect.poll(() => atRelay(message), patiently).toBe("erased");
});

it("a device that catches up from a snapshot shows both the disappearing messages it had and those it missed", async () => {
  const { world, ana, ben, publish } = await setUp();
  const cem = await world.join("Cem", ana.space);
  await post(ana, "brief, seen");
  await post(ana, "brief, deleted");
  await world.settle(ana.space, cem.space);
  await cem.tab.app.setOffline(true);
  // Cem needs the snapshot because this entry will be pruned.
  await setLifetime(ben, 60);
  await untilIdle(ana.browser, ben.browser);
  await post(ana, "brief, missed");
  await deleteMessage(ana.space, "brief, deleted");
  await publish();
  await world.idle(45);
  const { tab, space, channel } = await another(cem);
  const news = subscribe(tab.app, space, new Lifetime(), {});
  await tab.app.setOffline(false);
  await world.settle(space);
  expect(await readBackfillState(space.core)).toMatchObject({ isComplete: true });
  await expect
    .poll(() => textsIn(channel).filter(isBrief), patiently)
    .toEqual(["brief, seen", "brief, missed"]);

  // A bot must not handle a message twice.
  await channel.post("last");
  const heard: string[] = [];
  for await (const { text } of news) {
    if (text === "last") break;
    heard.push(text);
  }
  expect(heard.filter(isBrief)).toEqual(["brief, missed"]);
});

it("the relay prunes a disappearing message's entry only after the message has expired", async () => {
  const { world, ana, tag, publish, atRelay } = await setUp();
  const message = await post(ana, "brief");
  await publish();
  await world.idle(89);
  expect(await atRelay(message)).toBe("encrypted");
  await world.idle(2);
  await expect.poll(() => atRelay(message), patiently).toBe("erased");
  const ordered = async (): Promise<number> => (await world.store.command(tag))?.number ?? 0;
  const before = await ordered();
  await another(ana);
  await untilIdle(ana.browser);
  await world.idle(1);
  await another(ana);
  await expect.poll(ordered, patiently).toBeGreaterThan(before);
  await world.idle(31);
  expect(await atRelay(message)).toBe("pruned");
});

it("a recovered device resumes downloading disappearing messages after a restart, and does not let the relay delete them early", async () => {
  const { world, ana, tag, publish, recover, hurry, reopen } = await setUp();
  const { log, seq } = await post(ana, "brief");
  await publish();
  await world.idle(45);
  const unanswered = vi.spyOn(Session.prototype, "lend").mockReturnValue();
  onTestFinished(() => unanswered.mockRestore());
  const interrupted = await recover();
  const rows = (await world.store.heads(tag))
    .filter(({ replica }) => replica === log)
    .map(({ publicKey, to, hash }) => ({ publicKey, seq: to, hash }));
  const limit = ({ core }: Space, relayHolds: number) =>
    limitPruning(core, [{ holdsFrom: () => seq, holdsTo: () => relayHolds }], { number: 99, rows });
  // An empty relay must be told where the log begins, even during a backfill.
  await expect.poll(() => limit(interrupted, 0), patiently).toEqual({ number: 99, rows });
  expect(await limit(interrupted, Infinity)).toBeUndefined();
  await expect
    .poll(() => interrupted.sync.get(), patiently)
    .toMatchObject({ equal: true, coming: 1 });

  await world.idle(1);
  unanswered.mockRestore();
  const space = await reopen();
  await hurry(space, async () => expect(await briefTexts(space)).toEqual(["brief"]));
  const [hash = []] = await world.store.hashes(tag, log, seq - 1, seq - 1);
  await expect
    .poll(() => limit(space, Infinity), patiently)
    .toMatchObject({ number: seq - 1, rows: [{ seq: seq - 1, hash: new Uint8Array(hash) }] });
});

it("hides disappearing messages from a log whose hashes do not match the snapshot, and shows those from other logs", async () => {
  const { world, ana, ben, publish, recover, hurry } = await setUp();
  const message = await post(ana, "brief from Ana");
  await world.settle(ana.space, ben.space);
  await post(ben, "brief from Ben");
  await publish();
  await world.idle(1);
  const read = world.store.read.bind(world.store);
  const body = { kind: "erased", hash: new Uint8Array(32), length: 64 } as const;
  const corrupted = vi.spyOn(world.store, "read").mockImplementation(async (...range) => {
    const batch = await read(...range);
    if (batch?.replica !== message.log) return batch;
    const entries = batch.entries.map((entry, at) =>
      batch.first + at === message.seq + 1 ? { ...entry, body } : entry,
    );
    return { ...batch, entries };
  });
  const space = await recover();
  await hurry(space, async () => expect(await briefTexts(space)).toEqual(["brief from Ben"]));
  corrupted.mockRestore();
  await hurry(space, async () =>
    expect(await briefTexts(space)).toEqual(["brief from Ana", "brief from Ben"]),
  );
});

it("erases a message that was deleted while it was being fetched", async () => {
  const { world, ana, publish, recover } = await setUp();
  await post(ana, "brief, deleted");
  await post(ana, "brief");
  const author = await publish();
  const released = Promise.withResolvers<void>();
  // oxlint-disable-next-line typescript/unbound-method -- called with its instance
  const { run } = LogScan.prototype;
  let isFetched = false;
  const paused = vi.spyOn(LogScan.prototype, "run").mockImplementation(async function (
    this: LogScan,
    relay,
  ) {
    const result = await run.call(this, relay);
    isFetched ||= result?.entries.length === 2;
    if (isFetched) await released.promise;
    return result;
  });
  onTestFinished(() => paused.mockRestore());
  const space = await recover();
  await vi.waitUntil(() => isFetched, patiently);
  await deleteMessage(author.space, "brief, deleted");
  await untilKept(space, author.space);
  await expect
    .poll(() => readBacklog(space.core.device.kv, space.tag), patiently)
    .toMatchObject({ hasWork: false });
  released.resolve();
  await world.settle(space);
  expect(await briefTexts(space)).toEqual(["brief"]);
  await expect.poll(() => coveredRows(space), patiently).toHaveLength(1);
});

it("a recovered device fetches all of 1,100 disappearing messages, more than fit in one request", async () => {
  const { world, ana, publish, recover } = await setUp();
  for (let at = 0; at < 1_100; at++) await ana.channel.post(`brief ${at}`.padEnd(1_500, "x"));
  await publish();
  const space = await recover();
  await world.settle(space);
  const counts = await space.core.device.queries.channels(space.tag);
  expect(counts.get(ana.channel.id)?.count).toBe(1_125);
});

it("after pruning, recovers the disappearing messages written by both a device and its restored copy", async () => {
  const { world, ana, publish, recover } = await setUp();
  const cem = await world.join("Cem", ana.space);
  await untilIdle(cem.browser);
  const restore = await cem.browser.backUp();
  await post(cem, "brief, original");
  await world.settle(ana.space, cem.space);
  cem.browser.closeAll();
  restore();
  cem.browser.online.set(false);
  const copy = await another(cem);
  await post(copy, "brief, copy");
  cem.browser.online.set(true);
  await world.settle(ana.space, copy.space);
  expect(
    (await world.store.heads(ana.space.tag)).filter(({ branch }) => branch !== undefined),
  ).toHaveLength(1);
  await publish();
  await world.idle(45);
  const space = await recover();
  await world.settle(space);
  expect((await briefTexts(space)).toSorted()).toEqual(["brief, copy", "brief, original"]);
});

it("a recovered device downloads missing disappearing messages once a relay has them, and does not let it delete them early", async () => {
  const { world, ana, tag, publish, recover, spare, hurry } = await setUp();
  const { log, seq } = await post(ana, "brief");
  await publish();
  await world.idle(1);
  const pruned = vi.spyOn(Session.prototype, "holdsFrom").mockReturnValue(seq + 1);
  onTestFinished(() => pruned.mockRestore());
  const first = await recover();
  await world.settle(first);
  expect(await briefTexts(first)).toEqual([]);
  const rows = (await world.store.heads(tag))
    .filter(({ replica }) => replica === log)
    .map(({ publicKey, to, hash }) => ({ publicKey, seq: to, hash }));
  const limit = ({ core }: Space, from: number) =>
    limitPruning(core, [{ holdsFrom: () => from, holdsTo: () => Infinity }], { number: 99, rows });
  expect(await limit(first, seq + 1)).toMatchObject({ rows });
  expect(await limit(first, 1)).toBeUndefined();

  await world.idle(1);
  const tab = await spare.tab();
  const space = await untilSpace(tab, tag);
  await world.settle(space);
  await tab.app.setOffline(true);
  pruned.mockRestore();
  await tab.app.setOffline(false);
  await hurry(space, async () => expect(await briefTexts(space)).toEqual(["brief"]));
  await expect.poll(() => limit(space, 1), patiently).toMatchObject({ rows: [{ seq: seq - 1 }] });
});

it.each([
  { fault: "cannot be fetched", result: undefined },
  { fault: "lacks a key", result: { entries: [], lacksKeys: true, first: 1 } },
])(
  "a disappearing message stays hidden until edits from its author's other device are readable (that device's log $fault)",
  async ({ result }) => {
    const { world, ana, ben, tag, publish, recover, hurry } = await setUp();
    const phone = await world.browser("Ben's phone").tab();
    await phone.app.account.link(await ben.tab.app.account.recoveryWords());
    const other = await untilSpace(phone, tag);
    await post(ana, "brief from Ana");
    await world.settle(ana.space, ben.space, other);
    await post(ben, "brief, retracted");
    await world.settle(ben.space, other);
    const channel = await openGeneral(other);
    await channel.edit(channel.messages.get().at(-1)?.key ?? "", "brief from Ben");
    await world.settle(ana.space, other);
    await publish();
    // oxlint-disable-next-line typescript/unbound-method -- called with its instance
    const { run } = LogScan.prototype;
    const unreadable = vi.spyOn(LogScan.prototype, "run").mockImplementation(async function (
      this: LogScan,
      relay,
    ) {
      const read = await run.call(this, relay);
      return read?.entries[0]?.replica === other.core.log ? result : read;
    });
    onTestFinished(() => unreadable.mockRestore());
    const space = await recover();
    await hurry(space, async () => expect(await briefTexts(space)).toContain("brief from Ana"));
    expect(await briefTexts(space)).toEqual(["brief from Ana"]);
    unreadable.mockRestore();
    await hurry(space, async () =>
      expect(await briefTexts(space)).toEqual(["brief from Ana", "brief from Ben"]),
    );
  },
);

it("a command to delete old history at the relay is not sent if the device reconnected while signing it", async () => {
  const { world, ana, tag, hurry } = await setUp();
  await setLifetime(ana, 0);
  ana.tab.close();
  world.snapshots = eagerSnapshots;
  const { tab, space, channel } = await another(ana);
  const { suite } = space.core.device;
  const sign = suite.sign.bind(suite);
  const stale = new Uint8Array(64).fill(7);
  let hasMoved = false;
  const signing = vi.spyOn(suite, "sign").mockImplementation(async (secret, label, bytes) => {
    if (label !== pruneLabel || hasMoved) return sign(secret, label, bytes);
    hasMoved = true;
    await tab.app.setOffline(true);
    await tab.app.setOffline(false);
    return stale;
  });
  const request = vi.spyOn(RelayTransport.prototype, "request");
  onTestFinished(() => [signing, request].forEach((spy) => spy.mockRestore()));
  for (let at = 0; at < 25; at++) await channel.post(`message ${at}`);
  await hurry(space, async () => expect(await world.store.command(tag)).toBeDefined());
  const commands = request.mock.calls.flatMap(([, sent]) =>
    sent.type === "command" ? [Buffer.from(sent.command)] : [],
  );
  expect(hasMoved).toBe(true);
  expect(commands.filter((command) => command.includes(Buffer.from(stale)))).toEqual([]);
});
