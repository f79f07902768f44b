/** Searches emoji by name, using the same Emojibase data as the emoji picker. */
import { rankMatches } from "./completing.ts";

interface Named {
  readonly emoji: string;
  readonly label: string;
  readonly tags?: readonly string[];
  /** Absent for components of other emoji, such as the letters of flags. */
  readonly group?: number;
}

let all: Promise<readonly Named[]> | undefined;

async function load(): Promise<readonly Named[]> {
  const response = await fetch("/emoji/en/data.json");
  if (!response.ok)
    throw new Error(`The emoji names could not be loaded (HTTP ${response.status}).`);
  const named = (await response.json()) as readonly Named[];
  return named.filter(({ group }) => group !== undefined);
}

export async function emojiCalled(words: string, countMax: number): Promise<readonly Named[]> {
  all ??= load();
  // After a failed fetch, the next keystroke tries again.
  all.catch(() => {
    all = undefined;
  });
  const sought = words.replaceAll(/[_-]/gu, " ");
  const wordsOf = ({ label, tags = [] }: Named) => [label, ...tags].join(" ");
  return rankMatches(await all, sought, wordsOf).slice(0, countMax);
}
