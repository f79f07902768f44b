/** Two edits that crossed, with the changes that leave one value standing. */
import type { UndoneDeletion } from "@skein/shared/note/repairs.ts";
import * as Y from "yjs";
import type { Conflict } from "../content/conflicts.ts";
import type { Attributes } from "../content/content.ts";
import type { CharId } from "../history/cuts.ts";
import type { Edit } from "./edits.ts";

export interface Crossing {
  /** The same on every device that finds it. */
  readonly name: string;
  /** Undefined if nothing is lost, as when both wrote the same value. */
  readonly conflict: Conflict | undefined;
  readonly removed?: readonly CharId[];
  readonly undone?: readonly UndoneDeletion[];
  readonly link?: {
    readonly first: CharId;
    readonly last: CharId;
    readonly value: Attributes | null;
  };
}

/** Positive if `a` wins over an edit of the same size. Every device decides alike. */
export const precedence = (a: Edit, b: Edit): number =>
  Number(a.isProgram) - Number(b.isProgram) || a.client - b.client;

/** The place before a character, which may be deleted, or after it. */
function placeOf(
  doc: Y.Doc,
  { client, clock }: CharId,
  side: "before" | "after",
): { readonly line: Y.XmlText; readonly index: number } | undefined {
  const id = Y.createID(client, clock);
  const position = new Y.RelativePosition(null, null, id, side === "before" ? 0 : -1);
  const { type, index = 0 } =
    Y.createAbsolutePositionFromRelativePosition(position, doc, false) ?? {};
  return type instanceof Y.XmlText ? { line: type, index } : undefined;
}

export function writeLink(doc: Y.Doc, { link }: Crossing): void {
  if (link === undefined) return;
  const [from, to] = [placeOf(doc, link.first, "before"), placeOf(doc, link.last, "after")];
  if (from && to) from.line.format(from.index, to.index - from.index, { link: link.value });
}
