/**
 * Parses HTML into elements of a document that loads and runs nothing. The browser's own parser is a Trusted Types
 * sink, and cannot read Evernote's self-closing tags.
 */
import { Parser } from "htmlparser2";
import { carriedStyle } from "../note/normalize-html.ts";

const depthMax = 200;
const skipped = /^(?:title|script|style|link|meta|base|template)$/u;
const embedded = /^(?:i?frame|embed|object|video|audio|source)$/u;
/** Attributes to drop: event handlers, and any that could refer to this space's notes or files. */
const refused = /^(?:on|data-(?:note|file|source|md-))|^(?![a-z][\w-]*$)/u;

/** Undefined if it is nested too deeply. Embedded pages and media become links. */
export function inertDom(html: string): HTMLElement | undefined {
  const page = document.implementation.createHTMLDocument();
  const open: HTMLElement[] = [page.body];
  let isTooDeep = false;
  const parser: Parser = new Parser(
    {
      onopentag(name, attributes) {
        const isPlain = /^[a-z][a-z\d-]*$/u.test(name) && !/^(?:html|head|body)$/u.test(name);
        const element = page.createElement(
          isPlain && !skipped.test(name) && !embedded.test(name) ? name : "span",
        );
        for (const [key, value] of Object.entries(attributes)) {
          if (key === "style") {
            // Older Evernote versions write their own properties with one dash.
            element.style.cssText = value.replaceAll(/(?<!-)-(?:en|evernote)-/gu, "--en-");
            element.setAttribute(carriedStyle, value);
          } else if (!refused.test(key)) element.setAttribute(key, value);
        }
        const address = embedded.test(name) && (attributes["src"] ?? attributes["data"]);
        if (address) element.append(Object.assign(page.createElement("a"), { href: address }));
        if (!skipped.test(name)) open.at(-1)?.append(element);
        isTooDeep ||= open.push(element) > depthMax;
        if (isTooDeep) parser.pause();
      },
      ontext: (text) => open.at(-1)?.append(text),
      onclosetag(name) {
        const element = open.pop();
        if (/^(?:html|head|body|en-note)$/u.test(name) && element) unwrap(element);
      },
    },
    { recognizeSelfClosing: true },
  );
  parser.end(withPlainTags(html));
  page.body.normalize();
  return isTooDeep ? undefined : page.body;
}

/** A non-breaking space after a tag's name would become part of the name. */
export const withPlainTags = (markup: string): string =>
  markup.replaceAll(/<[\w:-]+\u00A0[^<>]*>/gu, (tag) => tag.replaceAll("\u00A0", " "));

export function unwrap(element: Element): void {
  while (element.firstChild !== null && element.parentNode !== null)
    element.before(element.firstChild);
  element.remove();
}

/** A new element in the same document as `beside`. */
export function elementBeside(
  beside: Element,
  name: string,
  attributes: Readonly<Record<string, string>>,
  ...children: readonly (Node | string)[]
): HTMLElement {
  const element = beside.ownerDocument.createElement(name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  element.append(...children);
  return element;
}
