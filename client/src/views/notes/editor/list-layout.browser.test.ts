import { Editor } from "@tiptap/core";
import { expect, it, onTestFinished } from "vitest";
import { noteKit } from "../../../model/note/note-kit.ts";
import "../../../ui/theme.css";
import "../../../ui/base.css";
import "./editor.css";

it.each(["pre", "h3", "blockquote"])("shows no empty line before a list item's %s", (tag) => {
  const editor = new Editor({
    element: document.body,
    extensions: noteKit,
    editorProps: { attributes: { class: "prose" } },
    content: `<ol><li><p></p><${tag}>Cover</${tag}></li></ol>`,
  });
  onTestFinished(() => editor.destroy());
  const topOf = (selector: string) =>
    Number(editor.view.dom.querySelector(selector)?.getBoundingClientRect().top);
  expect(topOf(tag) - topOf("p")).toBeLessThan(2);
  editor.commands.insertContentAt(3, "Then");
  expect(topOf(tag) - topOf("p")).toBeGreaterThan(15);
});
