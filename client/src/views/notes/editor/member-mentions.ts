/**
 * Binds each typed `@Name` to its member, and shows mentions under current names. A new name is drawn over the old
 * one and edited as a unit. Writing it into the text would garble it when two devices did so concurrently.
 */
import { type Editor, Extension } from "@tiptap/core";
import { Fragment, type Node, Slice } from "@tiptap/pm/model";
import {
  type EditorState,
  Plugin,
  PluginKey,
  TextSelection,
  type Transaction,
} from "@tiptap/pm/state";
import { Decoration, DecorationSet, type EditorView } from "@tiptap/pm/view";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { namesAfterAt } from "../../../model/chat/inlines.ts";
import type { Roster } from "../../../model/chat/roster.ts";
import {
  isMentionAddress,
  mentionAddress,
  mentionOf,
  type NoteMention,
  renamedMention,
} from "../../../model/note/mention-address.ts";
import { isWordAt } from "../../../model/text/word-edges.ts";

const key = new PluginKey<Roster | undefined>("memberMentions");

export function setRoster(editor: Editor, roster: Roster): void {
  if (!editor.isDestroyed) editor.view.dispatch(editor.state.tr.setMeta(key, roster));
}

const hrefOf = ({ marks }: Node): unknown =>
  marks.find(({ type }) => type.name === "link")?.attrs["href"];

const mentionIn = (node: Node): NoteMention | undefined =>
  node.text === undefined ? undefined : mentionOf(hrefOf(node), node.text);

/** The mention under its member's new name. Undefined for any other node. */
function renamed(node: Node, roster: Roster | undefined): Node | undefined {
  const { member = "" } = mentionIn(node) ?? {};
  const text = renamedMention(node.text ?? "", roster?.get(member)?.name);
  if (text === undefined) return undefined;
  const { schema } = node.type;
  const link = schema.mark("link", { href: mentionAddress({ member, name: text.slice(1) }) });
  return schema.text(text, link.addToSet(node.marks));
}

const allRenamed = (fragment: Fragment, roster: Roster | undefined): Fragment =>
  Fragment.from(
    fragment.content.map((node) =>
      node.isLeaf ? (renamed(node, roster) ?? node) : node.copy(allRenamed(node.content, roster)),
    ),
  );

type Placed = readonly [offset: number, mention: Node];
/** Nodes are immutable, so a keystroke revisits only the blocks that contain it. */
const cache = new WeakMap<Node, readonly Placed[]>();

function mentionsIn(parent: Node): readonly Placed[] {
  return getOrInsert(cache, parent, () => {
    const found: Placed[] = [];
    parent.forEach((child, offset) => {
      if (!child.isLeaf)
        for (const [at, node] of mentionsIn(child)) found.push([offset + 1 + at, node]);
      else if (mentionIn(child)) found.push([offset, child]);
    });
    return found;
  });
}

function decorations(state: EditorState): DecorationSet {
  const roster = key.getState(state);
  const all = mentionsIn(state.doc).flatMap(([from, node]) => {
    const to = from + node.nodeSize;
    const { text, marks = [] } = renamed(node, roster) ?? {};
    if (text !== undefined) {
      const part = (at: number, side: number, textContent: string): Decoration =>
        Decoration.widget(
          at,
          () =>
            Object.assign(document.createElement("span"), { className: "mention", textContent }),
          {
            key: `${side}${textContent}`,
            side,
            marks: marks.filter(({ type }) => type.name !== "link"),
          },
        );
      // Without something visible on both sides, browsers delete hidden text along with its neighbour.
      return [
        part(from, 1, "@"),
        Decoration.inline(from, to, { hidden: "" }),
        part(to, -1, text.slice(1)),
      ];
    }
    const member = roster?.get(mentionIn(node)?.member ?? "");
    if (member === undefined || member.label === member.name) return [];
    return Decoration.inline(from, to, {
      title: member.label,
      class: member.isMe ? "mention-me" : "",
    });
  });
  return DecorationSet.create(state.doc, all);
}

/**
 * Links the `@Name` mentions in a line to members, changing only marks. @param start The position
 * of the line's content.
 */
function bindLine(tr: Transaction, line: Node, start: number, roster: Roster): void {
  const { schema } = line.type;
  const text = line.children
    .map((node) => {
      const isProse =
        isMentionAddress(hrefOf(node)) ||
        !node.marks.some(({ type }) => /^(?:code|link|source)$/u.test(type.name));
      return (isProse && node.text) || "\uFFFC".repeat(node.nodeSize);
    })
    .join("");
  const boundTo = new Map<number, number>();
  line.forEach((node, from) => {
    if (!isMentionAddress(hrefOf(node))) return;
    const to = from + node.nodeSize;
    const mention = mentionIn(node);
    // "@Ben" may be the start of "@Benno". A binding that the text could not restore is kept.
    const isPrefix =
      isWordAt(text, to) &&
      roster.get(mention?.member ?? "")?.label.toLowerCase() === mention?.name.toLowerCase();
    if (mention && !isPrefix) boundTo.set(from, to);
    else tr.removeMark(start + from, start + to, schema.marks["link"]);
  });
  for (const { from, to, name } of namesAfterAt(text, roster.names)) {
    const [member, namesake] = roster.called(name);
    if (member === undefined || namesake !== undefined || member.hasLeft) continue;
    // Typing on can turn "@Ana" into "@Ana Maria". Any other binding stays.
    const end = boundTo.get(from);
    if (end !== undefined && (end >= to || tr.selection.from !== start + to)) continue;
    const href = mentionAddress({ member: member.id, name: text.slice(from + 1, to) });
    tr.addMark(start + from, start + to, schema.mark("link", { href }));
  }
}

function afterInput(before: EditorState, state: EditorState, roster: Roster): Transaction | null {
  const { tr, doc, storedMarks } = state;
  const from = before.doc.content.findDiffStart(doc.content);
  if (from !== null) {
    const to = Math.max(from, before.doc.content.findDiffEnd(doc.content)?.b ?? from);
    doc.nodesBetween(from, to, (node, at) => {
      if (node.isTextblock && !node.type.spec.code) bindLine(tr, node, at + 1, roster);
      return !node.isTextblock;
    });
  }
  return tr.docChanged ? tr.setStoredMarks(storedMarks) : null;
}

/** Deletes or steps over a renamed mention as a whole. */
function handleKeyDown(view: EditorView, event: KeyboardEvent): boolean {
  const isArrow = event.key === "ArrowLeft" || event.key === "ArrowRight";
  const { state } = view;
  const { anchor, head, empty } = state.selection;
  if (!isArrow && event.key !== "Backspace" && event.key !== "Delete") return false;
  if (event.metaKey || !(empty || (isArrow && event.shiftKey))) return false;
  for (const [from, node] of mentionsIn(state.doc)) {
    const to = from + node.nodeSize;
    if (head < from || head > to || !renamed(node, key.getState(state))) continue;
    const isRtl = view.nodeDOM(from)?.parentElement?.matches(":dir(rtl)") === true;
    const isBack = event.key === "Backspace" || event.key === (isRtl ? "ArrowRight" : "ArrowLeft");
    const target = isBack ? from : to;
    if (head === target) continue;
    view.dispatch(
      isArrow
        ? state.tr.setSelection(
            TextSelection.create(state.doc, event.shiftKey ? anchor : target, target),
          )
        : state.tr.delete(from, to),
    );
    return true;
  }
  return false;
}

export const MemberMentions = Extension.create({
  name: "memberMentions",
  addProseMirrorPlugins() {
    const { editor } = this;
    return [
      new Plugin<Roster | undefined>({
        key,
        state: {
          init: () => undefined,
          apply: (tr, roster) => (tr.getMeta(key) as Roster | undefined) ?? roster,
        },
        appendTransaction(transactions, before, state) {
          const roster = key.getState(state);
          const isInput = transactions.some((tr) => {
            const cause = (tr.getMeta("appendedTransaction") as Transaction | undefined) ?? tr;
            return tr.docChanged && cause.getMeta(ySyncPluginKey) === undefined;
          });
          const mayWrite = roster && isInput && editor.isEditable && !editor.view.composing;
          return mayWrite ? afterInput(before, state, roster) : null;
        },
        props: {
          decorations,
          handleKeyDown,
          transformCopied: ({ content, openStart, openEnd }, { state }) =>
            new Slice(allRenamed(content, key.getState(state)), openStart, openEnd),
        },
      }),
    ];
  },
});
