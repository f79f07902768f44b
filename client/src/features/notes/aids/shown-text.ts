/** The text that the editor shows, as ranges of the page: what is found or coloured is painted over them. */

/** Without what is not part of the note, such as others' names beside their carets. */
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

/** From one letter to another, of texts that stand one behind the other. */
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
