/** Reads what lists need to know about a note from its Yjs document. */
import * as Y from "yjs";
import { propertiesBlocks, yamlIn } from "../note/properties-blocks.ts";
import { stringOf, targetsOf } from "../note/source-syntax.ts";
import { baseLanguage } from "./list.ts";
import { cellsIn, type StoredCell } from "./row-properties.ts";

/** It is stored as JSON. Empty parts are omitted. */
export interface NoteFacts {
  readonly cells?: readonly StoredCell[];
  readonly targets?: readonly (readonly [name: string, note: string])[];
  /** The text of each `base` block. */
  readonly bases?: readonly string[];
  /** The ids of the notes that its text links to. */
  readonly links?: readonly string[];
}

/** Members control the nesting, so it is bounded as in `LiveContent`. */
function elementsIn(parent: Y.XmlFragment, depth = 0): Y.XmlElement[] {
  const children =
    depth > 60 ? [] : parent.toArray().filter((child) => child instanceof Y.XmlElement);
  return children.flatMap((child) => [child, ...elementsIn(child, depth + 1)]);
}

const isBase = (element: Y.XmlElement): boolean =>
  element.nodeName === "codeBlock" && element.getAttribute("language") === baseLanguage;

/** In document order, including those in lists and callouts. */
export const baseBlocksIn = (fragment: Y.XmlFragment): Y.XmlElement[] =>
  elementsIn(fragment).filter(isBase);

export function factsIn(fragment: Y.XmlFragment): NoteFacts | undefined {
  const [properties, elements] = [propertiesBlocks(fragment), elementsIn(fragment)];
  const links = elements.filter(({ nodeName }) => nodeName === "noteLink");
  const facts: Required<NoteFacts> = {
    cells: cellsIn(properties.map(yamlIn).join("\n")),
    targets: properties.flatMap((block) => [...targetsOf(block.getAttribute("targets"))]),
    bases: elements.filter(isBase).map(yamlIn),
    links: [...new Set(links.map((link) => stringOf(link.getAttribute("note"))))],
  };
  const present = Object.entries(facts).filter(([, part]) => part.length > 0);
  return present.length > 0 ? Object.fromEntries(present) : undefined;
}
