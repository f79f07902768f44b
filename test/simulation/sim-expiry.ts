/**
 * Simulates disappearing messages. Some devices erase them weeks before the others, which keep
 * writing, syncing and making snapshots. In the end all must have erased them, and nothing else.
 */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { expire } from "@skein/shared/read-models/expiring.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import type { LogStore } from "@skein/shared/log/store.ts";
import type { Write } from "./books.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { healingDeadline } from "./healing.ts";
import type { SimDevice } from "./sim-device.ts";
import type { SimTab } from "./sim-tab.ts";
import type { World } from "./world.ts";

const days = 7;
const hourMs = 3_600_000;
/** Long enough for any message to expire, however wrong a clock was. */
const laterMs = 100 * 365 * 24 * hourMs;

export class SimExpiry {
  /** A separate random stream, so that the rest of the seed does not change. */
  readonly #dice: Prng;

  constructor(seed: number) {
    this.#dice = new Prng(seed ^ 0xe4b1);
  }

  /** The operations to add to a post's entry. Empty for a permanent message. */
  operations(nowMs: number): readonly RawOperation[] {
    if (this.#dice.chance(0.5)) return [];
    // Dated a month ago, so that it is due at relays, which use the author's time.
    return [encodeAmendment({ kind: "expire", writtenMs: nowMs - 30 * 24 * hourMs, days })];
  }
}

/** Erases expired messages on some devices, as if weeks had passed there. */
export async function letSomeGo({ ground, devices }: World): Promise<void> {
  // After a clock jump, any message may appear to be due.
  if (!ground.fired.has("clock jump")) {
    for (const device of devices) {
      const gone = await letGo(ground, device, hourMs);
      if (gone > 0) ground.violated(`device ${device.index} lets go of a message before its time`);
    }
  }
  for (const device of devices) if (ground.dice.chance(0.5)) await letGo(ground, device, laterMs);
}

/** Checks the state once all devices have erased expired messages. */
export async function checkGone(
  world: World,
  shownBy: (device: SimDevice) => Promise<readonly string[]>,
): Promise<void> {
  const { ground, books, devices, relays } = world;
  for (const device of devices) await letGo(ground, device, laterMs);
  for (const { leader } of devices) await whileTimePasses(ground, tellRelays(world, leader));
  const { tag } = ground.space;
  const bodyIn = async (store: LogStore, { device: { replica }, entry = 0 }: Write) => {
    const head = (await store.heads(tag)).find((each) => each.replica === replica);
    if (entry < (head?.from ?? Infinity)) return undefined;
    return (await store.read(tag, replica, entry, 1))?.entries[0]?.body.kind;
  };
  for (const device of devices) {
    const who = `device ${device.index}`;
    const store = appStore(device.disk.inspect(), ground.suite);
    const shown = new Set(await shownBy(device));
    for (const write of books.waiting) {
      if (write.disappears && shown.has(write.name)) ground.violated(`${who} shows what is gone`);
      const body = await bodyIn(store, write).catch((error: unknown) => {
        // A permanent message can be corrupted below a snapshot. Convergence has judged that.
        if (write.disappears || !(error instanceof DamagedEntries)) throw error;
        return undefined;
      });
      if (body === undefined) continue;
      if (write.disappears && body !== "erased") ground.violated(`${who} keeps what is gone`);
      if (!write.disappears && body === "erased") ground.violated(`${who} let go of what stays`);
    }
  }
  // A relay erases by its own clock, and an author's may have jumped ten years ahead.
  for (const relay of ground.fired.has("clock jump") ? [] : relays) {
    for (const write of books.waiting) {
      // A relay gets no erasure command from an author who does not connect to it.
      if (!write.device.relays.includes(relay)) continue;
      const body = await bodyIn(relay.store.disk, write);
      if (body === undefined || (body === "erased") === write.disappears) continue;
      ground.violated(`${relay.name} ${write.disappears ? "keeps what is gone" : "let go"}`);
    }
  }
  ground.fire("messages gone");
}

/** Erases the messages that are due in `inMs`, and returns their number. */
async function letGo(ground: World["ground"], device: SimDevice, inMs: number): Promise<number> {
  const { leader } = device;
  if (leader === undefined) return 0;
  const { kv, tab, env } = leader;
  const { store, keyring } = tab;
  const mayCommand = (log: ReplicaId) => log === device.replica;
  let count = 0;
  const all = async () => {
    for (let isMore = true; isMore;) {
      const options = { kv, store, keyring, mayCommand };
      const expired = await expire(options, env.clock.now() + inMs);
      count += expired.entries.length;
      ({ isMore } = expired);
    }
  };
  await whileTimePasses(ground, all());
  return count;
}

/** Retries, because a device that converged through its peers may still be waiting to reconnect. */
async function tellRelays(world: World, leader: SimTab | undefined): Promise<void> {
  const isOverdue = healingDeadline(world);
  while (!isOverdue()) {
    if (leader === undefined || (await leader.commandDrops())) return;
    await leader.actor.delay(5_000);
  }
}

async function whileTimePasses(ground: World["ground"], work: Promise<unknown>): Promise<void> {
  let isOver = false;
  work
    .catch((error: unknown) => ground.bug(error))
    .finally(() => {
      isOver = true;
    });
  while (!isOver) await ground.schedule.runUntil(ground.nowMs + 100);
}
