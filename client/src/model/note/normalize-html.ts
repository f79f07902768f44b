/** Rewrites the lists and checklists of other programs into the HTML that the note schema parses. */

/** Holds an element's original `style` attribute. Setting `cssText` drops Word's `mso-list` property. */
export const carriedStyle = "data-carried-style";

/** Changes `root` in place. It must belong to an inert document. */
export function normalizeHtml(root: Element): void {
  nestItems(root, wordItems(root));
  nestItems(root, levelledItems(root));
  joinSublists(root);
  convertChecklists(root);
  startItemsWithParagraphs(root);
}

const blocks =
  "ul, ol, pre, blockquote, table, hr, details, h1, h2, h3, h4, h5, h6, div[data-callout], div[data-file]";

/** The first text, paragraph or other block within an element, at any depth. */
function firstContent(parent: Node): Node | undefined {
  for (const node of parent.childNodes) {
    if (node.nodeType === node.TEXT_NODE && node.textContent?.trim() !== "") return node;
    const found = matches(node, `p, br, ${blocks}`) ? node : firstContent(node);
    if (found !== undefined) return found;
  }
  return undefined;
}

const matches = (node: Node | undefined, selector: string): node is Element =>
  node !== undefined && node.nodeType === node.ELEMENT_NODE && (node as Element).matches(selector);

/** An item that holds only a sublist continues the item before it. */
function joinSublists(root: Element): void {
  for (const item of root.querySelectorAll("li + li")) {
    const list = firstContent(item);
    if (!matches(list, "ul, ol") || list.textContent.trim() !== item.textContent.trim()) continue;
    item.previousElementSibling?.append(...item.childNodes);
    item.remove();
  }
}

/** The schema requires a paragraph first. Any other first block would end the list. */
function startItemsWithParagraphs(root: Element): void {
  for (const item of root.querySelectorAll("li")) {
    const first = firstContent(item);
    if (matches(first, blocks)) first.before(root.ownerDocument.createElement("p"));
  }
}

/** A list item whose depth is given by a number instead of by nesting. */
interface FlatItem {
  /** The element that the item replaces. */
  readonly source: Element;
  readonly item: Element;
  readonly level: number;
  /** Undefined for a bullet. */
  readonly number: number | undefined;
}

const styleOf = (element: Element): string =>
  element.getAttribute(carriedStyle) ?? element.getAttribute("style") ?? "";

/** Desktop Word writes paragraphs that begin with their marker as text. */
function wordItems(root: Element): FlatItem[] {
  return [...root.querySelectorAll("p")].flatMap((source) => {
    const level = /mso-list:\s*l\d+\s+level(\d)/iu.exec(styleOf(source))?.[1];
    if (level === undefined || source.closest("li") !== null) return [];
    const marker = [...source.querySelectorAll("span")].find((span) =>
      /mso-list:\s*ignore/iu.test(styleOf(span)),
    );
    marker?.remove();
    const item = root.ownerDocument.createElement("li");
    item.append(source.cloneNode(true));
    return {
      source,
      item,
      level: Number(level),
      number: numberOf(marker?.textContent.trim() ?? ""),
    };
  });
}

/** A letter without a dot or parenthesis is a bullet in a symbol font. */
function numberOf(marker: string): number | undefined {
  const digits = /(\d{1,9})\D?$/u.exec(marker)?.[1];
  if (digits !== undefined) return Number(digits);
  if (/^\(?[a-h][.)]$/iu.test(marker)) return Number.parseInt(marker.slice(-2, -1), 36) - 9;
  return /[\p{L}\p{N}][.)、]$/u.test(marker) ? 1 : undefined;
}

/** Word on the web writes one list per item, often inside a wrapper. */
function levelledItems(root: Element): FlatItem[] {
  return [...root.querySelectorAll("ol, ul")].flatMap((list) => {
    const items = [...list.children];
    if (!items.every((item) => item.matches("li[data-aria-level]")) || list.closest("li") !== null)
      return [];
    let source = list;
    while (source.parentElement?.matches("div") === true && source.parentElement !== root) {
      if (neighbour(source, "previousSibling") ?? neighbour(source, "nextSibling")) break;
      source = source.parentElement;
    }
    const number = list.matches("ol") ? Number(list.getAttribute("start") ?? 1) : undefined;
    return items.map((item) => ({
      source,
      item,
      number,
      level: Number(item.getAttribute("data-aria-level")),
    }));
  });
}

/** The nearest sibling that is an element or visible text. */
function neighbour(node: Node, side: "previousSibling" | "nextSibling"): Node | null {
  let other = node[side];
  while (other !== null && other.nodeType !== other.ELEMENT_NODE) {
    if (other.nodeType === other.TEXT_NODE && other.textContent?.trim() !== "") break;
    other = other[side];
  }
  return other;
}

function nestItems(root: Element, items: readonly FlatItem[]): void {
  let open: { readonly level: number; readonly list: Element }[] = [];
  let previous: Element | undefined;
  for (const { source, item, level, number } of items) {
    const tag = number === undefined ? "ul" : "ol";
    const continues = source === previous || neighbour(source, "previousSibling") === previous;
    open = open.filter(
      (each) =>
        continues && (each.level < level || (each.level === level && each.list.matches(tag))),
    );
    const parent = open.at(-1);
    if (parent?.level !== level) {
      const list = root.ownerDocument.createElement(tag);
      if (number !== undefined) list.setAttribute("start", String(number));
      if (parent === undefined) source.before(list);
      else parent.list.lastElementChild?.append(list);
      open.push({ level, list });
    }
    open.at(-1)?.list.append(item);
    previous = source;
  }
  for (const { source } of items) source.remove();
}

function convertChecklists(root: Element): void {
  const lists = new Set<Element>();
  for (const box of root.querySelectorAll('input[type="checkbox" i], [role="checkbox"]')) {
    const isChecked = box.matches('[checked], [aria-checked="true"]');
    const item = box.closest("li");
    if (item === null) box.before(isChecked ? "☑" : "☐");
    if (item === null || isTask(item)) continue;
    item.setAttribute("data-type", "taskItem");
    item.setAttribute("data-checked", String(isChecked));
    // The schema reads a task's content from its first `div` and ignores the rest.
    const content = root.ownerDocument.createElement("div");
    content.append(...item.childNodes);
    item.append(content);
    // Google Docs puts a sublist after its item.
    if (item.nextElementSibling?.matches("ol, ul") === true)
      content.append(item.nextElementSibling);
    if (item.parentElement?.matches("ol, ul") === true) lists.add(item.parentElement);
  }
  for (const list of lists) splitByKind(list);
}

const isTask = (item: Element): boolean => item.matches('[data-type="taskItem"]');

/** A list in a note holds either tasks or plain items. */
function splitByKind(list: Element): void {
  let part: Element | undefined;
  for (const item of [...list.children]) {
    if (part === undefined || part.hasAttribute("data-type") !== isTask(item)) {
      part = list.ownerDocument.createElement(isTask(item) ? "ul" : list.localName);
      if (isTask(item)) part.setAttribute("data-type", "taskList");
      list.before(part);
    }
    part.append(item);
  }
  list.replaceWith(...list.childNodes);
}
