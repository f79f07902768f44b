/**
 * The node for an image or file in a note. It references the file only by name
 * (runtime/files/note-files.ts explains why). The width, caption and alt text are part of the note.
 */
import { mergeAttributes, Node } from "@tiptap/core";
import { islandView } from "./islands.ts";

export interface FileAttributes {
  /** The id of the encrypted file, from `nameOfObject`. */
  readonly file: string;
  readonly name: string;
  /** The description for screen readers. */
  readonly alt: string;
  readonly caption: string;
  /** As a percentage of the text width. */
  readonly width: number;
  /** An image's size in pixels, to reserve space before it loads. 0 for other files. */
  readonly pictureWidth: number;
  readonly pictureHeight: number;
}

const defaults: FileAttributes = {
  file: "",
  name: "",
  alt: "",
  caption: "",
  width: 100,
  pictureWidth: 0,
  pictureHeight: 0,
};

export const NoteFile = Node.create({
  name: "file",
  group: "block",
  atom: true,
  draggable: true,

  addAttributes: () =>
    Object.fromEntries(
      Object.entries(defaults).map(([name, value]: [string, string | number]) => {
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
