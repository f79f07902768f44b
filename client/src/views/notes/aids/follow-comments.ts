/**
 * Updates comments' anchors when an edit on this device reinserts their text, as splitting, dragging and pasting do.
 * Only the editor that makes the edit can tell moved text from equal text that was already there.
 */
import type { Editor, EditorEvents } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Mapping } from "@tiptap/pm/transform";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import {
  commentMarks,
  type CommentPlace,
  placeComment,
  watchComments,
} from "@skein/shared/note/comment-places.ts";
import { suggestionsIn } from "@skein/shared/note/suggestions.ts";
import {
  anchorAt,
  anchoredEnds,
  anchoredRange,
  occurrences,
  rangeOf,
  textIn,
  type TextRange,
} from "./comment-anchors.ts";

/** Commented text that is not in the note. */
interface Missing {
  readonly text: string;
  readonly before: string;
  readonly after: string;
  /** The size of the deletion that removed it. */
  readonly size: number;
  /** The most other occurrences since the deletion. Moving one of them cannot exceed this. */
  twins: number;
}

interface Followed {
  place: CommentPlace;
  range: TextRange | undefined;
  /** Spaces at the ends of a suggestion's text belong to it. */
  readonly isSuggestion: boolean;
  /** Set if `place` is the word beside an anchor without text. Gives that anchor from the word. */
  readonly beside?: (word: TextRange) => CommentPlace;
}

interface Edit {
  readonly before: Node;
  readonly after: Node;
  /** Undefined if the editor was redrawn from the note, as after Undo or restoring a version. */
  readonly mapping: Mapping | undefined;
}

const contextLength = 40;
/** Shorter text can recur by chance, so it counts only in a paste of the size that was cut. */
const distinctiveLength = 12;
/** Pasting may wrap the text in further blocks. */
const wrappingSize = 8;

/** Returns a function that stops it. */
export function followComments(editor: Editor, doc: Y.Doc): () => void {
  const known = new Map<string, Followed>();
  const missing = new Map<string, Missing>();
  let isStale = true;
  let isLocal = false;

  /** Resolves the ranges as they are before an edit. Yjs changes only after this is called. */
  const prepare = ({ local }: Pick<Y.Transaction, "local">): void => {
    isLocal = local;
    if (!local) isStale = true;
    else if (isStale && !editor.isDestroyed) {
      const suggested = new Map(suggestionsIn(doc).map(({ name, replaced }) => [name, replaced]));
      const before = new Map(known);
      known.clear();
      for (const [name, { place }] of commentMarks(doc)) {
        if (place === undefined) continue;
        const [replaced, last] = [suggested.get(name), before.get(name)];
        // A word that was cut may still be pasted.
        const isCut = last?.beside && missing.has(name) && !anchoredRange(editor, last.place);
        const word = isCut ? last : wordBeside(editor, place, replaced);
        const isSuggestion = replaced !== undefined;
        known.set(name, word ?? { place, range: rangeOf(editor, place), isSuggestion });
      }
      isStale = false;
    }
  };
  const beforeChange = (transaction: Y.Transaction): void => {
    // Observers of a remote change start local transactions, even just to read.
    if (doc._transactionCleanups[0] === transaction) prepare(transaction);
  };
  const beforeEdit = ({ transaction }: EditorEvents["beforeTransaction"]): void => {
    if (transaction.docChanged && transaction.getMeta(ySyncPluginKey) === undefined)
      prepare({ local: true });
  };

  /** Returns the comment's new anchor, or undefined if it needs none. */
  const follow = (
    name: string,
    { place, isSuggestion }: Followed,
    was: TextRange | undefined,
    edit: Edit,
  ): CommentPlace | undefined => {
    const anchored = anchoredRange(editor, place);
    const text = was && textIn(edit.before, was);
    if (anchored !== undefined && text === textIn(edit.after, anchored)) return undefined;
    let range = (was && mapIntact(was, edit.mapping)) ?? anchored;
    if (
      was !== undefined &&
      range !== undefined &&
      range.from === anchored?.from &&
      range.to === anchored.to
    )
      return undefined;
    if (range === undefined) {
      const sought =
        (was === undefined ? missing.get(name) : undefined) ??
        describe(place, was, edit, isSuggestion);
      missing.set(name, sought);
      range = findReturned(sought, edit, was !== undefined);
    }
    if (range !== undefined) return anchorAt(editor, range, place.quote);
    return place.exact === true ? undefined : { ...place, exact: true };
  };
  const afterEdit = ({ transaction, appendedTransactions }: EditorEvents["transaction"]): void => {
    if (!transaction.docChanged || known.size === 0) return;
    const isRedrawn = transaction.getMeta(ySyncPluginKey) !== undefined;
    if (isRedrawn && !(isLocal && editor.isEditable)) {
      isStale = true;
      return;
    }
    const maps = [transaction, ...appendedTransactions].flatMap(({ mapping }) => mapping.maps);
    const mapping = isRedrawn ? undefined : new Mapping(maps);
    const edit: Edit = { before: transaction.before, after: editor.state.doc, mapping };
    const isTyping = mapping !== undefined && isKeystroke(mapping);
    const changed = [...known].flatMap(([name, each]) => {
      const { place, range } = each;
      each.range = range && mapIntact(range, mapping);
      // Resolving every anchor would slow down typing in a long note.
      if (isTyping && (range === undefined || each.range !== undefined)) return [];
      const next = follow(name, each, range, edit);
      each.place = next ?? place;
      each.range = rangeOf(editor, each.place);
      const stored = next && each.beside ? each.range && each.beside(each.range) : next;
      return stored === undefined ? [] : [[name, stored] as const];
    });
    if (changed.length === 0) return;
    doc.transact(() => {
      for (const [name, place] of changed) placeComment(doc, name, place);
    });
  };

  const unwatch = watchComments(doc, () => (isStale = true));
  doc.on("beforeTransaction", beforeChange);
  editor.on("beforeTransaction", beforeEdit).on("transaction", afterEdit);
  return () => {
    unwatch();
    doc.off("beforeTransaction", beforeChange);
    editor.off("beforeTransaction", beforeEdit).off("transaction", afterEdit);
  };
}

/** A suggestion without text of its own, such as an addition, follows the word beside it. */
function wordBeside(
  editor: Editor,
  place: CommentPlace,
  replaced: string | undefined,
): Followed | undefined {
  const ends = replaced?.trim() === "" ? anchoredEnds(editor, place) : undefined;
  if (ends === undefined) return undefined;
  const { doc } = editor.state;
  const { from, to } = replaced === "" ? { from: ends.to, to: ends.to } : ends;
  const [start, end] = [doc.resolve(from).start(), doc.resolve(to).end()];
  const left = textIn(doc, { from: Math.max(start, from - contextLength), to: from });
  const right = textIn(doc, { from: to, to: Math.min(end, to + contextLength) });
  const after = /\S$/u.test(left) ? undefined : /^\S+/u.exec(right)?.[0];
  const word = after ?? /\S+\s*$/u.exec(left)?.[0];
  if (word === undefined) return undefined;
  const range = after ? { from, to: to + word.length } : { from: from - word.length, to };
  const beside = (moved: TextRange): CommentPlace => {
    const at = after ? moved.from : moved.to - (to - from);
    return anchorAt(editor, { from: at, to: at + to - from }, place.quote);
  };
  const exact = { ...anchorAt(editor, range, textIn(doc, range)), exact: true } as const;
  return { place: exact, range, isSuggestion: true, beside };
}

function isKeystroke({ maps }: Mapping): boolean {
  let size = 0;
  for (const map of maps)
    map.forEach((from, to, newFrom, newTo) => (size += to - from + newTo - newFrom));
  return size === 1;
}

/** Maps a range through an edit. Returns undefined unless its first and last characters survive. */
function mapIntact(range: TextRange, mapping: Mapping | undefined): TextRange | undefined {
  if (mapping === undefined) return undefined;
  const [from, to] = [mapping.mapResult(range.from, 1), mapping.mapResult(range.to, -1)];
  return from.deleted || to.deleted ? undefined : { from: from.pos, to: to.pos };
}

/** The part of `doc` that differs from `other`. Repeated text makes its position ambiguous, so the range covers all. */
function difference(doc: Node, other: Node): TextRange & { readonly size: number } {
  const start = doc.content.findDiffStart(other.content) ?? 0;
  const { a, b } = doc.content.findDiffEnd(other.content) ?? { a: 0, b: 0 };
  const overlap = Math.max(0, start - Math.min(a, b));
  return { from: start - overlap, to: a + overlap, size: a + overlap - start };
}

const contextOf = (doc: Node, { from, to }: TextRange): Pick<Missing, "before" | "after"> => ({
  before: textIn(doc, { from: from - contextLength, to: from }),
  after: textIn(doc, { from: to, to: to + contextLength }),
});

function describe(
  { quote }: CommentPlace,
  was: TextRange | undefined,
  { before, after }: Edit,
  keepsSpaces: boolean,
): Missing {
  if (was === undefined)
    return { text: quote.trim(), before: "", after: "", size: quote.length, twins: 0 };
  const last = keepsSpaces ? textIn(before, was) : textIn(before, was).trim();
  // Deleting with Backspace leaves only one character at the end, so use the quote instead.
  const text = last.length > 1 ? last : quote.trim();
  return { text, ...contextOf(before, was), size: difference(before, after).size, twins: 0 };
}

/** Finds the missing text if this edit reinserted it. If `isSameEdit`, it also deleted it. */
function findReturned(sought: Missing, edit: Edit, isSameEdit: boolean): TextRange | undefined {
  const { text } = sought;
  const found = occurrences(edit.after, text);
  const twins = Math.max(sought.twins, occurrences(edit.before, text).length - Number(isSameEdit));
  sought.twins = isSameEdit ? found.length : twins;
  const added = difference(edit.after, edit.before);
  const isChance =
    edit.mapping !== undefined &&
    text.length < distinctiveLength &&
    added.size > sought.size + wrappingSize;
  if (found.length <= twins || isChance || (!isSameEdit && added.size < text.length))
    return undefined;
  const similarity = (range: TextRange): number => {
    const { before, after } = contextOf(edit.after, range);
    let [left, right] = [0, 0];
    while (left < before.length && before.at(-1 - left) === sought.before.at(-1 - left)) left++;
    while (right < after.length && after[right] === sought.after[right]) right++;
    return left + right;
  };
  const inverse = edit.mapping?.invert();
  return found
    .filter((range) => isSameEdit || (range.from < added.to && range.to > added.from))
    .filter((range) => mapIntact(range, inverse) === undefined)
    .map((range) => ({ range, score: similarity(range) }))
    .sort((a, b) => b.score - a.score)[0]?.range;
}
