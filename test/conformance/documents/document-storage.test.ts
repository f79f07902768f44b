// @module-tag slow
/** Counts the bytes that connected documents cost newcomers, devices and relays, with default settings. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { offersOf } from "@skein/shared/device/snapshot/offers.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import { writeValue } from "@skein/shared/device/value-bytes.ts";
import { documentsFeature } from "@skein/client/runtime/documents/feature.ts";
import { Engine } from "@skein/client/engine/engine.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { finishUpkeep } from "@skein/client/engine/core/upkeep.ts";
import { baseSpaceFacade } from "@skein/client/sdk/base-space.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import type { RelayOrigin } from "@skein/client/transport/address.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { eventually, openGeneral } from "../../support/app-people.ts";
import { AppWorld, type Browser, type RelayHost } from "../../support/app-world.ts";
import { ObjectSocket } from "../../support/object-socket.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";

type Runtime = "app" | "skein/browser";
type Visit = Awaited<ReturnType<typeof visit>>;

const size = 50_000;
const witnessedWithinMs = 330_000;

let world: AppWorld;
let relay: RelayHost;
let closers: (() => void)[];
beforeEach(() => {
  world = new AppWorld();
  world.relayTickMs = 1_000;
  relay = world.relay();
  serveStorage(world, relay);
  closers = [];
});
afterEach(() => {
  for (const close of closers) close();
  vi.restoreAllMocks();
  return world.end();
});

async function start(runtime: Runtime, browser: Browser): Promise<Engine> {
  if (runtime === "app") return (await browser.tab()).app;
  const { platform } = browser.page();
  const name = "documents";
  const opened = await platform.openKv({ name, onEnd: () => {}, onBlocked: () => {} });
  if (opened.kind !== "open") throw new Error(opened.detail);
  const onBug = (error: unknown) => world.bugs.push(error);
  const parts = { name, platform, kv: opened.kv, relay: relay.origin as RelayOrigin, onBug };
  const app = await Engine.create({ ...parts, features: [documentsFeature()] });
  await app.begin();
  return app;
}

/** Opens the device's document. A new device creates the space, or joins it with `invite`. */
async function visit(runtime: Runtime, browser: Browser, invite?: string) {
  const app = await start(runtime, browser);
  if (app.me.get() === undefined) await app.introduce("Someone");
  const tag =
    app.spaces.get()[0]?.tag ?? (await (invite ? app.join(invite) : app.createSpace("Studio")));
  const space = typeof tag === "string" ? app.space(tag) : undefined;
  if (space === undefined) throw new Error("The space did not open.");
  const { core, link, peers } = space;
  const life = new Lifetime();
  const doc = new Y.Doc();
  const provider = documentsFacade({ core, link, peers }, life).connect("plan", doc);
  await (browser.online.get() ? provider.whenSynced : provider.whenLoaded);
  /** Without any time for upkeep, as when a tab closes. */
  const leave = (): void => {
    provider.on("error", () => {});
    app.close();
    provider.destroy();
  };
  closers.push(leave);
  const facade = baseSpaceFacade(app, space, life);
  return { runtime, browser, space, core, provider, map: doc.getMap<string>(), leave, facade };
}

const again = ({ runtime, browser }: Visit): Promise<Visit> => visit(runtime, browser);

async function overwrite({ map, provider }: Visit, times: number): Promise<void> {
  for (let count = 0; count < times; count++) {
    map.set("picture", String(Math.random()).padEnd(size, "x"));
    await provider.waitFor("sent");
    await sleep(250);
  }
}

/** The values in the device's database that belong to the space. */
const storedBytes = ({ core }: Visit, names = deviceStores): Promise<number> =>
  core.device.kv.read(names, async (tx) => {
    const writer = new Writer();
    for (const name of names)
      for (const { value } of await tx.range(name, beginningWith(core.tag)))
        writeValue(writer, value);
    return writer.finish().length;
  });

async function relayBytes({ core }: Visit): Promise<number> {
  const { bytes, blobBytes } = await relay.store.usage(core.tag);
  return bytes + blobBytes;
}

/** Nobody else may be online. */
async function expectSmallJoin(runtime: Runtime, invite: string, author: Visit): Promise<Visit> {
  const frames = vi.spyOn(ObjectSocket.prototype, "deliver");
  const newcomer = await visit(runtime, world.browser(`newcomer ${closers.length}`), invite);
  expect(newcomer.map.toJSON()).toEqual(author.map.toJSON());
  const downloaded = frames.mock.calls.reduce((sum, [frame]) => sum + frame.length, 0);
  frames.mockRestore();
  expect(downloaded).toBeLessThan(12 * size);
  return newcomer;
}

/** The relay keeps pruned entries for 30 days, and accepts no further prune command meanwhile. */
async function twoMonthsWithVisits(owner: Visit): Promise<void> {
  for (let month = 0; month < 2; month++) {
    world.aheadMs += 31 * 86_400_000;
    await relay.prune();
    const back = await again(owner);
    await sleep(owner.runtime === "app" ? 15_000 : 3_000);
    back.leave();
  }
}

const offers = ({ core }: Visit) => offersOf(core.board.notices, (log) => core.memberOf(log));

describe.each<Runtime>(["app", "skein/browser"])("%s", (runtime) => {
  it.each([10, 60])(
    "storage and a new member's download stay small after one author overwrites a document %i times",
    async (times) => {
      const ana = await visit(runtime, world.browser("Ana"));
      await overwrite(ana, times);
      const invite = await ana.facade.invite();
      expect(await storedBytes(ana, [stores.tails, stores.snapshots])).toBeLessThan(6 * size);
      expect(await storedBytes(ana, [stores.versions])).toBe(0);
      expect(ana.core.board.pasts.size).toBe(0);
      ana.leave();
      (await expectSmallJoin(runtime, invite, ana)).leave();

      await twoMonthsWithVisits(ana);
      expect(await relayBytes(ana)).toBeLessThan(12 * size);
      await expectSmallJoin(runtime === "app" ? "skein/browser" : "app", invite, ana);
    },
  );

  it("devices free storage once the relay has deleted a document's old history, and lose no edit made offline", async () => {
    const ana = await visit(runtime, world.browser("Ana"));
    const invite = await ana.facade.invite();
    const ben = await visit(runtime, world.browser("Ben"), invite);
    const cleo = await visit(runtime, world.browser("Cleo"), invite);
    await overwrite(cleo, 1);
    cleo.leave();
    await overwrite(ben, 20);
    await overwrite(ana, 20);
    await sleep(3_000);
    expect(await storedBytes(ben, [stores.segments])).toBeGreaterThan(40 * size);
    ana.leave();
    ben.leave();
    for (const [name, member] of Object.entries({ ben, cleo })) {
      member.browser.online.set(false);
      const offline = await again(member);
      offline.map.set(name, "offline");
      await offline.provider.waitFor("saved");
      offline.leave();
      member.browser.online.set(true);
    }
    await twoMonthsWithVisits(ana);

    const [owner, ...members] = [await again(ana), await again(ben), await again(cleo)] as const;
    await sleep(15_000);
    for (const { map } of [owner, ...members])
      expect(map.toJSON()).toEqual({ ...ana.map.toJSON(), ben: "offline", cleo: "offline" });
    for (const member of members) {
      expect(await storedBytes(member, [stores.segments])).toBeLessThan(8 * size);
    }

    // A member with trimmed logs still publishes, and the owner can refill an empty relay.
    owner.leave();
    await overwrite(members[0], 20);
    await sleep(3_000);
    for (const member of members) member.leave();
    (await expectSmallJoin(runtime, invite, members[0])).leave();
    relay.stop();
    relay.store = new MemoryRelayStore();
    relay.start();
    const [refilling] = [await again(ana), await again(ben)];
    await vi.waitFor(
      () => expect(refilling.map.toJSON()).toEqual(members[0].map.toJSON()),
      eventually,
    );
  });

  it(
    "verifies a snapshot across the app and the browser SDK, and keeps a new member's download small after more edits",
    async () => {
      const ana = await visit(runtime === "app" ? "skein/browser" : "app", world.browser("Ana"));
      const invite = await ana.facade.invite();
      const first = await visit(runtime, world.browser("Ben"), invite);
      first.leave();
      await overwrite(ana, 6);
      await finishUpkeep(ana.core);
      ana.leave();
      const ben = await again(first);
      await sleep(witnessedWithinMs);
      expect(offers(ben)).toMatchObject([{ author: ana.core.replica, witnesses: [ben.core.me] }]);
      await overwrite(ben, 20);
      await finishUpkeep(ben.core);
      ben.leave();
      await expectSmallJoin(runtime, invite, ben);
    },
    2 * witnessedWithinMs,
  );
});

it("compacts a document that is edited only in one-second sessions", async () => {
  let ana = await visit("skein/browser", world.browser("Ana"));
  const invite = await ana.facade.invite();
  for (let count = 0; count < 20; count++) {
    await overwrite(ana, 1);
    await sleep(1_000);
    ana.leave();
    ana = await again(ana);
  }
  expect(await storedBytes(ana, [stores.tails, stores.snapshots])).toBeLessThan(6 * size);
  ana.leave();
  await expectSmallJoin("skein/browser", invite, ana);
});

it("a relay that lets stored snapshots expire still has the whole log after two months", async () => {
  serveStorage(world, relay, { ...relayLimits, leaseMs: 86_400_000 });
  const ana = await visit("skein/browser", world.browser("Ana"));
  await overwrite(ana, 10);
  await finishUpkeep(ana.core);
  ana.leave();
  await twoMonthsWithVisits(ana);
  expect(await relay.store.heads(ana.core.tag)).toMatchObject([{ from: 1 }]);
});

it(
  "the browser SDK can join from a snapshot that contains chat and notes, but does not take part in verifying it",
  async () => {
    const ana = await visit("app", world.browser("Ana"));
    const space = ana.space as Space;
    const note = await space.notes.open(await space.catalog.createNote("Plan"));
    note.doc.getXmlFragment(note.fragment).push([new Y.XmlText("A note")]);
    await (await openGeneral(space)).post("Hello");
    await overwrite(ana, 20);
    const invite = await ana.facade.invite({ role: "owner" });
    ana.leave();

    world.snapshots = { ...snapshotPolicy, publishEntries: 5 };
    const ben = await expectSmallJoin("skein/browser", invite, ana);
    await overwrite(ben, 10);
    await ben.facade.sync();
    const reads = vi.spyOn(ben.core.device.store, "read");
    await sleep(witnessedWithinMs);
    expect(reads).not.toHaveBeenCalled();
    expect(offers(ben)).toMatchObject([{ author: ana.core.replica, witnesses: [], refusedBy: [] }]);
    expect(await relay.store.dueCommands(Number.MAX_SAFE_INTEGER, 1)).toEqual([]);
  },
  2 * witnessedWithinMs,
);
