import { createElement } from "react";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { Element, Text } from "../../model/content/content.ts";
import { noteSizeMax } from "../../model/note/note-size.ts";
import { Cell } from "../../platform/observable.ts";
import type { NoteHistory, VersionContent } from "../../runtime/history/api.ts";
import type { Space } from "../../engine/space.ts";
import { SpaceContext } from "../common/app-context.ts";
import { Changes } from "../notes/changes/unseen-changes.tsx";
import { VersionView } from "./version-view.tsx";

const eventually = { timeout: 20_000 };

it.each([
  ["history", "new"],
  ["history", "old"],
  ["the note", "new"],
  ["the note", "old"],
])(
  "asks for confirmation before showing a note's changes in %s when the %s version is very large",
  async (where, large) => {
    const read = async (key: string): Promise<VersionContent> => {
      const text = new Text([{ text: "x".repeat(noteSizeMax.characters), marks: {} }]);
      const content = key === large ? [new Element("paragraph", {}, [text])] : [];
      return { content, written: undefined };
    };
    const versions = new Cell(
      ["new", "old"].map((key) => ({ key, fromMs: 1, toMs: 1, people: [] })),
    );
    // Detached, so that the text is never laid out.
    const host = document.createElement("div");
    const root = createRoot(host);
    onTestFinished(() => root.unmount());
    const history = { versions, read } as unknown as NoteHistory;
    const changes = {
      by: [],
      before: (await read("old")).content,
      now: (await read("new")).content,
    };
    const space = { myRole: new Cell("reader"), isRemoved: new Cell(false) } as unknown as Space;
    const view =
      where === "history"
        ? createElement(VersionView, { history, version: history.versions.get()[0]!, onGone() {} })
        : createElement(Changes, { title: "Plan", changes, names: "Ana", onClose() {} });
    root.render(createElement(SpaceContext, { value: space }, view));
    await expect.poll(() => /Show anyway|xxx/.test(host.textContent), eventually).toBe(true);
    expect(host.textContent.slice(-100)).toMatch(/very large.*Show anyway$/);
    [...host.querySelectorAll("button")].at(-1)?.click();
    await expect
      .poll(() => host.textContent.length, eventually)
      .toBeGreaterThan(noteSizeMax.characters);
  },
);
