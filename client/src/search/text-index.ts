/**
 * The index of everything that is written in a space, in memory alone: which texts have words that begin
 * with those that somebody types. Runs in a worker (worker/search-worker.ts).
 */
import MiniSearch from "minisearch";
import { type IndexedText, isMeant } from "./indexed-text.ts";
import { MessageScan } from "./message-scan.ts";
import type { TextQuery } from "./text-query.ts";
import { naming, termsOf } from "./words.ts";

export class TextIndex {
  readonly #messages = new MessageScan();
  /** MiniSearch removes a note only by its words. */
  readonly #notes = new Map<string, IndexedText>();
  readonly #index = new MiniSearch<IndexedText>({
    fields: ["text"],
    tokenize: termsOf,
    // They come folded.
    processTerm: (term) => term,
    searchOptions: { prefix: true, combineWith: "AND" },
  });

  /** In place of what stood under the same ids. */
  put(texts: readonly IndexedText[]): void {
    for (const text of texts) {
      if (text.order !== undefined) {
        this.#messages.put(text, text.order);
        continue;
      }
      if (this.#notes.get(text.id)?.text === text.text) continue;
      this.remove(text.id);
      this.#index.add(text);
      this.#notes.set(text.id, text);
    }
  }

  /** At once, with all of its words. */
  remove(id: string): void {
    this.#messages.remove(id);
    const text = this.#notes.get(id);
    if (text === undefined) return;
    this.#index.remove(text);
    this.#notes.delete(id);
  }

  /** Ids of the texts that are meant: notes, then messages. None if there is nothing to go by. */
  find(query: TextQuery): string[] {
    const { words, ...filters } = query;
    const hasWords = termsOf(words).length > 0;
    const isFiltered = Object.values(filters).some((each) => each !== undefined && each !== false);
    if (!hasWords && !isFiltered) return [];
    const notes = hasWords
      ? this.#index.search(words).flatMap(({ id }) => this.#notes.get(id as string) ?? [])
      : [...this.#notes.values()];
    const ranked = notes.filter((note) => isMeant(note, query)).slice(0, rankedMax);
    return [...ranked.map(({ id }) => id), ...this.#messages.find(query)];
  }

  /** Ids of notes that say a title, the best match first. */
  notesNaming(title: string): string[] {
    const said = naming(title);
    const found: string[] = [];
    for (const { id } of said === undefined ? [] : this.#index.search(title, { prefix: false })) {
      const text = this.#notes.get(id as string);
      if (text !== undefined && said !== undefined && text.text.search(said) >= 0)
        found.push(text.id);
      if (found.length === namingMax) break;
    }
    return found;
  }
}

/** More than these nobody reads; one more word helps better. */
const rankedMax = 10;
/** Whoever asks reads all of these. */
const namingMax = 500;
