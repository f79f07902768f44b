/**
 * The setting that a move leaves in the space of a note's original (docs/protocol/audiences.md).
 * Members outside the new audience learn of the move only from it.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { compareStamps, type RawOperation, type Stamp } from "../crdt/crdt.ts";
import { bytesOfId, type DocumentId, documentId, idBytes, replicaId } from "../id/id.ts";
import { encodeSetting, understandSetting } from "../space/setting.ts";

const key = "move-note";
const steps = ["withdraw", "move", "erase"] as const;
/** The number of positions per list that fit into one setting. */
const logsMax = 300;

export interface NoteMove {
  readonly step: (typeof steps)[number];
  readonly original: DocumentId;
  readonly copy: DocumentId;
  /** The original's edits that the copy has. */
  readonly edits: VersionVector;
  /** The original's comments that the copy has, or that the move leaves behind on purpose. */
  readonly comments: VersionVector;
}

export function encodeNoteMove({ step, original, copy, edits, comments }: NoteMove): RawOperation {
  const writer = new Writer().u8(steps.indexOf(step)).raw(bytesOfId(original)).raw(bytesOfId(copy));
  for (const positions of [edits, comments])
    writer.list([...positions].slice(0, logsMax), (to, [log, seq]) =>
      to.raw(bytesOfId(log)).varint(seq),
    );
  return encodeSetting({ key, value: writer.finish() });
}

/** The last step of each move. Unknown steps and malformed values are ignored. */
export function noteMovesIn(settings: readonly (Stamp & RawOperation)[]): (NoteMove & Stamp)[] {
  const all = settings.flatMap((operation) => noteMoveOf(operation) ?? []).sort(compareStamps);
  return [...new Map(all.map((move) => [move.original + move.copy, move])).values()];
}

function noteMoveOf(operation: Stamp & RawOperation): (NoteMove & Stamp) | undefined {
  const read = understandSetting(operation);
  if (read.kind !== "known" || read.op.key !== key || read.op.value === undefined) return undefined;
  const move = decode(read.op.value, (reader) => {
    const step = steps[reader.u8()];
    const original = documentId(reader.raw(idBytes.document));
    const copy = documentId(reader.raw(idBytes.document));
    const [edits, comments] = [readPositions(reader), readPositions(reader)];
    const { id, lamport } = operation;
    return step && { id, lamport, step, original, copy, edits, comments };
  });
  return isMalformed(move) ? undefined : move;
}

const readPositions = (reader: Reader): VersionVector =>
  new Map(
    reader.list(logsMax, (from) => [replicaId(from.raw(idBytes.replica)), from.varint()] as const),
  );
