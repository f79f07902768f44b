/** Highlights the commented ranges of a note, and links them with the comment list. */
import type { Editor } from "@tiptap/core";
import { commentMarks, watchComments } from "@skein/shared/note/comment-places.ts";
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

/** Starts a comment on the selection, or on the whole note if nothing is selected. */
export function beginComment(editor: Editor, note: DocumentId): void {
  const { selection, doc } = editor.state;
  const quote = textIn(doc, selection);
  commentedRange.set(
    quote.trim() === "" ? undefined : { note, place: anchorAt(editor, selection, quote) },
  );
}

const paintAfterMs = 150;

/** Highlights open comments and links them to the list. Returns a function that stops it. */
export function markComments(
  editor: Editor,
  note: OpenNote,
  mayComment = editor.isEditable,
): () => void {
  const { dom } = editor.view;
  let ranges: ReadonlyMap<string, TextRange> = new Map();
  const painting = keepPainted(editor, ["comment", "comment-now"], paintAfterMs, () => {
    const at = new Map<string, number | undefined>();
    const shown = new Map<string, TextRange>();
    for (const [name, { place, isResolved }] of commentMarks(note.doc)) {
      if (place === undefined) continue;
      const range = rangeOf(editor, place);
      at.set(name, range?.from);
      if (range !== undefined && !isResolved) shown.set(name, range);
    }
    ranges = shown;
    threadPlaces.set({ note: note.id, at });
    const sought = threadInText.get()?.name;
    const begun = commentedRange.get();
    const isActive = ([name]: readonly [string, TextRange]) => name === sought;
    const quiet = [...shown].filter((each) => !isActive(each)).map(([, range]) => range);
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
  const click = () => {
    const { selection } = editor.state;
    if (!selection.empty) return;
    const { from } = selection;
    const [name] = [...ranges].find(([, each]) => each.from <= from && from <= each.to) ?? [];
    if (name === undefined) return;
    threadInList.set({ note: note.id, name });
  };
  const undo = [
    painting.end,
    followComments(editor, note.doc),
    watchComments(note.doc, painting.soon),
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
