/**
 * Makes the browser ask before closing a tab with unsaved changes, which happens when storage is
 * full, slow or failing, or a newer version took over the database. The `beforeunload` listener
 * exists only while needed, because it disables the back/forward cache and the prompt is a
 * nuisance.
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
  const updateListener = () => {
    if (unsaved.get()) {
      active.add(unsaved);
      page.addEventListener("beforeunload", ask);
    } else {
      active.delete(unsaved);
      page.removeEventListener("beforeunload", ask);
    }
  };
  unsaved.subscribe(updateListener);
  updateListener();
}
