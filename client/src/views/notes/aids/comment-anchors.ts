/** Converts between a comment's stored anchor and its range in the editor. */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import {
  absolutePositionToRelativePosition,
  relativePositionToAbsolutePosition,
  type SyncPluginState,
  ySyncPluginKey,
} from "@tiptap/y-tiptap";
import * as Y from "yjs";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import { followCopies } from "../../../model/history/follow-copies.ts";

export interface TextRange {
  readonly from: number;
  readonly to: number;
}

const syncOf = (editor: Editor) => ySyncPluginKey.getState(editor.state) as SyncPluginState;

export const textIn = (doc: Node, { from, to }: TextRange): string =>
  from < to ? doc.textBetween(Math.max(0, from), Math.min(to, doc.content.size), "\n", " ") : "";

export function anchorAt(editor: Editor, range: TextRange, quote: string): CommentPlace {
  const { doc, type, binding } = syncOf(editor);
  const relative = (at: number): Y.RelativePosition =>
    absolutePositionToRelativePosition(at, type, binding.mapping);
  // The binding refers to the preceding character, which at the start is outside the range.
  const start = Y.createAbsolutePositionFromRelativePosition(relative(range.from), doc);
  const first =
    start?.type instanceof Y.XmlText
      ? Y.createRelativePositionFromTypeIndex(start.type, start.index, 0)
      : relative(range.from);
  return {
    from: Y.encodeRelativePosition(first),
    to: Y.encodeRelativePosition(relative(range.to)),
    quote,
    ...(occurrences(editor.state.doc, firstLine(quote)).some(
      ({ from, to }) => to <= range.from || from >= range.to,
    ) && { exact: true }),
  };
}

/** The range of the anchor's characters, or their copies after a split. Undefined if deleted. */
export function anchoredRange(editor: Editor, place: CommentPlace): TextRange | undefined {
  const range = anchoredEnds(editor, place);
  return range && textIn(editor.state.doc, range).trim() !== "" ? range : undefined;
}

/** Like `anchoredRange`, even if there is no text between the ends. */
export function anchoredEnds(editor: Editor, place: CommentPlace): TextRange | undefined {
  const { doc, type, binding } = syncOf(editor);
  const [from, to] = [place.from, place.to].map((encoded): unknown => {
    try {
      const position = followCopies(doc, Y.decodeRelativePosition(encoded));
      return relativePositionToAbsolutePosition(doc, type, position, binding.mapping);
    } catch {
      // Anchors are unchecked input.
      return undefined;
    }
  });
  if (typeof from !== "number" || typeof to !== "number" || to > editor.state.doc.content.size)
    return undefined;
  return { from, to };
}

/**
 * Resolves an anchor. Programs move text without updating anchors, so this falls
 * back to searching for the quote if it was unique.
 */
export function rangeOf(editor: Editor, place: CommentPlace): TextRange | undefined {
  const anchored = anchoredRange(editor, place);
  if (anchored !== undefined || place.exact === true) return anchored;
  const found = occurrences(editor.state.doc, firstLine(place.quote));
  return found.length === 1 ? found[0] : undefined;
}

const firstLine = (quote: string): string => quote.trim().split("\n", 1).join();

interface FlatText {
  text: string;
  /** Each text block's start in `text` and in the document. */
  readonly lines: { readonly offset: number; readonly position: number }[];
}

const flatTexts = new WeakMap<Node, FlatText>();

function flatten(doc: Node): FlatText {
  const flat: FlatText = { text: "", lines: [] };
  doc.descendants((node, position) => {
    if (!node.isTextblock) return true;
    flat.lines.push({ offset: flat.text.length, position: position + 1 });
    flat.text += `${node.textBetween(0, node.content.size, "", " ")}\n`;
    return false;
  });
  flatTexts.set(doc, flat);
  return flat;
}

/** Exact matches, which may span lines. */
export function occurrences(doc: Node, sought: string): TextRange[] {
  if (sought === "") return [];
  const { text, lines } = flatTexts.get(doc) ?? flatten(doc);
  let line = 0;
  const positionOf = (offset: number): number => {
    while ((lines[line + 1]?.offset ?? Infinity) <= offset) line++;
    return (lines[line]?.position ?? 0) + offset - (lines[line]?.offset ?? 0);
  };
  const found: TextRange[] = [];
  for (let at = text.indexOf(sought); at >= 0; at = text.indexOf(sought, at + sought.length))
    found.push({ from: positionOf(at), to: positionOf(at + sought.length) });
  return found;
}
