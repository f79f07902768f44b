/** Refuses local edits that would take a note past its size limit. */
import { Extension } from "@tiptap/core";
import type { Fragment } from "@tiptap/pm/model";
import { type EditorState, Plugin } from "@tiptap/pm/state";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { growsPastLimit, type NoteSize } from "../../../model/note/note-size.ts";

export const fragmentSize = ({ size, childCount }: Fragment): NoteSize => ({
  characters: size,
  blocks: childCount,
});

export const sizeLimit = (onRefused: () => void): Extension =>
  Extension.create({
    name: "sizeLimit",
    addProseMirrorPlugins: () => [
      new Plugin({
        filterTransaction(transaction, { doc }) {
          // Other devices' edits, and undo, come from the shared document.
          if (transaction.getMeta(ySyncPluginKey) !== undefined) return true;
          const isRefused = growsPastLimit(
            fragmentSize(transaction.doc.content),
            fragmentSize(doc.content),
          );
          if (isRefused) onRefused();
          return !isRefused;
        },
      }),
    ],
  });

/** Whether that much fits in place of the selection. Ask before inserting in several steps. */
export function hasRoomFor({ doc, selection }: EditorState, added: NoteSize): boolean {
  const before = fragmentSize(doc.content);
  const { $from, $to } = selection;
  return !growsPastLimit(
    {
      characters: before.characters + added.characters - ($to.pos - $from.pos),
      blocks: before.blocks + added.blocks - ($to.index(0) - $from.index(0)),
    },
    before,
  );
}
