/** Changes an open note character by character, as an editor does, and reads its comments. */
import { cutBy, entriesOf } from "@skein/client/model/history/cuts.ts";
import { FlatNote } from "@skein/client/model/suggestions/flat-note.ts";
import { openSuggestions } from "@skein/client/model/suggestions/open-suggestions.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { suggestedText } from "@skein/shared/note/suggestions.ts";
import { noteContent, noteCopies } from "@skein/shared/note/note-schema.ts";
import * as Y from "yjs";

const textOf = (line: Y.XmlText): string =>
  (line.toDelta() as { insert: string }[]).map(({ insert }) => insert).join("");

function linesIn(parent: Y.XmlFragment): Y.XmlText[] {
  return parent
    .toArray()
    .flatMap((child) => (child instanceof Y.XmlText ? child : linesIn(child as Y.XmlElement)));
}

export class Typist {
  readonly #note: OpenNote;

  constructor(note: OpenNote) {
    this.#note = note;
  }

  /** Selects `old`, which follows `before`, and types over it. */
  typeOver(old: string, text: string, before = ""): void {
    const { line, at } = this.#find(before + old);
    const start = at + before.length;
    this.#note.doc.transact(() => {
      line.delete(start, old.length);
      line.insert(start, text.slice(0, 1));
    });
    line.insert(start + 1, text.slice(1));
  }

  /** Presses Backspace until `old` is gone, and then types. */
  retype(old: string, text: string): void {
    const { line, at } = this.#find(old);
    for (let end = at + old.length; end > at; end--) line.delete(end - 1, 1);
    line.insert(at, text);
  }

  link(text: string, href: string): void {
    const { line, at } = this.#find(text);
    line.format(at, text.length, { link: { href } });
  }

  /** Presses Enter before `text` in the note's only paragraph. */
  split(text: string): void {
    const { doc } = this.#note;
    const { line, at } = this.#find(text);
    doc.transact((transaction) => {
      const block = new Y.XmlElement("paragraph");
      block.insert(0, [new Y.XmlText(textOf(line).slice(at))]);
      line.delete(at, line.length - at);
      noteContent(doc).insert(1, [block]);
      for (const [key, value] of entriesOf(cutBy(transaction))) noteCopies(doc).set(key, value);
    });
  }

  #find(text: string): { readonly line: Y.XmlText; readonly at: number } {
    const line = linesIn(noteContent(this.#note.doc)).find((each) => textOf(each).includes(text));
    if (line === undefined) throw new Error(`The note has no "${text}".`);
    return { line, at: textOf(line).indexOf(text) };
  }
}

export async function typeIn(
  space: Space,
  note: DocumentId,
  type: (typist: Typist) => void,
): Promise<void> {
  const open = await space.notes.open(note);
  type(new Typist(open));
  await open.close();
}

/** The first message of each thread that the note shows, or the text that it suggests. */
export async function commentsIn(space: Space, note: DocumentId): Promise<string[]> {
  const comments = await space.comments.open(note);
  const texts = comments.threads
    .get()
    .map(({ messages, suggestion }) =>
      suggestion ? suggestedText(suggestion) : (messages[0]?.text ?? ""),
    );
  comments.close();
  return texts;
}

/** For each suggestion, its line as it would read if that suggestion alone were accepted. */
export async function suggestedLines(space: Space, note: DocumentId): Promise<string[]> {
  const { doc, close } = await space.notes.loaded.carry(note);
  const { text } = new FlatNote(doc);
  const lines = openSuggestions(doc).map((suggestion) => {
    const { from, to } = suggestion.now;
    const [before, after] = [text.slice(0, from).split("\n").at(-1), text.slice(to).split("\n")[0]];
    return `${before}${suggestedText(suggestion)}${after}`;
  });
  await close();
  return lines.toSorted();
}
