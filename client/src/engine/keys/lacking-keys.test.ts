/** Which devices are given earlier keys, and how long a device waits for missing ones. */
import { beforeEach, expect, it } from "vitest";
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { decryptWithKey, encryptToKey } from "@skein/shared/crypto/encrypt-to-key.ts";
import type { KeyContent } from "@skein/shared/gossip/ephemeral-content.ts";
import {
  bytesOfId,
  type DeviceId,
  type DocumentId,
  type MemberId,
  type ReplicaId,
} from "@skein/shared/id/id.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { Epochs } from "@skein/shared/space/epochs.ts";
import {
  encodeMembershipOperation,
  membershipKinds,
} from "@skein/shared/space/membership-operation.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import { newKeys, decryptGrants, encryptGrants } from "@skein/shared/space/rotation.ts";
import { allJoinedKeys } from "@skein/shared/space/writing-key.ts";
import { HandedKeys } from "../core/handed-keys.ts";
import { LackingKeys } from "./lacking-keys.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceRecord } from "../core/space-records.ts";

const dice = new Prng(1);
const suite = toySuite(dice);
const [ana, dan] = ["a".repeat(32), "d".repeat(32)] as [ReplicaId, ReplicaId];
const ben = "b".repeat(32) as ReplicaId;
const [bens, cleos, dans] = ["1", "2", "3"].map((each) => each.repeat(32)) as [
  MemberId,
  MemberId,
  MemberId,
];
const device = "e".repeat(32) as DeviceId;
const document = "f".repeat(32) as DocumentId;

let space: NewSpace;
beforeEach(async () => {
  space = await newSpace(suite, dice);
});

const changed = () =>
  newKeys(suite, dice, { certificate: space.certificate, admin: space.seeds.admin }, false);
const newest = ({ certificates }: Awaited<ReturnType<typeof changed>>) =>
  certificates.at(-1) ?? new Uint8Array();

/** The author of the ignored entry, and the member that it removes. */
interface Removal {
  readonly by: "owner" | "editor";
  readonly of: MemberId;
}

/**
 * Dan lacks keys that Ana has: those created in an entry that she ignores, and their successors.
 */
async function givenOfAside(
  hadByRelays: boolean,
  isLevel: boolean,
  removal: Removal = { by: "owner", of: dans },
) {
  const [before, now, aside] = [await changed(), await changed(), await changed()];
  const epochs = new Epochs(suite);
  for (const [at, keys] of [before, now].entries()) {
    const stamp = { id: { replica: ana, seq: at + 1, index: 0 }, lamport: at + 1 };
    epochs.take(stamp, encodeEpoch(newest(keys), []));
  }
  const asking = await suite.newAgreementPair();
  const replicas = [{ replica: dan, deviceKeys: { agreement: asking.publicKey } }];
  const members = new Map([[dans, { id: dans, role: "editor", hasLeft: false, replicas }]]);
  const owners = removal.by === "owner" ? [bens] : [];
  const operations = [
    encodeMembershipOperation({ kind: "remove", member: removal.of, cut: [] }),
    { kind: membershipKinds.epoch, payload: encodeEpoch(newest(aside), []) },
  ];
  const handed = new HandedKeys();
  const plain = { deps: [], lamport: 1, document, operations };
  handed.hear([{ replica: ben, seq: 1, plain }], document, device);
  const contentKeys = [space, before, aside, now].map(({ contentKey }) => contentKey);
  const had = hadByRelays ? [newest(aside), newest(now)] : [];
  const record = { certificates: [space.certificate, ...had], contentKeys };
  const core = {
    ...{ tag: space.tag, replica: ana, me: "ana", memberOf: () => dans },
    device: { suite, env: { clock: { now: () => 0 }, random: { fraction: () => 0 } } },
    identity: () => ({ device: {}, deviceId: device }),
    handed,
    record: { get: () => record },
    membership: { get: () => ({ members, owners, memberByReplica: new Map([[ben, bens]]) }) },
  } as unknown as SpaceCore;
  const said: KeyContent[] = [];
  const sendEphemeral = (_to: ReplicaId | undefined, content: KeyContent) => said.push(content);
  const lacking = new LackingKeys({
    ...{ core, sendEphemeral },
    ...{ locked: () => new Map(), isLevel: () => isLevel, othersHere: () => 1 },
  });
  const logs = [before, aside].map(({ contentKey }) => {
    return { replica: ana, epoch: epochIdOf(suite, contentKey) };
  });
  await lacking.answer(dan, { kind: "lack", attempt: 2, logs }, epochs, []);
  const [given] = said;
  if (given?.kind !== "keys") throw new Error("nothing given");
  const aad = bytesOfId(space.tag);
  const keys = await decryptWithKey(suite, asking, given.ephemeral, given.encrypted, aad);
  return { keys, before: before.contentKey, aside: aside.contentKey };
}

it("a key created to exclude a member is not sent to that member on request, even if their removal was invalid", async () => {
  for (const [hadByRelays, isLevel] of [
    [false, true],
    [true, false],
  ] as const) {
    const { keys, before } = await givenOfAside(hadByRelays, isLevel);
    expect(keys).toEqual(before);
  }
});

it("once in sync, a device sends a member the key created for an invalid removal of someone else or by a non-owner", async () => {
  for (const removal of [
    { by: "owner", of: cleos },
    { by: "editor", of: dans },
  ] as const) {
    const early = await givenOfAside(false, false, removal);
    expect(early.keys).toEqual(early.before);
    const { keys, before, aside } = await givenOfAside(false, true, removal);
    expect(keys).toEqual(concatBytes(before, aside));
  }
});

it("once in sync, a device sends a member the key created for their invalid removal if the relay already uses that key", async () => {
  const { keys, before, aside } = await givenOfAside(true, true);
  expect(keys).toEqual(concatBytes(before, aside));
});

it("a device stops waiting for missing decryption keys after a minute, even if a different key is missing every second", async () => {
  let nowMs = 0;
  const record = { get: () => ({ certificates: [], contentKeys: [] }) };
  const env = { clock: { now: () => nowMs }, random: dice };
  const core = { device: { suite, env }, record } as unknown as SpaceCore;
  const locked = () => new Map([[dan, epochIdOf(suite, Uint8Array.of(nowMs / 1_000))]]);
  const lacking = new LackingKeys({
    ...{ core, locked, sendEphemeral: () => {} },
    ...{ isLevel: () => true, othersHere: () => 1 },
  });
  for (; nowMs < 60_000; nowMs += 1_000) {
    await lacking.tick(undefined);
    expect(lacking.isOver).toBe(false);
  }
  expect(lacking.isOver).toBe(true);
});

it("timing out on one missing decryption key does not stop a device from waiting for another", async () => {
  let nowMs = 0;
  const record = { get: () => ({ certificates: [], contentKeys: [] }) };
  const core = {
    ...{ record, identity: () => ({ device: {} }), handed: new HandedKeys() },
    device: { suite, env: { clock: { now: () => nowMs }, random: dice } },
  } as unknown as SpaceCore;
  const locked = new Map([[dan, epochIdOf(suite, Uint8Array.of(1))]]);
  const lacking = new LackingKeys({
    ...{ core, locked: () => locked, sendEphemeral: () => {} },
    ...{ isLevel: () => true, othersHere: () => 1 },
  });
  for (; nowMs < 100_000; nowMs += 1_000) await lacking.tick(undefined);
  expect(lacking.isOver).toBe(true);

  locked.set(ana, epochIdOf(suite, Uint8Array.of(2)));
  expect(lacking.isOver).toBe(false);
  expect(lacking.wakeAtMs()).toBe(nowMs);
  // The key is requested three times.
  for (; nowMs <= 114_000; nowMs += 1_000) {
    expect(lacking.isOver).toBe(false);
    await lacking.tick(undefined);
  }
  expect(lacking.isOver).toBe(true);
});

it("a device that cannot decrypt 150 logs requests the keys of all of them, at most 64 per request", async () => {
  let nowMs = 0;
  const record = { get: () => ({ certificates: [], contentKeys: [] }) };
  const core = {
    ...{ record, identity: () => ({ device: {} }), handed: new HandedKeys() },
    device: { suite, env: { clock: { now: () => nowMs }, random: dice } },
  } as unknown as SpaceCore;
  const logs = Array.from({ length: 150 }, (_, at) => String(at).padStart(32, "0") as ReplicaId);
  const locked = new Map(logs.map((log, at) => [log, epochIdOf(suite, Uint8Array.of(at))]));
  const asked = new Set<ReplicaId>();
  const sendEphemeral = (_to: ReplicaId | undefined, content: KeyContent) => {
    if (content.kind !== "lack") throw new Error("no question");
    expect(content.logs.length).toBeLessThanOrEqual(64);
    // Only authors answer the first request.
    if (content.attempt > 1) for (const { replica } of content.logs) asked.add(replica);
  };
  const lacking = new LackingKeys({
    ...{ core, locked: () => locked, sendEphemeral },
    ...{ isLevel: () => true, othersHere: () => 1 },
  });
  for (; nowMs < 60_000; nowMs += 1_000) await lacking.tick(undefined);
  expect(asked.size).toBe(150);
});

it("a device that receives a missing decryption key stores it, but keeps encrypting with its current key", async () => {
  const agreement = await suite.newAgreementPair();
  const own = dice.bytes(32);
  let record = { contentKeys: [space.contentKey] } as unknown as SpaceRecord;
  const core = {
    ...{ tag: space.tag, device: { suite }, identity: () => ({ device: { agreement } }) },
    changeRecord: (change: (before: SpaceRecord) => SpaceRecord) => (record = change(record)),
  } as unknown as SpaceCore;
  const lacking = new LackingKeys({
    ...{ core, locked: () => new Map([[dan, epochIdOf(suite, own)]]), sendEphemeral: () => {} },
    ...{ isLevel: () => true, othersHere: () => 1 },
  });
  const encrypted = await encryptToKey(suite, agreement.publicKey, own, bytesOfId(space.tag));
  if (encrypted === undefined) throw new Error("not encrypted");
  await lacking.take({ kind: "keys", ...encrypted });
  expect(record.contentKeys).toContainEqual(own);
  expect(record.contentKeys.at(-1)).toEqual(space.contentKey);
});

it("a device finds the real key sent to it among 5,000 bogus keys from another member", async () => {
  const own = { device, agreement: await suite.newAgreementPair(), firstKey: space.contentKey };
  const recipients = [{ device, agreement: own.agreement.publicKey, role: "editor" } as const];
  const keys = await changed();
  const grants = await encryptGrants(suite, space.tag, keys, recipients);
  const [grant] = grants;
  if (grant === undefined) throw new Error("nothing handed out");
  const entry = (replica: ReplicaId, seq: number, encrypted: Uint8Array<ArrayBuffer>) => ({
    ...{ replica, seq },
    plain: {
      ...{ deps: [], lamport: seq, document },
      operations: [
        {
          kind: membershipKinds.epoch,
          payload: encodeEpoch(newest(keys), [{ ...grant, encrypted }]),
        },
      ],
    },
  });
  const handed = new HandedKeys();
  const junk = new Uint8Array(grant.encrypted.length);
  const invented = Array.from({ length: 5_000 }, (_, at) => entry(dan, at + 1, junk));
  handed.hear([...invented, entry(ana, 1, grant.encrypted)], document, device);
  const opened = handed.open((each) =>
    decryptGrants(suite, space.tag, own, each.certificate, each.grants),
  );
  expect(await opened).toEqual([keys.contentKey]);
});

it("a device derives a missing decryption key from keys that it already holds, without asking other devices", async () => {
  const one = await changed();
  const two = await newKeys(
    suite,
    dice,
    { certificate: newest(one), admin: one.seeds.admin },
    false,
  );
  const epochs = new Epochs(suite);
  for (const [at, keys] of [one, two].entries()) {
    const stamp = { id: { replica: ana, seq: at + 1, index: 0 }, lamport: at + 1 };
    epochs.take(stamp, encodeEpoch(newest(keys), []));
  }
  const contentKeys = [space, one, two].map(({ contentKey }) => contentKey);
  const [combined = new Uint8Array()] = allJoinedKeys(suite, epochs.all, contentKeys);
  let record = { contentKeys } as unknown as SpaceRecord;
  let nowMs = 0;
  const core = {
    device: { suite, env: { clock: { now: () => nowMs } } },
    membership: { get: () => undefined },
    record: { get: () => record },
    changeRecord: (change: (before: SpaceRecord) => SpaceRecord) => (record = change(record)),
  } as unknown as SpaceCore;
  const lacking = new LackingKeys({
    core,
    locked: () => new Map([[dan, epochIdOf(suite, combined)]]),
    sendEphemeral: () => expect.unreachable(),
    isLevel: () => true,
    othersHere: () => 1,
  });
  for (nowMs of [0, 2_000]) await lacking.tick(epochs);
  expect(record.contentKeys).toEqual([space.contentKey, one.contentKey, combined, two.contentKey]);
});
