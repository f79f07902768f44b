/**
 * Random editing by three people in a real browser. `npm test` tells a few stories, `pnpm fuzz editors` as many
 * as one likes (docs/testing.md).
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

/** Each of these has ended badly once. */
const pinned = [20, 74, 84, 141, 240, 247, 248, 269, 456, 15057];
const pinnedOfWords = [5, 11, 19, 53, 106, 265];
const pinnedOfLeaving = [1010, 1045];

const wanted = inject("editorStories");
const wantedSeeds = wanted && Array.from({ length: wanted.count }, (_, at) => wanted.first + at);
const seeds = wantedSeeds ?? pinned;
const lastSteps = 8;
/** That takes as long as hundreds of stories: one that is told alone is worth it. */
const shrinkTriesMax = 400;

/** By its first line: a smaller story that ends the same way is as good. */
const kindOf = (trouble: string | undefined) =>
  trouble?.split("\n", 1)[0]?.replaceAll(/\d+/gu, "#");

/** What went wrong, and what happened before it. */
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
  "whatever three people do in a note at once, they see the same in the end (story %i)",
  async (seed) => expect(await badEnd(seed)).toBeUndefined(),
  600_000,
);

/** What became of words, and what happened before it. */
async function endOfWords(seed: number, areRestless = false): Promise<unknown> {
  const told: string[] = [];
  const end = await tellOfWords(seed, areRestless, (step) => void told.push(step));
  const isBad = Object.values(end).some((words: readonly string[]) => words.length > 0);
  return isBad ? { ...end, told: seeds.length > 1 ? [] : told } : undefined;
}

it.each(wantedSeeds ?? pinnedOfWords)(
  "whatever words three people write between each other's, each is there once (story %i)",
  async (seed) => expect(await endOfWords(seed)).toBeUndefined(),
  60_000,
);

it.each(wantedSeeds ?? pinnedOfLeaving)(
  "each is there once also where they close the note now and then (story %i)",
  async (seed) => expect(await endOfWords(seed, true)).toBeUndefined(),
  60_000,
);
