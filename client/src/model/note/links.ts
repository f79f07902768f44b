/**
 * Validates and opens links, and creates them by shortcut or while typing: `[text](https://…)`, or
 * a URL followed by a space. Tiptap's autolink reacts to remote changes too, so every reader would
 * write the link again. Input rules react only to local typing.
 */
import { Extension, InputRule } from "@tiptap/core";
import { segmentsOf } from "../text/linkify.ts";
import { isLinkAddress } from "./link-address.ts";

export { isLinkAddress };

/** Avoids `window.open`, during which Firefox blocks IndexedDB transactions (storage/idb-kv.ts). */
export function openLink(href: string): void {
  if (!isLinkAddress(href)) return;
  const app = `${location.origin}${location.pathname}`;
  if (href.startsWith(`${app}#/s/`)) return location.assign(href.slice(app.length));
  const how = { href, target: "_blank", rel: "noopener noreferrer" };
  Object.assign(document.createElement("a"), how).click();
}

export interface LinkKeysOptions {
  readonly onLink: () => void;
}

export const LinkKeys = Extension.create<LinkKeysOptions>({
  name: "linkKeys",
  addOptions: () => ({ onLink: () => {} }),
  addKeyboardShortcuts() {
    return {
      "Mod-Alt-k": () => {
        this.options.onLink();
        return true;
      },
    };
  },
  addInputRules() {
    return [
      new InputRule({
        find: /\[([^[\]]+)\]\(([^\s()]+)\)$/u,
        handler: ({ state, range, match }) => {
          const [, label = "", address = ""] = match;
          const type = state.schema.marks["link"];
          if (type === undefined || !isLinkAddress(address)) return null;
          const marks = state.doc.resolve(range.from).marks();
          state.tr
            .replaceWith(
              range.from,
              range.to,
              state.schema.text(label, type.create({ href: address }).addToSet(marks)),
            )
            .removeStoredMark(type);
          return undefined;
        },
      }),
      new InputRule({
        find: /(?:^|\s)((?:https?:\/\/|www\.)\S+)\s$/u,
        handler: ({ state, range, match }) => {
          const type = state.schema.marks["link"];
          const [whole = "", typed = ""] = match;
          const link = segmentsOf(typed)[0];
          if (type === undefined || link?.href === undefined) return null;
          const start = range.from + whole.indexOf(typed);
          if (state.doc.rangeHasMark(start, start + link.text.length, type)) return null;
          state.tr.addMark(start, start + link.text.length, type.create({ href: link.href }));
          if (whole.endsWith("\n")) {
            // Enter still has to start a new paragraph or list item.
            this.editor.view.dispatch(state.tr);
            return null;
          }
          state.tr.insertText(whole.at(-1) ?? " ", range.to).removeStoredMark(type);
          return undefined;
        },
      }),
    ];
  },
});
