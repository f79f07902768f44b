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
      // Another tab may have changed others since this one has read them.
      localStorage.setItem(this.#key, [...changed(this.#stored())].join(" "));
    } catch {
      // Full, or forbidden.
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
