import { type RefObject, useLayoutEffect } from "react";

/**
 * Resizes a textarea to fit its text in browsers without `field-sizing: content`. The field's CSS
 * must set that property for other browsers. Measuring costs two extra layouts per keystroke, so it
 * is only a fallback.
 */
export function useGrowing(field: RefObject<HTMLTextAreaElement | null>, text: string): void {
  useLayoutEffect(() => {
    if (CSS.supports("field-sizing", "content")) return undefined;
    grow(field.current);
    // Wait a frame, so that the app has switched layouts after a phone is rotated.
    const again = () => requestAnimationFrame(() => grow(field.current));
    addEventListener("resize", again);
    return () => removeEventListener("resize", again);
  }, [field, text]);
}

function grow(field: HTMLTextAreaElement | null): void {
  const box = field?.parentElement;
  if (!field || !box) return;
  // Hold the container's height while measuring. Otherwise a list above would briefly grow and lose
  // its scroll position.
  box.style.minHeight = `${box.offsetHeight}px`;
  field.style.height = "auto";
  const bordersPx = field.offsetHeight - field.clientHeight;
  field.style.height = `${field.scrollHeight + bordersPx}px`;
  box.style.minHeight = "";
}
