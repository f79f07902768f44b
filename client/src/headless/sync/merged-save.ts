/**
 * Turns a save into an edit of a note that others have changed since the save's base. It merges the
 * saved text with the text that the file would have had, and shares the spelling of the result, so
 * that every folder writes the same bytes.
 */
import { type Conflict, decide, type OnConflict } from "../../model/content/conflicts.ts";
import { type Content, isSame, textOfRuns } from "../../model/content/content.ts";
import { type Losses, withLosses } from "../../model/content/lost-changes.ts";
import { parseFrontMatter } from "../../model/import/front-matter.ts";
import { elementsIn } from "../../sdk/note-text.ts";
import { type FolderLinks, foundIn, idOf } from "./links.ts";
import { lostLines } from "./lost-words.ts";
import { mergeText } from "./merge-text.ts";
import { NextText } from "./next-text.ts";
import type { Base, NoteRecord } from "./records.ts";
import { type SavedEdit, savedEdit } from "./saved-text.ts";
import { seenLines } from "./seen-lines.ts";
import { changesOf, type SpellingChanges, withChanges } from "./shared-spelling.ts";
import type { Spelling } from "./spelling.ts";
import { isDeliberate } from "./undoing-save.ts";

interface Merge extends SavedEdit {
  /** The file's text after the merge, if text had arrived. */
  readonly text?: string;
  /** Whether a property's losing value was kept as a `#` comment. */
  readonly hasPropertyConflict?: boolean;
  /** Whether the save removes text that arrived after its base. */
  readonly removesArrived?: boolean;
  /** The lines with a word that is neither in `text` nor in one of the suggested texts. */
  readonly lostBesides?: (suggested: readonly string[]) => readonly Conflict[];
}

export interface MergedSave extends Merge {
  /** Where the save and the note changed the same words. `content` has only one of the two. */
  readonly losses: Losses;
  /** The lines that lost a value which is not text in the note, such as a link's address. */
  readonly conflicts?: readonly Conflict[];
}

interface Replaced {
  /** The version that the save replaced, if its editor may have had that one instead of the base. */
  readonly latest?: Base | undefined;
  /** Whether the save cannot be a reaction to that version, so that it lacks its text by accident. */
  readonly isOutdated?: boolean;
}

interface Note {
  readonly content: Content;
  readonly spelling: Spelling;
}

/** @param record has the version that `saved` was edited from as its base. */
export function mergedSave(
  links: FolderLinks,
  record: NoteRecord,
  saved: Base,
  note: Note,
  memberNames: readonly string[],
  { latest, isOutdated = false }: Replaced = {},
): MergedSave {
  const { base } = record;
  const isGuess = base && latest && base.text !== latest.text && !differInTargets(base, latest);
  const edit = withLosses((onConflict) =>
    isGuess
      ? mergedWithGuess(links, { ...record, base }, saved, note, memberNames, latest, onConflict)
      : mergedWithBase(links, record, saved, note, memberNames, onConflict),
  );
  const suggested = edit.losses.changes.map(({ runs }) => textOfRuns(runs));
  const cautious = { ...edit, conflicts: edit.lostBesides?.(suggested) ?? [] };
  const earlier = (record.earlier ?? []).map((version) => version.base.text);
  const hasNoEdit = isSame(edit.content, note.content) && suggested.length === 0;
  if (!isGuess || isOutdated || !hasNoEdit || !isDeliberate(saved.text, latest.text, earlier))
    return cautious;

  const { lostBesides: _, ...undone } = withLosses((onConflict): Merge => {
    const whole = mergedWithBase(
      links,
      { ...record, base: latest },
      saved,
      note,
      memberNames,
      onConflict,
    );
    const stands = decide({ kind: "block", winner: "mine" }, onConflict) === "mine";
    return stands ? whole : { ...whole, content: note.content };
  });
  // A suggestion holds only text, so it could not bring back a tick, a format or an attachment.
  const filesIn = (content: Content): number => elementsIn(content, "file").length;
  if (undone.losses.changes.length === 0 || filesIn(undone.content) < filesIn(note.content))
    return cautious;
  return { ...undone, text: undone.text ?? saved.text, removesArrived: true };
}

function mergedWithGuess(
  links: FolderLinks,
  record: NoteRecord & { readonly base: Base },
  saved: Base,
  note: Note,
  memberNames: readonly string[],
  latest: Base,
  onConflict: OnConflict,
): Merge {
  const { base, path, earlier = [] } = record;
  const corrections = seenLines(base, saved.text, latest.text, earlier, onConflict);
  if (!corrections) return mergedWithBase(links, record, saved, note, memberNames, onConflict);
  const versionOf = (text: string, own: Base): Base =>
    links.baseOf(text, new Map([...latest.links, ...own.links]), path, {
      ...own,
      exact: new Set([...(latest.exact ?? []), ...(own.exact ?? [])]),
    });
  const seen = corrections.base === latest.text ? latest : versionOf(corrections.base, base);
  const given = corrections.saved === saved.text ? saved : versionOf(corrections.saved, saved);
  const edit = mergedWithBase(
    links,
    { ...record, base: seen },
    given,
    note,
    memberNames,
    onConflict,
  );
  return {
    ...edit,
    text:
      edit.text ??
      new NextText(links, { ...record, base: saved }, edit.content, note.spelling).base.text,
    removesArrived: corrections.removesArrived,
  };
}

function mergedWithBase(
  links: FolderLinks,
  record: NoteRecord,
  saved: Base,
  { content: note, spelling: shared }: Note,
  memberNames: readonly string[],
  onConflict: OnConflict,
): Merge {
  const { base, path } = record;
  const isTextEdit = base && base.text !== saved.text && !differInTargets(saved, base);
  const arrived = isTextEdit && new NextText(links, record, note, shared).base;
  if (!arrived || arrived.text === base.text || differInTargets(saved, arrived))
    return savedEdit(links, record, saved, note, memberNames, onConflict);

  const merged = mergeText(base.text, saved.text, arrived.text, onConflict);
  const versionOf = (text: string, own: Base): Base =>
    links.baseOf(text, new Map([...arrived.links, ...own.links]), path, {
      ...arrived,
      exact: new Set([...(arrived.exact ?? []), ...(own.exact ?? [])]),
    });
  const { content } = savedEdit(
    links,
    { ...record, base: versionOf(merged.base, base) },
    versionOf(merged.mine, saved),
    note,
    memberNames,
    onConflict,
  );
  const whole = { ...record, base: versionOf(merged.whole, saved) };
  const result = new NextText(links, whole, content, shared).base;
  const sides = [saved.text, arrived.text] as const;

  const spellingOf = (version: Base): Spelling => {
    const read = links.read(version.text, (key) => foundIn(version.links, key), note);
    return links.spellingOf(version, read.content, record);
  };
  const changesBetween = (from: Base, to: Base, seen: Spelling): SpellingChanges => {
    const hasOwnSpelling = base.hasOwnSpelling === true;
    return changesOf(
      { before: spellingOf(from), after: spellingOf(to), seen, hasOwnSpelling },
      seen,
    );
  };
  return {
    content,
    isFirstText: false,
    text: result.text,
    lostBesides: (suggested) => lostLines(base.text, sides, result.text, suggested),
    hasPropertyConflict: propertyComments(result.text).some((line) =>
      sides.every((side) => !side.includes(line)),
    ),
    respell() {
      // The file still has the saved text, so it has adopted only the spelling of that.
      const seen = base.spelling ?? new Map<string, string>();
      return {
        changes: changesBetween(arrived, result, shared),
        base: { ...saved, spelling: withChanges(seen, changesBetween(base, saved, seen)) },
      };
    },
  };
}

/**
 * Whether one address means two things, so that the texts cannot be mixed. That happens when an
 * attachment is uploaded again, or notes swap names.
 */
const differInTargets = (a: Base, b: Base): boolean =>
  [...a.links.keys()].some((key) => {
    const [here, there] = [foundIn(a.links, key), foundIn(b.links, key)];
    return here !== undefined && there !== undefined && idOf(here) !== idOf(there);
  });

const propertyComments = (text: string): readonly string[] =>
  parseFrontMatter(text).front.yaml?.match(/^ *#.*/gmu) ?? [];
