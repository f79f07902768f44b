/** Finds the text that a suggestion would replace now. */
import * as Y from "yjs";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import { isTextBlock } from "@skein/shared/note/elements.ts";
import { Copies, itemOf } from "../history/cuts.ts";
import { followCopies } from "../history/follow-copies.ts";
import { copiesIn } from "../history/moved-text.ts";
import type { FlatNote, Span } from "./flat-note.ts";

export interface Located extends Span {
  readonly text: string;
  /** The line that held the text is no longer in the note. `from` is where the next one starts. */
  readonly isLineGone: boolean;
  /** That line, if the note still stores it. */
  readonly goneLine?: Y.XmlElement;
}

/** @param replaced the range's text when the suggestion was made. */
export function locateSuggestion(
  flat: FlatNote,
  replaced: string,
  place: CommentPlace | undefined,
): Located {
  const { doc, text: all } = flat;
  const end = place && resolve(doc, place.to, false);
  const start = replaced === "" ? end : place && resolve(doc, place.from, true);
  const to = end ? flat.offsetOf(end) : all.length;
  const from = start && end ? Math.min(flat.offsetOf(start), to) : to;
  const text = all.slice(from, to);
  const intact =
    place && text !== replaced && replaced !== "" ? movedRange(flat, place) : undefined;
  if (intact && all.slice(intact.from, intact.to) === replaced)
    return { ...intact, text: replaced, isLineGone: false };
  if (text !== "") return { from, to, text, isLineGone: false };
  // Programs move text without updating anchors.
  const moved = replaced === "" || place?.exact ? -1 : all.indexOf(replaced);
  if (moved >= 0 && moved === all.lastIndexOf(replaced))
    return { from: moved, to: moved + replaced.length, text: replaced, isLineGone: false };
  const line: unknown = end?.type instanceof Y.XmlText ? end.type.parent : end?.type;
  if (!isTextBlock(line)) return { from, to, text, isLineGone: true };
  const isLineGone = !flat.isShown(line);
  return { from, to, text, isLineGone, ...(isLineGone && { goneLine: line }) };
}

/** Where a range's ends are after a paste or a merge has moved them. They may have parted. */
function movedRange(flat: FlatNote, place: CommentPlace): Span | undefined {
  const copies = new Copies();
  copies.learn(copiesIn(flat.doc));
  const [start, end] = [
    resolve(flat.doc, place.from, true, copies),
    resolve(flat.doc, place.to, false, copies),
  ];
  return start && end ? { from: flat.offsetOf(start), to: flat.offsetOf(end) } : undefined;
}

function resolve(
  doc: Y.Doc,
  encoded: Uint8Array,
  isStart: boolean,
  copies?: Copies,
): Y.AbsolutePosition | null {
  try {
    const position = followCopies(doc, Y.decodeRelativePosition(encoded), copies);
    // Resolving a root type's name would create that type.
    if (position.item === null && position.type === null) return null;
    const wider = isStart ? beforeReplacement(doc, position) : position;
    return Y.createAbsolutePositionFromRelativePosition(wider, doc);
  } catch {
    // Anchors are unchecked input.
    return null;
  }
}

/** Text that is typed over a range's first character lands before it, but belongs to the range. */
function beforeReplacement(doc: Y.Doc, position: Y.RelativePosition): Y.RelativePosition {
  const first = position.item && itemOf(doc, position.item);
  if (!first?.deleted) return position;
  const replaced = [position.item];
  let start = position;
  for (let item = first.left; item !== null; item = item.left) {
    const { id, rightOrigin } = item;
    if (replaced.some((each) => Y.compareIDs(each, rightOrigin))) {
      replaced.push(id);
      start = new Y.RelativePosition(null, null, id, 0);
    } else if (!item.deleted && item.countable) break;
  }
  return start;
}
