/** The place of an event in a note's content: properties in the first block, then a description. */
import type * as Y from "yjs";
import { type Content, Element, type Piece, plainText, Text } from "../content/content.ts";
import { isProperties } from "../content/merge-properties.ts";
import { entriesIn } from "../note/properties.ts";
import { propertiesBlocks, yamlIn } from "../note/properties-blocks.ts";
import { propertiesLanguage } from "../note/source-syntax.ts";
import type { CalendarEvent } from "./event.ts";
import { eventYaml, readEvent } from "./event-properties.ts";
import { eventPropertyOf, hasEventTime, isOnlyEvent } from "./event-syntax.ts";

export const plainLine = (text: string): Content =>
  text === "" ? [] : [new Text([{ text, marks: {} }])];

export const descriptionLinesOf = (description: string): string[] =>
  description.toWellFormed().split(/\r\n?|\n/u);

export const eventContent = (event: CalendarEvent, description = ""): Content => [
  new Element("codeBlock", { language: propertiesLanguage }, plainLine(eventYaml(event))),
  ...descriptionLinesOf(description).map((line) => new Element("paragraph", {}, plainLine(line))),
];

export const eventIn = (fragment: Y.XmlFragment): CalendarEvent | undefined =>
  propertiesBlocks(fragment).flatMap((block) => readEvent(yamlIn(block)) ?? [])[0];

export const isEventBlock = (piece: Piece): boolean =>
  isProperties(piece) && isOnlyEvent(plainText([piece]));

/** An earlier version with the current event, which must not move without an announcement. */
export function withCurrentEvent(version: Content, now: Content): Content {
  const current = now.filter(isProperties).find((block) => hasEventTime(plainText([block])));
  if (current === undefined) return version;
  const entries = (blocks: Content): string[] =>
    blocks.filter(isProperties).flatMap((block) => entriesIn(plainText([block])));
  const own = entries([current]).filter((entry) => eventPropertyOf(entry) !== undefined);
  const others = entries(version).filter((entry) => entry && eventPropertyOf(entry) === undefined);
  const attributes = { ...current.attributes, ...version.find(isProperties)?.attributes };
  const block = new Element(current.name, attributes, plainLine([...own, ...others].join("\n")));
  return [block, ...version.filter((piece) => !isProperties(piece))];
}
