/** Decodes stored updates, and derives each author's Yjs client id or Automerge actor. */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import type { AuthoredChange } from "../crdt/engine/automerge-document.ts";
import { automergeActor, peerSeed, readPeer } from "../crdt/engine/peer.ts";
import type { DocumentId } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { TailUpdate } from "../device/tail-rows.ts";
import { changeKind } from "../device/placement.ts";

export { NoteAuthors } from "../device/update-authors.ts";

/** Decodes catalog changes. Skips those that cannot be decoded, as every device does. */
export const authoredChanges = (
  suite: VerifyingSuite,
  catalog: DocumentId,
  updates: readonly TailUpdate[],
): AuthoredChange[] =>
  updates.flatMap(({ kind, payload, id, nonce }) => {
    if (kind !== changeKind) return [];
    const read = decode(payload, (reader) => ({ peer: readPeer(reader), change: reader.rest() }));
    if (isMalformed(read)) return [];
    const actor = automergeActor(peerSeed(suite, id.replica, catalog, nonce, read.peer.counter));
    return [{ actor, change: read.change }];
  });
