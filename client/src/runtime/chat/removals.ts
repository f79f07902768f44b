/**
 * Messages that somebody has just deleted: hidden at once, and deleted for everybody when there is no
 * taking it back any more. Until then nobody else has heard of it, for what others have heard of stays
 * with them.
 */
import { Cell } from "../../platform/observable.ts";

/** As long as the notice with *Undo* stands, and a little more. */
const undoForMs = 8_500;

interface Removal {
  readonly timer: ReturnType<typeof setTimeout>;
  readonly remove: Remove;
}

type Remove = () => Promise<void>;

export class Removals {
  /** Names of those that are hidden, as quotes have them. */
  readonly hidden = new Cell<ReadonlySet<string>>(new Set());
  readonly #removals = new Map<string, Removal>();

  /**
   * `remove` deletes the message for everybody. Returns how to take it back until then, which says whether
   * that was still possible.
   */
  begin(message: string, remove: Remove): () => boolean {
    if (!this.#removals.has(message)) {
      const timer = setTimeout(() => this.#finish(message), undoForMs);
      this.#removals.set(message, { timer, remove });
      this.#hide(message);
    }
    return () => {
      if (this.#end(message) === undefined) return false;
      this.#show(message);
      return true;
    };
  }

  /** One that another page has begun, and that nobody can take back. */
  resume(message: string, remove: Remove): void {
    if (this.hidden.get().has(message)) return;
    this.#hide(message);
    this.#showAfter(message, remove());
  }

  /** The page goes away, or the space: what was deleted is not to come back. */
  finish(): void {
    for (const message of [...this.#removals.keys()]) this.#finish(message);
  }

  #finish(message: string): void {
    const removal = this.#end(message);
    if (removal !== undefined) this.#showAfter(message, removal.remove());
  }

  /** Hidden until the deletion itself says so; shown again if it could not be written. */
  #showAfter(message: string, removing: Promise<void>): void {
    const show = () => this.#show(message);
    removing.then(show, show);
  }

  #end(message: string): Removal | undefined {
    const removal = this.#removals.get(message);
    clearTimeout(removal?.timer);
    this.#removals.delete(message);
    return removal;
  }

  #hide(message: string): void {
    this.hidden.set(new Set([...this.hidden.get(), message]));
  }

  #show(message: string): void {
    this.hidden.set(new Set([...this.hidden.get()].filter((each) => each !== message)));
  }
}
