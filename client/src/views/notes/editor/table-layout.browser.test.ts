import { Editor } from "@tiptap/core";
import { expect, it, onTestFinished } from "vitest";
import { noteKit } from "../../../model/note/note-kit.ts";
import "../../../ui/theme.css";
import "../../../ui/base.css";
import "./editor.css";

function show(rows: string, width: number) {
  const editor = new Editor({
    element: document.body,
    extensions: noteKit,
    editorProps: { attributes: { class: "prose", style: `width: ${width}px` } },
    content: `<table>${rows}</table>`,
  });
  onTestFinished(() => editor.destroy());
  const all = (selector: string) => [...editor.view.dom.querySelectorAll<HTMLElement>(selector)];
  return {
    editor,
    all,
    widths: all("td").map(({ offsetWidth }) => offsetWidth),
    scrolls: all(".tableWrapper").some(({ scrollWidth }) => scrollWidth > width),
    broken: all("table p")
      .filter((line) => lineCount(line) > 1)
      .map(({ textContent }) => textContent),
  };
}

function lineCount(line: Element): number {
  const range = new Range();
  range.selectNodeContents(line);
  return range.getClientRects().length;
}

const orchard = `<tr><th>Variety<th>Rootstock<th>Planted<th>Harvest<th>Rows<th>Cost
<tr><td>Gravenstein<td>Seedling<td>February<td>November<td>4<td>13,750.50`;

it.each([
  [200, true],
  [360, true],
  [900, false],
])("a table does not break words or numbers at a width of %i pixels", (width, scrolls) => {
  expect(show(orchard, width)).toMatchObject({ broken: [], scrolls });
});

it("a table does not break words or numbers in columns resized too narrow", () => {
  expect(show(orchard.replaceAll(/<t[dh]/gu, '$& colwidth="64"'), 900).broken).toEqual([]);
});

it("a table wraps sentences and long URLs instead of scrolling", () => {
  const row = `<tr><td>${"x".repeat(300)}<td>${"sow beans ".repeat(40)}`;
  expect(show(row, 600).scrolls).toBe(false);
});

it("keeps the width of a resized column", () => {
  const row = `<tr><td colwidth="500">Kale<td colwidth="100">sow the beans in May<td>${"dig ".repeat(90)}`;
  expect(show(row, 801).widths).toEqual([500, 100, 200]);
});

it("does not widen a column for a longer sentence", () => {
  expect(show(`<tr><td>a<td>${"a ".repeat(90)}`, 601).widths).toEqual([300, 300]);
});

it("lets the lower part of a merged cell be clicked", () => {
  const [cell] = show("<tr><td rowspan=2>a<td>b<tr><td>c", 300).all("td");
  const { left, bottom } = cell?.getBoundingClientRect() ?? new DOMRect();
  expect(document.elementFromPoint(left + 20, bottom - 10)).toBe(cell);
});

it("a table is a tab stop only for read-only users, who have no caret to scroll it with", () => {
  const { editor, all } = show(orchard, 200);
  const state = () => all(".tableWrapper").map((box) => [box.tabIndex, box.isContentEditable]);
  editor.setEditable(false);
  expect(state()).toEqual([[0, false]]);
  editor.setEditable(true);
  expect(all("[tabindex]")).toEqual([]);
  expect(state()[0]?.[1]).toBe(true);
});

it("only a table with many columns extends into the page's margins", () => {
  const page = document.body.appendChild(document.createElement("div"));
  onTestFinished(() => page.remove());
  page.innerHTML = `<div class="note-scroll" style="width: 1000px"><div class="note"></div></div>`;
  const widthOf = (columns: number) => {
    const { editor, all } = show(`<tr>${"<td>a".repeat(columns)}`, 600);
    page.querySelector(".note")?.append(editor.view.dom);
    return all(".tableWrapper")[0]?.offsetWidth;
  };
  expect([widthOf(3), widthOf(8)]).toEqual([600, 904]);
});
