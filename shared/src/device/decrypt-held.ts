import type { ReplicaId } from "../id/id.ts";
import { zeroHash } from "../log/chain.ts";
import { lastSeq } from "../log/entry.ts";
import type { DecryptedEntry } from "./delivery.ts";
import { decryptEntries } from "./decryption.ts";
import type { DeviceStore } from "./store.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { ifBranch } from "../log/branch.ts";

/** Reads and decrypts up to `bytesMax` of entries from `seq`. Empty if they are not stored. */
export async function decryptHeld(
  { keyring, store }: { readonly keyring: Keyring; readonly store: DeviceStore },
  replica: ReplicaId,
  seq: number,
  bytesMax: number,
): Promise<readonly DecryptedEntry[]> {
  const { space } = keyring;
  const batch = await store.read(space, replica, seq, bytesMax);
  if (batch === undefined) return [];
  const all = await store.hashes(space, replica, Math.max(1, seq - 1), lastSeq(batch));
  const previous = seq === 1 ? zeroHash : all[0];
  if (previous === undefined) return [];
  const hashes = seq === 1 ? all : all.slice(1);
  const { entries, branch } = batch;
  const { decrypted } = await decryptEntries(
    { keyring, sessionNonce: (of, at) => store.sessionNonce(space, of, at) },
    { replica, first: seq, entries, previous, hashes, ...ifBranch(branch) },
    new Map(),
  );
  return decrypted;
}
