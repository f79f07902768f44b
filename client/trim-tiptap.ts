/**
 * Removes the Markdown hooks from Tiptap's extensions. Only `@tiptap/markdown` calls them, which Skein does not use,
 * and a bundler cannot drop unused properties of an object.
 */
import { parseSync, type Plugin, Visitor } from "vite";

const hook = /^(?:(?:parse|render)Markdown:|markdown[A-Z]\w+:|\.\.\.create\w+MarkdownSpec\()/;

export function trimTiptap(): Plugin {
  return {
    name: "trim-tiptap",
    apply: "build",
    transform: {
      filter: { id: /[\\/]@tiptap[\\/]extension-.*\.js$/ },
      handler(code, id) {
        const hooks: { readonly start: number; readonly end: number }[] = [];
        new Visitor({
          ObjectExpression({ properties }) {
            hooks.push(...properties.filter(({ start, end }) => hook.test(code.slice(start, end))));
          },
        }).visit(parseSync(id, code).program);
        return hooks
          .sort((a, b) => b.start - a.start)
          .reduce(
            (rest, { start, end }) => rest.slice(0, start) + rest.slice(end).replace(/^,/, ""),
            code,
          );
      },
    },
  };
}
