/** The callout node: a highlighted box, in the five kinds of GitHub's Markdown alerts. */
import { InputRule, mergeAttributes, Node } from "@tiptap/core";
import { findWrapping } from "@tiptap/pm/transform";
import { t } from "../../language/t.ts";

export const calloutKinds = ["note", "tip", "important", "warning", "caution"] as const;
export type CalloutKind = (typeof calloutKinds)[number];

declare module "@tiptap/core" {
  interface Commands<ReturnType> {
    callout: {
      /** Wraps the selected blocks in a callout, or changes the kind of the enclosing one. */
      setCallout: (kind: CalloutKind) => ReturnType;
    };
  }
}

export const isCalloutKind = (kind: unknown): kind is CalloutKind =>
  calloutKinds.some((each) => each === kind);

const calloutNames: Readonly<Record<CalloutKind, string>> = {
  note: t("Note", { context: "callout type" }),
  tip: t("Tip"),
  important: t("Important"),
  warning: t("Warning"),
  caution: t("Caution"),
};

export const calloutName = (kind: CalloutKind): string =>
  calloutNames[isCalloutKind(kind) ? kind : "note"];

export const Callout = Node.create({
  name: "callout",
  group: "block",
  content: "block+",
  defining: true,

  addAttributes: () => ({
    kind: {
      default: "note",
      parseHTML: (element) => {
        const kind = element.getAttribute("data-callout");
        return isCalloutKind(kind) ? kind : "note";
      },
      renderHTML: ({ kind }) => ({ "data-callout": isCalloutKind(kind) ? kind : "note" }),
    },
  }),
  parseHTML: () => [{ tag: "div[data-callout]" }],
  renderHTML({ node, HTMLAttributes }) {
    const kind: unknown = node.attrs["kind"];
    const name = calloutName(isCalloutKind(kind) ? kind : "note");
    const attributes = { class: "callout", role: "note", "aria-label": name };
    return ["div", mergeAttributes(HTMLAttributes, attributes), 0];
  },

  addCommands() {
    return {
      setCallout:
        (kind) =>
        ({ editor, commands }) =>
          editor.isActive(this.name)
            ? commands.updateAttributes(this.name, { kind })
            : commands.wrapIn(this.name, { kind }),
    };
  },

  /** Typing `[!tip]` or `> [!tip]` at the start of a paragraph creates a callout. */
  addInputRules() {
    return [
      new InputRule({
        find: /^\[!(note|tip|important|warning|caution)\]\s$/iu,
        handler: ({ state: { tr }, range, match }) => {
          const attributes = { kind: match[1]?.toLowerCase() };
          const $start = tr.delete(range.from, range.to).doc.resolve(range.from);
          const { depth } = $start;
          if (depth > 1 && $start.node(depth - 1).type.name === "blockquote") {
            tr.setNodeMarkup($start.before(depth - 1), this.type, attributes);
            return undefined;
          }
          const around = $start.blockRange();
          const wrapping = around && findWrapping(around, this.type, attributes);
          if (!around || !wrapping) return null;
          tr.wrap(around, wrapping);
          return undefined;
        },
      }),
    ];
  },
});
