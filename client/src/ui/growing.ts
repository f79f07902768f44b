import { type RefObject, useLayoutEffect } from "react";

/**
 * Keeps a field as high as its text where the browser lacks `field-sizing: content`, which the field's style has to
 * say. Only there: to measure lays the page out twice more for every key.
 */
export function useGrowing(field: RefObject<HTMLTextAreaElement | null>, text: string): void {
  useLayoutEffect(() => {
    if (CSS.supports("field-sizing", "content")) return undefined;
    grow(field.current);
    // By the next frame the app has changed to the frame that fits a turned phone.
    const again = () => requestAnimationFrame(() => grow(field.current));
    addEventListener("resize", again);
    return () => removeEventListener("resize", again);
  }, [field, text]);
}

function grow(field: HTMLTextAreaElement | null): void {
  const box = field?.parentElement;
  if (!field || !box) return;
  // Or a list above would be longer for that moment, and be left scrolled back by as much.
  box.style.minHeight = `${box.offsetHeight}px`;
  field.style.height = "auto";
  const bordersPx = field.offsetHeight - field.clientHeight;
  field.style.height = `${field.scrollHeight + bordersPx}px`;
  box.style.minHeight = "";
}
