/** Programs that come and go while keys change, conversations begin and the relay prunes. */
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";
import { spaceRecords } from "@skein/client/engine/core/space-records.ts";
import { listedChannels } from "@skein/client/sdk/channels.ts";
import type { FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { afterEach, expect, it, vi } from "vitest";
import { dropConnections } from "../../support/dropped-connections.ts";
import { untilIdle } from "../../support/idle.ts";
import { collect, patience, sdkPair } from "../../support/sdk-world.ts";

vi.setConfig({ testTimeout: 120_000 });
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

type World = Awaited<ReturnType<typeof sdkPair>>;

const pruning = {
  config: { retentionMs: 0 },
  limits: { sweepFirstMs: 1, sweepEveryMs: 100, sweepPauseMs: 1 },
};

/** Has the relay prune everything written so far. Returns Ana's space, reopened. */
async function prune({ anaDevice, open, store }: World): Promise<FullSpace> {
  await anaDevice.close();
  const usual = { ...snapshotPolicy };
  Object.assign(snapshotPolicy, {
    publishEntries: 20,
    pruneEntries: 10,
    witnesses: 1,
    idleAfterMs: 200,
    spreadMs: 0,
    againAfterMs: 300,
  });
  try {
    const ana = (await open("Ana")).space();
    await (await open("Witness")).join(await ana.invite({ role: "owner" }));
    const { id } = await ana.createChannel("filler");
    for (let count = 0; count < 25; count++) await ana.send(id, "Filler");
    await vi.waitUntil(
      async () => (await store.heads(ana.id as SpaceTag)).some(({ from }) => from > 10),
      patience,
    );
    return ana;
  } finally {
    Object.assign(snapshotPolicy, usual);
  }
}

/** Turns Bot into a credential. The result runs one job, which sends its name. */
async function jobsOf({ bot, botDevice, open }: World) {
  await untilIdle({ apps: [runtimeOf(bot).app] });
  const credential = await botDevice.credential();
  await botDevice.close();
  return async (name: string, channel = "general"): Promise<void> => {
    const device = await open(name, { name: undefined, credential, catchUpMs: 60_000 });
    const space = device.space();
    await space.sync();
    await space.waitFor(await space.send(channel, name), "sent");
    await device.close();
  };
}

const sortedTexts = async (space: FullSpace, channel: string): Promise<string[]> =>
  (await space.messages(channel)).map(({ text }) => text).sort();

it("parallel jobs that use one bot credential deliver all messages in one log, also after a key rotation and pruning", async () => {
  const world = await sdkPair(pruning);
  const job = await jobsOf(world);
  await Promise.all(["a", "b", "c"].map((name) => job(name)));
  await (await world.open("Cem")).join(await world.ana.invite());
  await expect.poll(() => world.ana.members(), patience).toHaveLength(3);
  await world.ana.removeMember("Cem");
  const ana = await prune(world);
  await Promise.all(["d", "e", "f"].map((name) => job(name)));
  await expect
    .poll(() => sortedTexts(ana, "general"), patience)
    .toEqual(["a", "b", "c", "d", "e", "f"]);
  expect(await world.store.heads(ana.id as SpaceTag)).toHaveLength(4);
});

it("jobs that use one bot credential write to one log in a private channel created after that credential", async () => {
  const world = await sdkPair();
  const { ana, store } = world;
  const job = await jobsOf(world);
  await ana.createChannel("builds", { members: ["Bot"] });
  const { app, space } = runtimeOf(ana);
  await untilIdle({ apps: [app] });
  await job("unrelated");
  for (const name of "ab") await job(name, "builds");
  await expect.poll(() => sortedTexts(ana, "builds"), patience).toEqual(["a", "b"]);
  const logs = await Promise.all(space.conversations.all.get().map(({ tag }) => store.heads(tag)));
  expect(logs.flat()).toHaveLength(2);
});

it("if a job crashes while joining a private channel, the next job with the same credential can still post there", async () => {
  const world = await sdkPair();
  const { ana, store, bot, botDevice, open } = world;
  const records = await spaceRecords(runtimeOf(bot).space.core.device.kv).all();
  const personal = records.find(({ value }) => value.kind === "personal")?.key;
  const credential = await botDevice.credential();
  const job = await jobsOf(world);
  await ana.createChannel("builds", { members: ["Bot"] });
  const { app } = runtimeOf(ana);
  await untilIdle({ apps: [app] });

  // The job dies before the relay has stored anything of it in the personal space.
  const append = store.append.bind(store);
  const death = Promise.withResolvers<never>();
  death.promise.catch(() => {});
  const stalled = vi
    .spyOn(store, "append")
    .mockImplementation((tag, runs) => (tag === personal ? death.promise : append(tag, runs)));
  const first = await open("first", { name: undefined, credential });
  const dying = runtimeOf(first.space());
  const { core } = await vi.waitUntil(() => dying.space.conversations.all.get()[0], patience);
  await core.ready;
  await vi.waitUntil(
    () => core.catchUp.isInSync.get() && core.sent.get().storedTo >= core.head.get(),
    patience,
  );
  await vi.waitUntil(
    () => listedChannels(dying.app, dying.space).some(({ name }) => name === "builds"),
    patience,
  );
  // Shortens the wait for the relay, which counts its pauses.
  const pause = timers.setTimeout;
  const hurried = vi
    .spyOn(timers, "setTimeout")
    .mockImplementation((_, ...rest) => pause(0, ...rest));
  syncBuiltinESMExports();
  await expect(first.space().send("builds", "first")).rejects.toThrow(
    "has not stored this conversation's keys",
  );
  hurried.mockRestore();
  syncBuiltinESMExports();
  await dying.app.setOffline(true);
  await first.close();
  death.reject(new Error("killed"));
  await untilIdle({ apps: [app] });
  stalled.mockRestore();

  await job("second", "builds");
  await expect.poll(() => sortedTexts(ana, "builds"), patience).toEqual(["second"]);
});

it("a program with its own data folder can post offline to a private channel that it has just joined", async () => {
  const { ana, bot } = await sdkPair();
  await ana.createChannel("builds", { members: ["Bot"] });
  await vi.waitUntil(
    async () => (await bot.channels()).some(({ name }) => name === "builds"),
    patience,
  );
  const { app } = runtimeOf(bot);
  await untilIdle({ apps: [app] });
  await app.setOffline(true);
  await bot.send("builds", "offline");
  await app.setOffline(false);
  await expect.poll(() => sortedTexts(ana, "builds"), patience).toEqual(["offline"]);
});

it("a bot run with a day-old credential uploads no changes to its account's settings", async () => {
  const world = await sdkPair();
  const { kv, env } = runtimeOf(world.bot).space.core.device;
  const personal = (await spaceRecords(kv).all()).filter(({ value }) => value.kind === "personal");
  const job = await jobsOf(world);
  const logs = async () =>
    (await Promise.all(personal.map(({ key }) => world.store.heads(key)))).flat();
  const before = await logs();
  expect(before).toHaveLength(1);
  const now = env.clock.now.bind(env.clock);
  vi.spyOn(env.clock, "now").mockImplementation(() => now() + 86_400_000);
  await job("late");
  expect(await logs()).toEqual(before);
});

it("changes() reports each edit, reaction and deletion once when they arrive in a snapshot", async () => {
  const world = await sdkPair(pruning);
  const { ana, botDevice, open } = world;
  const edited = await ana.send("general", "Helo");
  await ana.react(edited, "👀");
  const deleted = await ana.send("general", "Oops");
  await ana.waitFor(deleted, "delivered");
  await botDevice.close();
  await ana.editMessage(edited, "Hello");
  await ana.deleteMessage(deleted);
  await ana.react(edited, "👍");
  const reopened = await prune(world);

  let isOffline = true;
  dropConnections(() => isOffline);
  const bot = (await open("Bot")).space();
  const changes = collect(bot.changes());
  await bot.members();
  isOffline = false;
  await bot.sync();
  await reopened.unreact(edited, "👀");
  await expect
    .poll(() => changes.filter((change) => "message" in change), patience)
    .toMatchObject([
      { kind: "message-edited", message: { text: "Hello" } },
      { kind: "message-deleted", message: { id: deleted.id } },
      { kind: "reaction-added", emoji: "👍" },
      { kind: "reaction-removed", emoji: "👀" },
    ]);
});
