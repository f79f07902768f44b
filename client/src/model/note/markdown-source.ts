/** The parts of the note schema that store Markdown syntax beyond plain rich text. */
import { type Attribute, Extension, type Extensions, Mark, Node } from "@tiptap/core";

/**
 * Text that is Markdown source, delimiters included: `$x^2$`, `[^1]`, `%%comment%%`. It merges and is searched like
 * any other text, and is exported without escaping.
 */
const Source = Mark.create({
  name: "source",
  code: true,
  inclusive: false,
  parseHTML: () => [{ tag: "span[data-source]" }],
  renderHTML: () => ["span", { "data-source": "", spellcheck: "false" }, 0],
});

const Footnote = Node.create({
  name: "footnote",
  group: "block",
  content: "block+",
  defining: true,
  parseHTML: () => [{ tag: "div[data-footnote]" }],
  renderHTML: ({ HTMLAttributes }) => ["div", { ...HTMLAttributes, "data-footnote": "" }, 0],
});

/** Optional strings, described in docs/protocol/notes.md. */
const attributesByNode = {
  footnote: ["label"],
  taskList: ["firstNumber"],
  taskItem: ["status"],
  hardBreak: ["soft"],
  codeBlock: ["info", "targets"],
  callout: ["marker"],
  noteLink: ["anchor", "label", "syntax"],
  file: ["anchor", "syntax"],
};

const optional = (name: string): [string, Attribute] => [
  name,
  {
    default: null,
    keepOnSplit: false,
    parseHTML: (element) => element.getAttribute(`data-md-${name}`),
    renderHTML: (all: Record<string, unknown>) => ({ [`data-md-${name}`]: all[name] }),
  },
];

const SyntaxAttributes = Extension.create({
  name: "syntaxAttributes",
  addGlobalAttributes: () =>
    Object.entries(attributesByNode).map(([type, names]) => ({
      types: [type],
      attributes: Object.fromEntries(names.map(optional)),
    })),
});

export const markdownSourceParts: Extensions = [Source, Footnote, SyntaxAttributes];
