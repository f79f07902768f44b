import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { watchPageTranslation } from "./page-translation.ts";

beforeAll(watchPageTranslation);

function translationOf(text: string): HTMLElement {
  const html = `<font><font>${text.toUpperCase()}</font></font>`;
  return new Range().createContextualFragment(html).firstChild as HTMLElement;
}

const swaps: Record<string, (text: Text) => void> = {
  "replaces each text node": (text) => text.replaceWith(translationOf(text.data)),
  "inserts an element and then removes the text node": (text) => {
    text.before(translationOf(text.data));
    text.remove();
  },
  "joins adjacent text nodes": (text) => {
    const last = text.previousSibling;
    if (last?.nodeName === "FONT") last.appendChild(translationOf(text.data));
    else text.before(translationOf(text.data));
    text.remove();
  },
};

const Status = ({ count = 1, isNew = false, isShown = true }): ReactNode => (
  <p>
    {isNew && <b>new: </b>}
    {isShown && "unread "}
    {count} <i>here</i>
  </p>
);

describe.each(Object.entries(swaps))("with a translator that %s", (_, swap) => {
  it.each([
    ["shows changed text", { count: 2 }, "unread 2 here"],
    ["removes text", { isShown: false }, "1 here"],
    ["inserts an element before text", { isNew: true }, "new: unread 1 here"],
  ])("React %s, repeatedly", async (_title, props, expected) => {
    const host = document.body.appendChild(document.createElement("div"));
    const root = createRoot(host);
    onTestFinished(() => root.unmount());
    const show = async (content: ReactNode): Promise<string> => {
      flushSync(() => root.render(content));
      await Promise.resolve();
      const walker = document.createTreeWalker(host, NodeFilter.SHOW_TEXT);
      const texts: Text[] = [];
      while (walker.nextNode()) texts.push(walker.currentNode as Text);
      for (const text of texts) if (text.parentElement?.closest("font") === null) swap(text);
      await Promise.resolve();
      return host.textContent;
    };
    for (let round = 0; round < 2; round++) {
      expect(await show(<Status />)).toBe("UNREAD 1 HERE");
      expect(await show(<Status {...props} />)).toBe(expected.toUpperCase());
    }
  });
});
