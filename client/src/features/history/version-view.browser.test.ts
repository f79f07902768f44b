import { createElement } from "react";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { Element, Text } from "../../model/content/content.ts";
import { noteSizeMax } from "../../model/note/note-size.ts";
import { Cell } from "../../platform/observable.ts";
import type { NoteHistory, VersionContent } from "../../runtime/history/api.ts";
import { UnseenChangesView } from "./version-view.tsx";

const eventually = { timeout: 20_000 };

it.each(["new", "old"])(
  "asks for confirmation before showing a note's changes when the %s version is very large",
  async (large) => {
    const read = async (key: string): Promise<VersionContent> => {
      const text = new Text([{ text: "x".repeat(noteSizeMax.characters), marks: {} }]);
      const content = key === large ? [new Element("paragraph", {}, [text])] : [];
      return { content, written: undefined };
    };
    const versions = new Cell(
      ["new", "old"].map((key) => ({ key, isNew: key === "new", people: [] })),
    );
    // Detached, so that the text is never laid out.
    const host = document.createElement("div");
    const root = createRoot(host);
    onTestFinished(() => root.unmount());
    root.render(
      createElement(UnseenChangesView, { history: { versions, read } as unknown as NoteHistory }),
    );
    await expect
      .poll(() => host.querySelector("button, .version-text") !== null, eventually)
      .toBe(true);
    expect(host.textContent.slice(-100)).toMatch(/very large.*Show anyway$/);
    host.querySelector("button")?.click();
    await expect
      .poll(() => host.textContent.length, eventually)
      .toBeGreaterThan(noteSizeMax.characters);
  },
);
