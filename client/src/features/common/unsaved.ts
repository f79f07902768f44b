/**
 * Has the browser ask before a tab is closed that holds what is not saved: no room, a disk that is slow or
 * fails, or a database that a newer version took over. Only then: a tab with such a listener is not kept
 * for "back", and the question is a nuisance.
 */
import type { Observable } from "../../platform/observable.ts";

const active = new Set<Observable<boolean>>();
let isDiscarded = false;

export const hasUnsaved = (): boolean => !isDiscarded && active.size > 0;

/** Stops asking for the rest of the page's life. */
export function discardUnsaved(): void {
  isDiscarded = true;
}

export function guardUnsaved(unsaved: Observable<boolean>, page: EventTarget): void {
  const ask = (event: Event) => {
    if (!isDiscarded) event.preventDefault();
  };
  const look = () => {
    if (unsaved.get()) {
      active.add(unsaved);
      page.addEventListener("beforeunload", ask);
    } else {
      active.delete(unsaved);
      page.removeEventListener("beforeunload", ask);
    }
  };
  unsaved.subscribe(look);
  look();
}
