/** Maps the editor's visible text to DOM ranges for highlighting. */

/** Returns the text nodes in `element`, except those of widgets such as remote caret labels. */
export function textsIn(element: Node): Text[] {
  const texts: Text[] = [];
  for (const node of element.childNodes) {
    if (node instanceof Text) texts.push(node);
    else if (
      node instanceof Element &&
      !node.matches(".caret, .source-preview, .mention.ProseMirror-widget")
    ) {
      texts.push(...textsIn(node));
    }
  }
  return texts;
}

/** Returns the range between two character offsets in a sequence of text nodes. */
export function rangeOf(texts: readonly Text[], from: number, to: number): Range | undefined {
  const range = new Range();
  let start = 0;
  let isBegun = false;
  for (const text of texts) {
    const end = start + text.length;
    if (!isBegun && from < end) {
      range.setStart(text, from - start);
      isBegun = true;
    }
    if (isBegun && to <= end) {
      range.setEnd(text, to - start);
      return range;
    }
    start = end;
  }
  return undefined;
}
