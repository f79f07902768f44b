/** A club after years of departures, beside the same club without any. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Space } from "@skein/client/engine/space.ts";
import { spaceOf } from "../chat/history.ts";
import type { Figure } from "../figure.ts";
import { withRelay } from "../newcomer/space.ts";
import { buildClub, type Club, type ClubSize, newestText } from "./club-builder.ts";
import { ClubDevice, invite, post, untilCaughtUp, untilShown } from "./club-device.ts";

interface NewcomerCosts {
  readonly megabytes: number;
  readonly megabytesWithoutRegisters: number;
  readonly cpuSeconds: number;
  readonly shownMs: number;
  readonly loadedMs: number;
}

const openings = 3;
/** Long enough for a device to write the caches that speed up its next start. */
const settleMs = 5_000;
const offlineText = "Written offline, years ago.";

export async function measureClub(size: ClubSize, say: (text: string) => void): Promise<Figure[]> {
  const folder = await mkdtemp(join(tmpdir(), "skein-bench-club-"));
  try {
    const steady = await buildClub(join(folder, "steady"), { ...size, departures: 0 }, say);
    const aged = await buildClub(join(folder, "aged"), size, say);
    say("newcomers");
    const [reference, measured] = [await newcomerCosts(steady), await newcomerCosts(aged)];
    const compared = (cost: keyof NewcomerCosts, name: string, unit: string): Figure => ({
      ...{ figure: `club: ${name}`, unit, goal: "<= 3 ×" },
      ...{ value: measured[cost], reference: reference[cost] },
    });
    const beside = (name: string, bytes: number): Figure => ({
      ...{ figure: `club: ${name}`, unit: "MB", goal: null },
      ...{ value: bytes / 1e6, reference: measured.megabytes },
    });
    say("the absent member returns, and an empty relay is refilled");
    return [
      compared("megabytes", "a newcomer downloads", "MB"),
      { ...compared("megabytesWithoutRegisters", "without registers", "MB"), goal: null },
      compared("cpuSeconds", "a newcomer's CPU", "s"),
      compared("shownMs", "opening, until messages show", "ms"),
      compared("loadedMs", "opening, until members are loaded", "ms"),
      beside("the returning member downloads", await returningBytes(aged)),
      beside("a newcomer at a refilled relay", await bytesAfterRefill(aged)),
    ];
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Nobody else is online, so the process's CPU time is the newcomer's. */
function newcomerCosts({ folder, port, link, tag }: Club): Promise<NewcomerCosts> {
  return withRelay(folder, port, async () => {
    await using device = new ClubDevice(folder, "newcomer", port);
    const before = process.cpuUsage();
    await untilShown(await device.join(link), newestText);
    await device.untilQuiet();
    const { user, system } = process.cpuUsage(before);
    const { bytes, registerBytes } = device;
    let [shownMs, loadedMs] = [Infinity, Infinity];
    for (let count = 0; count < openings; count++) {
      device.stop();
      const startMs = performance.now();
      const { promise: shown, resolve: onShown } = Promise.withResolvers<void>();
      const space = spaceOf(await device.start({ space: tag, isChannel: true, shown }), tag);
      await untilShown(space, newestText);
      shownMs = Math.min(shownMs, performance.now() - startMs);
      onShown();
      await space.core.ready;
      loadedMs = Math.min(loadedMs, performance.now() - startMs);
      await untilCaughtUp(space);
      await sleep(settleMs);
    }
    return {
      megabytes: bytes / 1e6,
      megabytesWithoutRegisters: (bytes - registerBytes) / 1e6,
      cpuSeconds: (user + system) / 1e6,
      shownMs,
      loadedMs,
    };
  });
}

/** The member missed half of the years. Fails unless they read, and are read by the founder. */
async function returningBytes({ folder, port, tag }: Club): Promise<number> {
  await using away = new ClubDevice(folder, "away", port);
  await post(await away.open(tag), offlineText);
  away.stop();
  return await withRelay(folder, port, async () => {
    await using founder = new ClubDevice(folder, "founder", port);
    const founders = await founder.open(tag);
    await untilCaughtUp(founders);
    const space = await away.open(tag);
    await untilCaughtUp(space);
    await untilShown(space, newestText);
    await post(space, "I am back.");
    await untilShown(founders, "I am back.");
    await assertSameMessages(founders, space);
    await away.untilQuiet();
    return away.bytes;
  });
}

/** Fails unless a newcomer reads every message from the refilled relay alone. */
function bytesAfterRefill({ folder, port, tag }: Club): Promise<number> {
  return withRelay(join(folder, "empty"), port, async () => {
    await using founder = new ClubDevice(folder, "founder", port);
    const founders = await founder.open(tag);
    const link = await invite(founders, "editor");
    await founder.untilQuiet();
    await founder.goOffline();
    await using device = new ClubDevice(folder, "latecomer", port);
    const space = await device.join(link);
    await untilShown(space, newestText);
    await assertSameMessages(founders, space);
    await device.untilQuiet();
    return device.bytes;
  });
}

async function assertSameMessages(a: Space, b: Space): Promise<void> {
  const [ours, theirs] = [await messageCount(a), await messageCount(b)];
  if (ours !== theirs) throw new Error(`one device has ${ours} messages, and another ${theirs}`);
}

const messageCount = async ({ core }: Space): Promise<number | undefined> =>
  (await core.device.queries.channel(core.tag, core.documents.general))?.count;
