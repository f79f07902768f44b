/** Keeps keyboard navigation working when the focused message is deleted or expires. */
import { useEffect, useRef } from "react";
import type { Row } from "./rows.ts";

/**
 * Returns focus handlers for the list element.
 * @param onGone receives the key of the previous message, or of the next one if there is none.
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
    const remains = ({ key }: Row) => keys.has(key);
    const neighbour = before.slice(0, at).findLast(remains) ?? before.slice(at).find(remains);
    if (neighbour !== undefined) onGone(neighbour.key);
  }, [rows, active, onGone]);
  // Removing the focused element fires no blur event, so `hasFocus` stays true in that case.
  return {
    onFocus: () => void (hasFocus.current = true),
    onBlur: () => void (hasFocus.current = false),
  };
}
