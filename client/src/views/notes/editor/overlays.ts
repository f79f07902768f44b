/**
 * Holds decorations that a tool draws from the Yjs document. It is there from the start, because
 * registering a plugin later would restart all the others.
 */
import { type Editor, Extension } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Plugin, PluginKey } from "@tiptap/pm/state";
import { type Decoration, DecorationSet } from "@tiptap/pm/view";
import { ySyncPluginKey } from "@tiptap/y-tiptap";

type Draw = (doc: Node) => Decoration[];

const key = new PluginKey<{ readonly draw: Draw; readonly drawn: DecorationSet }>("overlays");

/** `draw` is called again after each remote change, which has no usable step maps. */
export function setOverlays({ view }: Editor, draw: Draw): void {
  view.dispatch(view.state.tr.setMeta(key, draw));
}

export const Overlays = Extension.create({
  name: "overlays",
  addProseMirrorPlugins: () => [
    new Plugin({
      key,
      state: {
        init: () => ({ draw: (() => []) as Draw, drawn: DecorationSet.empty }),
        apply(tr, { draw: before, drawn }) {
          const draw = (tr.getMeta(key) as Draw | undefined) ?? before;
          const isRedrawn = tr.docChanged && tr.getMeta(ySyncPluginKey) !== undefined;
          return draw !== before || isRedrawn
            ? { draw, drawn: DecorationSet.create(tr.doc, draw(tr.doc)) }
            : { draw, drawn: drawn.map(tr.mapping, tr.doc) };
        },
      },
      props: { decorations: (state) => key.getState(state)?.drawn },
    }),
  ],
});
