/**
 * Toggles an image between fitted and actual size. CSS does both layouts and panning is native
 * scrolling, so the wheel, touch, arrow keys and pinching work as usual.
 */
import { type MouseEvent, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";

/** `whole` means no zooming: the image already fits, or only its preview has loaded. */
type Size = "whole" | "shrunk" | "actual";

/**
 * @public Only for programs written against earlier releases.
 * @param picture the URL of the full image, once it has loaded.
 */
export function useZoom(picture: string | undefined) {
  const frame = useRef<HTMLDivElement>(null);
  const image = useRef<HTMLImageElement>(null);
  const [size, setSize] = useState<Size>("whole");
  const isActual = size === "actual";
  useEffect(() => {
    const img = image.current;
    if (img === null || picture === undefined || isActual) return;
    const measure = () => setSize(scaleOf(img) < 1 ? "shrunk" : "whole");
    const sizes = new ResizeObserver(measure);
    sizes.observe(img);
    // The full image may have the same layout size as the preview, which causes no resize event.
    img.addEventListener("load", measure);
    return () => {
      sizes.disconnect();
      img.removeEventListener("load", measure);
    };
  }, [picture, isActual]);

  const toggle = () => {
    if (size === "whole") return;
    // The frame is focusable only at actual size, so move the focus out first.
    const isInFrame = document.activeElement === frame.current;
    if (isInFrame) frame.current?.closest<HTMLElement>('[role="dialog"]')?.focus();
    flushSync(() => setSize(isActual ? "shrunk" : "actual"));
    if (!isActual) frame.current?.focus();
  };

  /** Toggles the zoom and keeps the clicked point under the pointer. */
  const toggleAt = ({ currentTarget: img, clientX, clientY }: MouseEvent<HTMLImageElement>) => {
    const [before, scale] = [middleOf(img), scaleOf(img)];
    toggle();
    const after = middleOf(img);
    frame.current?.scrollBy(
      after.x + (clientX - before.x) / scale - clientX,
      after.y + (clientY - before.y) / scale - clientY,
    );
  };
  return { frame, image, size, toggle, toggleAt };
}

const scaleOf = (img: HTMLImageElement): number =>
  Math.min(img.clientWidth / img.naturalWidth, img.clientHeight / img.naturalHeight);

function middleOf(img: HTMLImageElement) {
  const { x, y, width, height } = img.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}
