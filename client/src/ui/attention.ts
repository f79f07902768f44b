/**
 * Whether the person is looking at the page: it is visible and in front, they have touched it lately, and nothing
 * lies on top. Only then may anything count as read: a window that was left open reads for nobody.
 */
import { useEffect } from "react";
import { Cell, type Observable } from "../platform/observable.ts";

let overlays = 0;
let isActive = false;

export const attention = new Cell(false);

/** The same for what stands in a sheet, which itself lies on top. */
export const attentionInSheet = new Cell(false);

/** As `attention`, touched or not: who watches others write is still in the note, and is sent their cursors. */
export const inFront = new Cell(false);

function update(): void {
  attention.set(isActive && overlays === 0);
  attentionInSheet.set(isActive && overlays === 1);
  inFront.set(document.visibilityState === "visible" && document.hasFocus() && overlays === 0);
}

/** Not for something that lies on top: they are at another window, or at none. */
export const isElsewhere = (): boolean => !isActive;

/** Begins to watch; once, when the app starts. @param active that of the page, by which presence and notifications go too. */
export function watchAttention(active: Observable<boolean>): void {
  const look = () => {
    isActive = active.get();
    update();
  };
  active.subscribe(look);
  addEventListener("blur", update);
  document.addEventListener("visibilitychange", update);
  look();
}

/** For everything that covers content while it is open: dialogs, sheets, menus. */
export function useCovers(): void {
  useEffect(() => {
    overlays++;
    update();
    return () => {
      overlays--;
      update();
    };
  }, []);
}
