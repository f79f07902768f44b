/**
 * Changes who can read a note, by copying it to the space of those readers (an *audience*) and
 * trashing the original, which retire-original.ts has erased. Also merges "late" edits, which reach the original afterwards.
 */
import { lockHolder, removalBlocker } from "@skein/shared/catalog/note-lock.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { movedHeader } from "../../model/chat/imported.ts";
import { isSame } from "../../model/content/content.ts";
import { withLosses } from "../../model/content/lost-changes.ts";
import { merge } from "../../model/content/merge.ts";
import { suggestionsFor, writeWithSuggestions } from "../../model/suggestions/record-losses.ts";
import { announceLosses } from "../notes/announce-losses.ts";
import { NoteSchemaFilter } from "../../model/content/note-schema-filter.ts";
import type { RedactedNote } from "../../model/lists/removed-values.ts";
import { lineageOf } from "../../model/note/derived-ids.ts";
import { NoteLocked } from "../api/note-locked.ts";
import type { NotePlan } from "../catalog/catalog.ts";
import type { CatalogEditFn } from "../catalog/catalog-engine.ts";
import { SharingRefused } from "./sharing-api.ts";
import { appendMove } from "../erasure/confirm-moves.ts";
import { lastComments } from "../erasure/note-writers.ts";
import { copyComments } from "./copy-comments.ts";
import { copyFiles } from "./copy-files.ts";
import { copyHistory } from "./copy-history.ts";
import { keepRemovedValues } from "./keep-removed-values.ts";
import { awaitsOtherHalf, countMerge } from "./merge-counts.ts";
import { rowsMovingWith } from "./moved-rows.ts";
import { basesOf, copyOrigin, type PairedNote, withNote, withPair } from "./note-pair.ts";
import { editsOf, type NoteRef, requireNote, siblingsOf } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { recordMove, untilReadable, type Withheld } from "./records.ts";
import { lateRedaction, redactionForMove } from "./redaction.ts";
import { narrows } from "./successors.ts";
import { rememberWithheld } from "./withheld-columns.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";

const fileMissing = t(
  "A file in this note could not be downloaded. Connect and try again, or remove the file.",
);

/**
 * A list's rows move with it. Resolves with the new id.
 * @param into the list in `space` whose row it becomes.
 */
export async function moveNote(
  held: OpenSpaces,
  from: NoteRef,
  space: Space,
  isFromTrash = false,
  into?: DocumentId,
): Promise<DocumentId> {
  const { core } = from.space;
  await space.core.ready;
  if (!core.mayWrite || !space.core.mayWrite || !siblingsOf(held, from.space).includes(space))
    throw new SharingRefused(t("You need to be able to edit in both places."));
  const blocker = removalBlocker(from.space.catalog.tree.get(), from.note);
  if (blocker !== undefined) throw new SharingRefused(new NoteLocked(blocker).message);
  const rows = rowsMovingWith(from);
  await untilReadable(core);
  const list = await copyNote(held, from, space, isFromTrash, into);
  const copies = [list];
  const ids = new Map([[from.note, list.note]]);
  for (const { id, parent, archived } of rows) {
    const copy = await copyNote(held, { space: from.space, note: id }, space, isFromTrash);
    ids.set(id, copy.note);
    copies.push({ ...copy, plan: { ...copy.plan, parent: ids.get(parent), archived } });
  }
  const forAll = (step: (copy: Copy) => Promise<void>) => Promise.all(copies.map(step));
  // In this order, a crash leaves each note in one place or in both, and loses no removed value.
  if (narrows(from.space, space) || into !== undefined) await keepRemovedValues(held, from, copies);
  await rememberWithheld(from, copies);
  await forAll(({ note, original }) =>
    recordMove(space.core, { note, original, copied: new Map() }),
  );
  await space.catalog.createNotes(copies.map(({ plan }) => plan));
  // A row that only its list kept in the trash would leave it when that original is erased.
  await forAll(({ original }) => from.space.catalog.trashOriginal(original));
  for (const { note, original, copied } of copies) {
    copied.set(core.log, core.head.get());
    if (narrows(from.space, space))
      await copyComments({ space: from.space, note: original }, { space, note }, movedHeader);
  }
  await forAll(({ note, original, copied, comments }) =>
    appendMove(core, { step: "move", original, copy: note, edits: copied, comments }),
  );
  // Late edits are never merged automatically into a note that the whole space can read.
  if (space.within !== undefined) await forAll((copy) => recordMove(space.core, copy));
  for (const { note, original } of copies) {
    if (from.space.notes.favourites.get().includes(original))
      await space.notes.setFavourite(note, true);
  }
  return list.note;
}

interface Copy extends RedactedNote {
  readonly note: DocumentId;
  readonly original: DocumentId;
  readonly plan: NotePlan;
  /** The original's edits and comments before it was copied. */
  readonly copied: Map<ReplicaId, number>;
  readonly comments: VersionVector;
  readonly withheld: Withheld;
}

/** Writes the copy's text, but does not list it yet. */
async function copyNote(
  held: OpenSpaces,
  from: NoteRef,
  space: Space,
  isFromTrash: boolean,
  parent?: DocumentId,
): Promise<Copy> {
  const note = unusedId(held, from);
  const to = { space, note };
  // Read before the text: an edit that arrives in between then counts as late, and is not missed.
  const [copied, comments] = [await editsOf(from), await lastComments(from.space.core, from.note)];
  return withPair(from, to, async (original, copy) => {
    const { redact, withheld } = await redactionForMove(held, from, space, parent);
    const row = (isFromTrash && from.space.catalog.tree.get().get(from.note)) || requireNote(from);
    if (row.published !== undefined)
      throw new SharingRefused(t("Stop publishing this note first."));
    const [{ content }, labels] = [original.text, labelsOf(from)];
    if (!(await copyFiles(from, to, content))) throw new SharingRefused(fileMissing);
    // Storing the base is an edit too, which would join the last versions.
    if (narrows(from.space, space)) await copyHistory(from, to, async () => redact);
    original.createBase(note).put(content, copyOrigin);
    storeLabels(original, note, labels);
    const shown = redact(content);
    copy.text.put(shown, copyOrigin);
    markInitialText(copy.doc);
    await Promise.all([original.commit(), copy.commit()]);
    const { title, icon, tags, template, createdMs } = row;
    const plan = { id: note, title, icon, tags, template, createdMs, parent };
    return {
      note,
      original: from.note,
      plan,
      copied,
      comments,
      withheld,
      title,
      whole: content,
      shown,
    };
  });
}

/** Adds rows that missed their list's move to the moved list. */
export async function moveRows(
  held: OpenSpaces,
  rows: readonly NoteRef[],
  to: NoteRef,
): Promise<void> {
  for (const row of rows) {
    requireNote(to);
    const holder = lockHolder(to.space.catalog.tree.get(), to.note);
    if (holder !== undefined) throw new SharingRefused(new NoteLocked(holder).message);
    await moveNote(held, row, to.space, true, to.note);
  }
}

/** Copies the history and the comments that `to` lacks. */
export async function copyPast(held: OpenSpaces, from: NoteRef, to: NoteRef): Promise<void> {
  await withPair(from, to, () => copyHistory(from, to, () => lateRedaction(held, from, to)));
  await copyComments(from, to, movedHeader);
}

/**
 * Whether the original was edited after the move. Undefined if the original has no record of the
 * move.
 * @param move the id that the move gave the note.
 */
export const hasLateEdits = (from: NoteRef, move: DocumentId): Promise<boolean | undefined> =>
  withNote(from, (original) => {
    const base = original.base(move);
    if (base === undefined) return undefined;
    const before = storedLabels(original, move);
    const isRelabelled = labelsOf(from).some((label, at) => label !== before[at]);
    return isRelabelled || !isSame(base.content, original.text.content);
  });

export const ignoreLateEdits = (from: NoteRef, move: DocumentId): Promise<void> =>
  withNote(from, (original) => {
    original.base(move)?.put(original.text.content, copyOrigin);
    storeLabels(original, move, labelsOf(from));
  });

/**
 * @param isAllowed called after the text has been read, so that its result covers every edit in the
 * text.
 */
export const mergeLateText = (
  held: OpenSpaces,
  from: NoteRef,
  to: NoteRef,
  move: DocumentId,
  isAllowed?: () => Promise<boolean>,
): Promise<void> =>
  withPair(from, to, async (original, copy) => {
    const base = original.base(move);
    if (base === undefined) return;
    const redacted = await lateRedaction(held, from, to);
    const [before, after] = [base.content, original.text.content];
    if (isSame(before, after) || (await isAllowed?.()) === false) return;
    if (!(await copyFiles(from, to, after))) throw new SharingRefused(fileMissing);
    // The original may be erased, and no longer counts as edited once the base is updated.
    const [[title], theirs] = [labelsOf(to), redacted(after)];
    if (!awaitsOtherHalf(from.space.core, to.note, copy, original))
      await keepRemovedValues(held, from, [{ title, whole: after, shown: theirs, saved: before }]);
    // Another device has merged meanwhile.
    if (!isSame(before, base.content)) return;
    if (awaitsOtherHalf(from.space.core, to.note, copy, original))
      throw new SharingRefused(
        t("Another of your devices is adding these changes. Try again in a minute."),
      );
    const mine = copy.text.content;
    const { content, losses } = withLosses((onConflict) => {
      const merged = merge(redacted(before), mine, theirs, onConflict);
      return { content: new NoteSchemaFilter().allow(merged, mine, theirs) };
    });
    const { core } = to.space;
    const lost = suggestionsFor(copy.doc, losses, {
      side: "theirs",
      atMs: core.device.env.clock.now(),
    });
    const recorded = writeWithSuggestions(copy.doc, [lost], copyOrigin, () =>
      copy.text.put(content, copyOrigin, { wholeProperties: true }),
    );
    countMerge(from.space.core, to.note, copy);
    await announceLosses(core, { id: to.note, doc: copy.doc }, recorded);
    await copy.commit();
    base.put(after, copyOrigin);
    countMerge(from.space.core, to.note, original);
  });

export const mergeLateLabels = (
  from: NoteRef,
  { space, note }: NoteRef,
  move: DocumentId,
): Promise<void> =>
  withNote(from, async (original) => {
    const before = storedLabels(original, move);
    if (before.length === 0) return;
    const [oldTitle, oldIcon, oldTags = ""] = before;
    const late = storedLabels(original, `${move}/late`);
    const [title = "", icon = "", tags = ""] = late.length > 0 ? late : labelsOf(from);
    const keep = (edit: CatalogEditFn): Promise<void> =>
      space.catalog.editNotes((engine, timeMs) => engine.despiteLocks(() => edit(engine, timeMs)));
    if (title !== oldTitle) await keep((engine, timeMs) => engine.renameNote(note, title, timeMs));
    if (icon !== oldIcon)
      await keep((engine, timeMs) => engine.setNoteIcon(note, icon || undefined, timeMs));
    const change = { add: onlyIn(tags, oldTags), remove: onlyIn(oldTags, tags) };
    await keep((engine, timeMs) => engine.tagNote(note, change, timeMs));
    storeLabels(original, move, [title, icon, tags]);
  });

const onlyIn = (tags: string, others: string): string[] =>
  tags.split(" ").filter((tag) => tag !== "" && !others.split(" ").includes(tag));

export type Labels = readonly [title: string, icon: string, tags: string];

function labelsOf({ space, note }: NoteRef): Labels {
  const { title = "", icon = "", tags = [] } = space.catalog.tree.get().get(note) ?? {};
  return [title, icon, tags.join(" ")];
}

/** Stores a change of labels in a note that has other labels itself. */
export function storeLateLabels(
  kept: PairedNote,
  move: DocumentId,
  before: readonly string[],
  after: Labels,
): void {
  storeLabels(kept, move, before);
  storeLabels(kept, `${move}/late`, after);
}

function storeLabels({ doc }: PairedNote, move: string, labels: readonly string[]): void {
  basesOf(doc).set(`${move}/labels`, labels);
}

export function storedLabels({ doc }: PairedNote, move: string): readonly string[] {
  const stored = basesOf(doc).get(`${move}/labels`);
  return Array.isArray(stored) ? stored.map(String) : [];
}

function unusedId(held: OpenSpaces, { space, note }: NoteRef): DocumentId {
  const lineage = lineageOf(note);
  for (;;) {
    const id = (lineage + space.catalog.newNoteId().slice(lineage.length)) as DocumentId;
    if (
      !held.all
        .get()
        .some(
          ({ catalog: { tree, deleted: deletedNotes } }) =>
            tree.get().get(id) ?? deletedNotes.get().has(id),
        )
    )
      return id;
  }
}
