import * as fc from "fast-check";
import { expect, it } from "vitest";
import { toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { compareStamps, type RawOperation, type Stamp } from "../crdt/crdt.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import { deviceId, replicaId } from "../id/id.ts";
import { linksOf } from "../protocol/certificate-chain.ts";
import { decodeEpoch, encodeEpoch, isRetired } from "./epoch-operation.ts";
import { retireGrants, signKeyCheckpoint } from "./key-checkpoint.ts";
import { membershipKinds } from "./membership-operation.ts";
import { newSpace } from "./new-space.ts";
import { newKeys } from "./rotation.ts";

let next = 1;
const random = {
  bytes: (length: number) => new Uint8Array(length).fill(next++),
  fraction: () => 0,
};
const suite = nobleSuite(random);

interface Keys {
  certificate: Uint8Array;
  admin: Uint8Array;
}

async function chainAfter(first: Keys, count: number): Promise<Keys[]> {
  if (count === 0) return [];
  const { certificates, seeds } = await newKeys(suite, random, first, false);
  const keys = { certificate: certificates[0] ?? new Uint8Array(), admin: seeds.admin };
  return [keys, ...(await chainAfter(keys, count - 1))];
}

const space = await newSpace(suite, random);
const founding = { certificate: space.certificate, admin: space.seeds.admin };
const chain = await chainAfter(founding, 6);
const numbered = (n: number): Keys => chain[n - 1] ?? founding;

const grant = {
  recipient: deviceId(random.bytes(16)),
  ephemeral: random.bytes(32),
  encrypted: random.bytes(113),
};
const epoch = ({ certificate }: Pick<Keys, "certificate">): RawOperation => ({
  kind: membershipKinds.epoch,
  payload: encodeEpoch(certificate, [grant]),
});

function checkpoint({ certificate, admin }: Keys, unlogged: Uint8Array[] = []) {
  const [link] = linksOf(suite, [certificate]);
  if (link === undefined) throw new Error("no certificate");
  return signKeyCheckpoint(suite, link, admin, unlogged);
}

const replica = replicaId(random.bytes(16));
const logOf = (operations: RawOperation[]) =>
  operations.map((each, at) => ({
    ...each,
    id: { replica, seq: at + 1, index: 0 },
    lamport: at + 1,
  }));

/** The numbers of the certificates that lose their grants. */
async function retiredIn(...operations: RawOperation[]): Promise<number[]> {
  return (await retireGrants(suite, logOf(operations))).flatMap(({ payload }) => {
    const decoded = decodeEpoch(payload);
    if (isMalformed(decoded) || !isRetired(decoded)) return [];
    return linksOf(suite, [decoded.certificate]).map(({ n }) => n);
  });
}

const epochs = chain.map(epoch);
const signed = await checkpoint(numbered(6));

it("compacting key history discards the per-device encrypted keys of all but the last three rotations, and removes duplicates", async () => {
  expect(await retiredIn(...epochs)).toEqual([]);
  expect(await retiredIn(...epochs, ...epochs, signed)).toEqual([1, 2, 3]);
});

it("compacting key history leaves a concurrent, competing key rotation untouched", async () => {
  const rivals = (await chainAfter(numbered(1), 1)).map(epoch);
  expect(await retiredIn(...epochs, ...rivals, signed)).toEqual([1, 2, 3]);
});

it("key history is not compacted by a checkpoint signed with a superseded admin key", async () => {
  const forged = await checkpoint({ ...numbered(6), admin: numbered(5).admin });
  expect(await retiredIn(...epochs, forged)).toEqual([]);
});

it("key history is not compacted by a checkpoint whose certificate chain is forged", async () => {
  const invented = await chainAfter({ ...numbered(6), admin: random.bytes(32) }, 3);
  const forged = await checkpoint(invented.at(-1) ?? founding);
  expect(await retiredIn(...epochs, ...invented.map(epoch), forged)).toEqual([]);
});

it("key history is still compacted when the log has a copy of a certificate with a wrong signature", async () => {
  const copy = epoch({ certificate: numbered(5).certificate.slice().fill(1, 150) });
  expect(await retiredIn(copy, ...epochs, signed)).toEqual([1, 2, 3]);
});

it("key history is compacted past a rotation that is missing from the log only if the checkpoint includes that rotation's certificate", async () => {
  const logged = epochs.toSpliced(1, 1);
  const bridged = await checkpoint(numbered(6), [numbered(2).certificate]);
  expect(await retiredIn(...logged, signed)).toEqual([3]);
  expect(await retiredIn(...logged, bridged)).toEqual([1, 3]);
});

it("compacting key history gives the same result for any arrival order and batch size", async () => {
  const all = logOf([...epochs, await checkpoint(numbered(4)), ...epochs, signed]);
  const whole = await retireGrants(suite, all);
  const orders = fc.shuffledSubarray(all, { minLength: all.length });
  await fc.assert(
    fc.property(orders, fc.integer({ min: 2, max: 7 }), async (order, step) => {
      let kept: readonly (Stamp & RawOperation)[] = [];
      for (let at = 0; at < order.length; at += step) {
        kept = await retireGrants(
          suite,
          [...kept, ...order.slice(at, at + step)].sort(compareStamps),
        );
      }
      expect(kept).toEqual(whole);
    }),
    { numRuns: 5 },
  );
});

it("an old key rotation that arrives after two compactions is compacted too", async () => {
  const later = await chainAfter(numbered(6), 3);
  const early = logOf([
    ...epochs.slice(2),
    await checkpoint(numbered(6), [numbered(2).certificate]),
    ...later.map(epoch),
    await checkpoint(later.at(-1) ?? founding),
  ]);
  expect(await retiredIn(...(await retireGrants(suite, early)), epoch(numbered(1)))).toContain(1);
});

it("compacted key history and its checkpoint match the saved sample byte for byte", async () => {
  const retired = await retireGrants(suite, logOf([...epochs, signed]));
  const lines = retired.map(({ payload }) => `${toHex(payload)}\n`).join("");
  await expect(lines).toMatchFileSnapshot("./key-checkpoint.test.txt");
});
