/** The command that retires replicas, and spaces with more logs than one list holds. */
import { expect, it, onTestFinished } from "vitest";
import { signPruning } from "@skein/client/engine/spaces/prune-commands.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { decodeRetiredList, readRetiredList } from "@skein/server/sync/retired-list.ts";
import { type ReplicaId, spaceTag } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import {
  encodeRetirement,
  retirementLabel,
  retirementStatement,
} from "@skein/shared/protocol/retirement.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { DeviceWorld, retentionMs } from "../../support/device-world.ts";

async function begin() {
  const [store, world] = [new MemoryRelayStore(), await DeviceWorld.begin()];
  const { suite } = world;
  const { tag, seeds } = world.space;
  const relay = world.relay(store);
  const owner = await world.device();
  await owner.connect(relay);
  const send = (command: Uint8Array) => owner.link?.request(tag, { type: "command", command });
  const retire = async (replicas: readonly ReplicaId[], seed = seeds.admin, space = tag) => {
    const groups = [{ scope: "all other", names: [], replicas }] as const;
    const statement = { suite: suite.id, space, groups };
    const { secret } = await suite.signingPairFromSeed(seed);
    const signature = await suite.sign(secret, retirementLabel, retirementStatement(statement));
    return send(encodeRetirement({ ...statement, signature }));
  };
  const retiredCount = async (): Promise<number | undefined> => {
    const list = await readRetiredList(store, tag);
    return list && decodeRetiredList(list).size;
  };
  return { store, world, relay, owner, tag, seeds, send, retire, retiredCount };
}

it("the relay refuses a list of former devices that is not signed by an owner, is for another space or has duplicates", async () => {
  const { owner, seeds, retire, retiredCount } = await begin();
  const id = owner.tab.replicaId;
  const elsewhere = spaceTag(new Uint8Array(16));
  expect(await retire([id], seeds.write)).toMatchObject({ code: codes.entryRefused });
  expect(await retire([id], seeds.admin, elsewhere)).toMatchObject({ code: codes.entryRefused });
  expect(await retire([id, id])).toMatchObject({ code: codes.malformed });
  expect(await retiredCount()).toBeUndefined();
});

it("a device marked as no longer in use is unmarked if it is connected to any relay, or connects later", async () => {
  const { store, world, relay, owner, retire, retiredCount } = await begin();
  const [late, elsewhere] = [await world.device(), await world.device()];
  await elsewhere.connect(world.relay(store));
  await retire([owner, late, elsewhere].map(({ tab }) => tab.replicaId));
  await expect.poll(retiredCount).toBe(1);
  await late.connect(relay);
  await expect.poll(retiredCount).toBe(0);
});

it("an empty relay accepts 3,100 former devices, and refuses a new device at the limit on devices that a space may ever have", async () => {
  const { store, world, relay, owner, tag, seeds, send, retire } = await begin();
  const { suite } = world;
  const { logsEverMax } = limits;
  Object.assign(limits, { logsEverMax: 3_101 });
  onTestFinished(() => void Object.assign(limits, { logsEverMax }));
  const rows = Array.from({ length: 3_100 }, (_, at) => {
    const publicKey = new Uint8Array(Uint32Array.of(at, 1, 1, 1, 1, 1, 1, 1).buffer);
    return { publicKey, seq: 3, hash: new Uint8Array(32) };
  });
  const snapshot = new Uint8Array(32).fill(1);
  const statement = { suite: suite.id, space: tag, number: 9, snapshot, rows };
  for (const command of await signPruning(suite, seeds.admin, statement, [])) await send(command);
  expect((await store.heads(tag)).length).toBe(3_100);

  await retire(rows.map(({ publicKey }) => replicaIdOf(suite, publicKey)));
  await owner.post("one");
  await expect.poll(() => owner.tab.sentTo).toBe(1);
  const late = await world.device();
  await late.connect(relay);
  const { session } = late;
  await expect.poll(() => session.missing).toBe(3 * 3_100);
  await late.post("two");
  await expect.poll(() => session.isClosed).toBe(true);

  // The order that deletes the space has no room for the owner's log.
  await send(await world.command(10, rows.slice(0, limits.logsMax)));
  world.nowMs += retentionMs;
  await relay.carryOutCommands(1);
  expect((await store.usage(tag)).entries).toBe(0);
  expect((await store.heads(tag)).length).toBe(3_101);
});
