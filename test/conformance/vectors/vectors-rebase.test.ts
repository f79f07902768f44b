/** Copies of a device must sign the same unsent entry identically, or it arrives twice. */
import { expect, it } from "vitest";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { reissue } from "@skein/shared/device/snapshot/reissue.ts";
import { bytesOfId, spaceTag } from "@skein/shared/id/id.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { H } from "../../support/open-ssl.ts";

const filled = (byte: number, length = 32) => new Uint8Array(length).fill(byte);
const suite = nobleSuite({ bytes: (length) => filled(7, length), fraction: () => 0 });
const space = spaceTag(filled(1, 16));
const keyring = new Keyring(suite, space, filled(2));
const base = { seq: 10, hash: filled(3) };

/** One session for each Lamport time, onto a snapshot at time 20. */
async function firstBatch(...lamports: number[]) {
  const { publicKey, secret } = await suite.newSigningPair();
  const replica = replicaIdOf(suite, publicKey);
  const operations = [{ kind: clockKind, payload: Uint8Array.of(1) }];
  const entries = lamports.map((lamport, at) => ({
    ...{ seq: at + 1, openedAt: at + 1, hash: filled(4 + at), nonces: new Map() },
    plain: { deps: [], lamport, document: "ab".repeat(16), operations },
  }));
  const { batches } = await reissue(
    { keyring, space, replica, publicKey, secret },
    { lamport: 20, logs: [base] } as never,
    base as never,
    { replica, publicKey, to: entries.length } as never,
    entries as never,
  );
  return batches[0]!;
}

it("the nonce for re-encrypting unsent changes after loading a snapshot matches the one that OpenSSL derives", async () => {
  const input = [
    base.hash,
    bytesOfId(keyring.current),
    Buffer.of(20, 1),
    base.hash,
    filled(4),
    Buffer.of(1),
  ];
  const nonce = new Uint8Array(H("skein/rebase/1", Buffer.concat(input)).subarray(0, 16));
  expect((await firstBatch(5)).entries[0]?.writer).toEqual({ kind: "opens", nonce });
});

it("re-encrypting an unsent change after loading a snapshot gives the same bytes whether or not more changes follow it", async () => {
  expect(await firstBatch(5, 99)).toEqual(await firstBatch(5));
});
