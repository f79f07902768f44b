/**
 * Comments in the text of a note: where their words stand now, painted over them. A place moves with its letters;
 * where these were put elsewhere anew, as by Enter in the middle of a line, it is found by what it says.
 */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import {
  absolutePositionToRelativePosition,
  relativePositionToAbsolutePosition,
  ySyncPluginKey,
} from "@tiptap/y-tiptap";
import * as Y from "yjs";
import {
  commentMarks,
  type CommentPlace,
  watchComments,
} from "@skein/shared/note/comment-places.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  commentedWords,
  selectedWords,
  threadInList,
  threadInText,
  threadPlaces,
} from "../../common/between.ts";
import type { OpenNote } from "../../../runtime/api/notes.ts";
import { findIn } from "./finding.ts";
import { keepPainted, rangeIn } from "./painting.ts";

interface Stretch {
  readonly from: number;
  readonly to: number;
}

interface SyncState {
  readonly type: Y.XmlFragment;
  readonly binding: { readonly mapping: Map<unknown, unknown> };
}

const syncOf = (editor: Editor): SyncState => ySyncPluginKey.getState(editor.state) as SyncState;

/** Of the selected words; undefined if there are none. */
function selectedPlace(editor: Editor): CommentPlace | undefined {
  const { selection, doc } = editor.state;
  const { from, to } = selection;
  const quote = doc.textBetween(from, to, "\n", " ");
  if (quote.trim() === "") return undefined;
  const { type, binding } = syncOf(editor);
  const place = (at: number) => {
    const position: unknown = absolutePositionToRelativePosition(
      at,
      type,
      binding.mapping as never,
    );
    return position as Y.RelativePosition;
  };
  // The binding holds on to the letter before: at the beginning that is none of these words.
  const start = type.doc && Y.createAbsolutePositionFromRelativePosition(place(from), type.doc);
  const first =
    start?.type instanceof Y.XmlText
      ? Y.createRelativePositionFromTypeIndex(start.type, start.index, 0)
      : place(from);
  return {
    from: Y.encodeRelativePosition(first),
    to: Y.encodeRelativePosition(place(to)),
    quote,
  };
}

/** Somebody wants to comment on what is selected; without that on the whole note. */
export function beginComment(editor: Editor, note: DocumentId): void {
  const place = selectedPlace(editor);
  commentedWords.set(place && { note, place });
}

/** Where a place is now; undefined if its words are gone. */
function stretchOf(editor: Editor, { from, to, quote }: CommentPlace): Stretch | undefined {
  const { type, binding } = syncOf(editor);
  const placeOf = (encoded: Uint8Array): number | undefined => {
    try {
      const position = Y.decodeRelativePosition(encoded);
      const at: unknown =
        type.doc &&
        relativePositionToAbsolutePosition(type.doc, type, position, binding.mapping as never);
      return typeof at === "number" ? at : undefined;
    } catch {
      // Others may have put anything there.
      return undefined;
    }
  };
  const [start, end] = [placeOf(from), placeOf(to)];
  const { doc } = editor.state;
  const isThere =
    start !== undefined &&
    end !== undefined &&
    start < end &&
    end <= doc.content.size &&
    doc.textBetween(start, end, "\n", " ").trim() !== "";
  return isThere ? { from: start, to: end } : quoted(doc, quote, start ?? end);
}

const texts = new WeakMap<Node, string>();

function textOf(doc: Node): string {
  const text = texts.get(doc) ?? doc.textBetween(0, doc.content.size, "\n", "\uFFFC");
  texts.set(doc, text);
  return text;
}

/** The nearest of several; without a hint only words that stand there once. */
function quoted(doc: Node, quote: string, near: number | undefined): Stretch | undefined {
  const line = quote.split("\n").find((each) => each.trim() !== "") ?? "";
  // Mostly words are gone for good: to look for their places in a long note takes far longer than this.
  if (!textOf(doc).includes(line)) return undefined;
  const found = findIn(doc, line, true);
  if (near === undefined) return found.length === 1 ? found[0] : undefined;
  return found.toSorted((a, b) => Math.abs(a.from - near) - Math.abs(b.from - near))[0];
}

const paintAfterMs = 150;

/** Paints comments that are not resolved, and leads between them and the list. Returns its own end. */
export function markComments(editor: Editor, note: OpenNote): () => void {
  const { dom } = editor.view;
  let stretches: ReadonlyMap<string, Stretch> = new Map();
  const painting = keepPainted(editor, ["comment", "comment-now"], paintAfterMs, () => {
    const at = new Map<string, number | undefined>();
    const shown = new Map<string, Stretch>();
    for (const [name, { place, isResolved }] of commentMarks(note.doc)) {
      if (place === undefined) continue;
      const stretch = stretchOf(editor, place);
      at.set(name, stretch?.from);
      if (stretch !== undefined && !isResolved) shown.set(name, stretch);
    }
    stretches = shown;
    threadPlaces.set({ note: note.id, at });
    const sought = threadInText.get()?.name;
    const begun = commentedWords.get();
    const isActive = ([name]: readonly [string, Stretch]) => name === sought;
    const quiet = [...shown].filter((each) => !isActive(each)).map(([, stretch]) => stretch);
    const active = [...shown].filter(isActive).map(([, stretch]) => stretch);
    // The selection goes with the focus when somebody begins to write about it.
    const selected = begun?.note === note.id ? stretchOf(editor, begun.place) : undefined;
    if (selected !== undefined) active.push(selected);
    return new Map([
      ["comment", quiet.map((each) => rangeIn(editor, each))],
      ["comment-now", active.map((each) => rangeIn(editor, each))],
    ]);
  });
  const lead = () => {
    painting.now();
    const sought = threadInText.get();
    const stretch = sought?.note === note.id ? stretches.get(sought.name) : undefined;
    if (stretch === undefined) return;
    const { node } = editor.view.domAtPos(stretch.from, 1);
    const element = node instanceof Element ? node : node.parentElement;
    element?.scrollIntoView({ block: "center" });
  };
  const click = () => {
    const { selection } = editor.state;
    if (!selection.empty) return;
    const { from } = selection;
    const [name] = [...stretches].find(([, each]) => each.from <= from && from <= each.to) ?? [];
    if (name === undefined) return;
    threadInList.set({ note: note.id, name });
  };
  const undo = [
    painting.end,
    watchComments(note.doc, painting.soon),
    threadInText.subscribe(lead),
    commentedWords.subscribe(painting.now),
    () => dom.removeEventListener("click", click),
  ];
  const begin = () => {
    if (editor.isEditable) beginComment(editor, note.id);
  };
  selectedWords.set(begin);
  dom.addEventListener("click", click);
  painting.now();
  return () => {
    if (selectedWords.get() === begin) selectedWords.set(undefined);
    for (const each of undo) each();
  };
}
