/**
 * Saves the edits and comments that the original of a moved note received too late, just before
 * this device erases it. They become a private note of their author, which the moved note offers
 * to merge. The mover's device saves the late edits that it has, in case their author's is lost.
 */
import type { NoteMove } from "@skein/shared/catalog/note-move.ts";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import { bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import { versionText } from "@skein/shared/read-models/version-rows.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import { movedHeader } from "../../model/chat/imported.ts";
import { type Content, isSame } from "../../model/content/content.ts";
import { readNodes } from "../../model/export/space-file.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { lastComments } from "../erasure/note-writers.ts";
import { type NotesHolder, type PastVersion, readNoteHistory } from "../notes/past.ts";
import { copyComments } from "./copy-comments.ts";
import { copyFiles } from "./copy-files.ts";
import { newLateEditsNote } from "./late-edits-note.ts";
import { type Labels, storedLabels, storeLateLabels } from "./move-note.ts";
import { copyOrigin, withNote } from "./note-pair.ts";
import type { NoteRef, NoteSpaces } from "./note-ref.ts";
import { recordLateEdits } from "./records.ts";
import { isDeletedForGood } from "./successors.ts";

interface LateText {
  readonly before: Content;
  readonly after: Content;
}

export async function keepLateEdits(
  held: NoteSpaces,
  tag: SpaceTag,
  moves: readonly (NoteMove & Stamp)[],
): Promise<void> {
  await held.whole;
  const space = held.space(tag);
  // Untranslated: an error for programs.
  if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
  for (const move of moves) {
    const from = { space, note: move.original };
    if (!(await isDeletedForGood(held, from))) await keep(held, from, move);
  }
}

async function keep(held: NoteSpaces, from: NoteRef, move: NoteMove & Stamp): Promise<void> {
  const { core } = from.space;
  const isMover = move.id.replica === core.log;
  const own = await ownLateText(from, move);
  const hasComments =
    seqOf(await lastComments(core, from.note), core.log) > seqOf(move.comments, core.log);
  if (own === undefined && !hasComments && !isMover) return;
  // A device that was offline lacks the base, because the relay has erased it.
  const { base, text, labels } = await withNote(from, (original) => ({
    base: original.base(move.copy)?.content,
    text: original.text.content,
    labels: storedLabels(original, move.copy),
  }));
  const isComplete = base !== undefined && (isMover || own !== undefined);
  const late = isComplete ? { before: base, after: text } : (own ?? { before: text, after: text });
  const now = await lastLabels(from);
  const isRelabelled =
    isMover && labels.length > 0 && now?.some((label, at) => label !== labels[at]) === true;
  if (isSame(late.before, late.after) && !hasComments && !isRelabelled) return;

  const to = await newLateEditsNote(held, from, bytesOfId(core.log));
  if (to === undefined) return;
  const { space } = to;
  await copyFiles(from, to, late.after);
  await withNote(to, async (kept) => {
    kept.createBase(move.copy).put(late.before, copyOrigin);
    if (isRelabelled) storeLateLabels(kept, move.copy, labels, now);
    kept.text.put(late.after, copyOrigin);
    await kept.commit();
  });
  if (hasComments) await copyComments(from, to, movedHeader);
  await recordLateEdits(space.core, to.note, move.copy);
  const title = shownTitle(now?.[0] ?? labels[0]);
  await space.catalog.createNotes([
    { id: to.note, title: withoutIsolates(t("{title} (late edits)", { title })) },
  ]);
}

/**
 * Reads them from the history, which still has the text after a snapshot without the note was
 * installed.
 */
async function ownLateText(
  { space: { core }, note }: NoteRef,
  { edits }: NoteMove,
): Promise<LateText | undefined> {
  const { tag, device, log } = core;
  // Without own replicas, a version also ends at this device's position in `edits`.
  const holder: NotesHolder = {
    tag,
    device,
    ownReplicas: () => new Set(),
    memberOf: (replica) => core.memberOf(replica),
    signerOf: (replica) => core.signerOf(replica),
  };
  const { versions } = await readNoteHistory(holder, note, edits);
  const first = versions.findIndex(({ version }) => seqOf(version.vector, log) > seqOf(edits, log));
  if (first < 0) return undefined;
  const contentOf = async (past: PastVersion | undefined): Promise<Content> => {
    if (past?.number === undefined) return past?.text?.content ?? [];
    const stored = await versionText(device.kv, tag, note, past.number);
    return (stored && readNodes(stored.content)) ?? [];
  };
  const [before, after] = [await contentOf(versions[first - 1]), await contentOf(versions.at(-1))];
  return isSame(before, after) ? undefined : { before, after };
}

/** The note is no longer listed. */
async function lastLabels({ space, note }: NoteRef): Promise<Labels | undefined> {
  const { readCatalog } = await import("../catalog/catalog-engine.ts");
  const { catalog } = await readCatalog(space.core);
  const [last] = catalog.lastStatesOf(new Set([note]));
  catalog.close();
  return last && [last.title, last.icon ?? "", last.tags.join(" ")];
}
