/** HTML pages, including Notion's HTML export. They are cleaned and parsed like pasted HTML. */
import { getSchema } from "@tiptap/core";
import { DOMParser, type Node } from "@tiptap/pm/model";
import { DomUtils, parseDocument } from "htmlparser2";
import { t } from "../../../language/t.ts";
import type { SavedNode } from "../../export/space-file.ts";
import { decodeAddress, encodeAddress } from "../../export/wiki-links.ts";
import { markerColours } from "../../note/colour-marks.ts";
import { isLinkAddress } from "../../note/links.ts";
import { noteKit } from "../../note/note-kit.ts";
import { pasteCellsMax } from "../../note/paste-slices.ts";
import { normalizeHtml } from "../../note/normalize-html.ts";
import { fileNode, finishedNodes, headOf, importedCharsMax } from "../foreign-text.ts";
import { elementBeside, inertDom, unwrap } from "../inert-dom.ts";
import type { NoteFormat, ReadContext, SourceAdapter } from "../note-source.ts";
import { styleOf } from "./enex-elements.ts";

const parser = DOMParser.fromSchema(getSchema(noteKit));

/** @param prepare rewrites the elements of an HTML dialect. */
export const htmlFormat = (
  prepare: (root: HTMLElement, context: ReadContext) => void,
): NoteFormat => ({
  charsMax: 20_000_000,
  head(path, text) {
    const head = headOf(path, "");
    const [tag = ""] = /<title[^<>]*>[^<]*/iu.exec(text.split(/<body|<svg/iu, 1)[0] ?? "") ?? [];
    const title = DomUtils.textContent(parseDocument(tag)).replaceAll(/\s+/gu, " ").trim();
    return { ...head, title: title || head.title };
  },
  read(path, text, head, context) {
    const original = (remark: string): SavedNode[] => {
      context.remark("changed", remark);
      return [fileNode(path)];
    };
    if (typeof document === "undefined")
      return original(
        t("is HTML, which only a browser can import, so the original is attached", {
          context: "remark after a file name",
        }),
      );
    const root = inertDom(text);
    if (root === undefined) return undefined;
    if (root.textContent.length > importedCharsMax)
      return original(
        t("is too long for a note, so the original is attached", {
          context: "remark after a file name",
        }),
      );
    const tables = [...root.querySelectorAll("table")];
    if (tables.some((table) => table.querySelectorAll("td, th").length > pasteCellsMax)) {
      return original(
        t("has a table with too many cells, so the original is attached", {
          context: "remark after a file name",
        }),
      );
    }
    prepare(root, context);
    convertStructure(root);
    convertHighlights(root);
    for (const image of root.querySelectorAll("img")) convertImage(image, context);
    for (const link of root.querySelectorAll("a[href]")) convertLink(link, context);
    normalizeHtml(root);
    const parsed = parser.parse(root);
    const nodes = finishedNodes(parsed, head, context);
    const isWhole = !/<script\b/iu.test(text) && keepsContent(root, parsed);
    return (
      nodes &&
      (isWhole
        ? nodes
        : [
            ...nodes,
            ...original(
              t(
                "has scripts, drawings or other parts that a note cannot show, so the original is attached",
                { context: "remark after a file name" },
              ),
            ),
          ])
    );
  },
});

function keepsContent(root: Element, parsed: Node): boolean {
  const count = (text: string) => text.replaceAll(/\s/gu, "").length;
  const kept = parsed.textBetween(0, parsed.content.size, "", ({ attrs }) =>
    String(attrs["title"] ?? ""),
  );
  const lost = root.querySelector("svg, math, canvas, input[value]:not([type=checkbox])");
  return lost === null && count(kept) >= count(root.textContent);
}

function convertStructure(root: Element): void {
  for (const tex of root.querySelectorAll('annotation[encoding="application/x-tex"]')) {
    const sign = tex.closest(".katex-display, math[display=block]") ? "$$" : "$";
    const source = `${sign}${tex.textContent.trim()}${sign}`;
    (tex.closest(".katex") ?? tex.closest("math"))?.replaceWith(
      elementBeside(tex, "span", { "data-source": "" }, source),
    );
  }
  for (const details of root.querySelectorAll("details:not(:has(> [data-type=detailsContent]))")) {
    const inside = [...details.childNodes].filter(({ nodeName }) => nodeName !== "SUMMARY");
    details.append(elementBeside(details, "div", { "data-type": "detailsContent" }, ...inside));
  }
  for (const caption of root.querySelectorAll("table > caption")) {
    caption.parentElement?.before(elementBeside(caption, "p", {}, ...caption.childNodes));
    caption.remove();
  }
  for (const block of root.querySelectorAll("pre")) spellOutLinks(block);
  // Code excludes every other mark.
  for (const code of root.querySelectorAll("a[href] code, :not(pre) > code:has(a[href])"))
    unwrap(code);
}

/** A code block holds only text, so each address follows its label. */
export function spellOutLinks(block: Element): void {
  for (const link of block.querySelectorAll("a[href]")) {
    const href = link.getAttribute("href")?.trim() ?? "";
    if (!href.startsWith("#") && !link.textContent.includes(href)) link.after(` (${href})`);
    unwrap(link);
  }
}

const colours = new Map([
  ...Array.from(markerColours, ([colour, name]) => [name.toLowerCase(), colour] as const),
  ["red", "pink"],
]);

/** Converts Evernote's highlights, which are a style even in its HTML export. */
function convertHighlights(root: Element): void {
  for (const element of root.querySelectorAll<HTMLElement>('[style*="--en-highlight"]')) {
    const name = styleOf(element, "highlight");
    if (name === "false") continue;
    element.append(
      elementBeside(
        element,
        "mark",
        { "data-color": colours.get(name) ?? "" },
        ...element.childNodes,
      ),
    );
  }
}

/** Puts a file after `element`. */
export function addFile(element: Element, path: string, alt = ""): void {
  // A list item starts with a paragraph; without one the file would leave the list.
  if (element.closest("li")?.textContent.trim() === "")
    element.before(elementBeside(element, "p", {}));
  element.after(elementBeside(element, "div", { "data-file": path, "data-alt": alt }));
}

function convertImage(image: Element, { find, remark }: ReadContext): void {
  const [src, alt] = [image.getAttribute("src") ?? "", image.getAttribute("alt") ?? ""];
  const found = src === "" ? undefined : find(src, false);
  const link = image.closest("a");
  if (link?.getAttribute("href") === src) unwrap(link);
  if (found?.kind === "file") addFile(image.closest("a") ?? image, found.file.file, alt);
  else if (src === "") image.after(alt);
  else {
    if (isLinkAddress(src))
      remark(
        "kept",
        t("has images on other servers, shown as links", { context: "remark after a file name" }),
      );
    const source = `![${alt.replaceAll(/[[\]\\<`]/gu, "\\$&")}](${encodeAddress(src)})`;
    image.after(elementBeside(image, "span", { "data-source": "" }, source));
  }
  image.remove();
}

function convertLink(link: Element, { find, remark }: ReadContext): void {
  const href = link.getAttribute("href")?.trim() ?? "";
  const label = link.textContent.replaceAll(/\s+/gu, " ").trim();
  if (href === "" || (href.startsWith("#") && label === "")) return unwrap(link);
  const found = find(href, false);
  if (found?.kind === "note") {
    const id = decodeAddress(/#(.*)/su.exec(href)?.[1] ?? "");
    const target = href.startsWith("#") ? link.ownerDocument.getElementById(id) : null;
    const anchor = target?.closest("h1, h2, h3, h4, h5, h6")?.textContent.trim() ?? id;
    const attributes = {
      "data-note": found.note,
      ...(anchor !== "" && { "data-md-anchor": anchor }),
      ...(label !== "" && label !== found.title && { "data-md-label": label }),
    };
    link.replaceWith(elementBeside(link, "a", attributes, found.title));
  } else if (found !== undefined) {
    addFile(link, found.file.file);
    if (label === found.file.name) link.remove();
    else unwrap(link);
  } else if (isLinkAddress(href)) {
    link.setAttribute("href", encodeAddress(href));
    if (label === "") link.append(href);
  } else {
    if (href.includes(":"))
      remark(
        "kept",
        t("has a link that Skein does not open: {href}", {
          href,
          context: "remark after a file name",
        }),
      );
    link.after(` (${href})`);
    unwrap(link);
  }
}

export const checkbox = (beside: Element, isChecked: boolean): HTMLElement =>
  elementBeside(beside, "input", { type: "checkbox", ...(isChecked && { checked: "" }) });

function convertNotion(root: Element): void {
  for (const icon of root.querySelectorAll(".property-icon")) icon.remove();
  for (const box of root.querySelectorAll(".checkbox-on, .checkbox-off")) {
    const isChecked = box.matches(".checkbox-on");
    box.replaceWith(box.closest("li") ? checkbox(box, isChecked) : `[${isChecked ? "x" : " "}]`);
  }
  for (const value of root.querySelectorAll(".selected-value + .selected-value"))
    value.before(", ");
  for (const box of root.querySelectorAll("figure.callout")) {
    box.replaceWith(elementBeside(box, "div", { "data-callout": "note" }, ...box.childNodes));
  }
  // Each item comes in a list of its own.
  for (const list of root.querySelectorAll(".bulleted-list, .numbered-list, .to-do-list")) {
    const previous = list.previousElementSibling;
    if (previous?.className !== list.className) continue;
    previous.append(...list.childNodes);
    list.remove();
  }
}

export const pageFormat = htmlFormat(convertNotion);

export const html: SourceAdapter = (files) =>
  files.map((file) => (/\.x?html?$/iu.test(file.path) ? { format: pageFormat, ...file } : file));
