/** Runs one full-text search in several spaces, and merges the results. */
import { foundMax, type Names, textQuery } from "../../model/search/text-query.ts";
import type { Space } from "../../engine/space.ts";
import type { FoundText, FoundTexts } from "../search/api.ts";

export type TextInSpace = FoundText & { readonly space: Space };

export interface FoundInSpaces extends FoundTexts {
  readonly texts: readonly TextInSpace[];
  /** The spaces that could not be searched this time. */
  readonly failedSpaces: readonly Space[];
}

export interface SpacesSearch {
  /** The search terms without filters such as `from:`. */
  readonly words: string;
  /** Undefined if no space could be searched. */
  readonly found: FoundInSpaces | undefined;
}

/** A filter such as `in:general` matches names in all of the spaces. Never rejects. */
export async function searchSpaces(spaces: readonly Space[], typed: string): Promise<SpacesSearch> {
  const query = textQuery(typed, namesIn(spaces));
  const results = await Promise.all(
    spaces.map(async (space) => {
      const found = await space.search(query).catch(() => undefined);
      return found && { ...found, texts: found.texts.map((text) => ({ ...text, space })) };
    }),
  );
  const all = results.filter((result) => result !== undefined);
  const { words } = query;
  if (all.length === 0) return { words, found: undefined };
  const texts = mergeTexts(all.map((result) => result.texts));
  const count = all.reduce((sum, result) => sum + result.texts.length, 0);
  const shares = all.flatMap(({ progress }) => progress ?? []);
  const found: FoundInSpaces = {
    texts,
    isCut: texts.length < count || all.some(({ isCut }) => isCut),
    isReading: all.some(({ isReading }) => isReading),
    ...(shares.length > 0 && { progress: Math.min(...shares) }),
    partial: all.flatMap(({ partial }) => partial),
    failed: all.flatMap(({ failed }) => failed ?? []),
    failedSpaces: spaces.filter((_, at) => results[at] === undefined),
  };
  return { words, found };
}

/**
 * Relevance cannot be compared between indexes, so each space's best note comes before any second
 * best. Messages follow, newest first.
 */
function mergeTexts(lists: readonly (readonly TextInSpace[])[]): readonly TextInSpace[] {
  if (lists.length === 1) return lists.flat();
  const notes = lists
    .flatMap((texts) =>
      texts.filter(({ kind }) => kind === "note").map((text, rank) => ({ text, rank })),
    )
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ text }) => text);
  const messages = lists
    .flat()
    .filter((text) => text.kind === "message")
    .toSorted((a, b) => b.atMs - a.atMs);
  return [...notes.slice(0, foundMax.note), ...messages.slice(0, foundMax.message)];
}

const namesIn = (spaces: readonly Space[]): Names => ({
  members: spaces.flatMap((space) => space.people.authors()),
  documents: spaces.flatMap((space) => [
    ...space.chat.channels.get(),
    ...space.conversations.rows.get().map(({ channel, name }) => ({ id: channel, name })),
    ...space.audiences
      .get()
      .flatMap((one) => one.space.catalog.notes.get())
      .map(({ id, title, tags }) => ({ id, name: title, tags })),
  ]),
});
