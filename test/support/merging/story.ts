/** One note of the merging property test: its base, its writers and what they did. */
import { Prng } from "@skein/shared/simulated/prng.ts";
import type { Edit, Fault, Outcome } from "./checker.ts";
import { type Correction, gestures, newSentence } from "./gestures.ts";
import type { OpenEditor } from "./open-editor.ts";
import { type Language, languages } from "./vocabulary.ts";
import { findWords, type Word, wordsIn } from "./words.ts";

/** Keys that share an update, keys at a typist's speed, and an update for each key. */
const keyPausesMs = [0, 0, 0, 0, 0, 100, 100, 450];
/** A gesture that does not fit is replaced by another, this many times at most. */
const attemptsMax = 20;

export class Story {
  readonly seed: number;
  readonly random: Prng;
  readonly base: string;
  readonly writers: readonly string[];
  readonly edits: Edit[] = [];
  readonly #language: Language;
  readonly #used = new Set<string>();
  /** The words at which writers meet, and the chance that a gesture is made there. */
  readonly #focus: Set<string>;
  readonly #focusChance: number;
  readonly #corrections = new Map<Edit, Correction>();
  readonly #log: string[] = [];

  constructor(seed: number, devices: readonly string[]) {
    const random = new Prng(seed);
    const language = random.pick(languages);
    const sentence = () =>
      newSentence({ random, language, used: this.#used }, random.between(3, 5));
    const line = () => Array.from({ length: random.between(1, 2) }, sentence);
    const lines = Array.from({ length: random.between(1, 3) }, line);
    this.seed = seed;
    this.random = random;
    this.base = lines.map((sentences) => sentences.join(language.afterStop)).join("\n");
    this.writers = shuffled(random, devices).slice(0, random.pick([2, 2, 3, 4]));
    this.#language = language;
    this.#focus = new Set([random.pick(wordsIn(this.base))]);
    this.#focusChance = random.pick([0, 0.6, 0.9, 0.9]);
  }

  /** Makes one gesture. `seen` has the edits that the writer's device has. */
  async edit(writer: string, editor: OpenEditor, seen: ReadonlySet<Edit>): Promise<void> {
    const { random } = this;
    const before = editor.text;
    const words = findWords(before).filter(({ text }) => this.#used.has(text));
    if (words.length === 0) return;
    const corrections = [...this.#corrections].flatMap(([edit, made]) =>
      seen.has(edit) ? [] : [made],
    );
    const target = this.#target(words);
    const scene = {
      random,
      language: this.#language,
      used: this.#used,
      editor,
      target,
      corrections,
    };
    editor.keyMs = random.pick(keyPausesMs);
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const done = await random.pick(gestures)(scene);
      if (done === undefined) continue;
      const edit = { ...done, writer, before, after: editor.text, seen };
      this.edits.push(edit);
      if (done.correction) this.#corrections.set(edit, done.correction);
      if (this.#focus.has(target.text)) {
        for (const word of wordsIn(done.correction?.text ?? "")) this.#focus.add(word);
      }
      const last = this.edits.findLast((each) => each !== edit && each.writer === writer);
      if (before !== (last?.after ?? this.base)) this.tell(`${writer} sees ${quoted(before)}`);
      this.tell(
        `${writer} ${done.gesture} (${editor.keyMs} ms a key)\n      ${quoted(edit.after)}`,
      );
      return;
    }
  }

  tell(event: string): void {
    this.#log.push(event);
  }

  report({ text, suggestions }: Outcome, faults: readonly Fault[]): string {
    return [
      `Seed ${this.seed} (${this.#language.name})`,
      `base: ${quoted(this.base)}`,
      ...this.#log,
      `result: ${quoted(text)}`,
      ...suggestions.map((each) => `suggestion: ${quoted(each.replaced)} → ${quoted(each.text)}`),
      ...faults.map(({ rule, detail }) => `FAULT, ${rule}: ${detail}`),
    ].join("\n  ");
  }

  #target(words: readonly Word[]): Word {
    const { random } = this;
    const places = words.flatMap(({ text }, at) => (this.#focus.has(text) ? [at] : []));
    if (places.length === 0 || !random.chance(this.#focusChance)) return random.pick(words);
    const at = random.pick(places);
    return words[at + random.pick([-1, 0, 0, 0, 1])] ?? words[at];
  }
}

const quoted = (text: string): string => `"${text.replaceAll("\n", "¶")}"`;

export const shuffled = <T>(random: Prng, items: readonly T[]): readonly T[] =>
  items
    .map((item) => ({ item, order: random.fraction() }))
    .toSorted((a, b) => a.order - b.order)
    .map(({ item }) => item);
