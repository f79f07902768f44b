/** A set of ids that this browser remembers. Without `localStorage` it lasts as long as the page. */
import { Cell, type Observable } from "../platform/observable.ts";

export class RememberedIds {
  readonly #key: string;
  readonly #ids: Cell<ReadonlySet<string>>;

  constructor(key: string) {
    this.#key = key;
    this.#ids = new Cell<ReadonlySet<string>>(this.#stored());
  }

  get ids(): Observable<ReadonlySet<string>> {
    return this.#ids;
  }

  set(id: string, isIn: boolean): void {
    const changed = (ids: ReadonlySet<string>) => {
      const next = new Set(ids);
      if (isIn) next.add(id);
      else next.delete(id);
      return next;
    };
    if (this.#ids.get().has(id) === isIn) return;
    this.#ids.set(changed(this.#ids.get()));
    try {
      // Reread the stored set, because another tab may have changed other ids.
      localStorage.setItem(this.#key, [...changed(this.#stored())].join(" "));
    } catch {
      // Storage is full or blocked.
    }
  }

  #stored(): ReadonlySet<string> {
    try {
      return new Set(localStorage.getItem(this.#key)?.match(/\S+/g));
    } catch {
      return new Set();
    }
  }
}
