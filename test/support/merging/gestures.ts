/** The ways in which people edit a note in merging stories. */
import type { Prng } from "@skein/shared/simulated/prng.ts";
import type { Edit } from "./checker.ts";
import type { OpenEditor } from "./open-editor.ts";
import { anyValue, type Language, readings } from "./vocabulary.ts";
import { findWords, type Word, wordsIn } from "./words.ts";

/** A change of one range to a text, which another writer can make too. */
export interface Correction {
  readonly old: string;
  readonly text: string;
}

export interface Scene {
  readonly random: Prng;
  readonly language: Language;
  readonly editor: OpenEditor;
  /** The word at which the writer works. */
  readonly target: Word;
  /** The words that the base has or that someone wrote. */
  readonly used: Set<string>;
  /** Those of other writers that this one has not seen. */
  readonly corrections: readonly Correction[];
}

export interface Done extends Pick<Edit, "gesture" | "moved" | "place"> {
  readonly correction?: Correction;
}

/** Resolves with undefined, and changes nothing, if it does not fit the scene. */
type Gesture = (scene: Scene) => Promise<Done | undefined>;

type Writing = Pick<Scene, "random" | "language" | "used">;
type Range = Pick<Word, "from" | "to">;

function newWord({ random, language, used }: Writing): string {
  for (;;) {
    const word = random.chance(0.25) ? anyValue(random, language) : random.pick(language.words);
    if (used.has(word)) continue;
    used.add(word);
    return word;
  }
}

function newPhrase(writing: Writing, count: number): string {
  const { random, language } = writing;
  const separator = (at: number) => (at === 0 ? "" : random.pick(language.separators));
  return Array.from({ length: count }, (_, at) => separator(at) + newWord(writing)).join("");
}

export const newSentence = (writing: Writing, count: number): string =>
  newPhrase(writing, count) + writing.language.fullStop;

function lineAt(text: string, at: number): Range {
  const end = text.indexOf("\n", at);
  return { from: text.slice(0, at).lastIndexOf("\n") + 1, to: end < 0 ? text.length : end };
}

function placeAt(text: string, at: number): NonNullable<Edit["place"]> {
  const { from, to } = lineAt(text, at);
  return { left: wordsIn(text.slice(from, at)), right: wordsIn(text.slice(at, to)) };
}

/** A writer may see a merge that is not settled yet. They leave its mixed words alone. */
const isWritten = ({ editor, used }: Scene, { from, to }: Range): boolean =>
  wordsIn(editor.text.slice(from, to)).every((word) => used.has(word));

/** One to three words of a sentence, which include the target. */
function phraseAt(scene: Scene): Range {
  const { random, language, editor, target } = scene;
  const { text } = editor;
  const words = findWords(text).filter((word) => isWritten(scene, word));
  const follows = (a: Range, b: Range) => language.separators.includes(text.slice(a.to, b.from));
  let range: Range = target;
  for (let more = random.pick([0, 0, 1, 2]); more > 0; more--) {
    const { from, to } = range;
    range = random.chance(0.5)
      ? { from: words.find((word) => follows(word, range))?.from ?? from, to }
      : { from, to: words.find((word) => follows(range, word))?.to ?? to };
  }
  return range;
}

/** Adds the separator on one side, if there is one. */
function withSeparator({ random, language, editor }: Scene, { from, to }: Range): Range {
  const isSeparator = (at: number) => language.separators.includes(editor.text.charAt(at));
  const ranges = [
    ...(isSeparator(to) ? [{ from, to: to + 1 }] : []),
    ...(isSeparator(from - 1) ? [{ from: from - 1, to }] : []),
  ];
  return ranges.length > 0 ? random.pick(ranges) : { from, to };
}

/** Japanese is converted from its reading. A phone's keyboard composes other words too. */
async function write({ random, editor }: Scene, text: string): Promise<string> {
  const isComposed = /\p{sc=Han}/u.test(text) || random.chance(0.15);
  let at = 0;
  for (const word of isComposed ? findWords(text) : []) {
    await editor.type(text.slice(at, word.from));
    const keys = readings.get(word.text) ?? word.text;
    const stages = Array.from(keys, (_, count) => keys.slice(0, count + 1));
    await editor.compose(keys === word.text ? stages : [...stages, word.text]);
    at = word.to;
  }
  await editor.type(text.slice(at));
  return isComposed ? "composes" : "types";
}

async function replace(scene: Scene, { from, to }: Range, text: string): Promise<string> {
  const { random, editor } = scene;
  const old = editor.text.slice(from, to);
  const steps: string[] = [];
  const way = random.pick(["over", "over", "keys", "selection"]);
  editor.select(way === "keys" ? to : from, to);
  if (old !== "") {
    const deletes = way !== "over" || text === "";
    if (deletes) await editor.backspace(way === "keys" ? old.length : 1);
    steps.push(`${way === "keys" ? "backspaces" : deletes ? "deletes" : "selects"} "${old}"`);
  }
  if (text !== "") steps.push(`${await write(scene, text)} "${text}"`);
  return steps.join(", ");
}

/** Retypes only the characters in which the texts differ. */
async function amend(scene: Scene, from: number, { old, text }: Correction): Promise<string> {
  const shorter = Math.min(old.length, text.length);
  let [start, end] = [0, 0];
  while (start < shorter && old[start] === text[start]) start++;
  while (start + end < shorter && old.at(-1 - end) === text.at(-1 - end)) end++;
  const range = { from: from + start, to: from + old.length - end };
  return `in "${old}", ${await replace(scene, range, text.slice(start, text.length - end))}`;
}

/** Changes the target into one of these words. */
async function respell(scene: Scene, spellings: readonly string[]): Promise<Done | undefined> {
  const unused = spellings.filter((word) => !scene.used.has(word));
  if (unused.length === 0) return undefined;
  const correction = { old: scene.target.text, text: scene.random.pick(unused) };
  scene.used.add(correction.text);
  return { gesture: await amend(scene, scene.target.from, correction), correction };
}

const replacePhrase: Gesture = async (scene) => {
  const range = phraseAt(scene);
  const old = scene.editor.text.slice(range.from, range.to);
  const text = newPhrase(scene, scene.random.pick([1, 1, 2, 3]));
  return { gesture: await replace(scene, range, text), correction: { old, text } };
};

const changeDigit: Gesture = (scene) => {
  const { text } = scene.target;
  const digit = String(scene.random.between(0, 9));
  const spellings = [...text.matchAll(/\d/gu)].flatMap(({ index }) => {
    const [before, after] = [text.slice(0, index), text.slice(index + 1)];
    const changed = before + digit + after;
    const shorter = /\d$/u.test(before) ? [before + after] : [];
    return [changed, changed, before + text.charAt(index) + digit + after, ...shorter];
  });
  return respell(scene, spellings);
};

const changeLetters: Gesture = (scene) => {
  const { language, target } = scene;
  const { text } = target;
  const isSimilar = (word: string) =>
    word.length === text.length &&
    Array.from(word).filter((char, at) => char !== text[at]).length === 1;
  const longer = [
    ...language.prefixes.map((prefix) => prefix + text),
    ...language.suffixes.map((suffix) => text + suffix),
  ];
  return respell(scene, /\d/u.test(text) ? [] : [...language.words.filter(isSimilar), ...longer]);
};

const deletePhrase: Gesture = async (scene) => {
  const range = withSeparator(scene, phraseAt(scene));
  const old = scene.editor.text.slice(range.from, range.to);
  return { gesture: await replace(scene, range, ""), correction: { old, text: "" } };
};

async function insert(scene: Scene, at: number, text: string): Promise<Done> {
  const place = placeAt(scene.editor.text, at);
  return { gesture: await replace(scene, { from: at, to: at }, text), place };
}

const addWords: Gesture = (scene) => {
  const { random, language, target } = scene;
  const [text, separator] = [
    newPhrase(scene, random.between(1, 2)),
    random.pick(language.separators),
  ];
  return random.chance(0.5)
    ? insert(scene, target.from, text + separator)
    : insert(scene, target.to, separator + text);
};

const addSentence: Gesture = (scene) => {
  const { random, language, editor, target } = scene;
  const { from, to } = lineAt(editor.text, target.from);
  const text = newSentence(scene, random.between(2, 3));
  return random.chance(0.25)
    ? insert(scene, from, text + language.afterStop)
    : insert(scene, to, language.afterStop + text);
};

const correctAlike: Gesture = async (scene) => {
  const { random, editor, corrections } = scene;
  const words = findWords(editor.text);
  const possible = corrections.flatMap((correction) => {
    const [old, added] = [wordsIn(correction.old), wordsIn(correction.text)];
    const first = words.find(({ text }) => text === old[0]);
    const from = (first?.from ?? 0) - correction.old.indexOf(old[0] ?? "");
    const isThere = old.every((word) => words.some(({ text }) => text === word));
    const isNew = !words.some(({ text }) => added.includes(text));
    return isThere && isNew && editor.text.startsWith(correction.old, from)
      ? [{ from, correction }]
      : [];
  });
  if (possible.length === 0) return undefined;
  const { from, correction } = random.pick(possible);
  const { old, text } = correction;
  const gesture = await (random.chance(0.5) && text !== ""
    ? amend(scene, from, correction)
    : replace(scene, { from, to: from + old.length }, text));
  return { gesture: `also ${gesture}` };
};

const movePhrase: Gesture = async (scene) => {
  const { random, language, editor } = scene;
  const phrase = phraseAt(scene);
  const range = withSeparator(scene, phrase);
  const others = findWords(editor.text).filter(
    (word) => (word.to < phrase.from - 1 || word.from > phrase.to + 1) && isWritten(scene, word),
  );
  if (others.length === 0) return undefined;
  const beside = random.pick(others);
  const isAfter = range.from < phrase.from;
  const at = isAfter ? beside.to : beside.from;
  const text = editor.text.slice(range.from, range.to);
  const place = placeAt(editor.text, at);
  editor.select(range.from, range.to);
  await editor.cut();
  editor.select(at > range.from ? at - text.length : at);
  await editor.paste();
  if (text.length === phrase.to - phrase.from) await editor.type(random.pick(language.separators));
  const gesture = `cuts "${text}", pastes it ${isAfter ? "after" : "before"} "${beside.text}"`;
  return { gesture, moved: wordsIn(text), place };
};

const moveParagraph: Gesture = async (scene) => {
  const { random, editor, target } = scene;
  const line = lineAt(editor.text, target.from);
  const text = editor.text.slice(line.from, line.to);
  if (text === editor.text || !isWritten(scene, line)) return undefined;
  const isBlock = random.chance(0.5);
  if (isBlock) editor.selectBlock(line.from);
  else editor.select(line.from, line.to);
  await editor.cut();
  if (!isBlock && random.chance(0.5)) await editor.backspace();
  editor.select(lineAt(editor.text, random.between(0, editor.text.length)).to);
  if (!isBlock) await editor.enter();
  await editor.paste();
  const gesture = `cuts and pastes ${isBlock ? "the block" : "the line"} "${text}"`;
  return { gesture, moved: wordsIn(text) };
};

const splitLine: Gesture = async ({ random, editor, target }) => {
  const at = random.pick([target.from, target.to]);
  const place = placeAt(editor.text, at);
  editor.select(at);
  await editor.enter();
  const side = at === target.from ? "before" : "after";
  return { gesture: `presses Enter ${side} "${target.text}"`, place };
};

const weights: readonly (readonly [name: string, Gesture, weight: number])[] = [
  ["replace", replacePhrase, 5],
  ["digit", changeDigit, 8],
  ["letters", changeLetters, 3],
  ["delete", deletePhrase, 2],
  ["words", addWords, 3],
  ["sentence", addSentence, 1],
  ["alike", correctAlike, 3],
  ["move", movePhrase, 2],
  ["paragraph", moveParagraph, 1],
  ["enter", splitLine, 1],
];

/** `SKEIN_MERGE_WITHOUT=move,enter` leaves gestures out, to narrow down a failure. */
const leftOut = process.env["SKEIN_MERGE_WITHOUT"]?.split(",") ?? [];

export const gestures: readonly Gesture[] = weights.flatMap(([name, gesture, weight]) =>
  leftOut.includes(name) ? [] : Array.from({ length: weight }, () => gesture),
);
