/**
 * A picture or another file in a note. Here it stands by its name alone (runtime/files/note-files.ts says why); how
 * wide a picture is, and what is said of it, belongs to the note.
 */
import { mergeAttributes, Node } from "@tiptap/core";
import { islandView } from "./islands.ts";

export interface FileAttributes {
  /** `nameOfObject` of what it holds. */
  readonly file: string;
  readonly name: string;
  /** For those who cannot see the picture. */
  readonly alt: string;
  readonly caption: string;
  /** Of the text's width, in percent. */
  readonly width: number;
  /** Of a picture, in pixels, so that there is room for it before it has come; 0 for any other file. */
  readonly pictureWidth: number;
  readonly pictureHeight: number;
}

const nothing: FileAttributes = {
  ...{ file: "", name: "", alt: "", caption: "" },
  ...{ width: 100, pictureWidth: 0, pictureHeight: 0 },
};

export const NoteFile = Node.create({
  name: "file",
  group: "block",
  atom: true,
  draggable: true,

  addAttributes: () =>
    Object.fromEntries(
      Object.entries(nothing).map(([name, value]: [string, string | number]) => {
        const attribute = `data-${name.toLowerCase()}`;
        return [
          name,
          {
            default: value,
            parseHTML: (element: HTMLElement) => {
              const written = element.getAttribute(attribute);
              if (written === null) return value;
              return typeof value === "number" ? Number(written) || value : written;
            },
            renderHTML: (all: Record<string, unknown>) => ({ [attribute]: String(all[name]) }),
          },
        ];
      }),
    ),
  parseHTML: () => [{ tag: "div[data-file]" }],
  renderHTML: ({ HTMLAttributes }) => ["div", mergeAttributes(HTMLAttributes)],
  renderText: ({ node }) => String(node.attrs["name"]),

  addNodeView: () => islandView("div", ({ attrs }) => String(attrs["name"])),
});
