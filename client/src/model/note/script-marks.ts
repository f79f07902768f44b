/** Superscript and subscript, under the names that Tiptap's own extensions use. */
import { Mark } from "@tiptap/core";

function scriptMark(name: string, tag: string, alignment: string, shortcut: string): Mark {
  return Mark.create({
    name,
    // Markdown writes these as HTML, which has to enclose Markdown's own marks.
    priority: 900,
    excludes: "superscript subscript",
    parseHTML: () => [{ tag }, { style: `vertical-align=${alignment}` }],
    renderHTML: () => [tag, 0],
    addKeyboardShortcuts() {
      return { [shortcut]: () => this.editor.commands.toggleMark(name) };
    },
  });
}

export const scriptMarks: readonly Mark[] = [
  scriptMark("superscript", "sup", "super", "Mod-."),
  scriptMark("subscript", "sub", "sub", "Mod-,"),
];
