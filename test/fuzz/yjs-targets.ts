/**
 * Fuzzes the validation in front of Yjs. A note must apply every update that passes it, and be the
 * same after a reload. A corrupted snapshot must be rejected.
 */
import { equalBytes, fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { internUpdate, joinUpdates, resolveUpdate } from "@skein/shared/crdt/engine/yjs-update.ts";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import * as Y from "yjs";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { loadVectors } from "../support/vectors.ts";
import { Broken, type Input, type Outcome, type TargetEntry } from "./target.ts";
import { piece, Steps } from "./history.ts";
import { hostileUpdate } from "./hostile-update.ts";

export const yjsTargets: readonly TargetEntry[] = [
  {
    name: "yjs-update",
    about: "the guard before Yjs: what it lets through has one form",
    open: () => ({
      name: "yjs-update",
      seeds: updateSeeds(),
      run: ([bytes]) => guardUpdate(bytes),
    }),
  },
  {
    name: "yjs-document",
    about: "a note that takes three authors' updates, is kept and loaded again",
    open: () => ({
      name: "yjs-document",
      seeds: [noteHistory(1), noteHistory(2), noteHistory(3), vectorHistory()],
      isSequence: true,
      run: runNote,
      mutate: writeOn,
    }),
  },
  {
    name: "yjs-snapshot",
    about: "a note's snapshot from a disk that damaged it",
    open: () => ({
      name: "yjs-snapshot",
      seeds: noteSnapshots(),
      run: ([bytes]) => loadNote(bytes),
    }),
  },
];

const none = new Uint8Array(0);

/** Client ids from largest to smallest, so that both id orders are tested. */
const clients = [Number.MAX_SAFE_INTEGER - 1, 2 ** 52 + 12_345, 77];

function guardUpdate(bytes: Uint8Array = none): Outcome {
  const own = clients[0] ?? 0;
  const read = resolveUpdate(bytes, own);
  if (isMalformed(read)) return { kind: "refused", fault: read.fault, reason: read.message };
  const again = internUpdate(joinUpdates(own, [read]), own);
  if (isMalformed(again)) throw new Broken(`two guards: ${again.message}`);
  if (!equalBytes(again, bytes)) throw new Broken(`two forms: ${toHex(again)}`);
  return { kind: "accepted", value: read };
}

function runNote(input: Input): Outcome {
  const note = newNote();
  const steps = new Steps();
  for (const bytes of input) {
    const client = clients[bytes[0] ?? 0];
    if (client === undefined) continue;
    steps.take(() => note.apply([{ client, update: bytes.subarray(1) }]));
  }
  const loaded = newNote();
  if (!loaded.load(note.snapshot())) throw new Broken(`lost: ${loaded.damage ?? "no snapshot"}`);
  // Items with forged origins may be reordered by a reload (docs/security.md), so compare only
  // state vectors. yjs-document.test.ts checks the order of honest edits.
  const held = [note, loaded].map(({ doc }) => toHex(Y.encodeStateVector(doc)));
  if (held[0] !== held[1]) throw new Broken("changed: a note lost something when it was loaded");
  if (loaded.waiting !== note.waiting) throw new Broken("changed: what waits in a note was lost");
  note.close();
  loaded.close();
  return steps.outcome();
}

function loadNote(bytes: Uint8Array = none): Outcome {
  const note = newNote();
  const isLoaded = note.load(bytes);
  const reason = note.damage ?? "no snapshot";
  note.close();
  return isLoaded ? { kind: "accepted", value: {} } : { kind: "refused", fault: "damaged", reason };
}

function newNote(): YjsDocument {
  const note = new YjsDocument();
  defineNote(note.doc);
  return note;
}

/** Three authors who write, format, delete, nest and set, each seeing the others' work at times. */
function noteHistory(seed: number): Input {
  const dice = new Prng(seed);
  const pieces: Uint8Array[] = [];
  const notes = clients.map((client) => {
    const note = newNote();
    note.write(() => ({ client, clock: 0 }));
    return note;
  });
  const read = clients.map(() => 0);
  for (let turn = 0; turn < 24; turn++) {
    const author = turn < 2 ? 0 : dice.between(0, 2);
    const note = notes[author];
    if (note === undefined) throw new Error("an author for every note");
    for (let at = read[author] ?? 0; at < pieces.length; at++) {
      const [from = 0, ...update] = pieces[at] ?? none;
      if (from === author) continue;
      note.apply([{ client: clients[from] ?? 0, update: Uint8Array.from(update) }]);
    }
    read[author] = pieces.length;
    note.doc.transact(() => editNote(note.doc, dice));
    for (const { update } of note.take(60_000).updates) pieces.push(piece(author, update));
  }
  return pieces;
}

function editNote(doc: Y.Doc, dice: Prng): void {
  const content = noteContent(doc);
  const texts = content
    .toArray()
    .flatMap((node) => (node instanceof Y.XmlElement ? node.toArray() : []))
    .filter((node) => node instanceof Y.XmlText);
  const meta = doc.getMap<unknown>("meta");
  const words = ["word", "häßlich", "👩‍👩‍👧", " ", "a longer run of text"];
  const text = texts.length > 0 ? dice.pick(texts) : undefined;
  switch (text === undefined ? 0 : dice.between(0, 7)) {
    case 0: {
      const paragraph = new Y.XmlElement(dice.pick(["paragraph", "heading"]));
      paragraph.setAttribute("level", "2");
      paragraph.insert(0, [new Y.XmlText(dice.pick(words))]);
      return content.insert(dice.between(0, content.length), [paragraph]);
    }
    case 1:
    case 2:
      return text?.insert(dice.between(0, text.length), dice.pick(words));
    case 3:
      return text?.format(0, text.length, { [dice.pick(["bold", "link"])]: { href: "x" } });
    case 4:
      return text?.delete(0, Math.min(3, text.length));
    case 5:
      return text?.insertEmbed(0, { image: [1, null, { a: true }] });
    case 6:
      meta.set(
        dice.pick(["k", "schema"]),
        dice.pick([1, 1.5, "s", null, [2 ** 40, -5], { a: {} }]),
      );
      return undefined;
    default:
      if (content.length > 1) content.delete(0, 1);
      else meta.set("bytes", new Uint8Array(3));
      return undefined;
  }
}

/**
 * Adds an update that no editor would produce but that passes validation, at its author's clock.
 */
function writeOn(input: Input, _others: readonly Input[], dice: Prng): Input {
  const states = clients.map((client) => clockAfter(input, client));
  const author = dice.between(0, 2);
  const update = hostileUpdate({ clients, states, author, start: states[author] ?? 0 }, dice);
  const interned = internUpdate(update, clients[author] ?? 0);
  return isMalformed(interned) ? input : [...input, piece(author, interned)];
}

/** The starting clock of the client's next update, assuming that all pieces are accepted. */
function clockAfter(input: Input, client: number): number {
  let clock = 0;
  for (const bytes of input) {
    if (clients[bytes[0] ?? 0] !== client) continue;
    const read = resolveUpdate(bytes.subarray(1), client);
    if (!isMalformed(read) && read.span?.start === clock) clock = read.span.end;
  }
  return clock;
}

const vectorHistory = (): Input =>
  loadVectors<{ bytes: readonly (readonly [string, string])[] }>("note-updates.json").map(
    ({ bytes }) => piece(0, fromHex(bytes.map(([, hex]) => hex).join(""))),
  );

function updateSeeds(): Input[] {
  const own = [...noteHistory(4), ...vectorHistory()].map((each) => [each.subarray(1)]);
  return [...own, ...yjsNasty.map(({ hex }) => [fromHex(hex)])];
}

/**
 * Updates that are known to hang or exhaust Yjs's own decoders, and that any member could write to
 * a log. yjs-update.test.ts asserts how each is handled.
 */
const yjsNasty: readonly { readonly hex: string }[] = [
  // github.com/yjs/yjs/issues/687: version 2, 2^37 structs in a run of lengths.
  { hex: "00010000000001000100010200001602000001fdffffffff7f0000" },
  { hex: "0101028280808080808010000000" },
  { hex: "01010201040101740000" },
];

function noteSnapshots(): Input[] {
  return [1, 2, 3].map((seed) => {
    const note = newNote();
    const history = noteHistory(seed);
    // One history omits its first updates, which leaves the rest pending.
    for (const bytes of seed === 3 ? history.slice(2) : history) {
      note.apply([{ client: clients[bytes[0] ?? 0] ?? 0, update: bytes.subarray(1) }]);
    }
    return [note.snapshot()];
  });
}
