/** Reads the entries that a device stores but does not apply, because their author had lost write access. */
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";

const readBytesMax = 65_536;

export async function* deferredEntries(core: SpaceCore): AsyncGenerator<DecryptedEntry> {
  for (const { replica, to } of await core.device.store.heads(core.tag)) {
    const first = seqOf(core.vector.get(), replica) + 1;
    if (first <= to && core.gate.passes({ replica, seq: first }) === "built on")
      yield* entriesFrom(core, replica, first);
  }
}

async function* entriesFrom(
  { keyring, device: { store } }: SpaceCore,
  log: ReplicaId,
  first: number,
): AsyncGenerator<DecryptedEntry> {
  for (let seq = first; ;) {
    const entries = await decryptHeld({ keyring, store }, log, seq, readBytesMax);
    if (entries.length === 0) return;
    yield* entries;
    seq += entries.length;
  }
}
