/** Converts a note to and from Markdown, and applies edits of that text to the note. */
import { applyEdit } from "../model/content/apply-edit.ts";
import type { OnConflict } from "../model/content/conflicts.ts";
import {
  type Content,
  Element,
  isEmptyLine,
  isSame,
  textOfRuns,
  type Piece,
  plainText,
  sliced,
  Text,
} from "../model/content/content.ts";
import { withJoinedLists } from "../model/content/joined-lists.ts";
import { mergeWithMoves } from "../model/content/merge-moves.ts";
import {
  frontMatterText,
  isProperties,
  withOneFrontMatter,
} from "../model/content/merge-properties.ts";
import type { WriteOptions } from "../model/content/write-content.ts";
import { noteMarkdown } from "../model/export/note-markdown.ts";
import type { Addresses } from "../model/export/write-source.ts";
import { readMarkdown } from "../model/export/read-markdown.ts";
import { contentOf, type SavedNode } from "../model/export/space-file.ts";
import type { Surroundings } from "../model/export/surroundings.ts";
import { propertiesOf } from "../model/import/foreign-text.ts";
import { parseFrontMatter } from "../model/import/front-matter.ts";
import { restoreMentions } from "./restore-mentions.ts";

export const textEdit: WriteOptions = { movesLines: true, wholeWords: true };

export const normalizeText = (text: string): string =>
  text.replace(/^\uFEFF/u, "").replaceAll(/\r\n?/gu, "\n");

export function parseNote(text: string, surroundings: Surroundings): Content {
  const { front, body } = parseFrontMatter(normalizeText(text));
  const { content = [] } = readMarkdown(body, surroundings).toJSON() as SavedNode;
  return mapElements(
    contentOf([...propertiesOf(front, surroundings), ...content]),
    // Stored notes have no null attributes, and blocks are compared with theirs.
    ({ attributes }) =>
      Object.fromEntries(Object.entries(attributes).filter(([, value]) => value !== null)),
  );
}

export function printNote(note: Content, addresses: Addresses): string {
  const content = withOneFrontMatter(note).map(withoutEndSpace);
  const [first, ...others] = content;
  if (isProperties(first)) {
    const yaml = frontMatterText(plainText(first.children));
    const head = `---\n${yaml}\n---\n`;
    // Properties that would not be read back as such stay a code block.
    if (parseFrontMatter(head).front.yaml === yaml) {
      const body = noteMarkdown("", others, addresses);
      return body === "\n" ? head : `${head}\n${body}`;
    }
  }
  const text = noteMarkdown("", content, addresses);
  // A leading rule must not open front matter.
  return parseFrontMatter(text).body === text ? text : text.replace("---", "***");
}

/** Replacing a whole line leaves a space at its end (`writeText`), which means nothing in Markdown. */
function withoutEndSpace(piece: Piece): Piece {
  if (!(piece instanceof Element)) return piece;
  const { name, attributes, children } = piece;
  if (name !== "paragraph" && name !== "heading")
    return new Element(name, attributes, children.map(withoutEndSpace));
  const last = children.at(-1);
  if (!(last instanceof Text) || Object.keys(last.runs.at(-1)?.marks ?? {}).length > 0)
    return piece;
  const text = textOfRuns(last.runs);
  if (!/\S $/u.test(text)) return piece;
  return new Element(
    name,
    attributes,
    children.with(-1, new Text(sliced(last.runs, 0, text.length - 1))),
  );
}

export interface Markdown {
  readonly print: (content: Content) => string;
  /** Prints content and parses it again. */
  readonly roundTrip: (content: Content) => Content;
}

export interface NoteEdit extends Markdown {
  readonly given: Content;
  /** The parsed text that `given` was edited from. */
  readonly base: Content;
  readonly memberNames: readonly string[];
  /** If given, `given` wins where the note has changed the same words. Otherwise both are kept. */
  readonly onConflict?: OnConflict;
}

/** Applies the difference between two versions of a text, and nothing else, to a note. */
export function editedNote(content: Content, edit: NoteEdit): Content {
  if (isSame(edit.base, edit.given)) return content;
  // New text goes before an empty last line. Two devices' texts would run together inside it.
  const [base, text] = [upToLastText(edit.base), upToLastText(content)];
  const given = base.length < edit.base.length ? upToLastText(edit.given) : edit.given;
  const written = withOneFrontMatter(text);
  const current = asRead(written, base, edit);
  const merged = mergeWithMoves(base, given, current, edit.onConflict);
  const wanted = withJoinedLists(merged, [given, current]);
  const next = [...applyEdit(written, current, wanted), ...content.slice(text.length)];
  return restoreMentions(content, next, edit.memberNames);
}

const upToLastText = (content: Content): Content =>
  content.slice(0, content.findLastIndex((piece) => !isEmptyLine(piece)) + 1);

/** Markdown omits the empty last paragraph, in which someone may be about to type. */
export const withoutEmptyEnd = (content: Content): Content =>
  content.slice(0, content.findLastIndex((piece) => !isEmptyLine(piece)) + 1 || content.length);

/**
 * A note's blocks in the form that they have in a parsed text. A block that the text lacks is printed and
 * parsed by itself, so that it cannot change how its neighbours read.
 */
export function asRead(content: Content, text: Content, { print, roundTrip }: Markdown): Content {
  const [inText, inNote] = [text, content].map((each) => new Set(each.map(({ key }) => key)));
  let byPrint: ReadonlyMap<string, Piece> | undefined;
  const blocks = withOneFrontMatter(content).flatMap((block) => {
    if (inText?.has(block.key) || isEmptyLine(block)) return [block];
    byPrint ??= new Map(
      text.flatMap((each) => (inNote?.has(each.key) ? [] : [[print([each]), each]])),
    );
    return (byPrint.size > 0 && byPrint.get(print([block]))) || withoutEmptyEnd(roundTrip([block]));
  });
  // Copy the blocks, because the three versions in a merge must not share objects.
  return mapElements(blocks, ({ attributes }) => attributes);
}

export const mapElements = (
  content: Content,
  attributesOf: (element: Element) => Element["attributes"],
): Content =>
  content.map((piece) =>
    piece instanceof Element
      ? new Element(piece.name, attributesOf(piece), mapElements(piece.children, attributesOf))
      : piece,
  );

export const elementsIn = (content: Content, name: string): Element[] =>
  content.flatMap((piece) => {
    if (!(piece instanceof Element)) return [];
    return piece.name === name ? [piece] : elementsIn(piece.children, name);
  });
