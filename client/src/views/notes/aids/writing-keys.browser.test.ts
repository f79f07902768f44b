/** Keyboard behaviour in a note, and copying from it as plain text. */
import { Editor } from "@tiptap/core";
import { CellSelection } from "@tiptap/pm/tables";
import { expect, it, onTestFinished } from "vitest";
import { userEvent } from "vitest/browser";
import { noteKit } from "../../../model/note/note-kit.ts";
import { addWritingKeys } from "./writing-keys.ts";

function open(content: string) {
  const element = document.body.appendChild(document.createElement("div"));
  element.className = "note-scroll";
  element.style.height = "400px";
  const editor = new Editor({ element, extensions: noteKit, content, injectCSS: false });
  let ups = 0;
  const end = addWritingKeys(editor, () => ups++);
  onTestFinished(() => {
    end();
    editor.destroy();
    element.remove();
  });
  const at = (words: string, offset = words.length) => {
    editor.state.doc.descendants((node, from) => {
      const index = node.isText ? (node.text ?? "").indexOf(words) : -1;
      if (index >= 0) editor.commands.setTextSelection(from + index + offset);
    });
    // Tiptap's `focus` waits for a frame, and a key could arrive before that.
    editor.view.focus();
  };
  const said = () =>
    editor.state.doc.children.map(({ type, textContent }) => `${type.name} ${textContent}`);
  return { editor, at, said, ups: () => ups };
}

it("Ctrl+Enter checks a task", async () => {
  const { editor, at } = open(
    '<ul data-type="taskList"><li data-type="taskItem"><p>milk</p></li></ul>',
  );
  const isDone = () => editor.state.doc.firstChild?.firstChild?.attrs["checked"] as unknown;
  at("milk");
  await userEvent.keyboard("{Control>}{Enter}{/Control}");
  expect(isDone()).toBe(true);
  await userEvent.keyboard("{Control>}{Enter}{/Control}");
  expect(isDone()).toBe(false);
});

it("code is not spell-checked", () => {
  const { editor } = open("<pre><code>const</code></pre><p>or <code>let</code></p>");
  const isChecked = [...editor.view.dom.querySelectorAll("code")].map((code) => code.spellcheck);
  expect(isChecked).toEqual([false, false]);
});

it("Tab and Shift+Tab change the indentation in a code block", async () => {
  const { editor, at } = open("<pre><code>peas</code></pre>");
  at("peas", 0);
  await userEvent.keyboard("{Tab}x");
  expect(editor.getText()).toBe("  xpeas");
  at("peas");
  await userEvent.keyboard("{Enter}{Tab}y");
  expect(editor.getText()).toBe("  xpeas\n  y");
  editor.commands.selectAll();
  const { from, to } = editor.state.selection;
  editor.commands.setTextSelection({ from: from + 1, to: to - 1 });
  await userEvent.keyboard("{Tab}");
  expect(editor.getText()).toBe("    xpeas\n    y");
  await userEvent.keyboard("{Shift>}{Tab}{Tab}{/Shift}");
  expect(editor.getText()).toBe("xpeas\ny");
});

it("Backspace turns a heading into a paragraph before joining it to the previous line", async () => {
  const { at, said } = open("<p>one</p><h1>two</h1>");
  at("two", 0);
  await userEvent.keyboard("{Backspace}");
  expect(said()).toEqual(["paragraph one", "paragraph two"]);
  await userEvent.keyboard("{Backspace}");
  expect(said()).toEqual(["paragraph onetwo"]);
});

it("Enter in a collapsible block's summary moves to the empty line below it", async () => {
  const parts = "<summary>Last year</summary><div data-type='detailsContent'><p></p></div>";
  const { editor, at } = open(`<details>${parts}</details>`);
  at("Last year");
  await userEvent.keyboard("{Control>}{Enter}{/Control}{Enter}leeks");
  const content = editor.state.doc.firstChild?.lastChild;
  expect(content?.children.map(({ textContent }) => textContent)).toEqual(["leeks"]);
});

it("the Up arrow leaves a note's text for its title only when the caret is on the first line", async () => {
  const { at, ups } = open("<p>one</p><p>two</p>");
  at("two");
  await userEvent.keyboard("{ArrowUp}");
  expect(ups()).toBe(0);
  await userEvent.keyboard("{ArrowUp}");
  expect(ups()).toBe(1);
});

it("a click below the text puts the caret at its end", async () => {
  const { editor, at } = open("<p>one</p><p>two</p>");
  at("one", 0);
  const page = editor.view.dom.closest(".note-scroll");
  if (page === null) throw new Error("no page");
  await userEvent.click(page, { position: { x: 50, y: 390 } });
  await userEvent.keyboard("!");
  expect(editor.getText()).toBe("one\n\ntwo!");
});

it("copying as plain text preserves lists, tasks, quotes and tables", () => {
  const { editor } = open(
    [
      "<h1>Beds</h1><ul><li><p>peas</p><ul><li><p>early</p></li></ul></li><li><p>leeks</p></li></ul>",
      '<ol start="3"><li><p>dig</p></li><li><p>sow<br>well</p></li></ol>',
      '<ul data-type="taskList"><li data-type="taskItem" data-checked="true"><p>milk</p></li></ul>',
      "<blockquote><p>once</p><p>more</p></blockquote>",
      "<table><tr><td><p>a</p></td><td><p>b</p></td></tr><tr><td><p>c</p></td><td><p>d</p></td></tr></table>",
    ].join(""),
  );
  const copied = () => editor.view.serializeForClipboard(editor.state.selection.content()).text;
  editor.commands.selectAll();
  expect(copied().trim()).toBe(`Beds

- peas
  - early
- leeks

3. dig
4. sow
   well

- [x] milk

> once
>${" "}
> more

a\tb
c\td`);
  // A selection within one line is copied without markers.
  editor.commands.setTextSelection({ from: 9, to: 13 });
  expect(copied()).toBe("peas");
});

const harvest = `<table><tr><th>Bed<th>Crop<th>Sown<th>Kilos
<tr><td>1<td rowspan=2>Kale<td>April<td>6<tr><td>2<td>June<td>8
<tr><td colspan=3>All beds<td>14.0</table>`;

const copiedLines = ({ view, state }: Editor): string[] =>
  view
    .serializeForClipboard(state.selection.content())
    .text.replaceAll("\t", "→")
    .trimEnd()
    .split("\n");

it.each([
  [
    "cells merged down or across",
    harvest,
    ["Bed→Crop→Sown→Kilos", "1→Kale→April→6", "2→→June→8", "All beds→→→14.0"],
  ],
  [
    "a cell merged both ways at the edge",
    "<table><tr><td>a<td rowspan=2 colspan=2>b<tr><td>c<tr><td>d<td>e<td>f</table>",
    ["a→b→", "c→→", "d→e→f"],
  ],
  [
    "several lines in a cell",
    "<table><tr><td>a<br>b<td><ul><li>c<li>d</ul><td><pre>e\tf</pre></table>",
    ["a b→- c - d→e f"],
  ],
])("a copied table has one field per column, with %s", (_, html, lines) => {
  const { editor } = open(html);
  editor.commands.selectAll();
  expect(copiedLines(editor)).toEqual(lines);
});

it("a copied part of a table keeps its columns", () => {
  const { editor, at } = open(`${harvest}<p>End</p>`);
  const start = (text: string): number => {
    at(text, 0);
    return editor.state.selection.from;
  };
  const cells = CellSelection.create(editor.state.doc, start("Crop") - 2, start("June") - 2);
  editor.view.dispatch(editor.state.tr.setSelection(cells));
  expect(copiedLines(editor)).toEqual(["Crop→Sown", "Kale→April", "→June"]);
  editor.commands.setTextSelection({ from: start("June"), to: start("End") + 3 });
  expect(copiedLines(editor)).toEqual(["→→June→8", "All beds→→→14.0", "", "End"]);
});
