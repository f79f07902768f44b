/**
 * Splits a large pasted text into slices that are inserted one per transaction, so the page can
 * paint in between. Each slice becomes its own operation, well below the size limit of a log entry.
 * Paragraphs are capped too, so none takes seconds to lay out.
 */

/** Text up to this length is pasted in one transaction. */
export const pasteCharsDirect = 20_000;
/** Longer text is refused with an explanation. */
export const pasteCharsMax = 3_000_000;
/** Longer HTML is pasted as plain text, because parsing it would freeze the page. */
export const pasteHtmlCharsMax = 300_000;

/** A larger table is pasted as lines of text, because every edit lays out all its cells. */
export const pasteCellsMax = 2_000;

/** The encoded size of a slice. It leaves room for overhead within an entry's 64 KiB body. */
const sliceBytesMax = 40_000;
/** The overhead of a paragraph: two Yjs structs with their ids. */
const paragraphBytes = 24;
const paragraphCharsMax = 8_000;

const encoder = new TextEncoder();

/** Splits the text into slices of paragraphs. Overlong lines are broken, at a space if possible. */
export function pasteSlices(text: string): string[][] {
  const slices: string[][] = [];
  let slice: string[] = [];
  let bytes = 0;
  for (const line of text.split(/\r\n|\r|\n/u)) {
    for (const paragraph of broken(line)) {
      const cost = encoder.encode(paragraph).length + paragraphBytes;
      if (bytes > 0 && bytes + cost > sliceBytesMax) {
        slices.push(slice);
        slice = [];
        bytes = 0;
      }
      slice.push(paragraph);
      bytes += cost;
    }
  }
  if (slice.length > 0) slices.push(slice);
  return slices;
}

function broken(line: string): string[] {
  const parts: string[] = [];
  let rest = line;
  while (rest.length > paragraphCharsMax) {
    const space = rest.lastIndexOf(" ", paragraphCharsMax);
    let at = space > paragraphCharsMax / 2 ? space + 1 : paragraphCharsMax;
    // Never split a surrogate pair.
    if (/[\uD800-\uDBFF]/u.test(rest.charAt(at - 1))) at--;
    parts.push(rest.slice(0, at));
    rest = rest.slice(at);
  }
  parts.push(rest);
  return parts;
}
