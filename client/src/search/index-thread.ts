/** The page's side of the search worker (worker/search-worker.ts). Where there are no workers it does without. */
import { scriptUrl } from "../trusted-types.ts";
// oxlint-disable-next-line import/default -- Vite makes it of the query.
import workerAddress from "../worker/search-worker.ts?worker&url";
import type { FromIndex, ToIndex } from "./index-messages.ts";
import type { IndexedText } from "./indexed-text.ts";
import { TextIndex } from "./text-index.ts";
import type { TextQuery } from "./text-query.ts";

/** A `TextIndex`, wherever it is. */
export interface RemoteIndex {
  put(texts: readonly IndexedText[]): void;
  remove(id: string): void;
  clear(): void;
  /** Fails once the worker has, which takes the index with it. */
  find(query: TextQuery): Promise<readonly string[]>;
  notesNaming(title: string): Promise<readonly string[]>;
  close(): void;
}

export function openIndex(): RemoteIndex {
  try {
    return new IndexThread(new Worker(scriptUrl(workerAddress), { type: "module" }));
  } catch {
    return new IndexHere();
  }
}

class IndexThread implements RemoteIndex {
  readonly #worker: Worker;
  readonly #asked = new Map<number, PromiseWithResolvers<readonly string[]>>();
  #lastAsk = 0;
  #failure: Error | undefined;

  constructor(worker: Worker) {
    this.#worker = worker;
    worker.addEventListener("message", ({ data }: MessageEvent<FromIndex>) => {
      this.#asked.get(data.ask)?.resolve(data.ids);
      this.#asked.delete(data.ask);
    });
    for (const failure of ["error", "messageerror"] as const) {
      worker.addEventListener(failure, (event) => {
        // Whoever asks is told.
        event.preventDefault();
        this.close();
      });
    }
  }

  put(texts: readonly IndexedText[]): void {
    this.#say({ kind: "put", texts });
  }

  remove(id: string): void {
    this.#say({ kind: "remove", id });
  }

  clear(): void {
    this.#say({ kind: "clear" });
  }

  find(query: TextQuery): Promise<readonly string[]> {
    return this.#ask((ask) => ({ kind: "find", ask, query }));
  }

  notesNaming(title: string): Promise<readonly string[]> {
    return this.#ask((ask) => ({ kind: "notes naming", ask, title }));
  }

  #ask(question: (ask: number) => ToIndex): Promise<readonly string[]> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    const ask = ++this.#lastAsk;
    const answer = Promise.withResolvers<readonly string[]>();
    this.#asked.set(ask, answer);
    this.#say(question(ask));
    return answer.promise;
  }

  close(): void {
    this.#failure ??= new Error("the search worker has ended");
    this.#worker.terminate();
    for (const { reject } of this.#asked.values()) reject(this.#failure);
    this.#asked.clear();
  }

  #say(message: ToIndex): void {
    this.#worker.postMessage(message);
  }
}

class IndexHere implements RemoteIndex {
  #index = new TextIndex();

  put(texts: readonly IndexedText[]): void {
    this.#index.put(texts);
  }

  remove(id: string): void {
    this.#index.remove(id);
  }

  clear(): void {
    this.#index = new TextIndex();
  }

  async find(query: TextQuery): Promise<readonly string[]> {
    return this.#index.find(query);
  }

  async notesNaming(title: string): Promise<readonly string[]> {
    return this.#index.notesNaming(title);
  }

  close(): void {
    this.clear();
  }
}
