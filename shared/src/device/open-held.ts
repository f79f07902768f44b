import type { ReplicaId } from "../id/id.ts";
import { zeroHash } from "../log/chain.ts";
import { lastSeq } from "../log/entry.ts";
import type { OpenedEntry } from "./delivery.ts";
import { openEntries } from "./opening.ts";
import type { DeviceStore } from "./store.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { ifBranch } from "../log/branch.ts";

/** Reads and decrypts up to `bytesMax` of entries from `seq`. Empty if they are not stored. */
export async function openHeld(
  { keyring, store }: { readonly keyring: Keyring; readonly store: DeviceStore },
  replica: ReplicaId,
  seq: number,
  bytesMax: number,
): Promise<readonly OpenedEntry[]> {
  const { space } = keyring;
  const run = await store.read(space, replica, seq, bytesMax);
  if (run === undefined) return [];
  const all = await store.hashes(space, replica, Math.max(1, seq - 1), lastSeq(run));
  const previous = seq === 1 ? zeroHash : all[0];
  if (previous === undefined) return [];
  const hashes = seq === 1 ? all : all.slice(1);
  const { entries, branch } = run;
  const { opened } = await openEntries(
    { keyring, sessionNonce: (of, at) => store.sessionNonce(space, of, at) },
    { replica, first: seq, entries, previous, hashes, ...ifBranch(branch) },
    new Map(),
  );
  return opened;
}
