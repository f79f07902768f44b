/** Simulates an iPhone in Chromium: its safe areas, and a keyboard that changes only the visual viewport. */
import type { Locator, Page } from "@playwright/test";

export const orientations = {
  portrait: {
    width: 390,
    height: 844,
    keyboard: 380,
    insets: { top: 47, bottom: 34, left: 0, right: 0 },
  },
  landscape: {
    width: 844,
    height: 390,
    keyboard: 200,
    insets: { top: 0, bottom: 21, left: 47, right: 47 },
  },
} as const;

export type Orientation = (typeof orientations)[keyof typeof orientations];

export async function turn(page: Page, { width, height, insets }: Orientation): Promise<void> {
  await page.setViewportSize({ width, height });
  const cdp = await page.context().newCDPSession(page);
  await cdp.send("Emulation.setSafeAreaInsetsOverride", { insets });
}

/** Covers `covered` pixels of the page, and pans it by `top`. */
export const setKeyboard = (page: Page, covered: number, top = 0, scale = 1): Promise<void> =>
  page.evaluate(
    (to) => {
      const change = (type: string, values: Record<string, number>) => {
        for (const [name, value] of Object.entries(values)) {
          Object.defineProperty(visualViewport, name, { value, configurable: true });
        }
        visualViewport?.dispatchEvent(new Event(type));
      };
      change("resize", { height: innerHeight - to.covered, scale: to.scale });
      change("scroll", { offsetTop: to.top, pageTop: to.top });
    },
    { covered, top, scale },
  );

/**
 * Lists unreachable elements. Checks the focused field in place, and each control after scrolling
 * to it.
 */
export const unreachableIn = (surface: Locator, { insets }: Orientation): Promise<string[]> =>
  surface.evaluate((within, { left, right }) => {
    const { offsetTop, height } = visualViewport as VisualViewport;
    const isReachable = (element: Element, box = element.getBoundingClientRect()) => {
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      const isInside =
        y > offsetTop &&
        y < offsetTop + height &&
        box.left >= left &&
        box.right <= innerWidth - right;
      // A notice goes away by itself.
      const hit = document.elementsFromPoint(x, y).find((each) => !each.closest(".notices"));
      return isInside && element.contains(hit ?? null);
    };
    const focused = within.querySelector<HTMLElement>(":focus:read-write");
    const caret = focused?.isContentEditable
      ? getSelection()?.getRangeAt(0).getClientRects()[0]
      : undefined;
    if (focused && !isReachable(focused, caret)) return ["the focused field"];
    const controls =
      "input:read-write, textarea, select, .button, .row-link, .composer-send, :is(.bar, .panel-head, .dialog-head) button";
    const scrolled = [...document.querySelectorAll("*")].map(
      (box) => [box, box.scrollTop] as const,
    );
    const missed = [...within.querySelectorAll(controls)].filter(
      (control) =>
        control.checkVisibility({ visibilityProperty: true }) &&
        !(["center", "end"] as const).some((block) => {
          control.scrollIntoView({ block });
          return isReachable(control);
        }),
    );
    for (const [box, top] of scrolled) if (box.scrollTop !== top) box.scrollTop = top;
    return missed.map((control) => control.ariaLabel ?? (control.textContent || control.className));
  }, insets);
