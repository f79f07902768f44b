/** Highlights the commented ranges of a note, and links them with the comment list. */
import type { Editor } from "@tiptap/core";
import { commentMarks, watchComments } from "@skein/shared/note/comment-places.ts";
import { suggestionsIn } from "@skein/shared/note/suggestions.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  commentedRange,
  commentOnSelection,
  threadInList,
  threadInText,
  threadPlaces,
} from "../../common/comment-requests.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { anchorAt, rangeOf, textIn, type TextRange } from "./comment-anchors.ts";
import { followComments } from "./follow-comments.ts";
import { keepPainted, rangeIn } from "./painting.ts";
import { SuggestionMarks } from "./suggestion-marks.ts";

/** Starts a comment on the selection, or on the whole note if nothing is selected. */
export function beginComment(editor: Editor, note: DocumentId): void {
  const { selection, doc } = editor.state;
  const quote = textIn(doc, selection);
  commentedRange.set(
    quote.trim() === "" ? undefined : { note, place: anchorAt(editor, selection, quote) },
  );
}

const paintAfterMs = 150;

/**
 * Shows open comments and suggestions, and links them to the list. Returns a function that stops it.
 * @param onSuggestion called when the user clicks a suggestion.
 */
export function markComments(
  editor: Editor,
  note: OpenNote,
  mayComment = editor.isEditable,
  onSuggestion?: () => void,
): () => void {
  const { dom } = editor.view;
  let ranges: ReadonlyMap<string, TextRange> = new Map();
  const suggestions = new SuggestionMarks(editor, note.doc);
  const painting = keepPainted(editor, ["comment", "comment-now"], paintAfterMs, () => {
    const shown = new Map(suggestions.draw());
    const at = new Map<string, number | undefined>();
    for (const [name, { from }] of shown) at.set(name, from);
    const suggested = new Set(suggestionsIn(note.doc).map(({ name }) => name));
    for (const [name, { place, isResolved }] of commentMarks(note.doc)) {
      if (place === undefined || suggested.has(name)) continue;
      const range = rangeOf(editor, place);
      at.set(name, range?.from);
      if (range !== undefined && !isResolved) shown.set(name, range);
    }
    ranges = shown;
    threadPlaces.set({ note: note.id, at });
    const sought = threadInText.get()?.name;
    const begun = commentedRange.get();
    const isActive = ([name]: readonly [string, TextRange]) => name === sought;
    const quiet = [...shown].flatMap((each) =>
      isActive(each) || suggested.has(each[0]) ? [] : each[1],
    );
    const active = [...shown].filter(isActive).map(([, range]) => range);
    // The selection disappears when the comment box takes the focus, so highlight it too.
    const selected = begun?.note === note.id ? rangeOf(editor, begun.place) : undefined;
    if (selected !== undefined) active.push(selected);
    return new Map([
      ["comment", quiet.map((each) => rangeIn(editor, each))],
      ["comment-now", active.map((each) => rangeIn(editor, each))],
    ]);
  });
  const scrollToThread = () => {
    painting.now();
    const sought = threadInText.get();
    const range = sought?.note === note.id ? ranges.get(sought.name) : undefined;
    if (range === undefined) return;
    const { node } = editor.view.domAtPos(range.from, 1);
    const element = node instanceof Element ? node : node.parentElement;
    element?.scrollIntoView({ block: "center" });
  };
  const click = ({ target }: MouseEvent) => {
    const clicked = (target as Element).closest<HTMLElement>("[data-suggestion]");
    const suggestion = clicked?.dataset["suggestion"];
    const { selection } = editor.state;
    if (suggestion !== undefined && (selection.empty || clicked?.localName === "ins")) {
      threadInList.set({ note: note.id, name: suggestion });
      return onSuggestion?.();
    }
    if (!selection.empty) return;
    const { from } = selection;
    const [name] = [...ranges].find(([, each]) => each.from <= from && from <= each.to) ?? [];
    if (name === undefined) return;
    threadInList.set({ note: note.id, name });
  };
  const undo = [
    painting.end,
    followComments(editor, note.doc),
    () => suggestions.end(),
    // An accepted suggestion must not be shown beside its own text, even for a moment.
    watchComments(note.doc, () =>
      suggestions.isEmpty ? painting.soon() : queueMicrotask(painting.now),
    ),
    threadInText.subscribe(scrollToThread),
    commentedRange.subscribe(painting.now),
    () => dom.removeEventListener("click", click),
  ];
  const begin = () => {
    if (mayComment) beginComment(editor, note.id);
  };
  commentOnSelection.set(begin);
  dom.addEventListener("click", click);
  painting.now();
  return () => {
    if (commentOnSelection.get() === begin) commentOnSelection.set(undefined);
    for (const each of undo) each();
  };
}
