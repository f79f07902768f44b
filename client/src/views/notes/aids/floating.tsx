/** A popup that is anchored to a range of the text and scrolls with it. */
import { type ReactNode, useLayoutEffect, useRef } from "react";
import type { Editor } from "@tiptap/core";
import { direction } from "../../../language/t.ts";

export interface FloatingProps {
  readonly editor: Editor;
  /** The range to anchor to. */
  readonly from: number;
  readonly to: number;
  /** The preferred side, used if there is room. */
  readonly side: "above" | "below";
  readonly children: ReactNode;
}

const gap = 6;

/** Must be rendered directly inside `.editor`, relative to which it is positioned. */
export function Floating({ editor, from, to, side, children }: FloatingProps) {
  const box = useRef<HTMLDivElement>(null);
  // Runs on every render, because the content may have grown or the text moved.
  useLayoutEffect(() => {
    const element = box.current;
    const page = element?.parentElement?.getBoundingClientRect();
    if (!element || !page || editor.isDestroyed) return;
    const { size } = editor.state.doc.content;
    const first = editor.view.coordsAtPos(Math.min(from, size));
    const last = editor.view.coordsAtPos(Math.min(to, size));
    const { offsetHeight: height, offsetWidth: width } = element;
    const top = first.top - height - gap;
    const bottom = last.bottom + gap;
    // On a phone with the keyboard open, the root is smaller than the window.
    const { top: rootTop, bottom: end } = element.closest("#root")?.getBoundingClientRect() ?? {
      top: 0,
      bottom: innerHeight,
    };
    const tools = element.parentElement?.querySelector(".tools")?.getBoundingClientRect();
    const start = tools && tools.top < first.top ? Math.max(rootTop, tools.bottom) : rootTop;
    const isBelow = side === "below" ? bottom + height < end || top < start : top < start;
    element.style.top = `${(isBelow ? bottom : top) - page.top}px`;
    const left = direction === "rtl" ? first.right - width : first.left;
    element.style.left = `${Math.max(0, Math.min(left - page.left, page.width - width))}px`;
  });
  return (
    <div ref={box} className="floating">
      {children}
    </div>
  );
}
