const firstRetryMs = 1_000;
const retryMsMax = 300_000;

/** Runs `work` on request, one run at a time, and again with backoff for as long as it fails or returns false. */
export class RetryingTask {
  /** Called when a run starts. The function that it returns is called when the run ends. */
  onWork?: () => () => void;
  readonly #work: () => Promise<boolean>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #retryMs = firstRetryMs;
  #isRunning = false;
  #isRequested = false;
  #isClosed = false;

  constructor(work: () => Promise<boolean>) {
    this.#work = work;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  readonly request = (): void => {
    this.#isRequested = true;
    if (!this.#isRunning) void this.#run();
  };

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  async #run(): Promise<void> {
    clearTimeout(this.#timer);
    this.#isRunning = true;
    const end = this.onWork?.();
    let isDone = true;
    while (this.#isRequested && !this.#isClosed) {
      this.#isRequested = false;
      isDone = await this.#work().catch(() => false);
    }
    this.#isRunning = false;
    end?.();
    if (!isDone && !this.#isClosed) this.#timer = setTimeout(this.request, this.#retryMs);
    this.#retryMs = isDone ? firstRetryMs : Math.min(retryMsMax, 2 * this.#retryMs);
  }
}
