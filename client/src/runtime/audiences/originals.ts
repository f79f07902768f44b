/**
 * Moving a note to another space copies it under a new id and trashes the original. This file
 * follows a note's move records back to all its originals.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { lineageOf } from "../../model/note/derived-ids.ts";
import { hasLateEdits } from "./move-note.ts";
import { findOriginal, isUnambiguous, type NoteRef, siblingsOf } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { type MoveRecord, readRecords } from "./records.ts";

export interface Original extends NoteRef {
  /** The id that the move gave the note. */
  readonly move: DocumentId;
  readonly isEdited: boolean;
  /** A note between this one and the newest is missing, so its move record is unconfirmed. */
  readonly isAfterGap: boolean;
}

export interface Trace {
  /** The newest first. */
  readonly originals: readonly Original[];
  /** False if a move leads to a note that this device cannot find. */
  readonly isComplete: boolean;
}

interface TraceOptions {
  readonly movesOf?: (space: Space) => Promise<readonly MoveRecord[]>;
  /** Called with each note before it is read. */
  readonly onCandidate?: (candidate: NoteRef) => void;
}

export async function traceOriginals(
  held: OpenSpaces,
  ref: NoteRef,
  { movesOf = async ({ core }) => (await readRecords(core)).moves, onCandidate }: TraceOptions,
): Promise<Trace> {
  const audiences = [ref.space, ...siblingsOf(held, ref.space)];
  const originals: Original[] = [];
  const visited = new Set<DocumentId>();
  let [isComplete, isAfterGap] = [true, false];
  let space: Space | undefined = ref.space;
  for (let { note } = ref; !visited.has(note);) {
    visited.add(note);
    let candidates: readonly NoteRef[];
    if (space === undefined) candidates = sameLineage(audiences, note);
    else {
      const original: DocumentId | undefined = (await movesOf(space)).find(
        (move) => move.note === note,
      )?.original;
      if (original === undefined) return { originals, isComplete };
      if (!isUnambiguous(held, { space, note })) break;
      const found: NoteRef | undefined = findOriginal(held, space, original);
      if (found === undefined) {
        // It was deleted, or is in a conversation that the user has left.
        space = audiences.find(({ catalog: { deleted: deletedNotes } }) =>
          deletedNotes.get().has(original),
        );
        [note, isAfterGap] = [original, true];
        isComplete &&= space !== undefined;
        continue;
      }
      candidates = [found];
    }
    const from = await confirmMove(candidates, note, onCandidate);
    if (from === undefined) break;
    originals.push({ ...from, move: note, isAfterGap });
    ({ space, note } = from);
  }
  return { originals, isComplete: false };
}

const sameLineage = (audiences: readonly Space[], note: DocumentId): NoteRef[] =>
  audiences.flatMap((space) =>
    space.catalog.tree
      .get()
      .notes.filter(({ id }) => id !== note && lineageOf(id) === lineageOf(note))
      .map(({ id }) => ({ space, note: id })),
  );

/**
 * Any editor can write a move record, so it counts only if the original stores a merge base for
 * that move.
 */
async function confirmMove(
  candidates: readonly NoteRef[],
  move: DocumentId,
  onCandidate?: (candidate: NoteRef) => void,
): Promise<(NoteRef & Pick<Original, "isEdited">) | undefined> {
  for (const candidate of candidates) {
    onCandidate?.(candidate);
    const isEdited = await hasLateEdits(candidate, move);
    if (isEdited !== undefined) return { ...candidate, isEdited };
  }
  return undefined;
}
