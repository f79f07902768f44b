/**
 * Turns a save of a synced Markdown file into an edit of its note, by diffing it against its base,
 * the text that it was edited from. "Spelling" is the file's formatting (spelling.ts).
 */
import type { OnConflict } from "../../model/content/conflicts.ts";
import { type Content, isEmptyLine, isSame } from "../../model/content/content.ts";
import { asRead, editedNote, type Markdown, withoutEmptyEnd } from "../../sdk/note-text.ts";
import { union } from "./bases.ts";
import { type FolderLinks, foundIn } from "./links.ts";
import { checkNesting } from "./nesting.ts";
import type { Base, NoteRecord } from "./records.ts";
import { changesOf, formKey, type SpellingChanges, withChanges } from "./shared-spelling.ts";
import { type Spelling, spellingOf } from "./spelling.ts";

export interface SavedEdit {
  readonly content: Content;
  readonly isFirstText: boolean;
  /** The changes to the shared spelling, and the file's base once they are made. */
  respell(shared: Spelling, form?: string): { changes: SpellingChanges; base: Base };
}

/** @param record has the version that `saved` was edited from as its base, if the file has been synced. */
export function savedEdit(
  links: FolderLinks,
  record: NoteRecord,
  saved: Base,
  note: Content,
  memberNames: readonly string[],
  onConflict: OnConflict,
): SavedEdit {
  const { base } = record;
  const from = base ?? saved;
  const old = links.read(from.text, (key) => foundIn(from.links, key), note);
  const given = base
    ? links.parse(saved.text, (key) => foundIn(saved.links, key), old.isSplit)
    : old.content;
  checkNesting(given);
  const markdown: Markdown = {
    print: (content) => links.print(content, record),
    roundTrip: (content) => links.roundTrip(content, record, from.links),
  };
  const isFirstText = !base && note.every(isEmptyLine);
  const isEmpty = given.every(isEmptyLine);
  let content = isEmpty ? note : [...given, ...note];
  if (base) {
    content = editedNote(note, { ...markdown, memberNames, base: old.content, given, onConflict });
  } else if (!isFirstText && !isEmpty) {
    const current = asRead(withoutEmptyEnd(note), given, markdown);
    content = editedNote(note, {
      ...markdown,
      memberNames,
      base: current,
      given: union(given, current),
    });
  }

  const respell: SavedEdit["respell"] = (shared, form) => {
    const after = links.spellingOf(saved, given, record);
    const seen = base ? (base.spelling ?? new Map()) : restricted(shared, after);
    const isUnedited = !isFirstText && saved.text === from.text && isSame(content, note);
    if (isUnedited) return { changes: new Map(), base: { ...saved, spelling: seen } };
    let before: Spelling = new Map();
    if (base) before = links.spellingOf(base, old.content, record);
    // A file newly paired with a note shares the spelling of only the passages that it adds.
    else if (!isFirstText) before = restricted(after, passagesOf(note));
    const hasOwnSpelling = base?.hasOwnSpelling === true;
    const changes = new Map(changesOf({ before, after, seen, hasOwnSpelling }, shared));
    if (isFirstText && form !== undefined && form !== "0a") changes.set(formKey, form);
    return { changes, base: { ...saved, spelling: withChanges(seen, changes) } };
  };
  const passagesOf = (each: Content): Spelling => {
    const text = links.printByName(each, record);
    return spellingOf(text, text);
  };
  return { content, isFirstText, respell };
}

const restricted = (spelling: Spelling, keys: Spelling): Spelling =>
  new Map([...spelling].filter(([key]) => keys.has(key)));
