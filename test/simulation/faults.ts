/** Injects each kind of fault, and ends all faults. */
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import { Equivocator } from "./equivocator.ts";
import { attack } from "./hostile.ts";
import type { FaultKind } from "./options.ts";
import { flipBits, isAllKeptElsewhere } from "./rot.ts";
import type { SimDevice } from "./sim-device.ts";
import type { DiskCopy } from "./sim-disk.ts";
import type { SimRelay } from "./sim-relay.ts";
import type { SimStore } from "./sim-store.ts";
import type { World } from "./world.ts";

/** Injects a fault without advancing time. Does nothing if the fault cannot apply now. */
export async function strike(world: World, kind: FaultKind): Promise<void> {
  const { ground } = world;
  const { dice, schedule } = ground;
  const device = dice.pick(world.devices);
  const relay = dice.pick(world.relays);
  const wires = [...relay.wires];
  const laterMs = dice.between(200, 5_000);
  switch (kind) {
    case "cut":
      if (wires.length === 0) return;
      dice.pick(wires).cut();
      break;
    case "half-open":
      if (wires.length === 0) return;
      dice.pick(wires).halfOpen = true;
      break;
    case "clog":
      if (wires.length === 0) return;
      dice.pick(wires).clog(laterMs);
      break;
    case "slow reader": {
      if (wires.length === 0) return;
      const wire = dice.pick(wires);
      // Fast enough for a full window to arrive before the connection times out.
      wire.bytesPerMs = ground.options.textBytesMax > 1_000 ? 50 : dice.between(1, 10);
      schedule.after(laterMs, () => {
        wire.bytesPerMs = Number.POSITIVE_INFINITY;
      });
      break;
    }
    case "partition":
      device.isolate(relay, true);
      schedule.after(laterMs, () => device.isolate(relay, false));
      break;
    case "relay crash":
      if (relay.relay === undefined) return;
      if (ground.options.busForgets && dice.chance(0.5)) {
        relay.diesUntold = true;
        return;
      }
      relay.crash();
      schedule.after(laterMs, () => {
        if (relay.relay === undefined) relay.start();
      });
      break;
    case "relay store restored":
      await restoreStore(world, relay.store, ground.nowMs - dice.between(100, 4_000));
      break;
    case "relay disk failure":
      relay.diskFails = true;
      schedule.after(laterMs, () => {
        relay.diskFails = false;
      });
      break;
    case "tab killed":
    case "tab closed":
      if (device.tabs.length === 0) return;
      if (kind === "tab killed") device.kill(dice.pick(device.tabs));
      else if (device.awake.length === 0) return;
      else device.close(dice.pick(device.awake));
      schedule.after(laterMs, () => device.openTab());
      break;
    case "tab frozen": {
      if (device.awake.length === 0) return;
      // Prefer a busy tab: the leader, or one that holds the log's lock.
      const busy = device.awake.filter(
        (each) => each === device.leader || each.tab.writer.pending > 0,
      );
      const tab = dice.pick(dice.chance(0.7) && busy.length > 0 ? busy : device.awake);
      device.freeze(tab);
      // Another tab takes over after three to five seconds.
      const forMs = dice.chance(0.3) ? dice.between(500, 3_000) : dice.between(3_000, 9_000);
      schedule.after(forMs, () => tab.actor.thaw());
      break;
    }
    case "power cut":
      device.powerCut();
      schedule.after(laterMs, () => device.openTab());
      break;
    case "quota":
      device.disk.full = true;
      schedule.after(laterMs, () => {
        device.disk.full = false;
      });
      break;
    case "flipped bits":
      if (!(await flipBits(world, device))) return;
      break;
    case "profile restored": {
      const copy = await device.disk.copy();
      putBackLater(world, device, copy, ground.nowMs + dice.between(100, 2_000));
      // The fault is counted at the restore.
      return;
    }
    case "profile cloned":
      if (!(await cloneProfile(world, device))) return;
      break;
    case "hostile":
      attack(ground, relay, device).catch((error: unknown) => ground.bug(error));
      break;
    case "bus outage":
      relay.store.bus.outage(laterMs);
      break;
    case "equivocation":
      equivocate(world, relay).catch((error: unknown) => ground.bug(error));
      // The fault is counted only if a relay is running.
      return;
    case "duplicate":
    case "clock jump":
    case "bus loss":
      // These are injected elsewhere: in transit, and when a tab starts.
      return;
  }
  ground.struck(kind);
}

async function equivocate(world: World, relay: SimRelay): Promise<void> {
  world.equivocator ??= Equivocator.make(world.ground);
  const equivocator = await world.equivocator;
  world.books.mistrust(equivocator.replica);
  await equivocator.strike(relay);
}

/** Stops all relays that use the store, and restarts them with its state at `atMs`. */
async function restoreStore(world: World, store: SimStore, atMs: number): Promise<void> {
  const relays = world.relays.filter((relay) => relay.store === store);
  for (const relay of relays) relay.crash();
  await store.restore(atMs);
  for (const relay of relays) relay.start();
}

/**
 * Restores the copy once the device has sent something newer, or at `untilMs`, if a restore is
 * allowed then.
 */
function putBackLater(world: World, device: SimDevice, copy: DiskCopy, untilMs: number): void {
  const { ground } = world;
  const { disk, replica } = device;
  const head = seqOf(disk.durable, replica);
  const tryIt = async (): Promise<void> => {
    // Other parties' copies are compared by seq, which is ambiguous after a fork.
    if (!ground.faulty || world.books.hasForked || !device.hasOwnLog) return;
    const isLate = ground.nowMs >= untilMs;
    const isGrown = seqOf(disk.durable, replica) > head;
    if ((isGrown || isLate) && (await isAllKeptElsewhere(world, device))) await putBack();
    else if (!isLate) later();
  };
  const putBack = async (): Promise<void> => {
    const to = seqOf(disk.durable, replica);
    await device.restore(copy);
    ground.struck("profile restored");
    ground.say(
      `device ${device.index} has its own log to ${seqOf(disk.durable, replica)} of ${to}`,
    );
    ground.schedule.after(ground.dice.between(10, 1_000), () => {
      if (device.tabs.length === 0) device.openTab();
      // Write before the device can sync.
      if (ground.options.forks && device.awake.length > 0) ground.dice.pick(device.awake).write();
    });
  };
  const later = (): void =>
    ground.schedule.after(50, () => void tryIt().catch((error: unknown) => ground.bug(error)));
  later();
}

/** Starts a second device with this one's identity and storage, at most once per run. */
async function cloneProfile(world: World, device: SimDevice): Promise<boolean> {
  const { ground, devices } = world;
  if (devices.length > ground.options.devices || !device.hasOwnLog) return false;
  const copy = await device.disk.copy();
  const clone = world.clone(device);
  await clone.disk.restore(copy);
  for (const hash of device.entriesEver) clone.entriesEver.add(hash);
  ground.schedule.after(ground.dice.between(10, 500), () => {
    if (clone.tabs.length === 0) clone.openTab();
    for (const each of [clone, device])
      if (each.awake.length > 0) ground.dice.pick(each.awake).write();
  });
  return true;
}

/** Ends all faults. Their damage stays until the code repairs it, and frozen tabs wake later. */
export function heal(world: World): void {
  const { ground } = world;
  ground.faulty = false;
  ground.say("healed");
  for (const wire of world.wires) wire.bytesPerMs = Number.POSITIVE_INFINITY;
  for (const relay of world.relays) {
    relay.diskFails = false;
    relay.diesUntold = false;
    relay.store.bus.heal();
    if (relay.relay === undefined) relay.start();
    for (const device of world.devices) device.isolate(relay, false);
  }
  for (const device of world.devices) {
    device.disk.full = false;
    for (const tab of device.tabs) if (tab.isOlder && ground.dice.chance(0.7)) device.update(tab);
    if (device.tabs.length > 0) continue;
    if (ground.options.snapshots) device.arrive();
    else device.openTab();
  }
}
