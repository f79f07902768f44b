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
    isWithoutColoured(before, now)
  );
}

/** Lines with colours have gone, and not their colours alone. */
function isWithoutColoured(before: Content, now: Content): boolean {
  const coloured = textsIn(before).filter(isColoured);
  if (coloured.length === 0 || textsIn(now).some(isColoured)) return false;
  const left = plainText(now);
  return !coloured.some(({ runs }) => left.includes(lettersIn(runs)));
}

const isColoured = ({ runs }: Text): boolean =>
  runs.some(({ marks }) => Object.hasOwn(marks, "highlight") || Object.hasOwn(marks, "textStyle"));

const textsIn = (content: Content): readonly Text[] =>
  content.flatMap((piece) => (piece instanceof Text ? [piece] : textsIn(piece.children)));

/** What is in notes and not in every editor. */
const oftenLacked = ["taskList", "table", "details", "callout", "noteLink", "file"] as const;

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
