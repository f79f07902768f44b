/**
 * Three writers, unaware of each other, split lines, type, undo and repair the merged result. These
 * tests edit the documents as an editor would; test/fuzz/editors uses real editors.
 */
import type { Editor } from "@tiptap/core";
import { expect, it } from "vitest";
import type { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { preserveConcurrentText } from "@skein/shared/note/lines.ts";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import { Cell } from "../../../platform/observable.ts";
import { wroteEvent } from "../editor/quiet-binding.ts";
import { followCuts } from "./cut-lines.ts";

type Delta = { readonly insert: string }[];

interface Update {
  readonly bytes: Uint8Array;
  /** How many updates from each writer the author had received. */
  readonly after: ReadonlyMap<Writer, number>;
}

class Writer {
  readonly doc = newDocument();
  readonly undoing: Y.UndoManager;
  readonly updates: Update[] = [];
  readonly heard = new Map<Writer, number>();
  readonly #content = this.doc.getXmlFragment("content");

  constructor(client: number, begun?: Uint8Array) {
    const { doc } = this;
    doc.clientID = client;
    preserveConcurrentText(doc);
    if (begun) Y.applyUpdate(doc, begun);
    const trackedOrigins = new Set([this]);
    this.undoing = new Y.UndoManager(this.#content, { trackedOrigins, captureTimeout: 0 });
    const edited: Uint8Array[] = [];
    doc.on("update", (bytes, _origin, _doc, { local }) => {
      if (local) edited.push(bytes);
    });
    // As in `YjsDocument.take`, no update is sent until all transactions have finished.
    doc.on("afterAllTransactions", () => {
      if (edited.length === 0) return;
      this.updates.push({ bytes: Y.mergeUpdates(edited.splice(0)), after: new Map(this.heard) });
    });
    // With a non-empty selection, there is no caret to preserve.
    const editor = { isDestroyed: false, state: { selection: { empty: false } } };
    const awareness = { getStates: () => new Map(), setLocalStateField() {} };
    followCuts(editor as unknown as Editor, {
      ...{ doc, awareness: awareness as unknown as Awareness, readOnly: new Cell(false) },
    });
  }

  get lines(): string[] {
    return this.#content.toArray().map((_, line) => this.#words(line));
  }

  begin(words: string): void {
    this.#edit(() => this.#put(0, [{ insert: words }]));
  }

  type(line: number, at: number, words: string): void {
    this.#edit(() => this.#text(line).insert(at, words));
  }

  bold(line: number, isOn: boolean): void {
    const text = this.#text(line);
    this.#edit(() => text.format(0, text.length, { bold: isOn ? {} : null }));
  }

  cut(line: number, at: number): void {
    const text = this.#text(line);
    let before = at;
    const half = (text.toDelta() as Delta).flatMap((part) => {
      const insert = part.insert.slice(Math.max(0, before));
      before -= part.insert.length;
      return insert === "" ? [] : [{ ...part, insert }];
    });
    this.#edit(() => {
      text.delete(at, text.length - at);
      this.#put(line + 1, half);
    });
  }

  undoAll(): void {
    while (this.undoing.undo());
  }

  /**
   * Applies `count` of the other writer's updates and their dependencies together. Returns false if
   * none was new.
   */
  async hear(other: Writer, count = other.updates.length): Promise<boolean> {
    const coming: Uint8Array[] = [];
    const want = (author: Writer, upTo: number): void => {
      if (author === this) return;
      for (const { bytes, after } of author.updates.slice(this.heard.get(author) ?? 0, upTo)) {
        for (const [each, heard] of after) want(each, heard);
        this.heard.set(author, (this.heard.get(author) ?? 0) + 1);
        coming.push(bytes);
      }
    };
    want(other, count);
    const apply = () => coming.forEach((bytes) => Y.applyUpdate(this.doc, bytes));
    if (coming.length > 0) Y.transact(this.doc, apply, null, false);
    // The repair runs in a microtask.
    await Promise.resolve();
    return coming.length > 0;
  }

  #text(line: number): Y.XmlText {
    return (this.#content.get(line) as Y.XmlElement).get(0) as Y.XmlText;
  }

  #words(line: number): string {
    const parts = (this.#text(line) as Y.XmlText | undefined)?.toDelta() as Delta | undefined;
    return parts?.map(({ insert }) => insert).join("") ?? "";
  }

  #put(line: number, words: Delta): void {
    const [block, text] = [new Y.XmlElement("paragraph"), new Y.XmlText()];
    this.#content.insert(line, [block]);
    block.insert(0, [text]);
    text.applyDelta(words);
  }

  #edit(change: () => void): void {
    this.doc.transact((transaction) => {
      change();
      this.doc.emit(wroteEvent, [transaction] as never);
    }, this);
  }
}

type Three = readonly [Writer, Writer, Writer];

function three(words: string, [p, q, r]: readonly number[] = [1, 2, 3]): Three {
  const first = new Writer(99);
  first.begin(words);
  const begun = Y.encodeStateAsUpdate(first.doc);
  return [new Writer(p ?? 1, begun), new Writer(q ?? 2, begun), new Writer(r ?? 3, begun)];
}

/** All writers send, then all receive. Returns false if there were no updates. */
async function round(all: Three): Promise<boolean> {
  const sent = all.map((author) => [author, author.updates.length] as const);
  let isAnyNew = false;
  for (const writer of all) {
    for (const [author, count] of sent) if (await writer.hear(author, count)) isAnyNew = true;
  }
  return isAnyNew;
}

/** Syncs until no updates remain, and returns the converged lines. */
async function atRest(all: Three): Promise<string[]> {
  for (let rounds = 0; await round(all); rounds++) {
    if (rounds > 25) throw new Error("they never end putting it right");
  }
  const [{ lines }] = all;
  for (const writer of all) expect(writer.lines).toEqual(lines);
  return lines;
}

it("undo removes a user's typing even after someone else's line split has moved it, and redo restores it", async () => {
  const all = three("aa bb cc ");
  const [p, q] = all;
  p.type(0, 6, "p1 ");
  q.cut(0, 3);
  await round(all);
  p.undoAll();
  expect(await atRest(all)).toEqual(["aa ", "bb cc "]);
  p.undoing.redo();
  expect(await atRest(all)).toEqual(["aa ", "bb p1 cc "]);
  p.undoAll();
  expect(await atRest(all)).toEqual(["aa ", "bb cc "]);
});

it("undoing a line split rejoins the line, including text that someone else typed in its second half", async () => {
  const all = three("aa bb cc ");
  const [p, q] = all;
  q.cut(0, 3);
  await atRest(all);
  p.type(1, 3, "p1 ");
  await atRest(all);
  q.undoAll();
  expect(await atRest(all)).toEqual(["aa bb p1 cc "]);
});

it("no text is lost or doubled when two people split a line at the same place and one of them undoes it", async () => {
  const all = three("aa bb cc ", [2, 1, 3]);
  const [p, q] = all;
  p.cut(0, 3);
  q.cut(0, 3);
  await q.hear(p);
  p.undoAll();
  await p.hear(q, 1);
  expect((await atRest(all)).join("")).toBe("aa bb cc ");
});

it("undoing and redoing a line split keeps another writer's later split", async () => {
  const all = three("aa bb cc ");
  const [p, q] = all;
  p.cut(0, 3);
  await atRest(all);
  q.cut(1, 3);
  await atRest(all);
  p.undoAll();
  expect(await atRest(all)).toEqual(["aa bb ", "cc "]);
  p.undoing.redo();
  expect(await atRest(all)).toEqual(["aa ", "bb ", "cc "]);
});

it("no text is doubled when two people split a line at the same place while a third device writes malformed data", async () => {
  const all = three("aa bb cc ");
  const [p, q, r] = all;
  p.cut(0, 3);
  q.cut(0, 3);
  r.doc.transact((transaction) => {
    const id = Y.createID(r.doc.clientID, Y.getState(r.doc.store, r.doc.clientID));
    const content = new Y.ContentAny([1]);
    new Y.Item(id, null, null, null, null, noteCopies(r.doc), null, content).integrate(
      transaction,
      0,
    );
  });
  await r.hear(q);
  await p.hear(r);
  expect((await atRest(all)).join("")).toBe("aa bb cc ");
});

it("a line's text is kept when another device falsely marks it as a duplicate left by a line split", async () => {
  const all = three("aa bb cc ");
  const [p, q] = all;
  p.type(0, 0, "aa bb cc ");
  p.undoAll();
  await atRest(all);
  noteCopies(q.doc).set("99:2", [1, 0, 9, 2]);
  expect(await atRest(all)).toEqual(["aa bb cc "]);
});

const begun = "aa bb cc dd ";
const written = /[pqr]\d+ /gu;
const clients = [
  [1, 2, 3],
  [3, 2, 1],
  [2, 3, 1],
  [2, 1, 3],
];
/**
 * Above this seed, writers also undo before syncing, and their ids may exceed the first writer's.
 */
const plainSeeds = 2_000;
/** Above this seed, writers also undo and redo some steps. */
const seedsWithoutRedo = 10_000;

/** Returns the words that were typed, each of which begins with the letter of its author. */
async function story(all: Three, seed: number): Promise<readonly string[]> {
  let state = seed * 7_919;
  const dice = (sides: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * sides);
  };
  // Bold, cut (split a line), type, hear (receive updates), undo, redo.
  const acts = [
    seed % 2 === 1 ? "bbcctttttth" : "bbcctttthhhh",
    seed > plainSeeds ? "chu" : "",
    seed > seedsWithoutRedo ? "hr" : "",
  ].join("");
  let said: string[] = [];
  for (let step = 0; step < 15 + (seed % 50); step++) {
    const [act, who, a, b, c] = [acts[dice(acts.length)], dice(3), dice(999), dice(999), dice(999)];
    const writer = all[who] ?? all[0];
    const other = all[(who + 1 + (a % 2)) % 3] ?? all[0];
    // Some consecutive actions form a single undo step.
    writer.undoing.captureTimeout = c % 3 > 0 && seed % 3 > 0 ? Infinity : 0;
    const { lines } = writer;
    const line = a % lines.length;
    const words = lines[line] ?? "";
    const gaps = [0, ...[...words.matchAll(/ /gu)].map(({ index }) => index + 1)];
    const at = gaps[b % gaps.length] ?? 0;
    if (act === "b") writer.bold(line, c % 4 > 0);
    if (act === "c" && at > 0 && at < words.length) writer.cut(line, at);
    if (act === "t") {
      const word = `${"pqr"[who]}${step} `;
      said.push(word);
      writer.type(line, at, word);
    }
    if (act === "u") {
      writer.undoAll();
      said = said.filter((word) => word[0] !== "pqr"[who]);
    }
    if (act === "r") {
      writer.undoing.clear(false, true);
      for (let steps = b % 6; steps >= 0; steps--) writer.undoing.undo();
      if (c % 4 === 1) await atRest(all);
      if (c % 4 === 2) await writer.hear(other);
      if (c % 4 === 3) await other.hear(writer);
      while (writer.undoing.redo());
    }
    if (act === "h") {
      const some = (writer.heard.get(other) ?? 0) + 1 + (b % 4);
      await writer.hear(other, c % 2 === 1 ? undefined : some);
    }
  }
  return said;
}

/**
 * Regression seeds. 1059: every copy of some characters was deleted. 1064: typing, a move and a
 * split in one undo step. 1591: Enter deleted characters other than those after the caret. 2104: an
 * undone split lost half its line. 2379: two words swapped places endlessly. 10672: a redone word
 * was dropped in favour of a copy that others had deleted.
 */
const seeds = [
  1_059,
  1_064,
  1_591,
  2_104,
  2_379,
  10_672,
  ...Array.from({ length: 60 }, (_, at) =>
    [0, plainSeeds, seedsWithoutRedo].map((first) => first + at + 1),
  ).flat(),
];

it.each(seeds)(
  "after three people's random edits and line splits, each typed word appears once until its author undoes it (seed %i)",
  async (seed) => {
    const above = seed > plainSeeds && seed % 7 < 3 ? 100 : 0;
    const all = three(
      begun,
      clients[seed % clients.length]?.map((client) => client + above),
    );
    let said = await story(all, seed);
    const check = async () => {
      const text = (await atRest(all)).join("");
      expect((text.match(written) ?? []).toSorted()).toEqual(said.toSorted());
      expect(text.replace(written, "").split("").toSorted()).toEqual(begun.split("").toSorted());
    };
    await check();
    for (const [who, writer] of all.entries()) {
      // Other writers may receive each undo step separately.
      while (seed % 5 === 0 && writer.undoing.undo()) {
        for (const other of all) await other.hear(writer);
      }
      writer.undoAll();
      said = said.filter((word) => word[0] !== "pqr"[who]);
      await check();
    }
  },
);
