/** A search index in the calling thread. Unlike index-thread.ts, it loads without a bundler. */
import { invokeOnIndex, type Verb } from "../../model/search/index-messages.ts";
import { TextIndex } from "../../model/search/text-index.ts";

type Given<Called extends Verb> = Parameters<TextIndex[Called]>;
export type Answer<Called extends Verb> = ReturnType<TextIndex[Called]>;

/**
 * A `TextIndex` in this thread or in a worker. Calls run in order. `tell` ignores the method's
 * result, and `ask` returns it.
 */
export interface RemoteIndex {
  tell<Called extends Verb>(verb: Called, ...args: Given<Called>): void;
  /** Rejects once the worker has failed, which loses the index. */
  ask<Called extends Verb>(verb: Called, ...args: Given<Called>): Promise<Answer<Called>>;
  clear(): void;
  close(): void;
}

export class LocalIndex implements RemoteIndex {
  #index = new TextIndex();

  tell<Called extends Verb>(verb: Called, ...args: Given<Called>): void {
    invokeOnIndex(this.#index, { verb, given: args });
  }

  async ask<Called extends Verb>(verb: Called, ...args: Given<Called>): Promise<Answer<Called>> {
    return invokeOnIndex(this.#index, { verb, given: args }) as Answer<Called>;
  }

  clear(): void {
    this.#index = new TextIndex();
  }

  close(): void {
    this.clear();
  }
}
