/**
 * The setting that says which edits and comments an owner had when they deleted notes permanently
 * (docs/protocol/note-deletion.md). The entries' dependencies cannot tell, because they are erased.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import {
  mergeVectors,
  readVector,
  type VersionVector,
  writeVector,
} from "../clock/version-vector.ts";
import type { RawOperation, Stamp } from "../crdt/crdt.ts";
import { bytesOfId, type DocumentId, documentId, idBytes } from "../id/id.ts";
import { encodeSetting, understandSetting } from "../space/setting.ts";

const key = "deleted-edits";
/** Together they fit into one setting. */
const [notesMax, logsMax] = [1_000, 300];

interface DeletedEdits {
  readonly notes: readonly DocumentId[];
  readonly seen: VersionVector;
}

const partsOf = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, at) =>
    all.slice(at * size, (at + 1) * size),
  );

/** Each operation needs its own entry. */
export function encodeDeletedEdits({ notes, seen }: DeletedEdits): RawOperation[] {
  // A note that nobody had written in needs a record too.
  const positions = seen.size === 0 ? [[]] : partsOf([...seen], logsMax);
  return partsOf(notes, notesMax).flatMap((some) =>
    positions.map((part) => {
      const writer = new Writer().list(some, (to, note) => to.raw(bytesOfId(note)));
      writeVector(writer, new Map(part));
      return encodeSetting({ key, value: writer.finish() });
    }),
  );
}

/** The greatest positions that any record gives each note. Malformed values are ignored. */
export function deletedEditsIn(
  settings: readonly (Stamp & RawOperation)[],
): Map<DocumentId, VersionVector> {
  const byNote = new Map<DocumentId, VersionVector>();
  for (const { notes, seen } of settings.flatMap((operation) => recordOf(operation) ?? [])) {
    for (const note of notes) {
      const before = byNote.get(note);
      byNote.set(note, before ? mergeVectors(before, seen) : seen);
    }
  }
  return byNote;
}

function recordOf(operation: Stamp & RawOperation): DeletedEdits | undefined {
  const read = understandSetting(operation);
  if (read.kind !== "known" || read.op.key !== key || read.op.value === undefined) return undefined;
  const record = decode(read.op.value, (reader) => ({
    notes: reader.list(notesMax, (from) => documentId(from.raw(idBytes.document))),
    seen: readVector(reader, logsMax),
  }));
  return isMalformed(record) ? undefined : record;
}
