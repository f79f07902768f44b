/** The versions that a note had before it moved to another space (docs/protocol/notes.md). */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation, Stamp } from "../crdt/crdt.ts";
import {
  bytesOfId,
  type DocumentId,
  documentId,
  idBytes,
  memberId,
  type MemberId,
  replicaId,
  type ReplicaId,
} from "../id/id.ts";
import { movedHistoryKind } from "../note/note-kinds.ts";
import { encodeSeries, seriesIn } from "../note/series.ts";
import { decodeHistories, encodeHistories, type SharedNoteVersion } from "./shared-note-history.ts";

const authorsMax = 3_000;
const nameBytesMax = 1_024;

export interface MovedHistory {
  /** The note that had these versions. */
  readonly original: DocumentId;
  /** The new space does not know the replicas of the old one. */
  readonly authors: ReadonlyMap<ReplicaId, { readonly id: MemberId; readonly name: string }>;
  /** Oldest first. */
  readonly versions: readonly SharedNoteVersion[];
}

/** Each operation needs its own entry. The oldest versions are left out if not all fit. */
export function encodeMovedHistory(history: MovedHistory): readonly RawOperation[] {
  const { original, authors, versions } = history;
  const whole = new Writer()
    .list([...authors].slice(0, authorsMax), (to, [replica, { id, name }]) =>
      to.raw(bytesOfId(replica)).raw(bytesOfId(id)).text(name),
    )
    .raw(encodeHistories([{ note: original, versions, moved: [] }]))
    .finish();
  return (
    encodeSeries(movedHistoryKind, bytesOfId(original), whole) ??
    encodeMovedHistory({ ...history, versions: versions.slice(Math.ceil(versions.length / 4)) })
  );
}

/** One history for each original, in the order of `operations`. */
export function movedHistoriesIn<Operation extends RawOperation & Stamp>(
  operations: readonly Operation[],
): (MovedHistory & { readonly operation: Operation })[] {
  const found = new Map<DocumentId, MovedHistory & { readonly operation: Operation }>();
  for (const { id, first, whole } of seriesIn(movedHistoryKind, operations)) {
    const original = documentId(id);
    const history = found.has(original) ? undefined : readHistory(whole);
    if (history !== undefined) found.set(original, { ...history, original, operation: first });
  }
  return [...found.values()];
}

function readHistory(whole: Uint8Array): Omit<MovedHistory, "original"> | undefined {
  const read = decode(whole, (reader) => {
    const authors = reader.list(authorsMax, (from) => {
      const replica = replicaId(from.raw(idBytes.replica));
      const id = memberId(from.raw(idBytes.member));
      return [replica, { id, name: from.text(nameBytesMax) }] as const;
    });
    const histories = decodeHistories(reader.rest());
    if (isMalformed(histories)) throw histories;
    return { authors: new Map(authors), versions: histories[0]?.versions ?? [] };
  });
  return isMalformed(read) ? undefined : read;
}
