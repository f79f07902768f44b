/**
 * The main thread's handle to the SQLite worker. It batches calls, limits how many are pending, and
 * handles the worker's shutdown or crash.
 */
import { Worker } from "node:worker_threads";
import type { Answer, Call, Verb } from "./batches.ts";
import { noBounds, type SpaceBounds, StoreRefused } from "../store.ts";
import type { Tables } from "./tables.ts";
import type { Message, WorkerData } from "./worker.ts";
import { StoreUnavailable } from "../../base/store-errors.ts";

export interface ThreadOptions {
  readonly folder: string;
  readonly bounds?: SpaceBounds;
  /** Called if the worker crashes. The store is then unusable, so end the process. */
  readonly onDied: (error: Error) => void;
  /** Limits on pending calls and their bytes. Above them, calls reject as "busy". */
  readonly waitingCallsMax?: number;
  readonly waitingBytesMax?: number;
  /** The minimum interval between commits of batches and registers. */
  readonly paceMs?: number;
}

/** About the backlog of a one-second disk stall under full load. */
const waitingCallsMax = 8_192;
const waitingBytesMax = 33_554_432;

/** Calls that may wait to share a commit, except for the first write after a pause. */
const pacedVerbs: ReadonlySet<Call["verb"]> = new Set(["append", "putRegisters"]);

interface Waiting {
  readonly bytes: number;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: StoreUnavailable) => void;
}

export class StoreThread {
  readonly #worker: Worker;
  readonly #callsMax: number;
  readonly #bytesMax: number;
  readonly #paceMs: number;
  readonly #waiting = new Map<number, Waiting>();
  /** Calls not yet posted. They are batched, as each message to the worker has a fixed cost. */
  #calls: Call[] = [];
  #isPosting = false;
  #pausing: NodeJS.Timeout | undefined;
  /** When batches or registers were last posted. */
  #writtenAtMs = Number.NEGATIVE_INFINITY;
  /** The only log of the last paced call, if it had one. */
  #lastLog: string | undefined;
  #waitingBytes = 0;
  #nextId = 0;
  #closed: Promise<void> | undefined;
  #died: Error | undefined;

  /** Opens the database in `folder`, or returns the reason why it cannot. */
  static async open(options: ThreadOptions): Promise<StoreThread | StoreRefused> {
    const { folder, bounds = noBounds } = options;
    const worker = new Worker(new URL("./worker.ts", import.meta.url), {
      workerData: { folder, bounds } satisfies WorkerData,
      name: "store",
    });
    const opened = await new Promise<Message | Error>((resolve) => {
      const failed = (error: unknown): void => resolve(asError(error));
      worker.once("error", failed);
      worker.once("message", (message: Message) => {
        worker.off("error", failed);
        resolve(message);
      });
    });
    if (opened instanceof Error) return new StoreRefused(opened.message);
    if (opened.kind === "refused") return new StoreRefused(opened.words);
    return new StoreThread(worker, options);
  }

  private constructor(worker: Worker, options: ThreadOptions) {
    this.#worker = worker;
    this.#callsMax = options.waitingCallsMax ?? waitingCallsMax;
    this.#bytesMax = options.waitingBytesMax ?? waitingBytesMax;
    this.#paceMs = options.paceMs ?? 0;
    worker.on("message", (message: Message) => {
      if (message.kind === "answers") for (const answer of message.answers) this.#answer(answer);
    });
    let cause: Error | undefined;
    worker.on("error", (error) => (cause = asError(error)));
    worker.on("exit", (code) => {
      if (this.#closed !== undefined && this.#waiting.size === 0) return;
      const error = cause ?? new Error(`the store's thread ended with code ${code}`);
      this.#die(error);
      options.onDied(error);
    });
  }

  /** @param bytes the payload size, counted against the limit on pending bytes. */
  /** @param log the only log that the call appends to. */
  call<V extends Verb>(
    verb: V,
    args: Parameters<Tables[V]>,
    bytes = 0,
    log?: string,
  ): Promise<ReturnType<Tables[V]>> {
    // The worker runs exactly this verb with exactly these arguments.
    return this.#send(verb, bytes, (id) => ({ id, verb, args }) as Call, log) as Promise<
      ReturnType<Tables[V]>
    >;
  }

  async ping(): Promise<void> {
    await this.#send("ping", 0, (id) => ({ id, verb: "ping", args: [] }));
  }

  /** Waits for pending calls, checkpoints the WAL and releases the lock. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    if (this.#died !== undefined) return;
    const exited = new Promise<void>((resolve) => this.#worker.once("exit", () => resolve()));
    await this.#send("close", 0, (id) => ({ id, verb: "close", args: [] }));
    await exited;
  }

  #send(
    verb: Call["verb"],
    bytes: number,
    call: (id: number) => Call,
    log?: string,
  ): Promise<unknown> {
    if (this.#died !== undefined) {
      const message = `the store's thread has stopped: ${this.#died.message}`;
      return Promise.reject(new StoreUnavailable("failed", message, { cause: this.#died }));
    }
    if (this.#closed !== undefined && verb !== "close") {
      return Promise.reject(new StoreUnavailable("closed", "the store is closed"));
    }
    const full =
      this.#waiting.size >= this.#callsMax || this.#waitingBytes + bytes > this.#bytesMax;
    if (full && verb !== "close") {
      return Promise.reject(
        new StoreUnavailable("busy", `${this.#waiting.size} calls are waiting for the store`),
      );
    }
    const id = this.#nextId++;
    this.#waitingBytes += bytes;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { bytes, resolve, reject });
      this.#calls.push(call(id));
      // A writer that has the relay to itself waits for each commit, so a pause would collect nothing.
      const isAlone = log !== undefined && log === this.#lastLog && this.#calls.length === 1;
      if (pacedVerbs.has(verb)) this.#lastLog = log;
      this.#postSoon(pacedVerbs.has(verb) && !isAlone);
    });
  }

  #postSoon(mayWait: boolean): void {
    if (this.#isPosting) return;
    const restMs = mayWait ? this.#writtenAtMs + this.#paceMs - performance.now() : 0;
    if (restMs > 0) {
      this.#pausing ??= setTimeout(() => this.#post(), restMs);
      return;
    }
    this.#isPosting = true;
    setImmediate(() => this.#post());
  }

  #post(): void {
    clearTimeout(this.#pausing);
    this.#pausing = undefined;
    this.#isPosting = false;
    const calls = this.#calls;
    if (calls.length === 0) return;
    this.#calls = [];
    if (calls.some(({ verb }) => pacedVerbs.has(verb))) this.#writtenAtMs = performance.now();
    this.#worker.postMessage(calls);
  }

  #answer(answer: Answer): void {
    const waiting = this.#waiting.get(answer.id);
    if (waiting === undefined) throw new Error(`the store answered call ${answer.id} twice`);
    this.#waiting.delete(answer.id);
    this.#waitingBytes -= waiting.bytes;
    if ("error" in answer) waiting.reject(new StoreUnavailable("failed", answer.error));
    else waiting.resolve(answer.value);
  }

  #die(error: Error): void {
    this.#died = error;
    for (const { reject } of this.#waiting.values()) {
      reject(new StoreUnavailable("failed", `the store's thread has stopped: ${error.message}`));
    }
    this.#waiting.clear();
    this.#waitingBytes = 0;
  }
}

const asError = (error: unknown): Error =>
  error instanceof Error ? error : new Error(String(error));
