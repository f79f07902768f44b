/** Results of pure functions from an earlier run. A key must name the function's whole input. */
export class Memo {
  /** The results of this run, to pass to the next one. */
  readonly used = new Map<string, unknown>();
  misses = 0;
  readonly earlier: ReadonlyMap<string, unknown> | undefined;

  constructor(earlier?: ReadonlyMap<string, unknown>) {
    this.earlier = earlier;
  }

  /** An undefined result is computed again next time. */
  async get<T>(key: string, compute: () => Promise<T>): Promise<T> {
    const known = this.earlier?.get(key) as T | undefined;
    const value = known ?? (await compute());
    if (value !== known) this.misses++;
    this.used.set(key, value);
    return value;
  }
}
