/**
 * Flips bits in the logs on a device's disk, and finds the remaining corruption. It corrupts only
 * entries that another party can supply, unless the seed allows permanent loss (losses.ts).
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import { DeviceLog } from "@skein/shared/device/device-log.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import type { Segment } from "@skein/shared/device/log-segments.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { verifyHead } from "@skein/shared/log/chain.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { lastSeq, type Batch } from "@skein/shared/log/entry.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Hole } from "@skein/shared/sync/log-repair.ts";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import type { SimDevice } from "./sim-device.ts";
import type { World } from "./world.ts";

/** Flips one to three bits of a segment. Returns false if no segment is eligible. */
export async function flipBits(world: World, device: SimDevice): Promise<boolean> {
  const { dice, options, space } = world.ground;
  const disk = device.disk.inspect();
  const rows = await disk.read([stores.segments], (tx) =>
    tx.range(stores.segments, beginningWith(space.tag)),
  );
  if (rows.length === 0) return false;
  const { key, value } = dice.pick(rows);
  const segment = value as Segment;
  const replica = partOf<ReplicaId>(key, 1);
  const range = { first: partOf<number>(key, 2), last: segment.last };
  // If the seed allows loss, unsynced own entries need no other copy.
  const isOwn = options.lonelyDamage && replica === device.replica;
  const wanted = isOwn ? Math.min(range.last, mostElsewhere(world, device)) : range.last;
  const kept = { first: range.first, last: wanted };
  if (wanted >= range.first && !(await isKeptElsewhere(world, device, replica, kept))) return false;
  let flipped = segment;
  for (let count = dice.between(1, 3); count > 0; count--) flipped = flipOne(dice, flipped);
  await disk.write([stores.segments], "relaxed", async (tx) => {
    tx.put(stores.segments, key, flipped);
  });
  if (isOwn && dice.chance(0.4)) await flipSpares(world, device, range);
  world.ground.say(
    `bits of ${replica.slice(0, 4)}:${range.first} to ${range.last} on device ${device.index}`,
  );
  return true;
}

/** Also corrupts the spare copies, which makes unsynced entries unrecoverable. */
async function flipSpares(
  { ground }: World,
  device: SimDevice,
  { first, last }: Hole,
): Promise<void> {
  const { tag } = ground.space;
  const range = { from: [tag, device.replica, first], before: [tag, device.replica, last + 1] };
  await device.disk.inspect().write([stores.spares], "relaxed", async (tx) => {
    for (const { key, value } of await tx.range(stores.spares, range)) {
      // Overwrite the checksum, because a second flip could undo a flipped bit.
      tx.put(stores.spares, key, { ...(value as object), check: new Uint8Array(32) });
    }
  });
}

function flipOne(dice: Prng, segment: Segment): Segment {
  const inBytes = (bytes: Uint8Array): Uint8Array => {
    const flipped = bytes.slice();
    const at = dice.between(0, bytes.length - 1);
    flipped[at] = (flipped[at] ?? 0) ^ (1 << dice.between(0, 7));
    return flipped;
  };
  const inNumber = (number: number): number => number ^ (1 << dice.between(0, 9));
  switch (dice.between(0, 11)) {
    case 0:
      return { ...segment, previous: inBytes(segment.previous) };
    case 1:
      return { ...segment, check: inBytes(segment.check) };
    case 2:
      return { ...segment, last: inNumber(segment.last) };
    case 3: {
      const which = dice.between(0, segment.ends.length - 1);
      return {
        ...segment,
        ends: segment.ends.map((end, at) => (at === which ? inNumber(end) : end)),
      };
    }
    default:
      return { ...segment, bytes: inBytes(segment.bytes) };
  }
}

/** Whether another party will keep intact copies of these entries. */
async function isKeptElsewhere(
  world: World,
  device: SimDevice,
  replica: ReplicaId,
  { first, last }: Hole,
): Promise<boolean> {
  const { relays, devices, ground } = world;
  const relaysForget = ground.options.faults["relay store restored"] > 0;
  for (const relay of relaysForget ? [] : relays) {
    const head = (await relay.store.heads()).get(replica);
    if (head !== undefined && head.from <= first && head.to >= last) return true;
  }
  for (const other of devices) {
    if (other === device || seqOf(other.disk.durable, replica) < last) continue;
    if ((await beginningOf(world, other, replica)) > first) continue;
    const holes = await damageOf(world, other, replica);
    if (!holes.some((hole) => hole.first <= last && hole.last >= first)) return true;
  }
  return false;
}

/** The device's last own entry that another party stores. */
export function mostElsewhere({ relays, devices }: World, device: SimDevice): number {
  const others = devices.filter((each) => each !== device).map(({ disk }) => disk.durable);
  const held = [...relays.map(({ durable }) => durable), ...others];
  return Math.max(0, ...held.map((vector) => seqOf(vector, device.replica)));
}

/** Whether other parties will keep all entries that the device stores. */
export async function isAllKeptElsewhere(world: World, device: SimDevice): Promise<boolean> {
  for (const [replica, last] of device.disk.durable) {
    if (!(await isKeptElsewhere(world, device, replica, { first: 1, last }))) return false;
  }
  return true;
}

/** The first seq of a log that a device stores, or would store. */
async function beginningOf(
  { ground }: Pick<World, "ground">,
  device: SimDevice,
  replica: ReplicaId,
): Promise<number> {
  const log = new DeviceLog(device.disk.inspect(), ground.suite);
  const heads = await log.heads(ground.space.tag);
  return heads.find((head) => head.replica === replica)?.from ?? 1;
}

/** The unreadable ranges of a log on a device's disk. */
export async function damageOf(
  { ground }: Pick<World, "ground">,
  device: SimDevice,
  replica: ReplicaId,
): Promise<readonly Hole[]> {
  const log = new DeviceLog(device.disk.inspect(), ground.suite);
  const last = seqOf(device.disk.durable, replica);
  const holes: Hole[] = [];
  for (let seq = await beginningOf({ ground }, device, replica); seq <= last;) {
    try {
      const batch = await log.read(ground.space.tag, replica, seq, limits.batchBytesMax);
      seq = batch === undefined ? last + 1 : lastSeq(batch) + 1;
    } catch (error) {
      if (!(error instanceof DamagedEntries)) throw error;
      holes.push({ first: Math.max(seq, error.first), last: error.last });
      seq = Math.max(seq, error.last) + 1;
    }
  }
  return holes;
}

/** Describes how an uncorrupted log on a device's disk differs from the applied one, if it does. */
export async function strangeness(
  { ground, books }: World,
  device: SimDevice,
  replica: ReplicaId,
): Promise<string | undefined> {
  const { suite, space } = ground;
  const log = new DeviceLog(device.disk.inspect(), suite);
  const last = seqOf(device.disk.durable, replica);
  const [head] = (await log.heads(space.tag)).filter((each) => each.replica === replica);
  const from = head?.from ?? 1;
  const hashes = await log.hashes(space.tag, replica, from, last);
  for (let seq = from; seq <= last; seq++) {
    const [ours, theirs] = [hashes[seq - from], books.hashOf(replica, seq)];
    if (ours === undefined || theirs === undefined || !equalBytes(ours, theirs)) {
      return `has another entry ${seq}`;
    }
  }
  for (let seq = from; seq <= last && head !== undefined;) {
    const batch: Batch | undefined = await log.read(space.tag, replica, seq, limits.batchBytesMax);
    if (batch === undefined) return `gives no entry ${seq}`;
    const ownHashes = hashes.slice(seq - from, lastSeq(batch) + 1 - from);
    if (!(await verifyHead(suite, space.tag, batch, ownHashes, head.publicKey))) {
      return `has a wrong signature at ${lastSeq(batch)}`;
    }
    seq = lastSeq(batch) + 1;
  }
  return undefined;
}
