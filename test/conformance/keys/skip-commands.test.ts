/**
 * A device gets past many missed rotations while nobody else is online.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { knownCertificate } from "@skein/client/engine/core/key-record.ts";
import { readEpochs } from "@skein/client/engine/keys/key-change.ts";
import type { LeaderKeysOptions } from "@skein/client/engine/keys/key-options.ts";
import { leaveSkipCommands } from "@skein/client/engine/keys/skip-commands.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { decodeFrame } from "@skein/shared/protocol/codec.ts";
import { parseRotation } from "@skein/shared/protocol/rotation.ts";
import { nobody } from "@skein/shared/space/epoch-operation.ts";
import { decryptRotation } from "@skein/shared/space/rotation.ts";
import { decryptSkip } from "@skein/shared/space/skip-command.ts";
import {
  eventually,
  type Person,
  type Talker,
  talking,
  textsIn,
} from "../../support/app-people.ts";
import { AppWorld, type Browser, type RelayHost } from "../../support/app-world.ts";
import { recoverAt, untilHas, untilSays } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";
import { revoke } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";
import { rotate } from "../../support/turnover.ts";

vi.setConfig({ testTimeout: 400_000 });

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  world.snapshots = { ...snapshotPolicy, retireBytes: 6_000 };
  relay = world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

/** The owner rotates the keys, writes halfway through, and closes the app. */
async function rotateAndClose({ space, channel, browser, tab }: Talker, count: number) {
  await rotate(space, count / 2);
  await channel.post("Meanwhile");
  await rotate(space, count / 2);
  await untilIdle(browser);
  tab.close();
}

/** Counts how often the relay refuses the browser's keys. */
function countRefusals(browser: Browser): () => number {
  let refusals = 0;
  browser.onFrame = (bytes) => {
    const frame = decodeFrame(bytes);
    if (!isMalformed(frame) && frame.type === "leave") refusals++;
  };
  return () => refusals;
}

async function comeBack({ browser, tab, channel }: Talker): Promise<number> {
  const refusals = countRefusals(browser);
  await tab.app.setOffline(false);
  await expect.poll(() => textsIn(channel), eventually).toEqual(["Meanwhile"]);
  return refusals();
}

/** The relay's command from certificate 0 to 12, as far as the holder of the first key can read it. */
async function firstSkip({ space: { core } }: Person) {
  const { suite } = core.device;
  const { certificates, contentKeys } = core.record.get();
  const stored = await relay.store.rotations(
    core.tag,
    knownCertificate(suite, certificates[0]).hash,
  );
  const rotation = parseRotation(stored.at(-1)!);
  if (isMalformed(rotation)) throw rotation;
  expect(rotation.certificates).toHaveLength(12);
  const firstKey = contentKeys[0]!;
  const handed = (await decryptRotation(suite, firstKey, rotation))!;
  const { device, deviceId, seed } = core.identity();
  const pairs = [device.agreement, (await memberOfSeed(suite, seed!)).agreement];
  const owns = pairs.map((agreement) => ({ device: deviceId, agreement, firstKey }));
  const last = rotation.certificates.at(-1)!;
  const opens = await Promise.all(
    owns.map((own) => decryptSkip(suite, core.tag, [own], last, handed)),
  );
  return { handed, byDevice: opens[0] !== undefined, byWords: opens[1] !== undefined };
}

it("a device gets past 62 rotations in four steps, which also bring every skipped key", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.tab.app.setOffline(true);
  await rotateAndClose(ana, 62);
  const { record } = ben.space.core;
  let keysFromRelay: readonly Uint8Array[] | undefined;
  record.subscribe(() => {
    if (record.get().certificates.length === 63) keysFromRelay ??= record.get().contentKeys;
  });
  expect(await comeBack(ben)).toBe(4);
  expect(keysFromRelay).toEqual(ana.space.core.record.get().contentKeys);
});

it("a device uses a skip command that starts before its newest keys", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await rotate(ana.space, 14);
  await untilIdle(ana.browser, ben.browser);
  await ben.tab.app.setOffline(true);
  await rotateAndClose(ana, 10);
  expect(await comeBack(ben)).toBe(1);
});

it("a device fetches single rotations in a space so small that skipping them saves little", async () => {
  world.snapshots = snapshotPolicy;
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.tab.app.setOffline(true);
  await rotateAndClose(ana, 12);
  expect(await comeBack(ben)).toBe(12);
});

it("recovery words open a skip command", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.tab.app.setOffline(true);
  await rotateAndClose(ana, 12);
  expect(await firstSkip(ben)).toMatchObject({ byDevice: true, byWords: true });
  await untilSays(await untilHas(await recoverAt(world, ben.tab, relay), ana.space), ["Meanwhile"]);
});

it("a skip command gives a removed member no key, and names no device or member", async () => {
  const [ana, ben, cleo] = await talking(world, "Ana", "Ben", "Cleo");
  for (const { tab } of [ben, cleo]) await tab.app.setOffline(true);
  await rotate(ana.space, 1);
  await ana.space.removeMember(ben.space.core.me);
  await rotateAndClose(ana, 10);
  const { handed, ...opens } = await firstSkip(ben);
  expect(opens).toEqual({ byDevice: false, byWords: false });
  expect(handed.gone).toEqual([]);
  expect(handed.grants.map(({ recipient }) => recipient)).toEqual(Array(4).fill(nobody));

  await ben.tab.app.setOffline(false);
  const { record } = ben.space.core;
  await expect.poll(() => record.get().removed, eventually).toBeDefined();
  expect(record.get().contentKeys).toEqual(ana.space.core.record.get().contentKeys.slice(0, 2));
  expect(await comeBack(cleo)).toBe(1);
});

it("a revoked device cannot open a skip command, even if it stores the recovery words", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const words = await ben.tab.app.account.recoveryWords();
  const phone = await alsoOn(world, ben);
  await ben.tab.app.setOffline(true);
  await revoke(phone.tab, ben, words);
  await expect.poll(() => ana.space.core.record.get().certificates.length, eventually).toBe(3);
  await untilIdle(ana.browser, phone.browser);
  await rotateAndClose(ana, 10);
  expect(await firstSkip(ben)).toMatchObject({ byDevice: false, byWords: false });
});

it("an owner makes no skip command while a former member has the newest keys", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await rotate(ana.space, 12);
  await untilIdle(ana.browser, ben.browser);
  const { core } = ana.space;
  const request = vi.fn<LeaderKeysOptions["request"]>(async () => ({ kind: "done" }));
  const leave = async () => leaveSkipCommands({ core, request }, await readEpochs(core), 0);
  await leave();
  expect(request).toHaveBeenCalledOnce();

  const membership = core.membership.get();
  const gone = { ...membership.members.get(ben.space.core.me)!, hasLeft: true };
  const members = new Map(membership.members).set(gone.id, gone);
  vi.spyOn(core.membership, "get").mockReturnValue({ ...membership, members });
  await leave();
  expect(request).toHaveBeenCalledOnce();
});
