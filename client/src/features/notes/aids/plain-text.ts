/** What is copied from a note, for where only plain text can be put: lists, tasks and quotes are still to be seen. */
import type { Fragment, Node, Slice } from "@tiptap/pm/model";

export function plainText({ content }: Slice): string {
  const lines: Node[] = [];
  content.descendants((node) => {
    if (node.isTextblock) lines.push(node);
    return !node.isTextblock;
  });
  const [only] = lines;
  // Words from a line of a list are no list.
  if (only !== undefined && lines.length === 1) return wordsIn(only);
  return blocksIn(content, "\n\n");
}

const blocksIn = (content: Fragment, between: string): string =>
  content.content.map(textOf).join(between);

function textOf(node: Node): string {
  const { type, attrs, content } = node;
  const items = (mark: (item: Node, index: number) => string) =>
    content.content.map((item, at) => marked(mark(item, at), blocksIn(item.content, "\n")));
  switch (type.name) {
    case "bulletList":
      return items(() => "- ").join("\n");
    case "orderedList":
      return items((_, at) => `${Number(attrs["start"] ?? 1) + at}. `).join("\n");
    case "taskList":
      return items((item) => (item.attrs["checked"] === true ? "- [x] " : "- [ ] ")).join("\n");
    case "blockquote":
    case "callout":
      return blocksIn(content, "\n\n").replaceAll(/^/gmu, "> ");
    case "footnote":
      return marked(`[^${String(attrs["label"])}]: `, blocksIn(content, "\n\n"));
    case "table":
      return blocksIn(content, "\n");
    case "tableRow":
      return content.content.map((cell) => blocksIn(cell.content, " ")).join("\t");
    case "horizontalRule":
      return "---";
    default:
      return node.isTextblock || node.isLeaf ? wordsIn(node) : blocksIn(content, "\n\n");
  }
}

/** The lines below the first one stand under its words. */
const marked = (mark: string, text: string): string =>
  mark + text.replaceAll("\n", `\n${" ".repeat(mark.length)}`);

function wordsIn(node: Node): string {
  if (node.type.name === "hardBreak") return "\n";
  if (node.isLeaf && !node.isText) {
    return String(node.attrs["label"] ?? node.attrs["title"] ?? node.attrs["name"] ?? "");
  }
  return node.text ?? node.children.map(wordsIn).join("");
}
