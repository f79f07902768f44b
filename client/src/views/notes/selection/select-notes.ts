/** Selects rows by mouse, keyboard and touch, with listeners on the whole list. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { hasMod, letterOf } from "../../../ui/keys.ts";
import { clearSelection, selectionIn, selectRange, toggleSelected } from "./change-selection.ts";
import { selectedNotes } from "./selected-notes.ts";

const links = "[data-note] > .row > .row-link";

const noteOf = (element: Element): DocumentId =>
  element.closest<HTMLElement>("[data-note]")?.dataset["note"] as DocumentId;

export function selectNotes(list: HTMLElement, space: SpaceTag, signal: AbortSignal): void {
  const rows = (): HTMLElement[] => [...list.querySelectorAll<HTMLElement>(links)];

  /** Listens before the rows do. `handle` returns true if it has used the event. */
  const on = <Type extends "click" | "contextmenu" | "keydown">(
    type: Type,
    handle: (event: HTMLElementEventMap[Type], note: DocumentId, control: Element) => boolean,
  ): void =>
    list.addEventListener(
      type,
      (event) => {
        const { target } = event;
        const control = target instanceof Element && target.closest(`${links}, .row-select`);
        if (!control || !handle(event, noteOf(control), control)) return;
        event.stopPropagation();
        // A cancelled click would put a checkbox back.
        if (type !== "click" || !control.matches(".row-select")) event.preventDefault();
      },
      { signal, capture: true },
    );

  on("click", (event, note, control) => {
    if (event.shiftKey) {
      const open = list.querySelector(`${links}[aria-current]`);
      selectRange(space, rows().map(noteOf), open ? noteOf(open) : note, note);
      return control.matches(links);
    }
    // A folder still opens, so that its notes can be selected.
    const isPage = control instanceof HTMLAnchorElement;
    const selects = hasMod(event)
      ? control.matches(links)
      : isPage && selectionIn(space) !== undefined;
    if (selects) toggleSelected(space, note);
    return selects;
  });

  on("contextmenu", (event, note) => {
    const isLongPress = event.pointerType === "touch";
    if (isLongPress) toggleSelected(space, note);
    return isLongPress;
  });

  on("keydown", (event, note, control) => {
    const { key, shiftKey } = event;
    const isSelecting = selectionIn(space) !== undefined;
    const shown = rows();
    const at = shown.findIndex((row) => noteOf(row) === note);
    // Untranslated: key codes.
    const step = { ArrowUp: -1, ArrowDown: 1 }[key];
    if (step !== undefined && !hasMod(event) && !event.altKey && (shiftKey || isSelecting)) {
      const next = shown[at + step];
      next?.focus();
      if (shiftKey) selectRange(space, shown.map(noteOf), note, next ? noteOf(next) : note);
    } else if (key === " " && control instanceof HTMLAnchorElement) toggleSelected(space, note);
    else if (hasMod(event) && letterOf(event) === "a")
      selectedNotes.set({ space, notes: new Set(shown.map(noteOf)), anchor: note });
    else if (key === "Escape" && isSelecting) {
      shown[at]?.focus();
      clearSelection();
    } else return false;
    return true;
  });
}
