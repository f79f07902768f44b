/**
 * The same workload in virtual time, with toy ciphers of the real sizes. Sync and receipts run on the shipped
 * core and relay, with twelve members taking turns to write. Presence runs in its own simulation and is added.
 * WebSocket headers, heartbeats and the personal space are not counted.
 */
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { Crowd } from "../../simulation/gossip/crowd.ts";
import { DeviceWorld } from "../../support/device-world.ts";
import { hasRead, inboxDevices, markRead } from "../../support/inbox-devices.ts";
import { messageEveryMs, messageText } from "./real.ts";

const messages = 12;
const idleMs = 300_000;

export async function simulateTeam(
  count: number,
): Promise<Readonly<Record<"bytes" | "idleKb" | "activeKb", number>>> {
  const world = await DeviceWorld.begin();
  const devices = await inboxDevices(world, count);
  const relay = world.relay(new MemoryRelayStore());
  await Promise.all(devices.map((device) => device.connect(relay)));
  // The others only read: a log and a whole clock for each would take gigabytes in one process.
  const authors = devices.slice(0, messages);
  await Promise.all(authors.map((device) => device.post("Joined")));
  await world.until(() => devices.every(({ replica }) => replica.applied.vector.size === messages));
  const pass = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += 5_000) await world.settle(5_000);
  };
  const bytes = (): number =>
    devices.reduce((sum, each) => sum + each.sent + each.received, 0) / count;
  await pass(40_000);
  const settled = bytes();
  await pass(idleMs);
  const rested = bytes();
  for (const author of authors) {
    const readers = devices.filter((device) => device !== author);
    await author.post(messageText);
    await world.settle(1_000);
    for (const reader of readers) markRead(reader, author);
    await world.settle(messageEveryMs - 1_000);
    await world.until(() => readers.every((reader) => hasRead(author, reader)));
  }
  if (world.bugs.length > 0) throw new AggregateError(world.bugs);
  const syncPerMs = (rested - settled) / idleMs;
  const awayPerMs = presenceBytesPerMs(count, "away");
  return {
    bytes: (bytes() - rested) / messages + awayPerMs * messageEveryMs,
    idleKb: (syncPerMs + awayPerMs) * 3_600,
    activeKb: (syncPerMs + presenceBytesPerMs(count, "online")) * 3_600,
  };
}

function presenceBytesPerMs(count: number, status: "online" | "away"): number {
  const crowd = new Crowd({ seed: 1, count, loss: 0 });
  for (const { gossiper } of crowd.members)
    gossiper.set({ status, where: undefined, typing: false });
  crowd.run(2 * idleMs);
  const before = crowd.sent.bytes + crowd.received.bytes;
  crowd.run(idleMs);
  return (crowd.sent.bytes + crowd.received.bytes - before) / count / idleMs;
}
