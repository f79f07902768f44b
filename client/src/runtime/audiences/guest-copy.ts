/**
 * Keeps a note in sync with the copy that its guests open, which is in a separate space. The host,
 * the member who created the guest link, runs this. Only content is copied, never history or
 * authors.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import { type Content, Element, isSame, type Piece, sizeOf } from "../../model/content/content.ts";
import { withLosses } from "../../model/content/lost-changes.ts";
import { merge } from "../../model/content/merge.ts";
import { NoteSchemaFilter } from "../../model/content/note-schema-filter.ts";
import {
  type Located,
  suggestionsFor,
  writeWithSuggestions,
} from "../../model/suggestions/record-losses.ts";
import { GuestRedaction } from "../../model/content/redact.ts";
import { hideCells, restoreCells } from "../../model/lists/hidden-cells.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import type { GuestRole } from "./sharing-api.ts";
import { NoteFiles } from "../files/note-files.ts";
import { removedColumnsOf } from "../api/removed-columns.ts";
import { copyFiles, fileNamesIn } from "./copy-files.ts";
import { announceLosses } from "../notes/announce-losses.ts";
import { crossedInCopy, withMappedText, withoutAuthors } from "./guest-suggestions.ts";
import { awaitsOtherHalf, countMerge } from "./merge-counts.ts";
import { copyOrigin, withNote, withPair } from "./note-pair.ts";
import { type NoteRef, parentOf } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { guestHeader } from "../../model/chat/imported.ts";
import { copyComments, hasThreads } from "./copy-comments.ts";
import type { LinkRecord } from "./records.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { savePrivately } from "./save-privately.ts";
import { successorsOf } from "./successors.ts";

/**
 * The size, in characters, to which guests can grow a note. Edits beyond it stay in the guests'
 * copy.
 */
const sizeMax = 4_000_000;

interface SyncOptions {
  /** The link has ended, so nothing is copied to the guests. */
  readonly isLast?: boolean;
  /** Do not wait for another device's merge or for missing files. */
  readonly isForced?: boolean;
}

/** Returns false if it has to run again. */
export async function syncGuestCopy(
  source: NoteRef,
  space: Space,
  role: GuestRole,
  { isLast = false, isForced = false }: SyncOptions = {},
): Promise<boolean> {
  const target = { space, note: guestNoteId(space.tag) };
  const redaction = new GuestRedaction(space.core.device.suite, source.note + space.tag);
  const form = new NoteSchemaFilter();
  // Edits that crossed within either document must not be passed on with their characters mixed.
  await source.space.notes.crossings.settle(source.note);
  if (role !== "reader") await space.notes.crossings.settle(target.note);
  const guests = { side: "theirs", atMs: space.core.device.env.clock.now() } as const;
  const content = await withPair(source, target, async (note, copy) => {
    const removed = await removedColumnsOf(source.space, source.note);
    const shared = (): Content => redaction.hide(hideCells(note.text.content, removed));
    if (role === "reader") {
      copy.text.put(shared(), copyOrigin);
      return note.text.content;
    }
    const mustWait = (): boolean =>
      !isForced && awaitsOtherHalf(space.core, target.note, note, copy);
    if (mustWait()) return undefined;
    const writeToNote = async (lost: Located, write: () => void): Promise<void> => {
      const restored = withMappedText(lost, (text) => redaction.restore(text));
      const recorded = writeWithSuggestions(note.doc, [restored], copyOrigin, write);
      await announceLosses(source.space.core, { id: source.note, doc: note.doc }, recorded);
    };
    const crossed = crossedInCopy(note.doc, copy.doc, space.core.me);
    const forGuests: Located[] = [];
    const base = copy.base(target.note) ?? copy.createBase(target.note);
    const [before, theirs] = [base.content, copy.text.content];
    if (!isSame(before, theirs) && sizeOf(theirs) <= Math.max(sizeMax, sizeOf(note.text.content))) {
      const allowed = await withoutForeignFiles(source, target, note.text.content, theirs);
      if (mustWait()) return undefined;
      // Skip the merge if another device has done it meanwhile.
      if (isSame(before, base.content)) {
        const mine = shared();
        const { content: merged, losses } = withLosses((onConflict) => ({
          content: form.hold(
            form.allow(merge(before, mine, allowed, onConflict), mine, allowed),
            mine,
          ),
        }));
        const lost = suggestionsFor(note.doc, losses, guests);
        forGuests.push(withoutAuthors(lost));
        await writeToNote(lost, () => {
          note.text.put(
            restoreCells(redaction.restore(merged), note.text.content, removed),
            copyOrigin,
            { wholeProperties: true },
          );
          countMerge(space.core, target.note, note);
        });
        // Commit the note first. After a crash, a merge base that is ahead of the note would undo
        // the guests' edits.
        await note.commit();
        base.put(theirs, copyOrigin);
        countMerge(space.core, target.note, copy);
      }
    }
    const mine = shared();
    if (!isLast && (!isSame(base.content, mine) || forGuests.length > 0)) {
      // A guest may have typed on while the note was committed.
      const { content: merged, losses } = withLosses((onConflict) => {
        const both = merge(base.content, mine, copy.text.content, onConflict);
        return { content: form.allow(both, mine, copy.text.content) };
      });
      forGuests.push(withoutAuthors(suggestionsFor(copy.doc, losses, guests)));
      const recorded = writeWithSuggestions(copy.doc, forGuests, copyOrigin, () =>
        copy.doc.transact(() => {
          copy.text.put(merged, copyOrigin);
          base.put(mine, copyOrigin);
        }, copyOrigin),
      );
      await announceLosses(space.core, { id: target.note, doc: copy.doc }, recorded);
    }
    await writeToNote(crossed, () => {});
    return note.text.content;
  });
  if (content === undefined) return false;
  if (isLast) return (await copyFiles(target, source, content)) || isForced;
  await copyListing(source, target);
  const areIn = role === "reader" || (await copyFiles(target, source, content));
  return (await copyFiles(source, target, content)) && areIn;
}

/** Gives the guests' copy the note's title and lock. */
async function copyListing(source: NoteRef, { space, note }: NoteRef): Promise<void> {
  const tree = source.space.catalog.tree.get();
  const [row, listed] = [tree.get(source.note), space.catalog.tree.get().get(note)];
  if (row === undefined || listed === undefined) return;
  if (row.title !== listed.title)
    await space.catalog.editNotes((engine, timeMs) =>
      engine.despiteLocks(() => engine.renameNote(note, row.title, timeMs)),
    );
  const locked = tree.is("locked", source.note) ? space.core.me : undefined;
  if (locked !== listed.locked)
    await space.catalog.editNotes((engine, timeMs) => engine.setLock(note, { locked }, timeMs));
}

/**
 * Copies the comments of an ended link to its note. Unmerged edits are merged only if the link
 * ended because the host is leaving, since a guest may have made them after a revocation. Anything
 * else is saved as a private note of the host. Returns false if it has to run again.
 */
export async function keepGuestWork(
  held: OpenSpaces,
  space: Space,
  guests: Space,
  { created, isHostLeaving }: LinkRecord,
  isForced: boolean,
): Promise<boolean> {
  if (created === undefined) return true;
  const from = { space: guests, note: guestNoteId(guests.tag) };
  // An earlier attempt has saved it.
  if (guests.catalog.deleted.get().has(from.note)) return true;
  const original = { space, note: created.note };
  const source = await currentPlace(held, original);
  if (source === "deleted") return true;
  const isEditable = created.role === "editor";
  const mayWrite =
    source !== "out of reach" &&
    created.host === space.core.me &&
    source.space.core.mayWrite &&
    !parentOf(held, space).isRemoved.get();
  if (mayWrite) {
    if (
      isEditable &&
      isHostLeaving &&
      source === original &&
      !space.catalog.tree.get().is("trashed", created.note) &&
      !(await syncGuestCopy(source, guests, "editor", { isLast: true, isForced }))
    )
      return false;
    await copyComments(from, source, guestHeader);
  }
  const hasEdits =
    isEditable &&
    (await withNote(
      from,
      (copy) => !isSame(copy.base(from.note)?.content ?? [], copy.text.content),
    ));
  const hasComments = !mayWrite && (await hasThreads(from));
  const kept = (hasEdits || hasComments) && (await keepCopy(held, from));
  if (kept && hasComments) await copyComments(from, kept, guestHeader);
  return true;
}

/** Follows the note through its moves. Someone may have moved it to an audience without the host. */
async function currentPlace(
  held: OpenSpaces,
  ref: NoteRef,
  visited: readonly DocumentId[] = [],
): Promise<NoteRef | "deleted" | "out of reach"> {
  const { space, note } = ref;
  await space.catalog.catchUp();
  const isDeleted = space.catalog.deleted.get().has(note);
  if (!isDeleted && !space.catalog.tree.get().is("trashed", note)) return ref;
  const next = (await successorsOf(held, ref)).find((each) => !visited.includes(each.note));
  if (next !== undefined) return currentPlace(held, next, [...visited, note]);
  const moves = space.core.rules.deletions.moves.get();
  if (moves.some(({ original, step }) => original === note && step !== "withdraw"))
    return "out of reach";
  return isDeleted ? "deleted" : ref;
}

function keepCopy(held: OpenSpaces, from: NoteRef): Promise<NoteRef | undefined> {
  const { tag, name } = from.space;
  const title = withoutIsolates(t("{title} (guest edits)", { title: name.get() }));
  return savePrivately(held, { from, id: tag.slice(16, 32) as DocumentId, title });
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
