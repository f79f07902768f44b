/**
 * A note that this one names. Like in messages it is known by its id and shows by the title that it has now; the
 * one that it had when somebody wrote this stands beside the id, for whoever lacks the note.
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
      // Before the rule for other links.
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
