/**
 * The link mark, stored in the same form as Tiptap's Link extension. That extension always loads a
 * URL detector with every top-level domain, which would duplicate model/text/linkify.ts.
 */
import { Mark, mergeAttributes, PasteRule } from "@tiptap/core";
import { Plugin } from "@tiptap/pm/state";
import { segmentsOf } from "../text/linkify.ts";
import { isLinkAddress, openLink } from "./links.ts";
import { isMentionAddress } from "./mention-address.ts";

declare module "@tiptap/core" {
  interface Commands<ReturnType> {
    link: {
      setLink: (attributes: { readonly href: string }) => ReturnType;
      unsetLink: () => ReturnType;
    };
  }
}

const rel = "noopener noreferrer nofollow";

export const Link = Mark.create({
  name: "link",
  priority: 1_000,
  keepOnSplit: false,
  exitable: true,
  inclusive: false,

  addAttributes: () => ({
    href: { default: null },
    target: { default: "_blank" },
    rel: { default: rel },
    class: { default: null },
    title: { default: null },
  }),
  parseHTML: () => [
    {
      tag: "span[data-mention]",
      getAttrs: ({ dataset: { mention: href } }) =>
        isMentionAddress(href) && { href, class: null, title: null },
    },
    {
      tag: "a[href]",
      // Override the pasted attributes that control how the link opens.
      getAttrs: (element) => {
        const href = element.getAttribute("href");
        return isLinkAddress(href) ? { target: "_blank", rel, class: null } : false;
      },
    },
  ],
  renderHTML({ HTMLAttributes }) {
    const { href } = HTMLAttributes as { readonly href?: string };
    if (isMentionAddress(href)) return ["span", { class: "mention", "data-mention": href }, 0];
    return ["a", mergeAttributes(HTMLAttributes, isLinkAddress(href) ? {} : { href: "" }), 0];
  },

  addCommands() {
    return {
      setLink:
        ({ href }) =>
        ({ commands }) =>
          isLinkAddress(href) && commands.setMark(this.name, { href }),
      unsetLink:
        () =>
        ({ commands }) =>
          commands.unsetMark(this.name, { extendEmptyMarkRange: true }),
    };
  },

  /** Links the URLs in pasted text, except those that are already links. */
  addPasteRules() {
    return [
      new PasteRule({
        find: (text) => {
          let next = 0;
          return segmentsOf(text).flatMap(({ text: shown, href }) => {
            const index = next;
            next += shown.length;
            return href === undefined ? [] : [{ text: shown, index, data: { href } }];
          });
        },
        handler: ({ state: { doc, tr }, range: { from, to }, match }) => {
          const { href } = match.data ?? {};
          if (doc.rangeHasMark(from, to, this.type) || typeof href !== "string") return null;
          tr.addMark(from, to, this.type.create({ href }));
          return undefined;
        },
      }),
    ];
  },

  addProseMirrorPlugins() {
    return [
      new Plugin({
        props: {
          // Browsers do not follow links in editable text. A plain click places the caret, and Ctrl
          // or Cmd opens the link.
          handleClick: (view, _, event) => {
            const link = event.target instanceof Element && event.target.closest("a[href]");
            const isMeant = event.button === 0 && (event.ctrlKey || event.metaKey);
            if (!isMeant || !view.editable || !link || !view.dom.contains(link)) return false;
            openLink(link.getAttribute("href") ?? "");
            return true;
          },
          /** Pasting a URL over selected text links that text. */
          handlePaste: (view, event) => {
            const address = event.clipboardData?.getData("text/plain").trim() ?? "";
            const { selection, tr } = view.state;
            const [link, ...others] = segmentsOf(address);
            const isOne = link?.href !== undefined && others.length === 0;
            if (!isOne || selection.empty || !selection.$from.sameParent(selection.$to))
              return false;
            const { from, to, $from } = selection;
            if (!$from.parent.type.allowsMarkType(this.type)) return false;
            view.dispatch(tr.addMark(from, to, this.type.create({ href: link.href })));
            return true;
          },
        },
      }),
    ];
  },
});
