/**
 * Editors throw away what their schema does not know as soon as they open a document, and everybody else
 * takes that for a deletion. So does the one who empties a room to which too many have the address. What is
 * lost at once in such ways is not taken out of a note before a person has said so.
 */
import {
  type Content,
  Element,
  lettersIn,
  type Piece,
  plainText,
  sizeOf,
  Text,
} from "./content.ts";

/** Less than that is quickly written again. */
const sizeMin = 100;

/** Whether what is gone from the room looks as if nobody had meant the note by it. */
export function isGreatLoss(before: Content, now: Content): boolean {
  if (now.every(({ isBlank }) => isBlank)) return sizeOf(before) >= sizeMin;
  return (
    oftenLacked.some((name) => {
      const isOne = (piece: Piece) => piece instanceof Element && piece.name === name;
      return countOf(before, isOne) > 0 && countOf(now, isOne) === 0;
    }) ||
    (countOf(before, isLinked) > 1 && countOf(now, isLinked) === 0) ||
    marksOftenLacked.some((names) => isWithoutMarked(before, now, names))
  );
}

const marksOftenLacked = [["highlight", "textStyle"], ["superscript", "subscript"], ["source"]];

/** The lines with these marks have gone, not only the marks. */
function isWithoutMarked(before: Content, now: Content, names: readonly string[]): boolean {
  const isMarked = ({ runs }: Text): boolean =>
    runs.some(({ marks }) => names.some((name) => Object.hasOwn(marks, name)));
  const marked = textsIn(before).filter(isMarked);
  if (marked.length === 0 || textsIn(now).some(isMarked)) return false;
  const left = plainText(now);
  return !marked.some(({ runs }) => left.includes(lettersIn(runs)));
}

const textsIn = (content: Content): readonly Text[] =>
  content.flatMap((piece) => (piece instanceof Text ? [piece] : textsIn(piece.children)));

/** What is in notes and not in every editor. */
const oftenLacked = [
  "taskList",
  "table",
  "details",
  "callout",
  "noteLink",
  "file",
  "footnote",
] as const;

const isLinked = (piece: Piece): boolean =>
  piece instanceof Text && piece.runs.some(({ marks }) => Object.hasOwn(marks, "link"));

const countOf = (content: Content, isMeant: (piece: Piece) => boolean): number =>
  content.reduce(
    (count, piece) =>
      count +
      (isMeant(piece) ? 1 : 0) +
      (piece instanceof Element ? countOf(piece.children, isMeant) : 0),
    0,
  );
