/** Addressed registers between the core and a relay, in virtual time. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { noBounds } from "@skein/server/store/store.ts";
import type { Relay } from "@skein/server/sync/relay.ts";
import { encryptRegister } from "@skein/shared/crypto/encrypt-register.ts";
import { inboxNameOf } from "@skein/shared/device/addressed-receipts.ts";
import { RegisterValues } from "@skein/shared/device/register-topics.ts";
import {
  documentId,
  type MemberId,
  type RegisterName,
  type ReplicaId,
} from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { DeviceWorld, type TestDevice } from "../../support/device-world.ts";
import {
  hasRead,
  inboxDevice,
  inboxDevices,
  markRead,
  routeReceipts,
} from "../../support/inbox-devices.ts";

let world: DeviceWorld;
let bounds: typeof noBounds;
let store: MemoryRelayStore;
let relay: Relay;
let author: TestDevice;
let reader: TestDevice;
let name: RegisterName;
beforeEach(async () => {
  world = await DeviceWorld.begin();
  bounds = { ...noBounds };
  store = new MemoryRelayStore(bounds);
  relay = world.relay(store);
  [author, reader] = [await inboxDevice(world), await inboxDevice(world)];
  name = await inboxNameOf(author.tab.keyring, author.tab.replicaId as string as MemberId);
  await Promise.all([author.connect(relay), reader.connect(relay)]);
  await author.post("Plums");
  await world.until(() => author.tab.board.clock(reader.tab.replicaId).size === 1);
});
afterEach(() => {
  if (world.bugs.length > 0) throw new AggregateError(world.bugs);
});

const stored = () => store.addressedRegisters(world.space.tag, { name, senders: [] });
const filler = ({ tab }: TestDevice, bytes: number): Promise<StoredRegister> =>
  encryptRegister(tab.encryptor, {
    name,
    number: 9,
    nonce: new Uint8Array(12),
    plain: new Uint8Array(bytes),
  });

it("a relay postpones storing a delivery or read receipt for up to 30 seconds, or until its sender disconnects", async () => {
  expect(await stored()).toEqual([]);
  await world.settle(30_000);
  expect(await stored()).toMatchObject([{ number: 1 }]);
  markRead(reader, author);
  await world.until(() => hasRead(author, reader));
  reader.cut();
  await world.settle();
  expect(await stored()).toMatchObject([{ number: 2 }]);
});

it("a receipt stays small however many documents were read", async () => {
  const documents = Array.from({ length: 20 }, (_, at) => documentId(new Uint8Array(8).fill(at)));
  await author.tab.board.know(documents.map((document) => ({ kind: "read", document })));
  for (const document of documents) markRead(reader, author, document);
  await world.until(() => documents.every((document) => hasRead(author, reader, document)));
  const [receipt] = author.replica.exchange.holdings.addressed;
  expect(receipt?.bytes.length).toBeLessThan(400);
});

it("a read receipt created offline is not sent while read receipts are paused, and is sent once they are enabled", async () => {
  reader.cut();
  markRead(reader, author);
  await world.settle(1_000);
  reader.tab.registerStore?.holdReads();
  await reader.connect(relay);
  await world.settle(1_000);
  expect(hasRead(author, reader)).toBe(false);
  reader.tab.registerStore?.setSharing({ shares: true, since: 1 });
  await world.until(() => hasRead(author, reader));
});

it("a large backlog of receipts arrives in batches, and is not sent again on reconnecting", async () => {
  const senders = await inboxDevices(world, 90);
  await store.putRegisters(
    world.space.tag,
    await Promise.all(senders.map((each) => filler(each, 3_500))),
  );
  const held = (): number => [...author.replica.exchange.holdings.addressed].length;
  await author.connect(relay);
  expect(held()).toBeLessThan(91);
  await world.until(() => held() === 91);
  author.received = 0;
  await author.connect(relay);
  expect(author.received).toBeLessThan(3_500);
});

it.each(["foreign", "forged", "oversized"])(
  "a relay does not store a %s receipt",
  async (fault) => {
    const register = await filler(
      fault === "foreign" ? author : reader,
      fault === "oversized" ? 5_000 : 10,
    );
    if (fault === "forged") register.bytes.fill(0, 114, 178);
    await world.settle(30_000);
    const { session } = reader;
    session.sendRegister(register);
    await world.settle(30_000);
    expect(session.isClosed).toBe(fault !== "foreign");
    expect(await stored()).toMatchObject([{ number: 1 }]);
    expect(author.session.isClosed).toBe(false);
    expect([...author.replica.exchange.holdings.addressed]).toMatchObject([{ number: 1 }]);
  },
);

it("over the storage quota, a relay still stores a read receipt that is no larger than the one it replaces, but not a larger one", async () => {
  const pass = async (seconds: number) => {
    for (let at = 0; at < seconds; at += 5) await world.settle(5_000);
  };
  const other = await inboxDevice(world);
  await other.connect(relay);
  await pass(40);
  Object.assign(bounds, { bytesMax: 0 });
  markRead(other, author);
  await world.until(() => hasRead(author, other));
  reader.session.sendRegister(await filler(reader, 10));
  await pass(40);
  const numberOf = async ({ tab }: TestDevice) =>
    (await stored()).find(({ replica }) => replica === tab.replicaId)?.number;
  expect([await numberOf(other), await numberOf(reader)]).toEqual([1, 9]);
  const put = vi.spyOn(store, "putRegisters");
  await pass(45);
  expect(put).not.toHaveBeenCalled();

  Object.assign(bounds, noBounds);
  await other.connect(relay);
  await pass(40);
  expect(await numberOf(other)).toBe(2);
});

it("a read receipt reaches an author connected to another relay of the cluster, and is stored within two seconds", async () => {
  await reader.connect(world.relay(store));
  await world.settle(2_000);
  markRead(reader, author);
  await world.settle(2_000);
  expect(hasRead(author, reader)).toBe(true);
  expect(await stored()).toMatchObject([{ number: 2 }]);
});

it("a joining device sends its first delivery receipt only to the author, not to every member", async () => {
  const joiner = await world.device();
  const { registerStore, replicaId } = joiner.tab;
  registerStore?.awaitRoutes(() => true);
  await joiner.connect(relay);
  await world.settle(2_000);
  routeReceipts(joiner);
  joiner.tick();
  await world.until(() => author.tab.board.clock(replicaId).size === 1);
  expect(reader.tab.board.clock(replicaId).size).toBe(0);
});

it("a broadcast delivery receipt is withdrawn only once the relay has room for the addressed ones", async () => {
  const device = await world.device();
  const { registerStore, keyring, replicaId } = device.tab;
  const broadcastRows = async (): Promise<number> => {
    const board = new RegisterValues(keyring);
    await board.know([{ kind: "clock" }]);
    for (const register of await store.registers(world.space.tag)) await board.take(register);
    return board.clock(replicaId).size;
  };
  const reconnect = async (): Promise<void> => {
    await device.connect(relay);
    for (let second = 0; second < 5; second++) await world.settle(1_000);
  };
  await reconnect();
  const logs = Array.from({ length: 20 }, (_, at) => `${at}`.padStart(32, "a") as ReplicaId);
  registerStore?.clockMoved(new Map(logs.map((log) => [log, 2])));
  await world.until(async () => (await broadcastRows()) === 21);

  Object.assign(bounds, { bytesMax: 0 });
  routeReceipts(device);
  await reconnect();
  await reconnect();
  expect(await broadcastRows()).toBe(21);

  Object.assign(bounds, noBounds);
  await reconnect();
  await reconnect();
  expect(await broadcastRows()).toBe(0);
});
