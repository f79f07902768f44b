/**
 * A picture that is shrunk to fit can be seen in its actual size. The style sheet lays out both, and moving it is
 * the browser's own scrolling: wheel, finger, arrow keys and pinching work as they do everywhere.
 */
import { type MouseEvent, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";

/** `whole`: it fits as it is, or only the small one is here. */
type Size = "whole" | "shrunk" | "actual";

/** @param picture its address, once it has come. */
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
    // It may take just the room that the small one had.
    img.addEventListener("load", measure);
    return () => {
      sizes.disconnect();
      img.removeEventListener("load", measure);
    };
  }, [picture, isActual]);

  const toggle = () => {
    if (size === "whole") return;
    // Once it fits, the frame is no stop for the focus any more.
    const isInFrame = document.activeElement === frame.current;
    if (isInFrame) frame.current?.closest<HTMLElement>('[role="dialog"]')?.focus();
    flushSync(() => setSize(isActual ? "shrunk" : "actual"));
    if (!isActual) frame.current?.focus();
  };

  /** What is clicked stays under the pointer. */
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
