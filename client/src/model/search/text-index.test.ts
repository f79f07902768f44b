import { expect, it } from "vitest";
import { type OrderKey, stampOfKey } from "@skein/shared/crdt/order-key.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { marked, matchesQuery } from "../text/words.ts";
import { findIn } from "./palette-search.ts";
import { TextIndex } from "./text-index.ts";
import type { TextQuery } from "./text-query.ts";

const document = "general" as DocumentId;
const ana = "ana" as MemberId;
const query = (words: string, filters: Partial<TextQuery> = {}): TextQuery => ({
  ...{
    words,
    from: undefined,
    in: undefined,
    beforeMs: undefined,
    hasLink: false,
    hasFile: false,
    tags: undefined,
  },
  ...filters,
});

interface Said {
  readonly lamport: number;
  readonly text: string;
  readonly isAnas?: boolean;
  readonly files?: string;
}

const [anas, others] = ["a".repeat(32) as ReplicaId, "b".repeat(32) as ReplicaId];

/** Indexes messages as one range, oldest first. Each timestamp is ten times the Lamport time. */
function put(into: TextIndex, said: readonly Said[], channel = document): void {
  const words = into.wordsOf(
    said.map(({ lamport, text, isAnas = false, files }) => {
      const id = { replica: isAnas ? anas : others, seq: lamport, index: 0 };
      return { id, lamport, atMs: 10 * lamport, text, files };
    }),
  );
  const members = words.authors.map((author) => (author === anas ? ana : undefined));
  into.putStretch({ channel, to: said.at(-1)?.lamport ?? 0, words, members });
}

/** Identifies matching notes by id, and matching messages by Lamport time. */
const found = (within: TextIndex, ...asked: Parameters<typeof query>) =>
  within.find(query(...asked)).map((id) => {
    const [note, key] = id.split(" ");
    return key === undefined ? note : stampOfKey(key as OrderKey).lamport;
  });

const note = "drying" as DocumentId;
const index = new TextIndex();
put(index, [{ lamport: 1, isAnas: true, text: "Plums on Saturday" }]);
put(index, [{ lamport: 2, text: "No plums, but pears" }]);
index.putNotes([{ id: note, text: "How to dry plums: https://plums.test" }]);

it("ranks notes before messages, and messages newest first", () => {
  expect(found(index, "plums")).toEqual([note, 2, 1]);
});

it("finds a hyphenated word when the query is one word", () => {
  const text = "Don’t e-mail the Wi-Fi key to 1,000 people";
  const parted = new TextIndex();
  put(parted, [{ lamport: 1, text }]);
  parted.putNotes([{ id: note, text }]);
  for (const words of ["dont", "email", "wifi", "1000", "wi-fi", "mail"]) {
    expect([words, ...found(parted, words)]).toEqual([words, note, 1]);
  }
  expect(found(parted, "thewifi")).toEqual([]);
  expect(found(parted, "wi-fi-key")).toEqual([note, 1]);
});

it("finds a single word when the query is hyphenated", () => {
  const whole = new TextIndex();
  const texts = ["Dont email the WiFi key", "The Wi-Fi is down", "WiFi for 1000 people", "A wig"];
  put(
    whole,
    texts.map((text, at) => ({ lamport: at + 1, text })),
  );
  whole.putNotes([{ id: note, text: texts[0] ?? "" }]);
  expect(found(whole, "wi-fi")).toEqual([note, 3, 2, 1]);
  expect(found(whole, "don’t e-mail key")).toEqual([note, 1]);
  expect(found(whole, "1,000")).toEqual([3]);
  expect(found(whole, "1.0")).toEqual([]);
  expect(found(whole, "wi fi")).toEqual([2]);
  expect(found(whole, "e-mail pears")).toEqual([]);
});

it("requires every query word, and matches the last as a prefix", () => {
  expect(found(index, "plums sat")).toEqual([1]);
  expect(found(index, "plums sunday")).toEqual([]);
});

it("a search never returns a message because of words in the messages next to it", () => {
  const some = new TextIndex();
  const texts = ["plums", "", "pears\nplums", "…", "", "pears", ""];
  put(
    some,
    texts.map((text, lamport) => ({ lamport, text })),
  );
  expect(found(some, "plums pears")).toEqual([2]);
  expect(found(some, "pears")).toEqual([5, 2]);
  expect(found(some, "", { in: [document] })).toEqual([6, 5, 4, 3, 2, 1, 0]);
});

it("finds the notes whose text contains a given note title as a whole phrase", () => {
  expect(index.notesNaming("dry plums")).toEqual([note]);
  expect(index.notesNaming("Plum")).toEqual([]);
  expect(index.notesNaming("plums, dry")).toEqual([]);
  expect(index.notesNaming(" ")).toEqual([]);
});

it("returns no results for an empty query", () => {
  expect(index.find(query(" "))).toEqual([]);
});

it("applies filters, even without search terms", () => {
  expect(found(index, "plums", { from: [ana] })).toEqual([1]);
  expect(found(index, "", { in: [document] })).toEqual([2, 1]);
  expect(found(index, "", { beforeMs: 20 })).toEqual([1]);
  expect(found(index, "", { hasLink: true })).toEqual([note]);
  expect(found(index, "plums", { from: [] })).toEqual([]);
});

it("matches an edited text by its new content only", () => {
  put(index, [{ lamport: 1, text: "Cherries on Saturday" }]);
  expect(found(index, "cherries")).toEqual([1]);
  expect(found(index, "plums")).toEqual([note, 2]);
  index.putNotes([{ id: note, text: "How to dry cherries" }]);
  expect(found(index, "plums")).toEqual([2]);
});

it("does not find items that were removed from the index", () => {
  index.dropStretch(document, 1);
  index.dropStretch(document, 99);
  expect(found(index, "saturday")).toEqual([]);
});

it("returns the 50 newest matching messages across channels, whatever the indexing order", () => {
  const many = new TextIndex();
  for (let turn = 0; turn < 50; turn++) {
    // Two channels alternate within each 40 messages.
    const stretch = (turn * 17) % 50;
    const first = 40 * Math.floor(stretch / 2) + (stretch % 2);
    const said = Array.from({ length: 20 }, (_, at) => ({
      lamport: first + 2 * at,
      text: "plums",
    }));
    put(many, said, stretch % 2 === 0 ? document : ("random" as DocumentId));
  }
  expect(found(many, "pl")).toEqual(Array.from({ length: 50 }, (_, at) => 999 - at));
  expect(found(many, "lums")).toEqual(found(many, "pl"));
  expect(found(many, "lu")).toEqual([]);
});

it("filters messages by attachment, link or tag, and is not fooled by text such as “<file>”", () => {
  const some = new TextIndex();
  put(some, [
    { lamport: 1, text: "see", files: "Größe.pdf" },
    { lamport: 2, text: "see HTTPS://plums.test" },
    { lamport: 3, text: "see #plums" },
    { lamport: 4, text: "see #plums/dried" },
    { lamport: 5, text: "see #plumsy <file> <link> gro" },
  ]);
  expect(found(some, "see gro", { hasFile: true })).toEqual([1]);
  expect(found(some, "see", { hasLink: true })).toEqual([2]);
  expect(found(some, "", { tags: [{ tag: "plums", notes: [] }] })).toEqual([4, 3]);
  expect(found(some, "file")).toEqual([5]);
});

it.each([
  ["ذهبت إلى المكتبة", "مكتبة"],
  ["המפתח במחסן", "מחסן"],
  ["내일주간회의있어요", "회의"],
  ["Der Haustürschlüssel liegt hier", "schlüssel"],
  ["Invoice INV20931 paid", "20931"],
  ["الغرفة ٣٤٥", "345"],
  ["این کتاب است", "كتاب"],
  ["कमरा १०९", "109"],
  ["می\u200Cروم", "میروم"],
  ["Schlüs\u00ADsel", "schlussel"],
  ["הלכנו לים", "ים"],
  ["my iPhone broke", "broke phone"],
])("%s is found by %s, in notes and messages", (text, typed) => {
  const some = new TextIndex();
  put(some, [
    { lamport: 1, text },
    { lamport: 2, text: "other" },
  ]);
  some.putNotes([{ id: note, text }]);
  expect(found(some, typed)).toEqual([note, 1]);
  expect(marked(text, typed).some(({ isMatch }) => isMatch)).toBe(true);
});

it("a search for “art” ranks an old message with that word above many newer ones with “party”", () => {
  const some = new TextIndex();
  put(
    some,
    Array.from({ length: 80 }, (_, at) => ({ lamport: at + 1, text: at ? "party" : "art" })),
  );
  expect(found(some, "art").slice(0, 2)).toEqual([1, 80]);
});

it.each([
  ["カレー", "かれー"],
  ["りんご", "リンゴ"],
  ["हिन्दी", "हिंदी"],
  ["पाँच", "पांच"],
  ["सम्बन्ध", "संबंध"],
  ["Müller", "mueller"],
  ["Müller", "muller"],
  ["Müller Koeln", "Mueller Köln"],
  ["Feuerlöscher", "feuerloescher"],
  ["Mu\u0308ller-Lüdenscheidt", "Mueller-Luedenscheidt"],
  ["сім'я", "сімʼя"],
  ["сім’я", "сімʼя"],
])("the spellings %s and %s find and highlight each other", (one, other) => {
  for (const [text, typed] of [
    [one, other],
    [other, one],
  ] as const) {
    const spelled = new TextIndex();
    put(spelled, [{ lamport: 1, text }]);
    spelled.putNotes([{ id: note, text }]);
    const guesses = spelled.guess(query(typed)).filter(() => matchesQuery(text, typed));
    const [first, ...messages] = new Set([...spelled.find(query(typed)), ...guesses]);
    expect([first, messages.length]).toEqual([note, 1]);
    const unmarked = marked(text, typed).filter(({ isMatch }) => !isMatch);
    expect(unmarked.map((piece) => piece.text).join("")).not.toMatch(/\p{L}/u);
    expect(findIn([{ label: text }], typed)).toHaveLength(1);
  }
});

it.each([
  ["full", "fuel"],
  ["schon", "schoen"],
  ["जम्मू", "जन्म"],
])("%s is not a spelling of %s", (text, typed) => {
  const spelled = new TextIndex();
  put(spelled, [{ lamport: 1, text }]);
  spelled.putNotes([{ id: note, text }]);
  expect(found(spelled, typed)).toEqual([]);
  expect(matchesQuery(text, typed)).toBe(false);
});
