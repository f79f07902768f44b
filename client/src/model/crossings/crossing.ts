/** A link or an attribute that two sides changed, and the value that stands. */
import * as Y from "yjs";
import type { Conflict } from "../content/conflicts.ts";
import type { Attributes } from "../content/content.ts";
import type { CharId } from "../history/cuts.ts";

export interface Crossing {
  /** The same on every device that finds it. */
  readonly name: string;
  /** Undefined if nothing is lost, as when both wrote the same value. */
  readonly conflict: Conflict | undefined;
  readonly link?: {
    readonly first: CharId;
    readonly last: CharId;
    readonly value: Attributes | null;
  };
}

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
  if (!from || !to) return;
  // The range covered both sides' text, so the space after one of them can be left at its end.
  const delta = from.line.toDelta() as readonly { readonly insert: unknown }[];
  const text = delta
    .map(({ insert }) => insert)
    .join("")
    .slice(from.index, to.index);
  const { length } = link.value === null ? text : text.trimEnd();
  from.line.format(from.index, length, { link: link.value });
}
