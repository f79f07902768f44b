/** Links typed and pasted phone numbers, email addresses and short web addresses, as chat does. */
import { Extension, PasteRule } from "@tiptap/core";
import { Plugin, type Transaction } from "@tiptap/pm/state";
import { contactsIn } from "./contacts.ts";

const lookBehindChars = 500;

/** False if the range is code, a link or Markdown source. */
function addLink(tr: Transaction, from: number, to: number, href: string): boolean {
  const link = tr.doc.type.schema.mark("link", { href });
  let isFree = true;
  tr.doc.nodesBetween(from, to, ({ marks, type }) => {
    isFree &&=
      !type.spec.code && !marks.some((mark) => mark.type === link.type || mark.type.spec.code);
  });
  if (isFree) tr.addMark(from, to, link);
  return isFree;
}

/** Links the contacts in the two words before the caret. True if there was one. */
function linkBeforeCaret(tr: Transaction, isLineEnd: boolean): boolean {
  const { $from, empty } = tr.selection;
  if (!empty || !$from.parent.isTextblock) return false;
  const start = Math.max(0, $from.parentOffset - lookBehindChars);
  const line = $from.parent.textBetween(start, $from.parentOffset, "", "\n");
  // An unclosed code span becomes code with its second backtick.
  if (line.split("`").length % 2 === 0) return false;
  let isLinked = false;
  for (const { text, index, href } of contactsIn(line)) {
    const rest = line.slice(index + text.length);
    // Another group of digits may follow the space.
    if (!isLineEnd && href.startsWith("tel:") && rest.trim() === "") continue;
    if (rest.trimEnd().split(/\s/u).length > 2) continue;
    const from = $from.start() + start + index;
    isLinked = addLink(tr, from, from + text.length, href) || isLinked;
  }
  return isLinked;
}

export const ContactLinks = Extension.create({
  name: "contactLinks",
  // Before the Enter handlers of lists and blocks.
  priority: 1_002,
  addKeyboardShortcuts() {
    const atLineEnd = (): boolean => {
      const { view } = this.editor;
      const { tr } = view.state;
      if (linkBeforeCaret(tr, true)) view.dispatch(tr);
      return false;
    };
    return { Enter: atLineEnd, "Shift-Enter": atLineEnd };
  },
  addPasteRules: () => [
    new PasteRule({
      find: (line) => contactsIn(line).map(({ href, ...found }) => ({ ...found, data: { href } })),
      handler: ({ state: { tr }, range: { from, to }, match }) => {
        addLink(tr, from, to, String(match.data?.["href"]));
      },
    }),
  ],
  addProseMirrorPlugins: () => [
    new Plugin({
      props: {
        handleTextInput: (view, _from, _to, text, typed) => {
          if (view.composing || !/\s$/u.test(text)) return false;
          const tr = typed();
          if (!linkBeforeCaret(tr, false)) return false;
          view.dispatch(tr);
          return true;
        },
      },
    }),
  ],
});
