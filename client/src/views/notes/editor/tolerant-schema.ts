/**
 * Makes a ProseMirror schema tolerant, so that any content of the Yjs document is shown as far as
 * possible and nothing throws. The Yjs binding deletes content that its schema rejects, and that
 * deletion would sync to everyone: a reader or an older client would destroy what a newer one
 * wrote. Here unknown content becomes a placeholder for exactly one Yjs node, and the note is shown
 * read-only.
 */
import { Mark as TiptapMark, mergeAttributes, Node as TiptapNode } from "@tiptap/core";
import {
  type AttributeSpec,
  type Attrs,
  Fragment,
  Mark,
  type MarkType,
  type Node,
  type NodeType,
  type Schema,
} from "@tiptap/pm/model";
import { t } from "../../../language/t.ts";
import { isAllowedAttribute } from "../../../model/note/attributes.ts";
import { gapsAmong } from "../../../model/note/table.ts";

const unknownNodeName = "stranger";
const unknownMarkName = "strangerMark";

/**
 * The most missing cells in a table, ten times the paste limit. Neither merged cells nor concurrent
 * edits produce this many.
 */
const tableGapsMax = 20_000;

/** The placeholder for a block that is unknown here, or that concurrent edits made invalid. */
export const UnknownNode = TiptapNode.create({
  name: unknownNodeName,
  group: "block",
  atom: true,
  selectable: false,
  draggable: false,
  renderHTML({ HTMLAttributes }) {
    return [
      "div",
      mergeAttributes(HTMLAttributes, { class: "stranger", contenteditable: "false" }),
      t("Part of this note cannot be displayed. Nothing is lost."),
    ];
  },
});

/** The placeholder for formatting that this version does not know. */
export const UnknownMark = TiptapMark.create({
  name: unknownMarkName,
  excludes: "",
  renderHTML() {
    return ["span", 0];
  },
});

/**
 * @param onUnknown Called on a node, mark or attribute that only a newer version can have written.
 * Editing must then stop, because the binding would drop content that it cannot map.
 */
export function makeSchemaTolerant(schema: Schema, onUnknown: () => void): void {
  const makeNode = schema.node.bind(schema);
  const makeMark = schema.mark.bind(schema);
  const makeText = schema.text.bind(schema);

  schema.node = (
    type: string | NodeType,
    attrs: Attrs | null = null,
    content?: Parameters<typeof makeNode>[2],
    marks?: readonly Mark[],
  ): Node => {
    const known = typeof type === "string" ? schema.nodes[type] : type;
    if (known === undefined) {
      onUnknown();
      return makeNode(unknownNodeName);
    }
    if (known.name === "table" && gapsAmong(Fragment.from(content).content) > tableGapsMax) {
      return makeNode(unknownNodeName);
    }
    const clean = cleanAttributes(attrs, known.spec.attrs, onUnknown);
    try {
      return makeNode(known, clean, content, marks);
    } catch {
      if (known.inlineContent && Array.isArray(content)) {
        return known.create(
          clean,
          content.flatMap((part: Node) => fitting(part, known)),
          marks,
        );
      }
      // Concurrent changes can leave a list item empty, or a list without items.
      return known.createAndFill(clean, content, marks) ?? makeNode(unknownNodeName);
    }
  };

  schema.mark = (type: string | MarkType, attrs: Attrs | null = null): Mark => {
    const known = typeof type === "string" ? schema.marks[type] : type;
    if (known === undefined) {
      onUnknown();
      return makeMark(unknownMarkName);
    }
    return makeMark(known, cleanAttributes(attrs, known.spec.attrs, onUnknown));
  };

  schema.text = (text: string, marks?: readonly Mark[] | null): Node => {
    // ProseMirror would throw on an embed or on empty text.
    const isText = typeof text === "string" && text !== "";
    if (!isText) onUnknown();
    // Drop marks that exclude each other, such as code and bold applied concurrently.
    const together = Mark.setFrom(marks).reduce((set, mark) => mark.addToSet(set), Mark.none);
    return makeText(isText ? text : "\uFFFC", together);
  };
}

/** Reduces inline content to what its block allows, as when bold text became code concurrently. */
function fitting(part: Node, type: NodeType): Node[] {
  if (type.contentMatch.matchType(part.type) !== null) {
    return [part.mark(type.allowedMarks(part.marks))];
  }
  const text: unknown = part.type.name === "hardBreak" ? "\n" : part.attrs["title"];
  return typeof text === "string" && text !== "" ? [type.schema.text(text)] : [];
}

/** Keeps only known attributes with valid values, because attributes from peers are untrusted. */
function cleanAttributes(
  attrs: Attrs | null,
  known: Readonly<Record<string, AttributeSpec>> | undefined,
  onUnknown: () => void,
): Attrs | null {
  if (attrs === null) return null;
  const clean: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(attrs) as [string, unknown][]) {
    if (known === undefined || !Object.hasOwn(known, name)) onUnknown();
    else if (isAllowedAttribute(name, value, known)) clean[name] = value;
  }
  return clean;
}
