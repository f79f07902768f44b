/**
 * Hides the properties of an event or a row, and the definition of a list, which panels show instead.
 * The selection stays out of them, so that editing the text cannot damage them unseen.
 */
import { Extension } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { type EditorState, Plugin, PluginKey, Selection, TextSelection } from "@tiptap/pm/state";
import { Decoration, DecorationSet } from "@tiptap/pm/view";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { isOnlyEvent } from "../../../model/events/event-syntax.ts";
import { isListYaml } from "../../../model/lists/base-block.ts";
import { baseLanguage } from "../../../model/lists/list.ts";
import { propertiesLanguage } from "../../../model/note/source-syntax.ts";

/** Whether the user is editing the properties. A transaction with this key opens them. */
export const propertiesOpen = new PluginKey<boolean>("propertiesOpen");

interface HiddenEventOptions {
  /** Whether the note is a row of a list, whose properties are shown as a form. */
  readonly isRow: () => boolean;
}

/** The blocks at the start of the note that a panel shows instead. The last block is never one. */
function panelBlocks(state: EditorState): Node[] {
  const { doc } = state;
  const options = propertiesOpen.get(state)?.spec["options"] as HiddenEventOptions | undefined;
  const blocks: Node[] = [];
  let hasList = false;
  for (const block of doc.children) {
    const language: unknown = block.attrs["language"];
    const isList: boolean = language === baseLanguage && !hasList && isListYaml(block.textContent);
    const isInPanel =
      language === propertiesLanguage && (options?.isRow() || isOnlyEvent(block.textContent));
    if (!(isList || isInPanel) || blocks.length === doc.childCount - 1) break;
    hasList ||= isList;
    blocks.push(block);
  }
  return blocks;
}

const endOf = (blocks: readonly Node[]): number =>
  blocks.reduce((end, { nodeSize }) => end + nodeSize, 0);

/** Where the note's own text starts. */
export const panelsEnd = (state: EditorState): number => endOf(panelBlocks(state));

const hiddenBlocks = (state: EditorState): Node[] =>
  propertiesOpen.getState(state) ? [] : panelBlocks(state);

export const HiddenEvent = Extension.create<HiddenEventOptions>({
  name: "hiddenEvent",
  addOptions: () => ({ isRow: () => false }),
  addProseMirrorPlugins() {
    return [
      new Plugin<boolean>({
        key: propertiesOpen,
        options: this.options,
        state: {
          init: () => false,
          apply(change, isOpen, before) {
            const isTyped =
              change.docChanged && !change.getMeta(ySyncPluginKey) && !panelsEnd(before);
            const isInside = change.selection.$from.parent.attrs["language"] === propertiesLanguage;
            return isInside && (isOpen || isTyped || change.getMeta(propertiesOpen) === true);
          },
        },
        filterTransaction: (change, state) =>
          change.getMeta(ySyncPluginKey) !== undefined ||
          change.getMeta(propertiesOpen) === true ||
          hiddenBlocks(state).every(
            ({ textContent }, at) =>
              change.doc.childCount > at + 1 && change.doc.child(at).textContent === textContent,
          ),
        appendTransaction(_changes, _before, state) {
          const [end, { selection, doc }] = [endOf(hiddenBlocks(state)), state];
          if (selection.from >= end) return undefined;
          const first = Selection.near(doc.resolve(end));
          const rest = TextSelection.between(first.$from, selection.$to);
          return state.tr.setSelection(selection.to > first.to ? rest : first);
        },
        props: {
          decorations(state) {
            let end = 0;
            const hidden = hiddenBlocks(state).map(({ nodeSize }) =>
              Decoration.node(end, (end += nodeSize), { class: "event-source" }),
            );
            return end > 0 ? DecorationSet.create(state.doc, hidden) : null;
          },
        },
      }),
    ];
  },
});
