/**
 * Tracks whether the user is looking at the page: it is visible and focused, has had recent input,
 * and no overlay covers it. Content is marked as read only then, so an unattended window marks
 * nothing.
 */
import { useEffect } from "react";
import { Cell, type Observable } from "../platform/observable.ts";

let overlays = 0;
let isActive = false;

export const attention = new Cell(false);

/** Like `attention`, for content in a sheet, which is itself an overlay. */
export const attentionInSheet = new Cell(false);

/** Like `attention`, but needing no input, so a user who only watches still gets cursors. */
export const inFront = new Cell(false);

function update(): void {
  attention.set(isActive && overlays === 0);
  attentionInSheet.set(isActive && overlays === 1);
  inFront.set(document.visibilityState === "visible" && document.hasFocus() && overlays === 0);
}

/** Whether the user is away from this window. Overlays do not count. */
export const isElsewhere = (): boolean => !isActive;

/** Whether a dialog, sheet or menu is open. */
export const isCovered = (): boolean => overlays > 0;

/** Call once at start-up. `active` is the page's activity, as for presence and notifications. */
export function watchAttention(active: Observable<boolean>): void {
  const onActiveChange = () => {
    isActive = active.get();
    update();
  };
  active.subscribe(onActiveChange);
  addEventListener("blur", update);
  document.addEventListener("visibilitychange", update);
  onActiveChange();
}

/** Registers an overlay (a dialog, sheet or menu) while the component is mounted. */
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
