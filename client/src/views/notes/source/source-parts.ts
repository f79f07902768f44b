/** Finds a note's formulas, diagrams, footnotes, properties, dates and links that are stored as text. */
import { Mark, type Node } from "@tiptap/pm/model";
import { baseLanguage } from "../../../model/lists/list.ts";
import { isLinkAddress } from "../../../model/note/links.ts";
import {
  endsInPrice,
  propertiesLanguage,
  sourceAt,
  sourceLanguage,
  type SourceSpan,
  stringOf,
  targetsOf,
  wikiLinks,
} from "../../../model/note/source-syntax.ts";
import { readableDates } from "../../../model/tasks/due-date.ts";
import { segmentsOf } from "../../../model/text/linkify.ts";

export interface Part {
  readonly kind:
    | SourceSpan["kind"]
    /** Text between two prices that was marked as a formula. */
    | "prices"
    | "date"
    | "diagram"
    | "view"
    | "properties"
    | "key"
    | "definition"
    | "name"
    | "address"
    | "numbered tasks"
    | "task status";
  readonly from: number;
  readonly to: number;
  readonly body: string;
  /** The range is that of a whole node. */
  readonly isBlock?: boolean;
  /** For a name. */
  readonly anchor?: string;
  readonly note?: string | undefined;
}

/** Nodes are immutable, so a keystroke rescans only its own block. */
const partsByNode = new WeakMap<Node, readonly Part[]>();

/** With positions counted from the start of the node's content. */
export function partsIn(node: Node): readonly Part[] {
  const parts = partsByNode.get(node) ?? scan(node);
  partsByNode.set(node, parts);
  return parts;
}

const attributeKinds = [
  ["label", "definition"],
  ["firstNumber", "numbered tasks"],
  ["status", "task status"],
] as const;

function scan(node: Node): Part[] {
  if (node.type.name === "codeBlock") return codeParts(node);
  if (node.isTextblock) return inlineParts(node);
  const parts = attributeKinds.flatMap(([name, kind]) => {
    const value = stringOf(node.attrs[name]);
    return value === "" ? [] : [whole(node, kind, value)];
  });
  node.forEach((child, at) => {
    const isTaskLine = node.type.name === "taskItem" && child.type.name === "paragraph";
    for (const part of isTaskLine ? [...partsIn(child), ...dateParts(child)] : partsIn(child))
      parts.push({ ...part, from: at + 1 + part.from, to: at + 1 + part.to });
  });
  return parts;
}

const whole = ({ nodeSize }: Node, kind: Part["kind"], body: string): Part => ({
  kind,
  body,
  from: -1,
  to: nodeSize - 1,
  isBlock: true,
});

function dateParts({ children }: Node): Part[] {
  const prose = children.map(({ text, marks, nodeSize }) => {
    const isLiteral = marks.some(({ type }) => /^(?:code|link|source|strike)$/u.test(type.name));
    return (!isLiteral && text) || "\uFFFC".repeat(nodeSize);
  });
  return readableDates(prose.join("")).map(({ text, ...at }) => ({
    kind: "date",
    body: text,
    ...at,
  }));
}

function codeParts(node: Node): Part[] {
  const { attrs, textContent: text } = node;
  switch (attrs["language"]) {
    case "mermaid":
      return [whole(node, "diagram", text)];
    case baseLanguage:
      return [whole(node, "view", text)];
    case "math":
      return [whole(node, "display math", text)];
    case sourceLanguage: {
      const span = sourceAt(text, 0);
      return span?.kind === "display math" && span.text === text.trimEnd()
        ? [whole(node, span.kind, span.body)]
        : [];
    }
    case propertiesLanguage: {
      const keys = Array.from(
        text.matchAll(/^[^\s#-][^:\n]{0,80}:(?= |$)/gmu),
        ({ 0: body, index }): Part => ({
          kind: "key",
          body,
          from: index,
          to: index + body.length,
        }),
      );
      return [
        whole(node, "properties", text),
        ...keys,
        ...linksIn(text, 0, targetsOf(attrs["targets"])),
      ];
    }
    default:
      return [];
  }
}

/** The text that directly follows source text, unless other formatting separates the two. */
function textAfter(line: Node, at: number): string {
  const { nodeBefore, nodeAfter } = line.resolve(at);
  const marks = nodeBefore?.marks.filter(({ type }) => type.name !== "source") ?? [];
  return (nodeAfter && Mark.sameSet(marks, nodeAfter.marks) && nodeAfter.text) || "";
}

function inlineParts(line: Node): Part[] {
  const { children } = line;
  const isSource = ({ marks }: Node) => marks.some(({ type }) => type.name === "source");
  if (!children.some(isSource)) return [];
  // A formula may go on after a line break.
  const filler = ({ type, nodeSize }: Node) =>
    type.name === "hardBreak" ? "\n" : "\uFFFC".repeat(nodeSize);
  const masked = children.map((child) => (isSource(child) && child.text) || filler(child)).join("");
  return [...masked.matchAll(/[^\uFFFC]+/gu)].flatMap(({ 0: run, index }) => {
    const parts: Part[] = [];
    for (let at = 0; at < run.length;) {
      const span = sourceAt(run, at);
      const from = index + at;
      at += span?.text.length ?? 1;
      if (span === undefined) continue;
      const kind = endsInPrice(span.text, textAfter(line, index + at)) ? "prices" : span.kind;
      parts.push({ kind, body: span.body, from, to: index + at });
    }
    return parts.some(({ kind }) => kind.endsWith("math"))
      ? parts
      : [...parts, ...linksIn(run, index)];
  });
}

function linksIn(text: string, start: number, targets?: ReadonlyMap<string, string>): Part[] {
  const parts = Array.from(
    text.matchAll(wikiLinks),
    ({ 0: link, 1: name = "", 2: anchor = "", index }): Part => {
      const [body, from] = [name.trim(), start + index];
      return { kind: "name", body, anchor, note: targets?.get(body), from, to: from + link.length };
    },
  );
  let from = start;
  for (const { text: shown, href = "" } of segmentsOf(text)) {
    if (isLinkAddress(href))
      parts.push({ kind: "address", body: href, from, to: from + shown.length });
    from += shown.length;
  }
  return parts;
}
