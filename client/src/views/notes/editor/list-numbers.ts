/**
 * Makes a number that is typed at the start of a numbered item that item's number. Many languages
 * write dates as "17. März", which would otherwise follow the list's own number.
 */
import { Extension, InputRule } from "@tiptap/core";

export const ListNumbers = Extension.create({
  name: "listNumbers",
  addInputRules: () => [
    new InputRule({
      find: /^(\d{1,9})\. $/u,
      handler: ({ state: { tr }, range, match }) => {
        const $from = tr.doc.resolve(range.from);
        if ($from.depth < 3 || $from.parentOffset > 0 || $from.index(-1) > 0) return null;
        const list = $from.node(-2);
        if (list.type.name !== "orderedList") return null;
        const index = $from.index(-2);
        const [start, own] = [Number(match[1]), Number(list.attrs["start"]) + index];
        const from = (number: number) => [
          { type: list.type, attrs: { ...list.attrs, start: number } },
        ];
        if (start !== own) {
          // The later items get back the numbers that they had before this one was inserted.
          if (index < list.childCount - 1) tr.split($from.after(-1), 1, from(own));
          if (index > 0) tr.split($from.before(-1), 1, from(start));
          else tr.setNodeAttribute($from.before(-2), "start", start);
        }
        tr.delete(tr.mapping.map(range.from), tr.mapping.map(range.to));
        return undefined;
      },
    }),
  ],
});
