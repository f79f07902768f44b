/** Searches emoji by name, using the same Emojibase data as the emoji picker. */
import { type NamedEmoji, translateEmoji } from "../../../language/emoji.ts";
import { rankMatches } from "./completing.ts";

interface Named extends NamedEmoji {
  /** Absent for components of other emoji, such as the letters of flags. */
  readonly group?: number;
}

let all: Promise<readonly Named[]> | undefined;

async function load(): Promise<readonly Named[]> {
  const response = await fetch("/emoji/en/data.json");
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  const named = (await response.json()) as readonly Named[];
  return translateEmoji(named.filter(({ group }) => group !== undefined));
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
