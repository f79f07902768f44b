/**
 * Makes a schema patient: whatever stands in the shared document is shown as far as possible and never
 * thrown at. The binding between Yjs and ProseMirror deletes what its schema refuses, and that
 * deletion would be logged and reach everybody: a reader, or an older version, would destroy what a
 * newer one wrote. So nothing is ever refused here: the unknown becomes a placeholder that stands for
 * exactly one Yjs node, and the note is then shown read-only.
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
import { isTaken } from "../../../model/note/attributes.ts";
import { gapsAmong } from "../../../model/note/table.ts";

const strangerNode = "stranger";
const strangerMark = "strangerMark";

/** Ten times what can be pasted. Nobody merges so many cells, and no two people leave rows so unequal. */
const tableGapsMax = 20_000;

/** Stands for a block this version does not know, or that concurrent changes made invalid. */
export const Stranger = TiptapNode.create({
  name: strangerNode,
  group: "block",
  atom: true,
  selectable: false,
  draggable: false,
  renderHTML({ HTMLAttributes }) {
    return [
      "div",
      mergeAttributes(HTMLAttributes, { class: "stranger", contenteditable: "false" }),
      "Part of this note cannot be displayed. Nothing is lost.",
    ];
  },
});

/** Stands for formatting this version does not know. */
export const StrangerMark = TiptapMark.create({
  name: strangerMark,
  excludes: "",
  renderHTML() {
    return ["span", 0];
  },
});

/**
 * @param onStranger Told when something is met that only a newer version can have written: an unknown
 * node, mark or attribute. Editing must end then, because the binding would drop what it cannot map.
 */
export function makePatient(schema: Schema, onStranger: () => void): void {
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
      onStranger();
      return makeNode(strangerNode);
    }
    if (known.name === "table" && gapsAmong(Fragment.from(content).content) > tableGapsMax) {
      return makeNode(strangerNode);
    }
    const clean = cleanAttributes(attrs, known.spec.attrs, onStranger);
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
      return known.createAndFill(clean, content, marks) ?? makeNode(strangerNode);
    }
  };

  schema.mark = (type: string | MarkType, attrs: Attrs | null = null): Mark => {
    const known = typeof type === "string" ? schema.marks[type] : type;
    if (known === undefined) {
      onStranger();
      return makeMark(strangerMark);
    }
    return makeMark(known, cleanAttributes(attrs, known.spec.attrs, onStranger));
  };

  schema.text = (text: string, marks?: readonly Mark[] | null): Node => {
    // An embed where only text is known, or nothing at all, which ProseMirror would throw at.
    const isText = typeof text === "string" && text !== "";
    if (!isText) onStranger();
    // Somebody made it code while somebody else made it bold.
    const together = Mark.setFrom(marks).reduce((set, mark) => mark.addToSet(set), Mark.none);
    return makeText(isText ? text : "\uFFFC", together);
  };
}

/** A part of a line in a block that holds less: somebody made code of it while somebody else made it bold. */
function fitting(part: Node, type: NodeType): Node[] {
  if (type.contentMatch.matchType(part.type) !== null) {
    return [part.mark(type.allowedMarks(part.marks))];
  }
  const words: unknown = part.type.name === "hardBreak" ? "\n" : part.attrs["title"];
  return typeof words === "string" && words !== "" ? [type.schema.text(words)] : [];
}

/** Those of known names: what others wrote into attributes is unchecked input. */
function cleanAttributes(
  attrs: Attrs | null,
  known: Readonly<Record<string, AttributeSpec>> | undefined,
  onStranger: () => void,
): Attrs | null {
  if (attrs === null) return null;
  const clean: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(attrs) as [string, unknown][]) {
    if (known === undefined || !Object.hasOwn(known, name)) onStranger();
    else if (isTaken(name, value, known)) clean[name] = value;
  }
  return clean;
}
