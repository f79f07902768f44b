/** Converts copied content to plain text, keeping the markers of lists, tasks and quotes. */
import type { Fragment, Node, ResolvedPos, Slice } from "@tiptap/pm/model";
import { TextSelection } from "@tiptap/pm/state";
import type { EditorView } from "@tiptap/pm/view";
import { placeCells } from "@skein/shared/note/table-areas.ts";

/** For a table that the selection starts in: the cells before it, by row. They still decide the columns. */
const cellsBefore = new WeakMap<Fragment, readonly (readonly Node[])[]>();

export function plainText({ content }: Slice, view?: EditorView): string {
  const lines: Node[] = [];
  content.descendants((node) => {
    if (node.isTextblock) lines.push(node);
    return !node.isTextblock;
  });
  const [only] = lines;
  // Text from a single line is copied without its list marker.
  if (only !== undefined && lines.length === 1) return inlineText(only);
  // Selected cells come as rows without their table.
  if (content.firstChild?.type.name === "tableRow") return tableText(content);
  const selection = view?.state.selection;
  if (selection instanceof TextSelection) findCellsBefore(content, selection.$from);
  return blocksIn(content, "\n\n");
}

function findCellsBefore(content: Fragment, $from: ResolvedPos): void {
  let copied = content.firstChild;
  for (let depth = 1; copied && depth < $from.depth; depth++, copied = copied.firstChild) {
    if (copied.type.name !== "table" || $from.node(depth).type !== copied.type) continue;
    const above = $from.node(depth).children.slice(0, $from.index(depth));
    const beside = $from.node(depth + 1).children.slice(0, $from.index(depth + 1));
    cellsBefore.set(copied.content, [...above.map(({ children }) => children), beside]);
  }
}

export const blocksIn = (content: Fragment, between: string): string =>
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
      return tableText(content);
    case "horizontalRule":
      return "---";
    default:
      return node.isTextblock || node.isLeaf ? inlineText(node) : blocksIn(content, "\n\n");
  }
}

/** One line per row and one field per column. A merged cell's text goes in its first position. */
function tableText(table: Fragment): string {
  const rows = table.content.map(({ children }) => children);
  const before = cellsBefore.get(table) ?? [];
  const [above, beside = []] = [before.slice(0, -1), before.at(-1)];
  const whole = [...above, ...rows.map((row, at) => (at === 0 ? [...beside, ...row] : row))];
  const placed = placeCells(whole, ({ attrs }, name) => attrs[name]);
  if (placed === undefined) return rows.map((row) => row.map(fieldOf).join("\t")).join("\n");
  const fields = rows.map(() => Array.from({ length: placed.width }, () => ""));
  for (const { cell, row, column } of placed.areas.slice(before.flat().length))
    fields[row - above.length]?.splice(column, 1, fieldOf(cell));
  return fields.map((row) => row.join("\t")).join("\n");
}

/** A tab or line break inside a cell would start another field or row. */
const fieldOf = (cell: Node): string =>
  blocksIn(cell.content, " ").replaceAll(/[\t\r\n]+ */gu, " ");

/** Prefixes `text` with a marker, and indents the following lines to match. */
const marked = (mark: string, text: string): string =>
  mark + text.replaceAll("\n", `\n${" ".repeat(mark.length)}`);

function inlineText(node: Node): string {
  if (node.type.name === "hardBreak") return "\n";
  if (node.isLeaf && !node.isText) {
    return String(node.attrs["label"] ?? node.attrs["title"] ?? node.attrs["name"] ?? "");
  }
  return node.text ?? node.children.map(inlineText).join("");
}
