/**
 * Messages, to be gone through one by one. They are found newest first and never ranked, and there may be a
 * million: an inverted index of them took four times the memory (docs/decisions: search in memory).
 */
import { type IndexedText, isMeant } from "./indexed-text.ts";
import type { TextQuery } from "./text-query.ts";
import { termsOf } from "./words.ts";

/** More than these nobody reads; one more word helps better. */
const foundMax = 50;

interface Message extends IndexedText {
  readonly order: number;
  /** Each with a space before it. */
  readonly terms: string;
}

export class MessageScan {
  readonly #byId = new Map<string, Message>();
  /** Ids of channels and members: each message comes to the worker with copies of its own. */
  readonly #names = new Map<string, string>();

  put({ id, document, author, atMs, text, files }: IndexedText, order: number): void {
    this.#byId.set(id, {
      id,
      order,
      document: this.#shared(document),
      author: author && this.#shared(author),
      atMs,
      // Filters look at it for tags and links alone.
      text: /#|:\/\//.test(text) ? text : "",
      files,
      terms: ["", ...termsOf(text), ...termsOf(files ?? "")].join(" "),
    });
  }

  remove(id: string): void {
    this.#byId.delete(id);
  }

  /** Ids of those that have words beginning with all of the query's and pass its filters, the newest first. */
  find(query: TextQuery): string[] {
    const sought = termsOf(query.words).map((term) => ` ${term}`);
    let found: Message[] = [];
    let olderThan = Number.NEGATIVE_INFINITY;
    for (const message of this.#byId.values()) {
      if (message.order < olderThan) continue;
      if (!sought.every((term) => message.terms.includes(term))) continue;
      if (!isMeant(message, query) || found.push(message) < 2 * foundMax) continue;
      found = newestOf(found);
      olderThan = found.at(-1)?.order ?? olderThan;
    }
    return newestOf(found).map(({ id }) => id);
  }

  #shared<Name extends string>(name: Name): Name {
    if (!this.#names.has(name)) this.#names.set(name, name);
    return this.#names.get(name) as Name;
  }
}

const newestOf = (messages: Message[]): Message[] =>
  messages.sort((a, b) => b.order - a.order).slice(0, foundMax);
