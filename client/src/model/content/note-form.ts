/**
 * What of another editor's content a note can hold, by the note's own schema. Anybody may have written it:
 * what a note does not know, or not in that place, stays where it came from. Its lines are held as paragraphs.
 */
import { getSchema } from "@tiptap/core";
import type { AttributeSpec, NodeType } from "@tiptap/pm/model";
import { isTaken } from "../note/attributes.ts";
import { noteKit } from "../note/note-kit.ts";
import {
  type Attributes,
  type Content,
  Element,
  isEqual,
  isLine,
  keysIn,
  normalized,
  type Piece,
  plainText,
  Text,
  textOf,
} from "./content.ts";

const schema = getSchema(noteKit);
const paragraph = schema.nodes["paragraph"] as NodeType;

/** Of pieces that stand in the note, at every depth. */
interface Known {
  has(piece: Piece): boolean;
  /** Another editor has put something around it that a note does not know. */
  isHidden(piece: Piece): boolean;
}

/** Nothing stays where it has no place, and all that is in it is looked for one. */
const everything: Known = { has: () => false, isHidden: () => true };

export class NoteForm {
  /** Elements that can be held as they are. */
  readonly #fit = new WeakSet<Element>();

  /**
   * The same object if all of it can be held. What stands in the note already stays in any case: a newer
   * version may have written it, or two people who took different items out of one list.
   */
  hold(content: Content, note: Content): Content {
    let keys: ReadonlySet<string> | undefined;
    let shown: ReadonlySet<string> | undefined;
    const has = (piece: Piece): boolean => (keys ??= new Set(keysIn(note))).has(piece.key);
    const isHidden = (piece: Piece): boolean =>
      !piece.isBlank && has(piece) && !(shown ??= new Set(shownKeysIn(content))).has(piece.key);
    return this.#children(schema.topNodeType, content, { has, isHidden }) ?? [];
  }

  /**
   * The same for the room. What merging has made of two changes may be more than a schema allows, and editors
   * delete such a block with its text. What either side had, and what a note does not know, stays as it is.
   */
  allow(content: Content, ...sides: readonly Content[]): Content {
    const keys = new Set(sides.flat().map(({ key }) => key));
    return content.flatMap((piece) => {
      if (keys.has(piece.key) || !isKnown(piece)) return [piece];
      const allowed = this.#children(schema.topNodeType, [piece], everything) ?? [];
      return lettersOf(allowed) === lettersOf([piece]) ? allowed : [piece];
    });
  }

  /** Those for which there is a place, one after the other; undefined if that is not enough. */
  #children(parent: NodeType, children: Content, note: Known): Content | undefined {
    let match = parent.contentMatch;
    let isEnough = false;
    const held: Piece[] = [];
    const typeOf = (piece: Piece | undefined): NodeType | undefined =>
      schema.nodes[piece instanceof Element ? piece.name : "text"];
    const put = (piece: Piece | undefined): boolean => {
      const type = typeOf(piece);
      const next = piece && type && match.matchType(type);
      if (!next) return false;
      match = next;
      held.push(piece);
      return true;
    };
    /** A list's item begins with a paragraph, and that may have gone. */
    const putBehindParagraph = (piece: Piece | undefined): boolean => {
      const type = typeOf(piece);
      const hasPlace = piece && type && match.matchType(paragraph)?.matchType(type);
      return hasPlace ? put(new Element(paragraph.name, {}, [])) && put(piece) : false;
    };
    const unwrap = ({ children: inner }: Element): void => {
      for (const child of inner) {
        if (child instanceof Element && !(note.isHidden(child) && put(child))) unwrap(child);
      }
    };
    for (const child of children) {
      const piece = child instanceof Text ? this.#text(parent, child) : this.#element(child, note);
      const isPut = put(piece);
      if (isPut && piece === child) continue;
      if (note.has(child)) {
        held.splice(isPut ? -1 : held.length, 1, child);
        isEnough = true;
      } else if (!isPut && child instanceof Element) {
        if (isLine(child.children)) put(this.#element(paragraphOf(child), note));
        else if (!putBehindParagraph(piece)) unwrap(child);
      }
    }
    if (!match.validEnd && !isEnough) return undefined;
    const isWhole =
      held.length === children.length && held.every((piece, at) => piece === children[at]);
    return isWhole ? children : normalized(held);
  }

  #element(element: Element, note: Known): Element | undefined {
    if (this.#fit.has(element)) return element;
    const type = schema.nodes[element.name];
    if (type === undefined) return undefined;
    const children = this.#children(type, element.children, note);
    if (children === undefined) return undefined;
    const attributes = known(element.attributes, type.spec.attrs);
    if (children !== element.children || !isEqual(attributes, element.attributes)) {
      return new Element(element.name, attributes, children);
    }
    this.#fit.add(element);
    return element;
  }

  #text(parent: NodeType, text: Text): Text | undefined {
    const runs = text.runs.map((run) => {
      const marks = Object.entries(run.marks).flatMap(([name, value]) => {
        const type = schema.marks[name];
        if (type === undefined || !parent.allowsMarkType(type)) return [];
        return [[name, known(value, type.spec.attrs)]];
      });
      return { text: run.text, marks: Object.fromEntries(marks) as Attributes };
    });
    const held = textOf(runs);
    return held?.key === text.key ? text : held;
  }
}

const paragraphOf = ({ children }: Element): Element => new Element(paragraph.name, {}, children);

const lettersOf = (content: Content): string => plainText(content).replaceAll("\n", "");

/** Of all that stands in no element that a note does not know. */
const shownKeysIn = (content: Content): string[] =>
  content.flatMap((piece) => [
    piece.key,
    ...(piece instanceof Element && schema.nodes[piece.name] ? shownKeysIn(piece.children) : []),
  ]);

/** Whether a note knows everything in it, though perhaps not in this place. */
function isKnown(piece: Piece): boolean {
  if (piece instanceof Text) {
    return piece.runs.every(({ marks }) =>
      Object.entries(marks).every(([name, value]) => {
        const type = schema.marks[name];
        return type !== undefined && isEqual(known(value, type.spec.attrs), value);
      }),
    );
  }
  const { name, attributes, children } = piece;
  const type = schema.nodes[name];
  return (
    type !== undefined &&
    isEqual(known(attributes, type.spec.attrs), attributes) &&
    children.every(isKnown)
  );
}

/** Those under names that the schema knows, with values that a note takes. */
function known(values: unknown, specs: Readonly<Record<string, AttributeSpec>> = {}): Attributes {
  if (typeof values !== "object" || values === null) return {};
  return Object.fromEntries(
    Object.entries(values).filter(
      ([name, value]) => Object.hasOwn(specs, name) && isTaken(name, value, specs),
    ),
  );
}
