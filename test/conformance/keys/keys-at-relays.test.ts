/** How the relays of a cluster treat connected and arriving clients when a space's keys rotate. */
import { beforeAll, expect, it, vi } from "vitest";
import { quickSuite } from "@skein/shared/crypto/quick-suite.contract.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { newKeys, type NewKeys, encryptRotation } from "@skein/shared/space/rotation.ts";
import type { RunningRelay } from "@skein/server/serve.ts";
import { MemoryBusHub } from "../../../server/src/bus/memory.ts";
import { MemoryRelayStore } from "../../../server/src/store/memory.ts";
import { startRelay } from "../../support/relay.ts";
import { RelayClient, testRandom, TestSpace } from "../../support/relay-client.ts";

const suite = quickSuite(testRandom);

let relay: RunningRelay;
let beside: RunningRelay;
const store = new MemoryRelayStore();
beforeAll(async () => {
  const hub = new MemoryBusHub();
  relay = await startRelay({ store, bus: hub.connect() });
  beside = await startRelay({ store, bus: hub.connect() });
  return async () => {
    await relay.close();
    await beside.close();
  };
});

async function client({ port }: RunningRelay): Promise<RelayClient> {
  const connected = await RelayClient.connect(port);
  await connected.greet();
  return connected;
}

/** The same space under its new keys. */
async function under(space: TestSpace, { certificates, seeds }: NewKeys): Promise<TestSpace> {
  const certificate = certificates.at(-1);
  return Object.assign(Object.create(TestSpace.prototype) as TestSpace, space, {
    founded: { ...space.founded, certificate, seeds },
    read: await suite.signingPairFromSeed(seeds.read),
    write: await suite.signingPairFromSeed(seeds.write),
  });
}

async function change(space: TestSpace, twice = false) {
  const { certificate, seeds, contentKey } = space.founded;
  const keys = await newKeys(suite, testRandom, { certificate, admin: seeds.admin }, twice);
  const by = { certificates: keys.certificates, admin: keys.seeds.admin };
  const handed = { grants: [], gone: [], older: [] };
  const [command] = await encryptRotation(suite, testRandom, space.tag, contentKey, by, handed);
  if (command === undefined) throw new Error("no order");
  return { keys, command };
}

it("all relays accept only the new keys, and send the missed rotations to a client with old ones", async () => {
  const space = await TestSpace.found();
  const [owner, member, far] = [await client(relay), await client(relay), await client(beside)];
  for (const each of [owner, member, far]) {
    expect(await each.enter(space)).toMatchObject({ type: "welcome" });
  }
  const { keys, command } = await change(space);
  owner.send({ type: "command", space: 0, request: 1, command });
  expect(await owner.next("done")).toMatchObject({ code: 0 });
  for (const each of [owner, member, far]) {
    expect(await each.next("leave")).toMatchObject({ code: codes.unproven });
  }
  const renewed = await under(space, keys);
  expect(await owner.enter(renewed)).toMatchObject({ type: "welcome", certificate: 1 });

  // A client that proves the old keys receives the rotation.
  const replica = await space.newReplica();
  const old = await client(beside);
  old.send(await old.hello(space, [replica]));
  const given = await old.next("rotation");
  expect(given?.rotation).toEqual(new Uint8Array(command));
  expect(await old.next("leave")).toMatchObject({ code: codes.unproven });
  const stranger = await client(relay);
  const hello = await stranger.hello(space);
  stranger.send({ ...hello, proof: new Uint8Array(64) });
  expect(await stranger.nextOf("rotation", "leave")).toMatchObject({ type: "leave" });

  // A locked-out device may send one ephemeral message, which is forwarded.
  const ephemeral = await replica.sendEphemeral(undefined);
  const { publicKey } = replica.pair;
  old.send({ type: "ephemeral", space: 0, publicKey, ephemeral });
  expect((await owner.next("ephemeral"))?.ephemeral).toEqual(new Uint8Array(ephemeral));
  // The next one is dropped, without closing the device's other spaces.
  old.send({ type: "ephemeral", space: 0, publicKey, ephemeral });
  for (const each of [old, owner]) {
    each.send({ type: "ping", token: 7 });
    expect(await each.nextOf("ephemeral", "pong")).toMatchObject({ type: "pong", token: 7 });
  }
  for (const each of [owner, member, far, old, stranger]) await each.close();
});

it("rejects keys that are rotated during the handshake", async () => {
  const space = await TestSpace.found();
  const [owner, late] = [await client(relay), await client(beside)];
  await owner.enter(space);
  // That relay has no session in the space, so it is not notified of the rotation.
  const [asked, changed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const certificate = store.certificate.bind(store);
  vi.spyOn(store, "certificate").mockImplementationOnce(async (tag) => {
    const known = await certificate(tag);
    asked.resolve();
    await changed.promise;
    return known;
  });
  late.send(await late.hello(space));
  await asked.promise;
  owner.send({ type: "command", space: 0, request: 1, command: (await change(space)).command });
  expect(await owner.next("leave")).toMatchObject({ code: codes.unproven });
  changed.resolve();
  expect(await late.nextOf("welcome", "leave")).toMatchObject({ code: codes.unproven });
  for (const each of [owner, late]) await each.close();
});

it("rejects keys if another client presents newer ones while the relay loads the space", async () => {
  const space = await TestSpace.found();
  const [founder, owner, late] = [await client(beside), await client(relay), await client(relay)];
  await founder.enter(space);
  const [opening, changed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const heads = store.heads.bind(store);
  vi.spyOn(store, "heads").mockImplementationOnce(async (tag) => {
    opening.resolve();
    await changed.promise;
    return heads(tag);
  });
  late.send(await late.hello(space));
  await opening.promise;
  owner.send(await owner.hello(await under(space, (await change(space)).keys)));
  expect(await founder.next("leave")).toMatchObject({ code: codes.unproven });
  changed.resolve();
  expect(await owner.next("welcome")).toMatchObject({ certificate: 1 });
  expect(await late.next("leave")).toMatchObject({ code: codes.unproven });
  for (const each of [founder, owner, late]) await each.close();
});

it("a former owner cannot take over a space at the relay with old keys", async () => {
  const space = await TestSpace.found();
  const [owner, former] = [await client(relay), await client(relay)];
  await owner.enter(space);
  const { keys, command } = await change(space, true);
  owner.send({ type: "command", space: 0, request: 1, command });
  expect(await owner.next("done")).toMatchObject({ code: 0 });
  expect(await owner.next("leave")).toMatchObject({ code: codes.unproven });

  // A forged certificate chain, longer than the one that the relay knows.
  let [own, at] = [await change(space), space];
  const certificates = [space.founded.certificate];
  for (let n = 1; n <= 4; n++) {
    certificates.push(...(own.keys.certificates as (typeof certificates)[number][]));
    at = await under(at, own.keys);
    own = await change(at);
  }
  const hello = await former.hello(at);
  former.send({ ...hello, certificates });
  expect(await former.next("leave")).toMatchObject({ code: codes.unproven });
  expect(await owner.enter(await under(space, keys))).toMatchObject({ certificate: 2 });

  // They also cannot replace the rotation that is stored for others.
  const renewed = await under(space, keys);
  const reader = await client(relay);
  await reader.enter(renewed, [], { mode: "read" });
  reader.send({ type: "command", space: 0, request: 1, command });
  expect(await reader.next("done")).toMatchObject({ code: codes.forbidden });
  const forged = command.with(command.length - 1, (command.at(-1) ?? 0) ^ 1);
  for (const [request, wrong] of [forged, own.command].entries()) {
    owner.send({ type: "command", space: 1, request, command: wrong });
    expect(await owner.next("done")).toMatchObject({ code: codes.entryRefused });
  }
  for (const each of [owner, former, reader]) await each.close();
});
