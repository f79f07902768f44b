/** A note for the lab (the sync simulator): the editor's Yjs session with a simulated typist. */
import * as Y from "yjs";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { canonicalState } from "@skein/shared/crdt/engine/yjs-canonical.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import { documentId } from "@skein/shared/id/id.ts";
import { encodeNoteUpdate } from "@skein/shared/crdt/engine/note-operation.ts";
import {
  type NoteEffect,
  type NoteOperation,
  NoteSession,
} from "@skein/shared/note/note-session.ts";
import { type NotePeer, NotePeers } from "../engine/core/note-peers.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import { LabMerge } from "./lab-merge.ts";
import { addParagraph, boldnessOf, paragraphsOf, retype, textOf } from "./paragraphs.ts";
import { recordedTypists, recordedBefore } from "./recording.ts";
import { randomWord, between, randomWords } from "./edit-input.ts";
import type { DocumentPorts, LabDocument, TextLine } from "./lab-document.ts";
import { Tail } from "./tail.ts";

const note = documentId(new Uint8Array(8).fill(0xd0));
/** Size limits that keep the note readable however long the simulation runs. */
const wordsMax = 36;
const paragraphsMax = 4;

const plan = ["We meet on Monday at 10:00.", "Bring 12 chairs."];

/** The kind of automatic edits. Only a plan is merged by words; the others show Yjs alone. */
type Writing = "words" | "bold words" | "recorded" | "plan";

export class LabNote implements LabDocument {
  readonly #ports: DocumentPorts;
  readonly #tail: Tail;
  readonly #authors: NoteAuthors;
  readonly #peers: NotePeers;
  #session: NoteSession<NotePeer>;
  #merge: LabMerge | undefined;
  readonly #writing: Writing;
  /** The recorded keystrokes that this device has yet to type, and its caret. */
  #keys: readonly string[];
  #caret: Y.RelativePosition | undefined;

  constructor(ports: DocumentPorts, writing: Writing) {
    const { suite, tab, index } = ports;
    this.#ports = ports;
    this.#writing = writing;
    this.#keys = writing === "recorded" ? (recordedTypists[index]?.keys ?? []) : [];
    this.#tail = new Tail(ports, note);
    this.#authors = new NoteAuthors(suite, note);
    this.#peers = new NotePeers(suite, tab.replicaId, tab.writer.nonce);
    this.#session = this.#open();
  }

  get lines(): readonly TextLine[] {
    const seen = new Map<string, number>();
    const paragraphs = paragraphsOf(this.#session.doc).map((paragraph, at) => ({
      key: String(at),
      units: boldnessOf(paragraph).map(({ text, isBold }) => {
        const look = isBold ? `${text} in bold` : text;
        const nth = (seen.get(look) ?? 0) + 1;
        seen.set(look, nth);
        return { key: `${look} ${nth}`, text, isBold };
      }),
    }));
    return [...paragraphs, ...(this.#merge?.suggestions ?? [])];
  }

  get digest(): string {
    return toHex(this.#ports.suite.hash("lab/note", canonicalState(this.#session.doc)));
  }

  async pull(): Promise<void> {
    const news = await this.#tail.news();
    if (news === undefined) await this.reopen();
    else this.#receive(news);
  }

  async reopen(): Promise<void> {
    this.#session.close();
    this.#session = this.#open();
    this.#receive(await this.#tail.all());
  }

  write(text: string | undefined): void {
    const { dice } = this.#ports;
    const { doc } = this.#session;
    if (text === undefined && this.#writing === "recorded") {
      return doc.transact(() => this.#typeNextKey(doc));
    }
    if (this.#writing === "plan") return doc.transact(() => this.#changePlan(doc, text));
    doc.transact(() => {
      const texts = paragraphsOf(doc);
      const count = texts.reduce((sum, each) => sum + wordsOf(textOf(each)).length, 0);
      const last = texts.at(-1);
      if (last === undefined || (texts.length < paragraphsMax && count > 8 * texts.length)) {
        addParagraph(doc, text ?? randomWords(dice, 3));
        return;
      }
      if (text !== undefined) return last.insert(last.length, ` ${text}`);
      const into = texts[between(dice, 0, texts.length - 1)] ?? last;
      const before = textOf(into);
      const places = wordStarts(before);
      const at = places[between(dice, 0, places.length - 1)] ?? 0;
      const isFull = count >= wordsMax || dice.fraction() < 0.2;
      const length = before.slice(at).search(/ |$/) + 1;
      if (this.#writing === "bold words" && length > 1 && dice.fraction() < 0.4) {
        const isBold = dice.fraction() < 0.7;
        return into.format(at, length - 1, { bold: isBold ? true : null });
      }
      if (isFull && at + length <= before.length) into.delete(at, length);
      else into.insert(at, `${randomWord(dice)} `);
    });
  }

  /** `old > new` replaces words, and any other text is added at the end. */
  #changePlan(doc: Y.Doc, text: string | undefined): void {
    const { dice } = this.#ports;
    const texts = paragraphsOf(doc);
    const last = texts.at(-1);
    if (last === undefined) {
      for (const line of plan) addParagraph(doc, line);
    } else if (text === undefined) {
      const words = texts.flatMap((each) => wordsOf(textOf(each)));
      retype(doc, words[between(dice, 0, words.length - 1)] ?? "", randomWord(dice));
    } else if (text.includes(">")) {
      const [old = "", replacement = ""] = text.split(">", 2).map((part) => part.trim());
      retype(doc, old, replacement);
    } else last.insert(last.length, ` ${text}`);
  }

  /** Types the next recorded key at the caret's current position. */
  #typeNextKey(doc: Y.Doc): void {
    const hand = recordedTypists[this.#ports.index];
    if (hand === undefined) return;
    if (paragraphsOf(doc).length === 0) {
      for (const line of recordedBefore) addParagraph(doc, line);
      return;
    }
    const [key, ...rest] = this.#keys;
    if (key === undefined) return;
    this.#keys = rest;
    const { text, index } = this.#place(doc, hand.line);
    if (key === "⌫") {
      if (index > 0) text.delete(index - 1, 1);
      this.#setCaret(text, Math.max(0, index - 1));
    } else if (key === "\n") {
      this.#setCaret(addParagraph(doc, "", text), 0);
    } else if (key === "↓") {
      const texts = paragraphsOf(doc);
      const below = texts[texts.indexOf(text) + 1] ?? text;
      this.#setCaret(below, below.length);
    } else {
      text.insert(index, key);
      this.#setCaret(text, index + 1);
    }
  }

  #place(doc: Y.Doc, line: number): { readonly text: Y.XmlText; readonly index: number } {
    const caret = this.#caret && Y.createAbsolutePositionFromRelativePosition(this.#caret, doc);
    if (caret?.type instanceof Y.XmlText) return { text: caret.type, index: caret.index };
    const texts = paragraphsOf(doc);
    const text = texts[line] ?? texts.at(-1) ?? addParagraph(doc, "");
    return { text, index: text.length };
  }

  #setCaret(text: Y.XmlText, index: number): void {
    this.#caret = Y.createRelativePositionFromTypeIndex(text, index);
  }

  close(): void {
    this.#session.close();
  }

  #receive(updates: readonly TailUpdate[]): void {
    this.#merge?.receive(updates);
    this.#session.receive(this.#authors.authored(updates));
  }

  #open(): NoteSession<NotePeer> {
    const session: NoteSession<NotePeer> = new NoteSession<NotePeer>({
      clock: this.#ports.env.clock,
      emit: (effect) => this.#do(session, effect),
      nextPeer: () => this.#peers.next(note),
    });
    if (this.#writing === "plan")
      this.#merge = new LabMerge(this.#ports, session.doc, this.#authors);
    return session;
  }

  #do(session: NoteSession<NotePeer>, effect: NoteEffect<NotePeer>): void {
    const { actor, env, onBug } = this.#ports;
    switch (effect.kind) {
      case "persist":
        return void this.#persist(effect.operations).then(() => session.persisted(), onBug);
      case "wake":
        return actor.after(effect.at - env.clock.now(), () => session.woke());
      case "omitted":
        return onBug(new Error(`content was omitted from a note: ${effect.reasons.join("; ")}`));
      case "observer failed":
        return onBug(effect.error);
      case "ended":
        return onBug(new Error(`a note session ended: ${effect.reason}`));
    }
  }

  async #persist(operations: readonly NoteOperation<NotePeer>[]): Promise<void> {
    await this.#ports.tab.writer.append(note, ({ seq, openedAt }) =>
      operations.map(({ peer, update }) => ({
        kind: updateKind,
        payload: encodeNoteUpdate({
          peer: { distance: seq - openedAt, counter: peer.counter },
          update,
        }),
      })),
    );
  }
}

const wordsOf = (text: string): string[] => text.split(" ").filter((word) => word !== "");

const wordStarts = (text: string): number[] => [
  0,
  ...[...text.matchAll(/ (?=\S)/g)].map(({ index }) => index + 1),
];
