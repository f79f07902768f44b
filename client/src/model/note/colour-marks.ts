/**
 * Lines under words, what a marker leaves behind them, and colours of their letters. A colour has a name and no
 * value: the page gives it one that can be read, in light and in dark. The names are CSS's own, so another editor
 * that a note is published to, and a browser that opens an export, show something like it.
 */
import { Mark, mergeAttributes } from "@tiptap/core";

/** By the names under which they stand in a note, what people call them. */
export const letterColours: ReadonlyMap<string, string> = new Map([
  ["red", "Red"],
  ["brown", "Brown"],
  ["green", "Green"],
  ["teal", "Teal"],
  ["blue", "Blue"],
  ["purple", "Purple"],
  ["gray", "Grey"],
]);

export const plainMarker = "yellow";
export const markerColours: ReadonlyMap<string, string> = new Map([
  [plainMarker, "Yellow"],
  ["orange", "Orange"],
  ["pink", "Pink"],
  ["lightgreen", "Green"],
  ["lightblue", "Blue"],
  ["plum", "Purple"],
  ["lightgray", "Grey"],
]);

/** Others may have put anything there: it stays, and shows as plain words. */
const shown = (colours: ReadonlyMap<string, string>, color: unknown) =>
  typeof color === "string" && colours.has(color) ? { "data-color": color } : {};

/** In Markdown they are HTML, and so around what has marks of its own there. */
const priority = 900;

const Underline = Mark.create({
  name: "underline",
  priority,
  parseHTML: () => [
    { tag: "u" },
    {
      // As word processors write it. Links have such a line by themselves.
      tag: "span",
      consuming: false,
      getAttrs: (element) => {
        const isLine = element.style.textDecoration.includes("underline");
        return isLine && element.closest("a") === null && element.querySelector("a") === null
          ? null
          : false;
      },
    },
  ],
  renderHTML: () => ["u", 0],
  addKeyboardShortcuts() {
    return { "Mod-u": () => this.editor.commands.toggleMark(this.name) };
  },
});

const Highlight = Mark.create({
  name: "highlight",
  priority,
  addAttributes: () => ({
    color: {
      default: plainMarker,
      parseHTML: (element) => {
        const color = element.getAttribute("data-color");
        return color !== null && markerColours.has(color) ? color : plainMarker;
      },
      renderHTML: ({ color }) => shown(markerColours, color),
    },
  }),
  parseHTML: () => [{ tag: "mark" }],
  renderHTML: ({ HTMLAttributes }) => ["mark", mergeAttributes(HTMLAttributes), 0],
  addKeyboardShortcuts() {
    return { "Mod-Shift-h": () => this.editor.commands.toggleMark(this.name) };
  },
});

/** Colours of other pages stay there: nobody has chosen them for this one. */
const LetterColour = Mark.create({
  name: "textStyle",
  priority,
  addAttributes: () => ({
    color: {
      default: null,
      parseHTML: (element) => element.getAttribute("data-color"),
      renderHTML: ({ color }) => shown(letterColours, color),
    },
  }),
  parseHTML: () => [
    {
      tag: "span[data-color]",
      getAttrs: (element) => letterColours.has(element.getAttribute("data-color") ?? "") && null,
    },
  ],
  renderHTML: ({ HTMLAttributes }) => ["span", mergeAttributes(HTMLAttributes), 0],
});

export const colourMarks = [Underline, Highlight, LetterColour];
