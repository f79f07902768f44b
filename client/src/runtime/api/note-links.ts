/**
 * Links to notes in messages. The author types `[[Title]]`, and the message stores
 * `[Title](note:id)`. The link therefore survives a rename, and can show the current title.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { parseUrl } from "../../platform/parse-url.ts";
import type { Engine } from "../../engine/engine.ts";
import type { NoteRow } from "../notes/api.ts";
import type { Space } from "../../engine/space.ts";
import { placeOf } from "../../model/places/place.ts";
import { notesIn } from "../../model/chat/markdown.ts";
import { folderPath, labelSuffix } from "../../model/note/note-labels.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";

/** The space itself, or the one that a conversation belongs to. */
export const spaceOfNotes = (app: Engine, space: Space): Space =>
  (space.within && app.space(space.within)) ?? space;

/** The title without brackets or line breaks, which would end the link. */
export const plainTitle = ({ title }: NoteRow): string =>
  title
    .replaceAll(/[[\]\s]+/gu, " ")
    .trim()
    .slice(0, 200)
    .toWellFormed();

/** The text between `[[` and `]]`. With `tree`, notes that share a title get different names. */
const linkName = (note: NoteRow, tree: NoteTree | undefined): string =>
  plainTitle(note) && plainTitle(note) + (tree ? labelSuffix(tree, note.id) : "");

export const titlesOf = (notes: readonly NoteRow[], tree?: NoteTree): string[] => [
  ...new Set(notes.flatMap((note) => (note.trashed ? [] : linkName(note, tree) || []))),
];

const typedLinkPattern = /\[\[([^\][\n]{1,400})\]\]/gu;
const storedLinkPattern = /\[([^\][\n]{1,500})\]\(note:([0-9a-f]{16})\)/gu;

/**
 * Replaces the matches of `pattern`, except where a link would not be rendered, such as in code. To
 * find those places, it substitutes a numbered link for each match and runs the message parser
 * once.
 * @param pattern has the title as its first group.
 */
function replaceInLinkPositions(
  text: string,
  pattern: RegExp,
  change: (whole: string, title: string, id: string) => string,
): string {
  const changes = Array.from(text.matchAll(pattern), ([whole, title = "", id = ""]) => {
    const changed = change(whole, title, id);
    return changed === whole ? undefined : changed;
  });
  if (changes.every((changed) => changed === undefined)) return text;
  // Placeholder ids must differ from the ids already in the text.
  const own = new Set<string>(text.match(/(?<=note:)[0-9a-f]{16}/gu));
  const ids: string[] = [];
  for (let number = 0; ids.length < changes.length; number++) {
    const id = number.toString(16).padStart(16, "0");
    if (!own.has(id)) ids.push(id);
  }
  const replaced = (by: (at: number, title: string) => string | undefined): string => {
    let at = 0;
    return text.replaceAll(pattern, (whole, title: string) => by(at++, title) ?? whole);
  };
  const numbered = replaced((at, title) => changes[at] && `[${title}](note:${ids[at]})`);
  const read = new Set<string | undefined>(notesIn(numbered));
  return replaced((at) => (read.has(ids[at]) ? changes[at] : undefined));
}

function findNoteByName(
  name: string,
  notes: readonly NoteRow[],
  tree: NoteTree | undefined,
): NoteRow | undefined {
  const namings = [
    (note: NoteRow) => linkName(note, tree),
    plainTitle,
    // A draft may keep a folder suffix after the other note with that title is gone.
    (note: NoteRow) => tree && `${plainTitle(note)} (${folderPath(tree, note.id)})`,
  ];
  const found = namings.flatMap((nameOf) =>
    notes.filter((note) => nameOf(note)?.toLowerCase() === name.toLowerCase()),
  );
  return found.find(({ trashed }) => !trashed) ?? found[0];
}

/** Converts `[[Title]]` to the stored form. Unknown titles are left unchanged. */
export const toStoredNoteLinks = (
  text: string,
  notes: readonly NoteRow[],
  tree?: NoteTree,
): string =>
  replaceInLinkPositions(text, typedLinkPattern, (whole, title) => {
    const note = findNoteByName(title, notes, tree);
    return note === undefined ? whole : `[${plainTitle(note)}](note:${note.id})`;
  });

/**
 * Converts stored links back to `[[Title]]` for editing. A link is left unchanged if its title
 * would resolve to another note.
 */
export const toTypedNoteLinks = (
  text: string,
  notes: readonly NoteRow[],
  tree?: NoteTree,
): string =>
  replaceInLinkPositions(text, storedLinkPattern, (whole, _title, id) => {
    const note = notes.find((each) => each.id === id);
    const title = note && `[[${linkName(note, tree)}]]`;
    return title !== undefined && toStoredNoteLinks(title, notes, tree).endsWith(`(note:${id})`)
      ? title
      : whole;
  });

/** Replaces each link with the title that the note had when the message was written. */
export const withoutNoteLinks = (text: string): string => text.replaceAll(storedLinkPattern, "$1");

/** Remaps note ids for use in another space. Ids that are not in `ids` are unchanged. */
export const remapNoteLinks = (text: string, ids: ReadonlyMap<string, DocumentId>): string =>
  text.replaceAll(storedLinkPattern, (whole, _title, id: string) =>
    whole.replace(`(note:${id})`, `(note:${ids.get(id) ?? id})`),
  );

/** The note of this space that a URL copied from the app points to, if any. */
export function noteAt(href: string, { tag, audiences }: Space): DocumentId | undefined {
  const place = placeOf(parseUrl(href)?.hash.slice(1) ?? "");
  return place.kind === "note" &&
    (place.space === tag || audiences?.get().some(({ space }) => space.tag === place.space))
    ? place.note
    : undefined;
}
