/** Reads and writes a note's paragraphs without an editor, for the lab (the sync simulator). */
import * as Y from "yjs";
import { noteContent } from "@skein/shared/note/note-schema.ts";

export function paragraphsOf(doc: Y.Doc): Y.XmlText[] {
  return noteContent(doc)
    .toArray()
    .flatMap((node) => (node instanceof Y.XmlElement ? node.toArray() : []))
    .filter((node) => node instanceof Y.XmlText);
}

/** Inserts a paragraph after `below`, or at the end. */
export function addParagraph(doc: Y.Doc, words: string, below?: Y.XmlText): Y.XmlText {
  const content = noteContent(doc);
  const paragraph = new Y.XmlElement("paragraph");
  const at = content.toArray().findIndex((each) => each === below?.parent);
  content.insert(at < 0 ? content.length : at + 1, [paragraph]);
  const text = new Y.XmlText(words);
  paragraph.insert(0, [text]);
  return text;
}

export const textOf = (text: Y.XmlText): string =>
  partsOf(text)
    .map(({ insert }) => insert)
    .join("");

/** Changes the first occurrence of `old`. Like a person, it retypes only the characters that differ. */
export function retype(doc: Y.Doc, old: string, text: string): void {
  const paragraph = paragraphsOf(doc).find((each) => textOf(each).includes(old));
  if (paragraph === undefined) return;
  const [before, after] = [Array.from(old), Array.from(text)];
  let at = textOf(paragraph).indexOf(old);
  while (before.length > 0 && before[0] === after[0]) {
    at += before.shift()?.length ?? 0;
    after.shift();
  }
  while (before.length > 0 && before.at(-1) === after.at(-1)) {
    before.pop();
    after.pop();
  }
  paragraph.delete(at, before.join("").length);
  paragraph.insert(at, after.join(""));
}

/** Splits the text into words. A word is bold if its first character is. */
export function boldnessOf(text: Y.XmlText): { readonly text: string; readonly isBold: boolean }[] {
  const characters = partsOf(text).flatMap(({ insert, attributes }) =>
    Array.from(insert, (letter) => ({ letter, isBold: attributes?.bold === true })),
  );
  const words: { text: string; isBold: boolean }[] = [];
  let isInWord = false;
  for (const { letter, isBold } of characters) {
    const word = words.at(-1);
    if (letter === " ") isInWord = false;
    else if (isInWord && word !== undefined) word.text += letter;
    else {
      words.push({ text: letter, isBold });
      isInWord = true;
    }
  }
  return words;
}

/** Yjs types the delta as `any`. */
const partsOf = (text: Y.XmlText) =>
  text.toDelta() as readonly { insert: string; attributes?: { readonly bold?: boolean | null } }[];
