/**
 * Messages that disappear, in the simulation. Some devices let go of them weeks before the others, who write
 * on, meet them and make snapshots meanwhile; in the end all have, and each has kept everything else.
 */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { KvDeviceStore } from "@skein/shared/read-models/device-store.ts";
import { expire } from "@skein/shared/read-models/expiring.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { LogStore } from "@skein/shared/log/store.ts";
import type { Write } from "./books.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import type { SimDevice } from "./sim-device.ts";
import type { SimTab } from "./sim-tab.ts";
import type { World } from "./world.ts";

const days = 7;
const hourMs = 3_600_000;
/** Whatever year a clock was in when something came. */
const laterMs = 100 * 365 * 24 * hourMs;

export class SimExpiry {
  /** Of its own, so that a seed means the same with and without it. */
  readonly #dice: Prng;

  constructor(seed: number) {
    this.#dice = new Prng(seed ^ 0xe4b1);
  }

  /** What stands behind a post in its entry; none if it is to stay. */
  operations(nowMs: number): readonly RawOperation[] {
    if (this.#dice.chance(0.5)) return [];
    // A month ago: what goes by the author's clock alone, as relays do, is due.
    return [encodeAmendment({ kind: "expire", writtenMs: nowMs - 30 * 24 * hourMs, days })];
  }
}

/** Some are weeks ahead of the others. */
export async function letSomeGo({ ground, devices }: World): Promise<void> {
  // A clock that jumps may say that anything is due.
  if (!ground.fired.has("clock jump")) {
    for (const device of devices) {
      const gone = await letGo(ground, device, hourMs);
      if (gone > 0) ground.violated(`device ${device.index} lets go of a message before its time`);
    }
  }
  for (const device of devices) if (ground.dice.chance(0.5)) await letGo(ground, device, laterMs);
}

/** What must hold once everybody has. */
export async function checkGone(
  { ground, books, devices, relays }: World,
  shownBy: (device: SimDevice) => Promise<readonly string[]>,
): Promise<void> {
  for (const device of devices) await letGo(ground, device, laterMs);
  for (const { leader } of devices) await whileTimePasses(ground, tellRelays(leader));
  const { tag } = ground.space;
  const bodyIn = async (store: LogStore, { device: { replica }, entry = 0 }: Write) => {
    const head = (await store.heads(tag)).find((each) => each.replica === replica);
    if (entry < (head?.from ?? Infinity)) return undefined;
    return (await store.read(tag, replica, entry, 1))?.entries[0]?.body.kind;
  };
  for (const device of devices) {
    const who = `device ${device.index}`;
    const store = new KvDeviceStore(device.disk.inspect(), ground.suite);
    const shown = new Set(await shownBy(device));
    for (const write of books.waiting) {
      if (write.disappears && shown.has(write.name)) ground.violated(`${who} shows what is gone`);
      const body = await bodyIn(store, write);
      if (body === undefined) continue;
      if (write.disappears && body !== "hollow") ground.violated(`${who} keeps what is gone`);
      if (!write.disappears && body === "hollow") ground.violated(`${who} let go of what stays`);
    }
  }
  // Its clock says when it lets go, and those of authors may be ten years ahead.
  for (const relay of ground.fired.has("clock jump") ? [] : relays) {
    for (const write of books.waiting) {
      // Whose author does not speak to it hears of nothing.
      if (!write.device.relays.includes(relay)) continue;
      const body = await bodyIn(relay.store.disk, write);
      if (body === undefined || (body === "hollow") === write.disappears) continue;
      ground.violated(`${relay.name} ${write.disappears ? "keeps what is gone" : "let go"}`);
    }
  }
  ground.fire("messages gone");
}

/** How many its leader lets go of when so much time has passed. */
async function letGo(ground: World["ground"], device: SimDevice, inMs: number): Promise<number> {
  const { leader } = device;
  if (leader === undefined) return 0;
  const { kv, tab, env } = leader;
  const { store, keyring } = tab;
  const mayOrder = (log: ReplicaId) => log === device.replica;
  let count = 0;
  const all = async () => {
    for (let isMore = true; isMore;) {
      const options = { kv, store, keyring, mayOrder };
      const expired = await expire(options, env.clock.now() + inMs);
      count += expired.entries.length;
      ({ isMore } = expired);
    }
  };
  await whileTimePasses(ground, all());
  return count;
}

/** Again and again, for a connection may just have ended. */
async function tellRelays(leader: SimTab | undefined): Promise<void> {
  for (let tries = 0; tries < 10; tries++) {
    if (leader === undefined || (await leader.orderDrops())) return;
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
