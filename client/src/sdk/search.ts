/** Full-text search over notes and messages. */
import { setTimeout as pause } from "node:timers/promises";
import { textQuery } from "../model/search/text-query.ts";
import { allTermsOf, soughtTermsOf } from "../model/text/words.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { channelsOf } from "./channels.ts";
import { SkeinError } from "./errors.ts";
import { noteOf } from "./note-tree.ts";
import { messageById } from "./stored-messages.ts";
import type { SearchResult } from "./types.ts";

const indexingPollMs = 100;

export async function search(
  app: Engine,
  space: Space,
  typed: string,
  signal: AbortSignal,
): Promise<SearchResult[]> {
  const channels = await channelsOf(app, space);
  const tree = space.catalog.tree.get();
  const notes = space.catalog.notes
    .get()
    .flatMap(({ id, title, tags, trashed }) => (trashed ? [] : [{ id, name: title, tags }]));
  const query = textQuery(typed, {
    members: space.people.authors(),
    documents: [...channels, ...notes],
  });
  let found = await space.search(query);
  while (found?.isReading === true)
    found = await pause(indexingPollMs, undefined, { signal }).then(() => space.search(query));
  if (found === undefined || (found.failed ?? []).length > 0)
    throw new SkeinError("storage", "The search index cannot be read.");

  // The index has no titles.
  const [terms = []] = soughtTermsOf(typed);
  const titled = notes.filter(({ name }) => {
    const words = allTermsOf(name);
    return terms.length > 0 && terms.every((term) => words.some((word) => term.begins(word)));
  });
  const excerpts = new Map(titled.map(({ id, name }) => [id, name]));
  const messages: SearchResult[] = [];
  for (const text of found.texts) {
    const { document, excerpt } = text;
    if (text.kind === "note") {
      if (notes.some(({ id }) => id === document)) excerpts.set(document, excerpt);
      continue;
    }
    // Comments on notes are in no listed channel.
    const home = channels.find(({ id }) => id === document)?.home;
    const message = home && (await messageById(home, document, text.message));
    if (message !== undefined) messages.push({ kind: "message", message, excerpt });
  }
  return [
    ...Array.from(excerpts, ([id, excerpt]) => ({
      kind: "note" as const,
      note: noteOf(tree, id),
      excerpt,
    })),
    ...messages,
  ];
}
