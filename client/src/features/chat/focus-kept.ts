/** A message can go while it has the focus: it was taken back, or its time is over. The keys are to go on working. */
import { useEffect, useRef } from "react";
import type { Row } from "./rows.ts";

/**
 * Answers with handlers for the list's element.
 * @param onGone gets the message before it, or else the one after.
 */
export function useFocusKept(
  rows: readonly Row[],
  active: string | undefined,
  onGone: (neighbour: string) => void,
) {
  const hasFocus = useRef(false);
  const rowsBefore = useRef(rows);
  useEffect(() => {
    const before = rowsBefore.current;
    rowsBefore.current = rows;
    if (!hasFocus.current || document.activeElement !== document.body) return;
    const keys = new Set(rows.flatMap(({ kind, key }) => (kind === "message" ? [key] : [])));
    const at = before.findIndex(({ key }) => key === active);
    if (at < 0 || keys.has(active ?? "")) return;
    const stays = ({ key }: Row) => keys.has(key);
    const neighbour = before.slice(0, at).findLast(stays) ?? before.slice(at).find(stays);
    if (neighbour !== undefined) onGone(neighbour.key);
  }, [rows, active, onGone]);
  // No blur is told of what is taken out of the page.
  return {
    onFocus: () => void (hasFocus.current = true),
    onBlur: () => void (hasFocus.current = false),
  };
}
