/**
 * Holds message deletions during their undo period. The message is hidden immediately, but the
 * deletion is written only when the period ends, because a deletion that others have received
 * cannot be undone.
 */
import { Cell } from "../../platform/observable.ts";
import { Scheduler, type Cancel } from "../../platform/scheduler.ts";

/** Slightly longer than the *Undo* notice is shown. */
const undoForMs = 8_500;

interface Removal {
  readonly cancel: Cancel;
  readonly remove: Remove;
}

type Remove = () => Promise<void>;

export class Removals {
  /** The hidden messages, by name: the reference that is the same on every device. */
  readonly hidden = new Cell<ReadonlySet<string>>(new Set());
  readonly #removals = new Map<string, Removal>();
  readonly #scheduler: Scheduler;

  constructor(scheduler = new Scheduler()) {
    this.#scheduler = scheduler;
  }

  /**
   * Starts the undo period, after which `remove` deletes the message for everyone. Returns an undo
   * function, which returns false if it is too late.
   */
  begin(message: string, remove: Remove): () => boolean {
    if (!this.#removals.has(message)) {
      const cancel = this.#scheduler.after(undoForMs, () => this.#finish(message));
      this.#removals.set(message, { cancel, remove });
      this.#hide(message);
    }
    return () => {
      if (this.#end(message) === undefined) return false;
      this.#show(message);
      return true;
    };
  }

  /** Completes a deletion that another page started. It cannot be undone. */
  resume(message: string, remove: Remove): void {
    if (this.hidden.get().has(message)) return;
    this.#hide(message);
    this.#showAfter(message, remove());
  }

  /** Ends all undo periods now, because the page is closing or the user is leaving the space. */
  finish(): void {
    for (const message of [...this.#removals.keys()]) this.#finish(message);
  }

  #finish(message: string): void {
    const removal = this.#end(message);
    if (removal !== undefined) this.#showAfter(message, removal.remove());
  }

  /** Hides the message until the deletion is applied. It reappears if the write fails. */
  #showAfter(message: string, removing: Promise<void>): void {
    const show = () => this.#show(message);
    removing.then(show, show);
  }

  #end(message: string): Removal | undefined {
    const removal = this.#removals.get(message);
    removal?.cancel();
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
