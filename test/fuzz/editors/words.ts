/**
 * Three users insert words into the same few lines and delete some of their own. They also convert,
 * join and move the lines. For any delivery order, each word that was not deleted must appear
 * exactly once and unbroken.
 */
import type { Editor } from "@tiptap/core";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { blockKinds } from "../../../client/src/views/notes/aids/block-kinds.tsx";
import { moveBlocks } from "../../../client/src/views/notes/aids/move-blocks.ts";
import { press } from "./random-edits.ts";
import { people, Person, settle, shareAll } from "./story.ts";

/** Each word begins with its author's letter and ends with a space. */
const letters = ["a", "b", "c"] as const;
const wordPattern = /[abc]\d+/gu;
const steps = 150;
/** The block types that a line can be converted to without adding text. */
const becomes = blockKinds.filter(({ name }) =>
  ["Text", "Heading 1", "List", "Tasks", "Quote", "Code block", "Callout"].includes(name),
);

interface Line {
  readonly from: number;
  readonly text: string;
}

interface Told {
  /** Words that are missing although nobody deleted them. */
  readonly lost: readonly string[];
  /** Words that appear more than once. */
  readonly twice: readonly string[];
  /** Words that appear although nobody wrote them. */
  readonly mixed: readonly string[];
  readonly troubles: readonly string[];
}

/** @param areRestless Whether users also close and reopen the note. */
export async function tellOfWords(
  seed: number,
  areRestless: boolean,
  onStep: (words: string) => void = () => {},
): Promise<Told> {
  const dice = new Prng(seed);
  const troubles: string[] = [];
  const all = people.map((_, number) => new Person(number, (what) => void troubles.push(what)));
  // Some stories deliver entries but no presence.
  const seen = seed % 2 === 0 && !areRestless ? [] : all;
  const meet = () => {
    // Presence changes arrive late.
    for (const person of all) if (!areRestless || dice.chance(0.5)) person.meet(seen);
  };
  meet();
  const written = new Set<string>();
  const taken = new Set<string>();
  try {
    for (let step = 0; step < steps; step++) {
      // A page processes received updates between user actions.
      await Promise.resolve();
      const who = dice.between(0, people.length - 1);
      const [person, letter] = [all[who], letters[who]];
      if (person === undefined || letter === undefined) continue;
      const author = dice.between(0, people.length - 1);
      const other = all[author];
      if (dice.chance(0.3) && other !== undefined && other !== person) {
        if (person.hear(author, other)) onStep(`${people[who]} hears of ${people[author]}`);
        continue;
      }
      if (areRestless && dice.chance(0.08)) {
        if (person.isOpen) person.leave();
        else person.comeBack();
        meet();
        onStep(`${people[who]} ${person.isOpen ? "opens" : "closes"} the note`);
        continue;
      }
      if (!person.isOpen) continue;
      person.wait(dice.between(0, 500));
      const { editor } = person.editor;
      const kind = dice.between(1, 26);
      const say = (words: string) => onStep(`${people[who]} ${words}`);
      if (kind === 1) splitLine(editor, dice, say);
      else if (kind === 2) makeBold(editor, dice);
      else if (kind <= 4) {
        const word = takeAway(editor, dice, letter);
        if (word !== undefined) taken.add(word);
        say(`takes ${word} away`);
      } else if (kind <= 7) becomeAnother(editor, dice, say);
      else if (kind === 8) joinLines(editor, dice, say);
      else if (kind === 9) moveLine(editor, dice, say);
      else if (kind === 10) undo(editor, dice, letter, { taken, troubles, say });
      else {
        const word = `${letter}${step}`;
        const line = dice.pick(linesOf(editor));
        editor.commands.setTextSelection(gapIn(line, dice));
        editor.commands.insertContent({ type: "text", text: `${word} ` });
        written.add(word);
        say(`writes ${word} into “${line.text}”`);
      }
    }
    await settle();
    while (shareAll(all)) await settle();
    for (const person of all) person.comeBack();
    await settle();
    for (let round = 0; shareAll(all); round++) {
      await settle();
      if (round > 8) throw new Error("they never come to rest");
    }
    const texts = all.map(({ editor: { editor } }) => editor.getText());
    if (new Set(texts).size > 1) troubles.push("they read different notes");
    const read: readonly string[] = texts[0]?.match(wordPattern) ?? [];
    // Closing a note discards its undo history.
    if (!areRestless) troubles.push(...(await undoAll(all, taken, onStep)));
    return {
      lost: [...written].filter((word) => !taken.has(word) && !read.includes(word)),
      twice: read.filter((word, at) => read.indexOf(word) !== at),
      mixed: read.filter((word) => !written.has(word)),
      troubles,
    };
  } finally {
    for (const person of all) person.end();
  }
}

/**
 * Each user in turn undoes all their edits. Returns any failures.
 * @param taken Deleted words, which may remain if another user concurrently split their line.
 */
async function undoAll(
  all: readonly Person[],
  taken: ReadonlySet<string>,
  say: Say,
): Promise<string[]> {
  const wordsOf = (person: Person | undefined): readonly string[] =>
    (person?.editor.editor.getText().match(wordPattern) ?? []).filter((word) => !taken.has(word));
  let staying = wordsOf(all[0]);
  for (const [who, letter] of letters.entries()) {
    const editor = all[who]?.editor.editor;
    if (editor === undefined) continue;
    while (editor.commands.undo());
    await settle();
    while (shareAll(all)) await settle();
    say(`${people[who]} undoes everything, and reads “${editor.getText()}”`);
    staying = staying.filter((word) => !word.startsWith(letter));
    const left = wordsOf(all[who]);
    const wrong = [
      ...left.flatMap((word, at) =>
        staying.includes(word) && left.indexOf(word) === at ? [] : [`${word} is too much`],
      ),
      ...staying.flatMap((word) => (left.includes(word) ? [] : [`${word} is gone`])),
    ];
    if (wrong.length > 0)
      return wrong.map((what) => `${what} when ${letter} has undone everything`);
  }
  return [];
}

function linesOf(editor: Editor): Line[] {
  const lines: Line[] = [];
  editor.state.doc.descendants(({ isTextblock, textContent: text }, at) => {
    if (isTextblock) lines.push({ from: at + 1, text });
  });
  return lines;
}

/** A random position before a word or after the last one. */
function gapIn({ from, text }: Line, dice: Prng): number {
  return from + dice.pick([0, ...[...text.matchAll(/ /gu)].map(({ index }) => index + 1)]);
}

type Say = (words: string) => void;

/**
 * Skips code blocks. Enter adds a line inside the block there, and converting such a block to text
 * rewrites its lines.
 */
function splitLine(editor: Editor, dice: Prng, say: Say): void {
  const line = dice.pick(linesOf(editor));
  const at = gapIn(line, dice);
  editor.commands.setTextSelection(at);
  if (editor.isActive("codeBlock")) return;
  press(editor.view, "Enter");
  say(`presses Enter at ${at - line.from} of “${line.text}”`);
}

function makeBold(editor: Editor, dice: Prng): void {
  const { from, text } = dice.pick(linesOf(editor));
  editor
    .chain()
    .setTextSelection({ from, to: from + text.length })
    .toggleBold()
    .run();
}

function becomeAnother(editor: Editor, dice: Prng, say: Say): void {
  const { from, text } = dice.pick(linesOf(editor));
  const { name, put } = dice.pick(becomes);
  editor.commands.setTextSelection(from);
  put(editor);
  say(`makes “${text}” a ${name}`);
}

function joinLines(editor: Editor, dice: Prng, say: Say): void {
  const { from, text } = dice.pick(linesOf(editor));
  const isBack = dice.chance(0.7);
  editor.commands.setTextSelection(isBack ? from : from + text.length);
  press(editor.view, isBack ? "Backspace" : "Delete");
  say(`joins “${text}” with the line ${isBack ? "before" : "behind"}`);
}

function moveLine(editor: Editor, dice: Prng, say: Say): void {
  const { from, text } = dice.pick(linesOf(editor));
  editor.commands.setTextSelection(from);
  const { $from } = editor.state.selection;
  if (dice.chance(0.5) || $from.depth > 1) {
    const move = dice.pick(["up", "down"] as const);
    moveBlocks(editor, move);
    return say(`moves “${text}” ${move}`);
  }
  // Move it as dragging would.
  const { tr, doc } = editor.state;
  const to = dice.pick([0, doc.content.size]);
  const node = $from.parent;
  tr.delete($from.before(), $from.after());
  editor.view.dispatch(tr.insert(tr.mapping.map(to), node));
  say(`drags “${text}” to ${to}`);
}

interface Books {
  readonly taken: Set<string>;
  readonly troubles: string[];
  readonly say: Say;
}

/** Undo must revert only the user's own edits. */
function undo(editor: Editor, dice: Prng, letter: string, { taken, troubles, say }: Books): void {
  const wordsNow = () => new Set(editor.getText().match(wordPattern));
  const before = wordsNow();
  const command = dice.pick(["undo", "undo", "redo"] as const);
  editor.commands[command]();
  const after = wordsNow();
  say(`${command}es`);
  for (const word of before) {
    if (after.has(word)) continue;
    if (word.startsWith(letter)) taken.add(word);
    else troubles.push(`${word} is gone because ${letter} did ${command}`);
  }
  for (const word of after) {
    if (before.has(word)) continue;
    if (word.startsWith(letter)) taken.delete(word);
    else troubles.push(`${word} is back because ${letter} did ${command}`);
  }
}

/** Deletes one of the user's own words, if there is one. */
function takeAway(editor: Editor, dice: Prng, letter: string): string | undefined {
  const own = linesOf(editor).flatMap(({ from, text }) =>
    [...text.matchAll(wordPattern)].flatMap(({ 0: word, index }) =>
      word.startsWith(letter) ? [{ word, at: from + index }] : [],
    ),
  );
  if (own.length === 0) return undefined;
  const { word, at } = dice.pick(own);
  // Delete regardless of the caret position.
  editor.commands.deleteRange({ from: at, to: at + word.length + 1 });
  return word;
}
