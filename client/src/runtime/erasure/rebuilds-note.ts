/** Checks that some entries hold all of a note's edits. Loads Yjs. */
import * as Y from "yjs";
import { type DecryptedEntry, readyOf } from "@skein/shared/device/delivery.ts";
import { placedIn, updateFrom, updateKind } from "@skein/shared/device/placement.ts";
import type { DocumentState, TailUpdate } from "@skein/shared/device/tail-rows.ts";
import { NoteAuthors } from "@skein/shared/device/update-authors.ts";
import { compareStamps, keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export function rebuildsNote(
  { device }: SpaceCore,
  note: DocumentId,
  stored: DocumentState,
  entries: readonly DecryptedEntry[],
): boolean {
  const ready = entries.map((entry) =>
    readyOf({ entry, deps: [], named: [], lamport: entry.plain?.lamport ?? 0 }, 0),
  );
  const updates = placedIn(ready, new Map())
    .filter(({ document, kind }) => document === note && kind === updateKind)
    .flatMap((operation) => updateFrom(operation) ?? [])
    .sort(compareStamps);
  const ids = new Set(updates.map(({ id }) => keyOfId(id)));
  if (stored.updates.some(({ id }) => !ids.has(keyOfId(id)))) return false;
  if (stored.snapshot === undefined) return true;

  // Compaction forgets which entries it has merged, so their results are compared.
  const clocksOf = (tail: readonly TailUpdate[], snapshot?: Uint8Array): Map<number, number> => {
    const authored = new NoteAuthors(device.suite, note).authored(tail);
    const { clock } = device.env;
    const session = new NoteSession({ clock, emit: () => {}, snapshot, tail: authored });
    const clocks = Y.decodeStateVector(Y.encodeStateVector(session.doc));
    session.close();
    return clocks;
  };
  const rebuilt = clocksOf(updates);
  return [...clocksOf([], stored.snapshot.bytes)].every(
    ([client, clock]) => clock <= (rebuilt.get(client) ?? 0),
  );
}
