/** Selects notes and folders, and reorders them by dragging or by keyboard, with listeners on the whole list. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import type { Space } from "../../../engine/space.ts";
import { announce } from "../../../ui/announce.tsx";
import { hasMod } from "../../../ui/keys.ts";
import { showFailure } from "../../../ui/attempt.ts";
import { selectNotes } from "../selection/select-notes.ts";
import { placeBeside, placeByKey, type NotePlace, type Side } from "./note-places.ts";
import { setOpen } from "./open-folders.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";
import "./arrange-notes.css";

/** A closed folder opens after a drag has hovered over it for this long. */
const opensAfterMs = 700;

interface Over {
  readonly item: HTMLElement;
  readonly side: Side;
  readonly to: NotePlace;
}

export function arrangeNotes(
  list: HTMLElement,
  space: Space,
  signal: AbortSignal,
  mayReorder: boolean,
): void {
  if (signal.aborted) return;
  selectNotes(list, space.tag, signal);
  if (!mayReorder) return;
  let dragged: DocumentId | undefined;
  let over: Over | undefined;
  let opens: ReturnType<typeof setTimeout> | undefined;

  const on = <Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (event: HTMLElementEventMap[Type]) => void,
  ) => list.addEventListener(type, listener, { signal });

  const show = (next: Over | undefined) => {
    if (next?.item === over?.item && next?.side === over?.side) return;
    clearTimeout(opens);
    delete over?.item.dataset["drop"];
    over = next;
    if (next === undefined) return;
    next.item.dataset["drop"] = next.side;
    const { parent } = next.to;
    if (next.side === "in" && parent !== undefined) {
      opens = setTimeout(() => setOpen(space.tag, parent, true), opensAfterMs);
    }
  };

  const placeUnder = (event: DragEvent): Over | undefined => {
    const item = itemOf(event.target);
    const row = item?.firstElementChild?.getBoundingClientRect();
    if (item === undefined || row === undefined || dragged === undefined) return undefined;
    const part = (event.clientY - row.top) / row.height;
    const edge = item.dataset["folder"] === undefined ? 0.5 : 0.25;
    // The area below a folder's own row belongs to its contents.
    const side = part < edge ? "before" : part <= 1 && part > 1 - edge ? "after" : "in";
    if (side === "in" && item.dataset["folder"] === undefined) return undefined;
    const to = placeBeside(space.catalog.tree.get(), dragged, side, noteOf(item));
    return to && { item, side, to };
  };

  on("pointerdown", ({ target }) => {
    // Links are draggable by default, but folder rows need the attribute.
    const row = itemOf(target)?.firstElementChild;
    if (row instanceof HTMLElement) row.draggable = true;
  });
  on("dragstart", (event) => {
    const item = itemOf(event.target);
    dragged = item && noteOf(item);
  });
  on("dragover", (event) => {
    show(placeUnder(event));
    if (over === undefined) return;
    event.preventDefault();
    if (event.dataTransfer !== null) event.dataTransfer.dropEffect = "move";
  });
  on("dragleave", ({ relatedTarget }) => {
    if (!(relatedTarget instanceof Node && list.contains(relatedTarget))) show(undefined);
  });
  on("drop", (event) => {
    const to = placeUnder(event)?.to;
    show(undefined);
    if (to === undefined || dragged === undefined) return;
    event.preventDefault();
    void move(space, dragged, to);
  });
  on("dragend", () => {
    show(undefined);
    dragged = undefined;
  });

  on("keydown", (event) => {
    const item = itemOf(event.target);
    if (item === undefined || !hasMod(event) || !event.shiftKey) return;
    // Untranslated: a key code.
    if (event.target instanceof HTMLInputElement || !event.key.startsWith("Arrow")) return;
    event.preventDefault();
    event.stopPropagation();
    const note = noteOf(item);
    const to = placeByKey(space.catalog.tree.get(), note, event.key);
    if (to === undefined) return announce(t("The note cannot move further in that direction."));
    void move(space, note, to).then((isMoved) => {
      if (isMoved) focus(list, note);
    });
  });
}

async function move(space: Space, note: DocumentId, to: NotePlace): Promise<boolean> {
  try {
    await space.catalog.moveNote(note, to.parent, to.place);
  } catch (error) {
    showFailure(error, t("The note could not be moved. Please try again."));
    return false;
  }
  if (to.parent !== undefined) setOpen(space.tag, to.parent, true);
  announce(movedText(space, note, to));
  return true;
}

function movedText(space: Space, note: DocumentId, { parent, place }: NotePlace): string {
  const titleOf = (id: DocumentId): string => shownTitle(space.catalog.tree.get().get(id)?.title);
  const title = titleOf(note);
  if (parent === undefined) {
    if (place === "first") return t("“{title}” is now in the list, first.", { title });
    if (place === "last") return t("“{title}” is now in the list, last.", { title });
    return t("“{title}” is now in the list, after “{other}”.", {
      title,
      other: titleOf(place.after),
    });
  }
  const folder = titleOf(parent);
  if (place === "first") return t("“{title}” is now in “{folder}”, first.", { title, folder });
  if (place === "last") return t("“{title}” is now in “{folder}”, last.", { title, folder });
  const other = titleOf(place.after);
  return t("“{title}” is now in “{folder}”, after “{other}”.", { title, folder, other });
}

/** Focuses the note's row once it has been rendered in its new place. */
function focus(list: HTMLElement, note: DocumentId): void {
  requestAnimationFrame(() =>
    requestAnimationFrame(() => {
      list.querySelector<HTMLElement>(`[data-note="${note}"] > .row > .row-link`)?.focus();
    }),
  );
}

function itemOf(target: EventTarget | null): HTMLElement | undefined {
  const element = target instanceof Element ? target : undefined;
  return element?.closest<HTMLElement>("[data-note]") ?? undefined;
}

const noteOf = (item: HTMLElement) => item.dataset["note"] as DocumentId;
