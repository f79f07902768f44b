/**
 * Random editing by three users in a real browser. `npm test` runs a few seeds, and `pnpm fuzz
 * editors` runs any number (docs/testing.md).
 */
import { expect, inject, it } from "vitest";
import { shrink } from "../shrink.ts";
import { storyOf, tell } from "./story.ts";
import { tellOfWords } from "./words.ts";

declare module "vitest" {
  interface ProvidedContext {
    editorStories: { readonly first: number; readonly count: number } | undefined;
  }
}

/** Regression seeds, each of which once failed. */
const pinned = [20, 74, 84, 141, 240, 247, 248, 269, 456, 15057];
const pinnedOfWords = [5, 11, 19, 53, 106, 265];
const pinnedOfLeaving = [1010, 1045];

const wanted = inject("editorStories");
const wantedSeeds = wanted && Array.from({ length: wanted.count }, (_, at) => wanted.first + at);
const seeds = wantedSeeds ?? pinned;
const lastSteps = 8;
/** Shrinking costs as much as hundreds of seeds, so it is only done when running one seed. */
const shrinkTriesMax = 400;

/** Classifies a failure by its first line, so that a smaller case can match it. */
const kindOf = (trouble: string | undefined) =>
  trouble?.split("\n", 1)[0]?.replaceAll(/\d+/gu, "#");

/** Returns the failure and the steps that led to it. */
async function badEnd(seed: number): Promise<string | undefined> {
  const told: string[] = [];
  const story = storyOf(seed);
  const trouble = await tell(story, (step) => void told.push(step));
  if (trouble === undefined) return undefined;
  if (seeds.length > 1) return `${trouble}\n\n${told.slice(-lastSteps).join("\n")}`;
  const isAsBad = async (smaller: typeof story) => kindOf(await tell(smaller)) === kindOf(trouble);
  const smallest = await shrink(story, isAsBad, shrinkTriesMax);
  told.length = 0;
  const again = await tell(smallest, (step) => void told.push(step));
  return `${again}\n\n${told.join("\n")}`;
}

it.each(seeds)(
  "three editors converge after random concurrent edits to a note (seed %i)",
  async (seed) => expect(await badEnd(seed)).toBeUndefined(),
  600_000,
);

/** Returns any lost, duplicated or garbled words, and the steps that led to them. */
async function endOfWords(seed: number, areRestless = false): Promise<unknown> {
  const told: string[] = [];
  const end = await tellOfWords(seed, areRestless, (step) => void told.push(step));
  const isBad = Object.values(end).some((words: readonly string[]) => words.length > 0);
  return isBad ? { ...end, told: seeds.length > 1 ? [] : told } : undefined;
}

it.each(wantedSeeds ?? pinnedOfWords)(
  "each word appears exactly once when three users type in the same lines (seed %i)",
  async (seed) => expect(await endOfWords(seed)).toBeUndefined(),
  60_000,
);

it.each(wantedSeeds ?? pinnedOfLeaving)(
  "each word appears exactly once when users also close and reopen the note (seed %i)",
  async (seed) => expect(await endOfWords(seed, true)).toBeUndefined(),
  60_000,
);
