/**
 * Group commit for a remote database: calls that arrive during one transaction share the next. If a
 * batch fails because of one call, it is bisected until that call fails alone. Callers must bound
 * the queue.
 */

export interface GroupCommitOptions<Call, Answer> {
  /**
   * Runs all calls atomically and in order, and resolves once they are durable. An `Error` in the
   * result fails only that call.
   */
  readonly commit: (calls: readonly Call[]) => Promise<readonly (Answer | Error)[]>;
  /** Whether one of the calls may have caused the error. If not, all queued calls fail too. */
  readonly isCallAtFault: (error: unknown) => boolean;
  /** The minimum interval between the starts of transactions, since many small ones cost more. */
  readonly paceMs: number;
  /** Transactions that may start ahead of that pace after a quiet period. Default 0. */
  readonly burst?: number;
  /** The most calls in one transaction. */
  readonly callsMax: number;
}

interface Waiting<Call, Answer> {
  readonly call: Call;
  readonly answer: Promise<Answer>;
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: unknown) => void;
}

export class GroupCommit<Call, Answer> {
  readonly #options: GroupCommitOptions<Call, Answer>;
  #waiting: Waiting<Call, Answer>[] = [];
  #underWay: readonly Waiting<Call, Answer>[] = [];
  #isRunning = false;
  /** When the pace allows the next transaction. Lies in the past while some burst is left. */
  #nextMs = Number.NEGATIVE_INFINITY;

  constructor(options: GroupCommitOptions<Call, Answer>) {
    this.#options = options;
  }

  add(call: Call): Promise<Answer> {
    const { promise: answer, resolve, reject } = Promise.withResolvers<Answer>();
    this.#waiting.push({ call, answer, resolve, reject });
    if (!this.#isRunning) void this.#run();
    return answer;
  }

  /** Waits until all matching calls made so far have succeeded or failed. */
  async settled(matches: (call: Call) => boolean): Promise<void> {
    const matching = [...this.#underWay, ...this.#waiting].filter(({ call }) => matches(call));
    await Promise.allSettled(matching.map(({ answer }) => answer));
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    const { paceMs, burst = 0 } = this.#options;
    // Let other calls from this event loop turn join the batch.
    await new Promise((resolve) => setImmediate(resolve));
    while (this.#waiting.length > 0) {
      this.#nextMs = Math.max(this.#nextMs, performance.now() - burst * paceMs) + paceMs;
      this.#underWay = this.#waiting.slice(0, this.#options.callsMax);
      this.#waiting = this.#waiting.slice(this.#underWay.length);
      try {
        await this.#commit(this.#underWay);
      } catch (error) {
        // Fail queued calls too, or each batch would wait for its own timeout in turn.
        for (const { reject } of [...this.#underWay, ...this.#waiting]) reject(error);
        this.#waiting = [];
      }
      this.#underWay = [];
      const restMs = this.#nextMs - performance.now();
      if (restMs > 0) await new Promise((resolve) => setTimeout(resolve, restMs));
    }
    this.#isRunning = false;
  }

  async #commit(calls: readonly Waiting<Call, Answer>[]): Promise<void> {
    const { commit, isCallAtFault } = this.#options;
    try {
      const answers = await commit(calls.map(({ call }) => call));
      for (const [index, { resolve, reject }] of calls.entries()) {
        const answer = answers[index] as Answer | Error;
        if (answer instanceof Error) reject(answer);
        else resolve(answer);
      }
    } catch (error) {
      if (!isCallAtFault(error)) throw error;
      const [only] = calls;
      if (calls.length === 1) return only?.reject(error);
      const half = Math.ceil(calls.length / 2);
      await this.#commit(calls.slice(0, half));
      await this.#commit(calls.slice(half));
    }
  }
}
