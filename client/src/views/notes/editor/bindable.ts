/**
 * Checks whether a note's content is safe for the editor's Yjs binding. The binding throws in the
 * middle of a remote change on unexpected types or very deep nesting, so such a note is shown as
 * plain text instead.
 */
import * as Y from "yjs";
import { depthMax } from "../../../model/content/plain-text.ts";
import { isSlot, slotName, typeIn } from "@skein/shared/note/elements.ts";

export function isBindable(fragment: Y.XmlFragment): boolean {
  return fragment.toArray().every((child) => child instanceof Y.XmlElement && fits(child, 1));
}

function fits(type: Y.XmlElement, depth: number): boolean {
  if (depth > depthMax) return false;
  return type
    .toArray()
    .every((child: unknown) =>
      child instanceof Y.XmlElement
        ? fits(child as Y.XmlElement, depth + 1)
        : child instanceof Y.XmlText,
    );
}

/** Checks only what one change added, which is cheaper than checking the whole note again. */
export function staysBindable(events: readonly Y.YEvent<Y.AbstractType<unknown>>[]): boolean {
  // A move can nest blocks deeper without adding any.
  const move = events.find(
    ({ target, changes }) =>
      target instanceof Y.XmlFragment &&
      (changes.keys.has(slotName) || [...changes.added].map(typeIn).some(isSlot)),
  );
  if (move && !isBindable(move.currentTarget as Y.XmlFragment)) return false;
  return events.every(({ target, changes }) => {
    if (target instanceof Y.XmlText) return true;
    const inFragment = !(target instanceof Y.XmlElement);
    const depth = depthOf(target);
    return [...changes.added].every((item) => {
      if (!(item.content instanceof Y.ContentType)) return false;
      const { type } = item.content;
      if (type instanceof Y.XmlElement) return fits(type as Y.XmlElement, depth + 1);
      return type instanceof Y.XmlText && !inFragment;
    });
  });
}

function depthOf(type: Y.AbstractType<unknown>): number {
  let depth = 0;
  for (let at = type; at.parent !== null && depth <= depthMax; at = at.parent) depth++;
  return depth;
}
