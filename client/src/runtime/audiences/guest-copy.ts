/** Keeps the guests' copy of a note equal to the note. Only content crosses, never history or authors. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { type Content, Element, isSame, type Piece, sizeOf } from "../../model/content/content.ts";
import { merge } from "../../model/content/merge.ts";
import { NoteForm } from "../../model/content/note-form.ts";
import { GuestRedaction } from "../../model/content/redact.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import type { GuestRole } from "../api/note-sharing.ts";
import { NoteFiles } from "../files/note-files.ts";
import { copyFiles, fileNamesIn } from "./copy-files.ts";
import { awaitsOtherHalf, countMerge } from "./merge-counts.ts";
import { copyOrigin, withNote, withPair } from "./note-pair.ts";
import type { NoteRef, NoteSpace, NoteSpaces } from "./note-ref.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { onlyMe } from "../conversations/only-me.ts";

/** Characters to which guests can grow a note. Beyond it their edits stay in the copy. */
const sizeMax = 4_000_000;

/** False if it has to run again. The last run waits for no other device. */
export async function syncGuestCopy(
  source: NoteRef,
  space: NoteSpace,
  role: GuestRole,
  { isLast = false } = {},
): Promise<boolean> {
  const target = { space, note: guestNoteId(space.tag) };
  const redaction = new GuestRedaction(space.core.device.suite, source.note + space.tag);
  const form = new NoteForm();
  const content = await withPair(source, target, async (note, copy) => {
    if (role === "reader") {
      copy.text.put(redaction.hide(note.text.content), copyOrigin);
      return note.text.content;
    }
    const mustWait = (): boolean => !isLast && awaitsOtherHalf(space.core, target.note, note, copy);
    if (mustWait()) return undefined;
    const base = copy.base(target.note) ?? copy.createBase(target.note);
    const [before, theirs] = [base.content, copy.text.content];
    if (!isSame(before, theirs) && sizeOf(theirs) <= Math.max(sizeMax, sizeOf(note.text.content))) {
      const allowed = await withoutForeignFiles(source, target, note.text.content, theirs);
      if (mustWait()) return undefined;
      // Unless another device has merged meanwhile.
      if (isSame(before, base.content)) {
        const mine = redaction.hide(note.text.content);
        const merged = form.hold(form.allow(merge(before, mine, allowed), mine, allowed), mine);
        note.text.put(redaction.restore(merged), copyOrigin);
        countMerge(space.core, target.note, note);
        // After a crash, a base that is ahead of the note would undo the guests' edits.
        await note.commit();
        base.put(theirs, copyOrigin);
        countMerge(space.core, target.note, copy);
      }
    }
    const mine = redaction.hide(note.text.content);
    const merged = form.allow(
      merge(base.content, mine, copy.text.content),
      mine,
      copy.text.content,
    );
    if (!isSame(base.content, mine)) {
      copy.doc.transact(() => {
        copy.text.put(merged, copyOrigin);
        base.put(mine, copyOrigin);
      }, copyOrigin);
    }
    return note.text.content;
  });
  if (content === undefined) return false;
  const [row, listed] = [
    source.space.tree.get().get(source.note),
    space.tree.get().get(target.note),
  ];
  if (row && listed && row.title !== listed.title) await space.renameNote(target.note, row.title);
  const areIn = role === "reader" || (await copyFiles(target, source, content));
  return (await copyFiles(source, target, content)) && areIn;
}

/**
 * Saves a copy with unmerged edits among the host's private notes. They stay out of the note itself,
 * because a guest can have made them after the revocation.
 */
export async function keepGuestEdits(held: NoteSpaces, guests: NoteSpace): Promise<void> {
  const from = { space: guests, note: guestNoteId(guests.tag) };
  const hasEdits = await withNote(
    from,
    (copy) => !isSame(copy.base(from.note)?.content ?? [], copy.text.content),
  );
  const space = hasEdits && guests.within && held.space(await onlyMe(held, guests.within));
  if (!space) return;
  // The same on every attempt.
  const to = { space, note: guests.tag.slice(16, 32) as DocumentId };
  await space.core.ready;
  await space.catalog.catchUp();
  if (space.tree.get().get(to.note) ?? space.deletedNotes.get().has(to.note)) return;
  await withPair(from, to, async ({ text: { content } }, kept) => {
    await copyFiles(from, to, content);
    kept.text.put(content, copyOrigin);
    await kept.commit();
    await space.catalog.createNotes([{ id: to.note, title: `${guests.name.get()} (guest edits)` }]);
  });
}

/** A guest must not obtain another file of the space by putting its name into the note. */
async function withoutForeignFiles(
  source: NoteRef,
  target: NoteRef,
  mine: Content,
  theirs: Content,
): Promise<Content> {
  const shared = new Set(fileNamesIn(mine));
  const foreign = new Set<string>();
  for (const name of new Set(fileNamesIn(theirs))) {
    if (shared.has(name)) continue;
    const [inside, offered] = await Promise.all(
      [source, target].map(({ space, note }) => new NoteFiles(space.core, note).find(name)),
    );
    if (!offered || (inside && !equalBytes(inside.object.key, offered.object.key)))
      foreign.add(name);
  }
  const strip = (piece: Piece): Piece => {
    if (!(piece instanceof Element)) return piece;
    const { name, attributes, children } = piece;
    const isForeign = name === "file" && foreign.has(String(attributes["file"]));
    return new Element(
      name,
      isForeign ? { ...attributes, file: "" } : attributes,
      children.map(strip),
    );
  };
  return foreign.size === 0 ? theirs : theirs.map(strip);
}
