/** A removed column's choices name its values, so a copy of the list's definition omits them too. */
import { type Content, Element, type Piece, plainText } from "../content/content.ts";
import { merge } from "../content/merge.ts";
import { isListYaml } from "./base-block.ts";
import { mapOf, readBase, type Tree } from "./base-yaml.ts";
import { columnIdOf, readDefinition } from "./definition.ts";
import { baseLanguage } from "./list.ts";
import { textOf } from "./list-content.ts";
import { yamlText } from "./yaml-editor.ts";

const isDefinition = (piece: Piece): piece is Element =>
  piece instanceof Element &&
  piece.attributes["language"] === baseLanguage &&
  isListYaml(plainText([piece]));

const withoutChoices = (settings: Tree): Tree =>
  new Map([...mapOf(settings)].filter(([key]) => key !== "choices" && key !== "labels"));

/** Returns the same block if it has nothing to hide. */
function hiddenIn(block: Element): Element {
  const yaml = plainText([block]);
  const removed = (readDefinition(yaml)?.removed ?? []).filter(({ choices }) => choices.length > 0);
  if (removed.length === 0) return block;
  const base = new Map(readBase(yaml));
  const properties = new Map(mapOf(base.get("properties")));
  for (const [name, settings] of properties)
    if (removed.some(({ id }) => id === columnIdOf(name)))
      properties.set(name, withoutChoices(settings));
  base.set("properties", properties);
  return new Element(block.name, block.attributes, textOf(yamlText(base)));
}

export const hideChoices = (content: Content): Content =>
  content.some(isDefinition)
    ? content.map((piece) => (isDefinition(piece) ? hiddenIn(piece) : piece))
    : content;

/** @param edited a changed version of `hideChoices(original)`. */
export function restoreChoices(edited: Content, original: Content): Content {
  const [source, copy] = [original.find(isDefinition), edited.find(isDefinition)];
  if (source === undefined || copy === undefined) return edited;
  const hidden = hiddenIn(source);
  if (hidden === source) return edited;
  return edited.toSpliced(edited.indexOf(copy), 1, ...merge([hidden], [source], [copy]));
}
