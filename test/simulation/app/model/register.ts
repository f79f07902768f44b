/** A value that acts overwrite. It lists every value that a race allows, and picks no winner. */
import type { Act } from "./history.ts";
import type { Verdict } from "./verdict.ts";

interface Write<T> {
  readonly act: Act;
  readonly value: T;
  /** Evaluated late, because a later demotion can be concurrent with the act. */
  readonly counts: () => Verdict;
}

export class Register<T> {
  readonly #initial: T;
  readonly #writes: Write<T>[] = [];
  #outcome: { readonly value: T } | undefined;

  constructor(initial: T) {
    this.#initial = initial;
  }

  write(act: Act, value: T, counts: () => Verdict = () => "yes"): void {
    this.#writes.push({ act, value, counts });
  }

  /** Records how a race has ended, so that later checks require what follows from it. */
  settle(value: T): void {
    this.#outcome = { value };
  }

  /** The acts that wrote it, whether or not they count. */
  get acts(): Act[] {
    return this.#writes.map(({ act }) => act);
  }

  /** The values that it can have once all devices have synced. */
  get final(): T[] {
    return this.#outcome ? [this.#outcome.value] : this.#possible(this.#writes, () => true);
  }

  /** The values that it may have had at any time. */
  get ever(): T[] {
    return this.#possible(this.#writes, () => false);
  }

  /** The values that a device wrote without the role for it. */
  refusedFrom(device: Act["device"]): T[] {
    return this.#writes
      .filter(({ act, counts }) => act.device === device && counts() === "no")
      .map(({ value }) => value);
  }

  /** The values that can apply to `act`: the latest that it saw, and all concurrent ones. */
  during(act: Act): T[] {
    const writes = this.#writes.filter((write) => write.act !== act && !write.act.sees.has(act));
    return this.#possible(writes, (write) => act.sees.has(write.act));
  }

  /** The values that it may have had from the end of `acts` on. */
  since(acts: ReadonlySet<Act>): T[] {
    return this.#possible(this.#writes, (write) => acts.has(write.act));
  }

  #possible(writes: readonly Write<T>[], isPast: (write: Write<T>) => boolean): T[] {
    const overriding = writes.filter((write) => isPast(write) && write.counts() === "yes");
    const values = writes
      .filter(
        ({ act, counts }) => counts() !== "no" && !overriding.some((o) => o.act.sees.has(act)),
      )
      .map(({ value }) => value);
    return overriding.length === 0 ? [this.#initial, ...values] : values;
  }
}
