/**
 * Judges the result of a merging story by what its writers saw and wrote. It shares no code with
 * the merge, and relies on each word of a story being unique.
 */
import { isDeepStrictEqual } from "node:util";
import { particles, wordsIn } from "./words.ts";

/** One gesture. */
export interface Edit {
  readonly writer: string;
  readonly gesture: string;
  /** The note in the writer's editor. */
  readonly before: string;
  readonly after: string;
  /** The earlier edits that the writer's device had. */
  readonly seen: ReadonlySet<Edit>;
  /** The words that were cut and pasted. */
  readonly moved?: readonly string[];
  /** Where text or a line break was inserted: the words of that line on either side. */
  readonly place?: { readonly left: readonly string[]; readonly right: readonly string[] };
}

export interface Outcome {
  readonly text: string;
  readonly suggestions: readonly {
    readonly replaced: string;
    readonly text: string;
    readonly by: string | undefined;
  }[];
}

export interface Fault {
  readonly rule: string;
  readonly detail: string;
}

interface Change {
  readonly edit: Edit;
  readonly added: ReadonlySet<string>;
  readonly removed: ReadonlySet<string>;
  readonly moved: ReadonlySet<string>;
}

interface Facts {
  readonly base: readonly string[];
  readonly changes: readonly Change[];
  readonly outcome: Outcome;
  readonly inNote: readonly string[];
  readonly suggested: readonly string[];
}

/** Each rule returns what breaks it. */
const rules: Readonly<Record<string, (facts: Facts) => readonly string[]>> = {
  "a word that nobody wrote": ({ base, changes, inNote, suggested }) =>
    [...inNote, ...suggested].filter(
      (word) => !base.includes(word) && writersOf(word, changes).length === 0,
    ),

  "an added word is lost": ({ changes, inNote, suggested }) =>
    changes
      .flatMap(({ added }) => [...added])
      .filter((word) => !inNote.includes(word) && !suggested.includes(word))
      // A correction that two people made is one word, which anyone who has seen it can remove.
      .filter((word) => !writersOf(word, changes).some((each) => isTakenBack(word, each, changes))),

  "an untouched word is lost": ({ base, changes, inNote }) =>
    base.filter(
      (word) => !inNote.includes(word) && !changes.some((each) => each.removed.has(word)),
    ),

  "a word is repeated": ({ changes, inNote }) =>
    inNote.filter((word) => {
      const movers = changes.filter(({ moved }) => moved.has(word));
      const pastedApart = movers.filter((a) => movers.some((b) => areApart(a, b))).length;
      // One correction that two people made is two words once a move or Enter has taken them apart.
      const hasMoves = changes.some(({ moved, edit }) => moved.size > 0 || splitsLine(edit));
      const written = hasMoves ? writersOf(word, changes).length : 1;
      return inNote.filter((each) => each === word).length > Math.max(1, pastedApart, written);
    }),

  "a removed word is back, and no suggestion removes it": ({ changes, inNote, outcome }) =>
    inNote.filter(
      (word) =>
        changes.some(({ removed }) => removed.has(word)) &&
        writersOf(word, changes).every((each) => isTakenBack(word, each, changes)) &&
        !isDisputed(word, outcome),
    ),

  "two versions of one word both stand": ({ changes, inNote, outcome }) =>
    pairsApart(changes).flatMap(([a, b]) => {
      const [hers, his] = [a, b].map(({ added }) =>
        inNote.find(
          (word) => added.has(word) && isOneVersion(word, changes) && !isDisputed(word, outcome),
        ),
      );
      const replaced = replacedBy(a, b, changes).intersection(replacedBy(b, a, changes));
      // A word that was moved, and replaced with all its surroundings, leaves no trace of the move.
      const areRivals = [...replaced].some((word) => !isMoved(word, changes));
      return hers !== undefined && his !== undefined && areRivals ? [`${hers} and ${his}`] : [];
    }),

  "untouched words changed places": ({ base, changes, inNote }) => {
    const stays = (word: string) => !changes.some((each) => touchedBy(each).has(word));
    const found = [...new Set(inNote)].filter((word) => base.includes(word) && stays(word));
    const expected = base.filter((word) => found.includes(word));
    return found.filter((word, at) => word !== expected[at]);
  },

  "a suggestion although the changes were to different words": ({ changes, outcome }) => {
    const contested = contestedWords(changes);
    return outcome.suggestions
      .filter(({ replaced, text }) => !wordsIn(`${replaced} ${text}`).some((w) => contested.has(w)))
      .map(({ replaced, text }) => `"${replaced}" → "${text}"`);
  },

  "a suggestion changes nothing": ({ outcome }) =>
    outcome.suggestions.filter(({ replaced, text }) => replaced === text).map(({ text }) => text),

  "a suggestion is repeated": ({ changes, outcome }) =>
    outcome.suggestions
      .filter((one, at, all) => all.slice(0, at).some((other) => isDeepStrictEqual(one, other)))
      .map(({ text }) => text)
      .filter((text) => wordsIn(text).some((word) => writersOf(word, changes).length === 1)),
};

export function faultsIn(base: string, edits: readonly Edit[], outcome: Outcome): readonly Fault[] {
  const facts = {
    base: wordsIn(base),
    changes: edits.map(changeOf),
    outcome,
    inNote: wordsIn(outcome.text),
    suggested: outcome.suggestions.flatMap(({ text }) => wordsIn(text)),
  };
  return Object.entries(rules).flatMap(([rule, check]) => {
    const found = [...new Set(check(facts))];
    return found.length > 0 ? [{ rule, detail: found.join(", ") }] : [];
  });
}

function changeOf(edit: Edit): Change {
  const [before, after] = [new Set(wordsIn(edit.before)), new Set(wordsIn(edit.after))];
  const moved = new Set(edit.moved);
  return { edit, added: after.difference(before), removed: before.difference(after), moved };
}

const touchedBy = ({ added, removed, moved }: Change): ReadonlySet<string> =>
  added.union(removed).union(moved);

const splitsLine = ({ before, after }: Edit): boolean =>
  after.split("\n").length > before.split("\n").length;

const isMoved = (word: string, changes: readonly Change[]): boolean =>
  changes.some(({ moved }) => moved.has(word));

const isDisputed = (word: string, { suggestions }: Outcome): boolean =>
  suggestions.some(({ replaced }) => wordsIn(replaced).includes(word));

const writersOf = (word: string, changes: readonly Change[]): readonly Change[] =>
  changes.filter(({ added }) => added.has(word));

/** A word that two people wrote, or that was moved away, is not one writer's version of a place. */
const isOneVersion = (word: string, changes: readonly Change[]): boolean =>
  writersOf(word, changes).length === 1 && !isMoved(word, changes);

/** Whether someone who had seen this writing of the word removed it. */
const isTakenBack = (word: string, { edit }: Change, changes: readonly Change[]): boolean =>
  changes.some((later) => later.removed.has(word) && later.edit.seen.has(edit));

const areApart = ({ edit: a }: Change, { edit: b }: Change): boolean =>
  a !== b && !a.seen.has(b) && !b.seen.has(a);

const pairsApart = (changes: readonly Change[]): readonly (readonly [Change, Change])[] =>
  changes.flatMap((a, at) =>
    changes.slice(at + 1).flatMap((b) => (areApart(a, b) ? [[a, b] as const] : [])),
  );

/** The words that a change replaced, directly or through earlier changes that `other` had not seen. */
function replacedBy(change: Change, other: Change, changes: readonly Change[]): Set<string> {
  const words = new Set(change.removed);
  for (const word of words) {
    const [writer, ...more] = writersOf(word, changes);
    if (writer === undefined || more.length > 0 || !areApart(writer, other)) continue;
    for (const earlier of writer.removed) words.add(earlier);
  }
  return words;
}

const areEqual = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean =>
  a.symmetricDifference(b).size === 0;

/** Two people made the same correction. */
const areAlike = (a: Change, b: Change): boolean =>
  a.moved.size + b.moved.size === 0 && areEqual(a.added, b.added) && areEqual(a.removed, b.removed);

/** Whether its writer also changed the text beside it, so that the two read as one phrase. */
function isInPhrase(change: Change, changes: readonly Change[]): boolean {
  const own = change.added.union(change.removed);
  const beside = new Set(
    [change.edit.before, change.edit.after]
      .map(wordsIn)
      .flatMap((words) =>
        words.filter((_, at) => own.has(words[at - 1]) || own.has(words[at + 1])),
      ),
  ).difference(own);
  return changes.some((other) => {
    const { left = [], right = [] } = other.edit.place ?? {};
    const isAtEdge = [left.at(-1) ?? "", right[0] ?? ""].some((word) => own.has(word));
    return (
      other !== change &&
      other.edit.writer === change.edit.writer &&
      (isAtEdge || !touchedBy(other).isDisjointFrom(beside))
    );
  });
}

/** The words around an insertion, if others meanwhile removed or moved the text that it lies in. */
function lostSurroundings(change: Change, changes: readonly Change[]): readonly string[] {
  if (change.edit.place === undefined) return [];
  const { left, right } = change.edit.place;
  const others = changes.filter((other) => areApart(change, other));
  const beside = [...left.slice(-1), ...right.slice(0, 1)];
  const around = beside.length === 2 ? beside : [...left, ...right];
  const isRemoved = around.every((word) =>
    others.some((other) => replacedBy(other, change, changes).has(word)),
  );
  const isBesideMove = beside.some((word) => others.some(({ moved }) => moved.has(word)));
  // A particle is a word too, and is deleted with its neighbour. The insertion may lie between them.
  const isAtParticle =
    particles.some((particle) => change.edit.before.includes(particle)) &&
    others.some(
      (other) =>
        other.added.size === 0 && beside.some((w) => replacedBy(other, change, changes).has(w)),
    );
  return isRemoved || isBesideMove || isAtParticle ? [...around, ...touchedBy(change)] : [];
}

/** The words of changes that met, and all earlier and later versions of them. */
function contestedWords(changes: readonly Change[]): ReadonlySet<string> {
  const words = new Set(changes.flatMap((change) => lostSurroundings(change, changes)));
  for (const [a, b] of pairsApart(changes)) {
    const isAlike = areAlike(a, b) && !isInPhrase(a, changes) && !isInPhrase(b, changes);
    if (isAlike || touchedBy(a).isDisjointFrom(touchedBy(b))) continue;
    for (const word of touchedBy(a).union(touchedBy(b))) words.add(word);
  }
  for (const word of words) {
    for (const { added, removed, edit } of changes) {
      const { left = [], right = [] } = edit.place ?? {};
      const versions = added.union(removed);
      const isBeside = left.at(-1) === word || right[0] === word;
      if (versions.has(word) || isBeside) for (const each of versions) words.add(each);
    }
  }
  return words;
}
