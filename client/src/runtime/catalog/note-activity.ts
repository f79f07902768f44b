/** Who did what to the tree of notes. Loaded with the catalog's engine, when somebody asks. */
import { automergeActor, peerSeed } from "@skein/shared/crdt/engine/peer.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { NoteGesture } from "@skein/shared/space/catalog-history.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { NoteActivity } from "../api/notes.ts";

/** @public */
export type { NoteActivity } from "../api/notes.ts";

/** Actors that one tab uses: one, and another where that turned out to be taken. */
const countersMax = 3;

/**
 * An actor says nothing about who it is. But each derives from a writer session, and the device knows those of all
 * logs that it has read.
 */
export async function withAuthors(
  core: SpaceCore,
  gestures: readonly NoteGesture[],
): Promise<readonly NoteActivity[]> {
  const { device, tag, documents } = core;
  const sought = new Set(gestures.map(({ actor }) => actor));
  const found = new Map<string, ReplicaId>();
  const rows = await device.kv.read([stores.sessions], (tx) =>
    tx.range(stores.sessions, beginningWith(tag)),
  );
  const known = rows.map(({ key, value }) => ({
    replica: partOf<ReplicaId>(key, 1),
    nonce: value as Uint8Array,
  }));
  known.push({ replica: core.replica, nonce: core.nonce });
  // The newest are the last of each log.
  for (const { replica, nonce } of known.toReversed()) {
    if (found.size === sought.size) break;
    for (let counter = 0; counter < countersMax; counter++) {
      const seed = peerSeed(device.suite, replica, documents.catalog, nonce, counter);
      const actor = automergeActor(seed);
      if (sought.has(actor)) found.set(actor, replica);
    }
  }
  return gestures.map((gesture) => {
    const replica = found.get(gesture.actor);
    return { ...gesture, by: replica && core.memberOf(core.signerOf(replica)) };
  });
}
