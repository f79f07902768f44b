/** The setting by which owners delete notes permanently (docs/protocol/note-deletion.md). */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { compareStamps, type RawOperation, type Stamp } from "../crdt/crdt.ts";
import { bytesOfId, type DocumentId, documentId, idBytes } from "../id/id.ts";
import { encodeSetting, understandSetting } from "../space/setting.ts";

const key = "delete-notes";
const steps = ["cancel", "request", "confirm", "erase", "restore"] as const;
const notesMax = 2_000;

export type DeletionStep = (typeof steps)[number];

export interface NoteDeletion extends Stamp {
  readonly step: DeletionStep;
  readonly notes: readonly DocumentId[];
}

/** Each operation needs its own entry. */
export function encodeNoteDeletion(
  step: DeletionStep,
  notes: readonly DocumentId[],
): RawOperation[] {
  return Array.from({ length: Math.ceil(notes.length / notesMax) }, (_, at) => {
    const value = new Writer()
      .u8(steps.indexOf(step))
      .list(notes.slice(at * notesMax, (at + 1) * notesMax), (to, note) => to.raw(bytesOfId(note)))
      .finish();
    return encodeSetting({ key, value });
  });
}

/** Undefined for other settings, unknown steps and malformed values. */
export function noteDeletionOf(operation: Stamp & RawOperation): NoteDeletion | undefined {
  const read = understandSetting(operation);
  if (read.kind !== "known" || read.op.key !== key || read.op.value === undefined) return undefined;
  const deletion = decode(read.op.value, (reader) => {
    const step = steps[reader.u8()];
    const notes = reader.list(notesMax, (from) => documentId(from.raw(idBytes.document)));
    return step && { id: operation.id, lamport: operation.lamport, step, notes };
  });
  return isMalformed(deletion) ? undefined : deletion;
}

/** The operation in effect for each note. Only a request can be cancelled. */
export function deletionsByNote(all: readonly NoteDeletion[]): Map<DocumentId, NoteDeletion> {
  const byNote = new Map<DocumentId, NoteDeletion>();
  for (const deletion of all.toSorted(compareStamps)) {
    // It repairs an erasure that was never in effect.
    if (deletion.step === "restore") continue;
    for (const note of deletion.notes) {
      const before = byNote.get(note)?.step ?? "cancel";
      if (steps.indexOf(deletion.step) > steps.indexOf(before)) byNote.set(note, deletion);
      else if (deletion.step === "cancel" && before === "request") byNote.delete(note);
    }
  }
  return byNote;
}
