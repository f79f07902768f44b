/** Finds the lines of a description that two devices added by importing one file while apart. */
import type * as Y from "yjs";
import { isElement } from "@skein/shared/note/elements.ts";
import { neighboursOf } from "../content/neighbours.ts";

/** The indexes of the later copies. Every device finds the same ones. */
export function repeatedLines(content: Y.XmlFragment): number[] {
  const blocks = content.toArray();
  const textAt = (from: number, count: number): string =>
    JSON.stringify(blocks.slice(from, from + count).map((block) => block.toJSON()));
  const last = new Map<string, number>();
  return blocks.flatMap((block, at) => {
    if (!isElement(block) || block.nodeName !== "paragraph") return [];
    const rival = last.get(neighboursOf(block)) ?? at;
    last.set(neighboursOf(block), at);
    const count = at - rival;
    // Two members who each start an empty line are about to write in it.
    const isEmpty = count === 1 && block.length === 0;
    if (isEmpty || textAt(rival, count) !== textAt(at, count)) return [];
    return Array.from({ length: count }, (_, offset) => at + offset);
  });
}
