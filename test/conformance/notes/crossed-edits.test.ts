/** Two members change the same words of a note while they are apart. */
import { plainText } from "@skein/client/model/content/content.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { notesFacade } from "@skein/client/sdk/notes.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type Person, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { commentsIn, suggestedLines, typeIn, type Typist } from "../../support/typist.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

type Change = (person: Person, note: DocumentId) => Promise<void>;

const sdkOf = ({ space }: Person) =>
  notesFacade(space, Object.assign(new Lifetime(), { catchUpMs: 0 }));

/** Each text is written by a call of its own. */
const writes =
  (...texts: string[]): Change =>
  async (person, note) => {
    for (const text of texts) await sdkOf(person).updateNote(note, () => text);
  };

const types =
  (type: (typist: Typist) => void): Change =>
  ({ space }, note) =>
    typeIn(space, note, type);

const setOffline = (isOffline: boolean, ...people: Person[]) =>
  Promise.all(people.map(({ tab }) => tab.app.setOffline(isOffline)));

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));

/** Opens the note in the background, which settles nothing. */
async function storedText({ space }: Person, note: DocumentId): Promise<string> {
  const open = await space.notes.loaded.carry(note);
  const text = plainText(new LiveContent(noteContent(open.doc)).content);
  await open.close();
  return text;
}

/** The text, its line with each suggestion accepted, and the values that comments say lost. */
async function outcome(person: Person, note: DocumentId): Promise<string[]> {
  const text = (await sdkOf(person).readNote(note)).trim();
  const comments = await commentsIn(person.space, note);
  const lost = comments.flatMap((each) => /was not:\n```\n(.*)\n```/su.exec(each)?.[1] ?? []);
  return [text, ...(await suggestedLines(person.space, note)), ...lost];
}

/** A note, the change of each side, and the outcomes that are right. */
type Case = readonly [base: string, hers: Change, his: Change, outcomes?: string[][]];

/** Returns a note for each case. Both stay offline. */
async function crossed(ana: Person, ben: Person, ...all: Case[]): Promise<DocumentId[]> {
  const notes: DocumentId[] = [];
  for (const [base] of all)
    notes.push((await sdkOf(ana).createNote("Plan", base)).id as DocumentId);
  await idle(ana, ben);
  await setOffline(true, ana, ben);
  for (const [at, [, hers, his]] of all.entries()) {
    await hers(ana, notes[at]);
    await his(ben, notes[at]);
  }
  return notes;
}

const chairs = (count: string, day = "Monday") => `We need ${count} chairs on ${day}.`;
const link = (path: string) => `See [the plan](https://example.org/${path}) now.`;
/** Either value may stand. */
const either = (a: string, b: string) => [
  [a, b],
  [b, a],
];

const cases: Record<string, Case> = {
  "two values of one sentence": [
    chairs("20"),
    writes(chairs("30", "Tuesday")),
    writes(chairs("35", "Friday")),
    [
      [chairs("30", "Tuesday"), chairs("30", "Friday"), chairs("35", "Tuesday")],
      [chairs("35", "Friday"), chairs("30", "Friday"), chairs("35", "Tuesday")],
    ],
  ],
  "a value that has changed since the base that a program names": [
    chairs("20"),
    async (person, note) => {
      await writes(chairs("30"))(person, note);
      await sdkOf(person).updateNote(note, chairs("35"), { base: chairs("20") });
    },
    writes(),
    [[chairs("35"), chairs("30")]],
  ],
  "the same new value": [
    chairs("20"),
    writes(chairs("30")),
    writes(chairs("30")),
    [[chairs("30")]],
  ],
  "a value that one side changes twice": [
    chairs("20"),
    writes(chairs("30"), chairs("31")),
    writes(chairs("35")),
    either(chairs("31"), chairs("35")),
  ],
  "ranges that overlap": [
    "Buy seven old red chairs.",
    writes("Buy two new red chairs."),
    writes("Buy seven tall blue chairs."),
    either("Buy two new red chairs.", "Buy seven tall blue chairs."),
  ],
  "two parts of a number": [
    chairs("20 000"),
    writes(chairs("30 000")),
    writes(chairs("20 500")),
    either(chairs("30 000"), chairs("20 500")),
  ],
  "two parts of a Chinese number": [
    "需要二十五把椅子。",
    writes("需要三十五把椅子。"),
    writes("需要二十八把椅子。"),
    either("需要三十五把椅子。", "需要二十八把椅子。"),
  ],
  "a value that is typed over": [
    chairs("20"),
    writes(chairs("30")),
    types((typist) => typist.typeOver("20", "35")),
    either(chairs("30"), chairs("35")),
  ],
  "a value that two people type over": [
    chairs("20"),
    types((typist) => typist.retype("20", "30")),
    types((typist) => typist.typeOver("20", "35")),
    either(chairs("30"), chairs("35")),
  ],
  "a placeholder over which two people type sentences": [
    "Later",
    types((typist) => typist.typeOver("Later", "Buy oak.")),
    types((typist) => typist.typeOver("Later", "Call Bob.")),
    either("Buy oak.", "Call Bob."),
  ],
  "a link that one side removes": [
    link("small"),
    writes(link("large")),
    writes("See the plan now."),
    [[link("large")]],
  ],
  "a digit that is typed over": [
    chairs("20"),
    writes(chairs("30")),
    types((typist) => typist.typeOver("0", "5", "2")),
    either(chairs("30"), chairs("25")),
  ],
  "a word that is changed before one that both change": [
    "Buy 20 chairs.",
    writes("Buy 20 desks."),
    types((typist) => {
      typist.typeOver("0", "5", "2");
      typist.typeOver("s", "", "chair");
    }),
    either("Buy 25 desks.", "Buy 25 chair."),
  ],
  "ranges with emoji that overlap": [
    "Buy 🪑🪑 old red chairs.",
    writes("Buy two new red chairs."),
    types((typist) => typist.retype("old red chairs.", "tall blue benches!")),
    either("Buy 🪑🪑 tall blue benches!", "Buy two new red chairs."),
  ],
  "a digit that is added": [
    chairs("20"),
    writes(chairs("30")),
    types((typist) => typist.typeOver("", "0 big", "20")),
    either(chairs("30"), chairs("200 big")),
  ],
  "a digit that is deleted": [
    chairs("20"),
    writes(chairs("30")),
    types((typist) => typist.typeOver("0", "", "2")),
    either(chairs("30"), chairs("2")),
  ],
  "a word that a program deletes while someone types in it": [
    "Buy the red chair now.",
    writes("Buy the now."),
    types((typist) => typist.typeOver("", "s", "chair")),
    [["Buy the red chairs now.", "Buy the now."]],
  ],
  "a longer range that is retyped": [
    chairs("20"),
    writes(chairs("30")),
    types((typist) => typist.retype("20 chairs", "two benches")),
    either("We need two benches on Monday.", chairs("30")),
  ],
  "words that are typed around a value": [
    chairs("20"),
    writes(chairs("30")),
    types((typist) => {
      typist.typeOver("", " big", "20");
      typist.typeOver("", " about", "need");
    }),
    [[chairs("about 30 big")]],
  ],
  "two parts of a link": [
    link("spring/small"),
    writes(link("spring/large")),
    writes(link("autumn/small")),
    [[link("autumn/large")]],
  ],
  "a link that is also changed in the app": [
    link("spring/small"),
    writes(link("spring/large")),
    types((typist) => typist.link("the plan", "https://example.org/autumn/small")),
    [[link("autumn/large")]],
  ],
  "one part of a link": [
    link("small"),
    writes(link("large")),
    writes(link("tiny")),
    [
      [link("large"), "https://example.org/tiny"],
      [link("tiny"), "https://example.org/large"],
    ],
  ],
  "two links on the same words": [
    "See the plan now.",
    writes(link("large")),
    types((typist) => typist.link("the plan", "https://example.org/tiny")),
    [
      [link("large"), "https://example.org/tiny"],
      [link("tiny"), "https://example.org/large"],
    ],
  ],
  "a bare address": [
    "See https://example.org/spring/small now.",
    writes("See https://example.org/spring/large now."),
    writes("See https://example.org/autumn/small now."),
    [
      ["See <https://example.org/spring/large> now.", "See https://example.org/autumn/small now."],
      ["See <https://example.org/autumn/small> now.", "See https://example.org/spring/large now."],
    ],
  ],
  "the label of a link to a note": [
    "See [one](note:0123456789abcdef).",
    writes("See [two](note:0123456789abcdef)."),
    writes("See [six](note:0123456789abcdef)."),
    [
      ["See [two](note:0123456789abcdef).", "six"],
      ["See [six](note:0123456789abcdef).", "two"],
    ],
  ],
  "a word that a program deletes while the line is split": [
    "Buy oak. Call old Bob.",
    writes("Buy oak. Call Bob."),
    types((typist) => typist.split("Call")),
    [["Buy oak.\n\nCall Bob."]],
  ],
  "a word that a person deletes while the line is split": [
    "Buy oak. Call old Bob.",
    types((typist) => typist.retype(" old", "")),
    types((typist) => typist.split("Call")),
    [["Buy oak.\n\nCall Bob."]],
  ],
};

it("leaves one value in the note and the other in one suggestion, on both devices", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const notes = await crossed(ana, ben, ...Object.values(cases));
  await setOffline(false, ana, ben);
  await idle(ana, ben);
  for (const [at, [name, [, , , outcomes]]] of Object.entries(cases).entries()) {
    const note = notes[at];
    const stored = await storedText(ana, note);
    const found = await outcome(ana, note);
    expect.soft(outcomes, `${name}: ${JSON.stringify(found)}`).toContainEqual(found);
    expect.soft(await outcome(ben, note), name).toEqual(found);
    expect.soft(await storedText(ana, note), `${name}, before anyone reads it`).toBe(stored);
  }
});

it("shows one suggestion and restores text once when three devices settle a crossing at once", async () => {
  const [ana, ben, cy] = await together(world, "Ana", "Ben", "Cy");
  const [note] = await crossed(ana, ben, cases["ranges that overlap"]);
  const everyone = [ana, ben, cy];
  // Each device disconnects as soon as it has both edits.
  const cutOff = everyone.map(async (person) => {
    const has = ({ space: { core } }: Person) =>
      Math.min(core.sent.get().sentTo, person.space.core.vector.get().get(core.log) ?? 0) >=
      core.head.get();
    await expect.poll(() => has(ana) && has(ben), { interval: 1 }).toBe(true);
    await setOffline(true, person);
  });
  await Promise.all([...cutOff, setOffline(false, ana, ben)]);
  const expected = await outcome(ana, note);
  expect(cases["ranges that overlap"][3]).toContainEqual(expected);
  for (const person of everyone) {
    expect(await outcome(person, note)).toEqual(expected);
    const comments = await person.space.comments.open(note);
    expect(comments.channel.messages.get().map(({ author }) => author)).toEqual([
      person.space.core.me,
    ]);
    comments.close();
  }
  await setOffline(false, ...everyone);
  await idle(...everyone);
  for (const person of everyone) {
    expect(await outcome(person, note)).toEqual(expected);
    const comments = await person.space.comments.open(note);
    expect(comments.threads.get()).toHaveLength(1);
    comments.close();
  }
});

it("keeps a letter at the end of a word that is restored while its author is offline", async () => {
  const [ana, ben, cy] = await together(world, "Ana", "Ben", "Cy");
  const overlap: Case = [
    "Buy oak old red chairs.",
    writes("Buy two new red chairs."),
    writes("Buy oak tall blue benches."),
  ];
  // Each note has other client ids, which order concurrent insertions.
  const notes: DocumentId[] = [];
  for (let count = 0; count < 12; count++)
    notes.push((await sdkOf(ana).createNote("Plan", overlap[0])).id as DocumentId);
  await idle(ana, ben, cy);
  await setOffline(true, ana, ben, cy);
  for (const note of notes) {
    await overlap[1](ana, note);
    await overlap[2](ben, note);
    await typeIn(cy.space, note, (typist) => typist.typeOver("", "s", "oak"));
  }
  await setOffline(false, ana, ben);
  await idle(ana, ben);
  await setOffline(false, cy);
  await idle(ana, ben, cy);
  for (const note of notes) expect(await storedText(cy, note)).toMatch(/^Buy oaks? tall blue/u);
});

it("is settled by the second author alone, and does not touch what is typed there afterwards", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const typed = types((typist) => typist.typeOver("20", "35"));
  const [note] = await crossed(ana, ben, [chairs("20"), writes(chairs("30")), typed]);
  await setOffline(false, ana);
  await idle(ana);
  await setOffline(true, ana);
  await setOffline(false, ben);
  await idle(ben);
  const settled = await storedText(ben, note);
  const [kept, lost] = settled === chairs("30") ? ["30", "35"] : ["35", "30"];
  expect(settled).toBe(chairs(kept));
  await typeIn(ben.space, note, (typist) => typist.typeOver("", ` ${lost} or`, "need"));
  await setOffline(false, ana);
  await idle(ana, ben);
  expect(await outcome(ana, note)).toEqual([
    chairs(`${lost} or ${kept}`),
    chairs(`${lost} or ${lost}`),
  ]);
});
