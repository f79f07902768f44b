/**
 * Removes the Markdown hooks from Tiptap's extensions. Only `@tiptap/markdown` calls them, which Skein does not use,
 * and a bundler cannot drop unused properties of an object. The same goes for the parts of its core listed below.
 */
import { parseSync, type Plugin, Visitor } from "vite";

const hook = /^(?:(?:parse|render)Markdown:|markdown[A-Z]\w+:|\.\.\.create\w+MarkdownSpec\()/;

const unavailable = '(() => { throw new Error("removed by trim-tiptap.ts"); })';

const unusedInCore: readonly (readonly [reference: RegExp, replacement: string])[] = [
  // `addDecorations`: Skein uses ProseMirror's decorations directly.
  [
    /this\.decorationManager = new DecorationManager\([^;]+;[^;]+;/g,
    `return entries.length > 0 ? ${unavailable}() : null;`,
  ],
  // `editor.$doc`, `$node` and `$pos`.
  [/new NodePos(?=\()/g, unavailable],
  // Switched off in note-editor.ts.
  [/createStyleTag\(style, this\.options\.injectNonce\)/g, `${unavailable}()`],
  [/^\t+Delete,$/gm, ""],
  [/^const Delete = /gm, "$&/* @__PURE__ */ "],
];

function trimCore(code: string): string {
  return unusedInCore.reduce((rest, [reference, replacement]) => {
    const trimmed = rest.replace(reference, replacement);
    if (trimmed === rest) throw new Error(`@tiptap/core no longer contains ${reference.source}`);
    return trimmed;
  }, code);
}

export function trimTiptap(): Plugin {
  return {
    name: "trim-tiptap",
    apply: "build",
    transform: {
      filter: { id: /[\\/]@tiptap[\\/](?:extension-.*|core[\\/]dist[\\/]index)\.js$/ },
      handler(code, id) {
        if (/core.dist.index\.js$/.test(id)) return trimCore(code);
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
