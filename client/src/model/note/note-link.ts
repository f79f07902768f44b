/**
 * The node for a link to another note. As in messages, it stores the note's id and shows its
 * current title. The title at the time of writing is stored too, for readers who do not have that
 * note.
 */
import { mergeAttributes, Node } from "@tiptap/core";
import { islandView } from "./islands.ts";

const isId = (id: unknown): boolean => typeof id === "string" && /^[0-9a-f]{16}$/u.test(id);

export const NoteLink = Node.create({
  name: "noteLink",
  group: "inline",
  inline: true,
  atom: true,
  selectable: false,

  addAttributes: () => ({
    note: {
      default: "",
      parseHTML: (element) => element.getAttribute("data-note"),
      renderHTML: ({ note }) => ({ "data-note": String(note) }),
    },
    title: { default: "", parseHTML: (element) => element.textContent, rendered: false },
  }),
  parseHTML: () => [
    {
      tag: "a[data-note]",
      // Takes precedence over the rule for ordinary links.
      priority: 1_001,
      getAttrs: (element) => isId(element.getAttribute("data-note")) && null,
    },
  ],
  renderHTML: ({ node, HTMLAttributes }) => [
    "a",
    mergeAttributes(HTMLAttributes),
    String(node.attrs["title"]),
  ],
  renderText: ({ node }) => String(node.attrs["title"]),

  addNodeView: () => islandView("span", ({ attrs }) => String(attrs["title"])),
});
