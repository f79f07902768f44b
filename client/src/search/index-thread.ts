/** The page's side of the search worker (worker/search-worker.ts). Where there are no workers it does without. */
import { scriptUrl } from "../trusted-types.ts";
// oxlint-disable-next-line import/default -- Vite makes it of the query.
import workerAddress from "../worker/search-worker.ts?worker&url";
import type { FromIndex, IndexOrder, ToIndex } from "./index-messages.ts";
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

/** One for all indexes: each conversation has an index, and a worker takes megabytes. */
let thread: IndexThread | undefined;

const startWorker = (): Worker => new Worker(scriptUrl(workerAddress), { type: "module" });

export function openIndex(newWorker = startWorker): RemoteIndex {
  try {
    if (thread === undefined || thread.hasEnded) {
      thread = new IndexThread(newWorker());
    }
    return thread.open();
  } catch {
    return new IndexHere();
  }
}

/** Ends with its last index. */
class IndexThread {
  readonly #worker: Worker;
  readonly #asked = new Map<number, PromiseWithResolvers<readonly string[]>>();
  readonly #open = new Set<number>();
  #lastNumber = 0;
  #hasEnded = false;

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
        this.#end();
      });
    }
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  open(): RemoteIndex {
    const index = ++this.#lastNumber;
    this.#open.add(index);
    return {
      put: (texts) => this.#say(index, { kind: "put", texts }),
      remove: (id) => this.#say(index, { kind: "remove", id }),
      clear: () => this.#say(index, { kind: "clear" }),
      find: (query) => this.#ask(index, (ask) => ({ kind: "find", ask, query })),
      notesNaming: (title) => this.#ask(index, (ask) => ({ kind: "notes naming", ask, title })),
      close: () => {
        this.#say(index, { kind: "clear" });
        this.#open.delete(index);
        if (this.#open.size === 0) this.#end();
      },
    };
  }

  #ask(index: number, question: (ask: number) => IndexOrder): Promise<readonly string[]> {
    if (!this.#open.has(index)) return Promise.reject(ended());
    const ask = ++this.#lastNumber;
    const answer = Promise.withResolvers<readonly string[]>();
    this.#asked.set(ask, answer);
    this.#say(index, question(ask));
    return answer.promise;
  }

  #say(index: number, order: IndexOrder): void {
    if (this.#open.has(index)) this.#worker.postMessage({ ...order, index } satisfies ToIndex);
  }

  #end(): void {
    this.#hasEnded = true;
    this.#open.clear();
    this.#worker.terminate();
    for (const { reject } of this.#asked.values()) reject(ended());
    this.#asked.clear();
  }
}

const ended = (): Error => new Error("the search index has ended");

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
