/**
 * Fits the app into what an on-screen keyboard leaves visible. iOS shrinks and pans only the visual viewport, which
 * CSS cannot see. Browsers that honour `interactive-widget=resizes-content` need none of this.
 */
import "./screen-keyboard.css";

/** Smaller differences are rounding or a scrollbar. */
const keyboardPxMin = 30;
const focusMarginPx = 12;

export function watchScreenKeyboard(): void {
  const viewport = visualViewport;
  if (viewport === null) return;
  const root = document.documentElement;
  const touch = matchMedia("(any-pointer: coarse)");
  const fit = (): boolean => {
    // Pinch zoom shrinks the visual viewport too, and the user must be able to pan across the page.
    const isOpen =
      touch.matches && viewport.scale < 1.01 && root.clientHeight - viewport.height > keyboardPxMin;
    root.toggleAttribute("data-keyboard", isOpen);
    const sizes = {
      height: viewport.height,
      top: viewport.offsetTop,
      "page-top": viewport.pageTop,
    };
    for (const [name, px] of Object.entries(sizes)) {
      root.style.setProperty(`--visible-${name}`, isOpen ? `${px}px` : "");
    }
    return isOpen;
  };
  const resize = (): void => {
    if (fit()) revealFocus();
  };
  viewport.addEventListener("resize", resize);
  viewport.addEventListener("scroll", fit);
  addEventListener("scroll", fit);
  resize();
}

/** Not `scrollIntoView`, which would pan the viewport again and cannot target a caret. */
function revealFocus(): void {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || !focused.matches(":read-write")) return;
  for (let box = focused.parentElement; box !== null; box = box.parentElement) {
    if (!/auto|scroll/.test(getComputedStyle(box).overflowY)) continue;
    const { top, bottom } = caretRect(focused) ?? focused.getBoundingClientRect();
    const visible = box.getBoundingClientRect();
    const belowPx = bottom + focusMarginPx - visible.bottom;
    box.scrollTop += belowPx > 0 ? belowPx : Math.min(0, top - visible.top);
  }
}

function caretRect(focused: HTMLElement): DOMRect | undefined {
  const selection = getSelection();
  if (!focused.isContentEditable || !selection?.focusNode) return undefined;
  const { focusNode, focusOffset } = selection;
  const caret = new Range();
  caret.setStart(focusNode, focusOffset);
  // A caret in an empty line or between blocks has no rectangle.
  const nearest = focusNode.childNodes[focusOffset] ?? focusNode;
  const element = nearest instanceof Element ? nearest : nearest.parentElement;
  return caret.getClientRects()[0] ?? element?.getBoundingClientRect();
}
