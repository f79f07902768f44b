/**
 * Updates front matter in a Yjs document by whole properties. Concurrent changes then repeat a key
 * instead of mixing its values, and `frontMatterText` prints that key once.
 *
 * A property is added and deleted with the line break before it. Once the first property has
 * changed, the text therefore starts with an empty line.
 */
import type * as Y from "yjs";
import { hunksOf } from "./hunks.ts";
import { startsOf } from "./word-edits.ts";
import type { Word } from "./words.ts";
import { insert, remove } from "./write-text.ts";

/** @param types The Yjs texts whose concatenation is `before`. */
export function writeProperties(types: readonly Y.XmlText[], before: string, now: string): void {
  const [old, wanted] = [entriesIn(before), entriesIn(now)];
  const starts = startsOf(old, before.search(/[^\n]|$/u) - 1).with(0, 0);
  // Work backwards, so that earlier offsets stay valid.
  for (const { from, to, at, until } of hunksOf(old, wanted).toReversed()) {
    const [start = 0, end = 0] = [starts[from], starts[to]];
    const lacksBreak = end === 0 && /^./u.test(before);
    const keys = wanted.slice(at, until).map(({ key }) => key);
    const text = keys.join("") + (lacksBreak ? "\n" : "");
    // The new text goes inside the old, so that concurrent text before it keeps its side.
    const inside = start + (/^./su.exec(before.slice(start, end))?.[0].length ?? 0);
    insert(types, inside, [{ text, marks: {} }]);
    remove(types, inside + text.length, end + text.length);
    remove(types, start, inside);
  }
}

/** Each property with the comments below it. A mapping in braces is one entry. */
function entriesIn(yaml: string): Word[] {
  const text = yaml.replace(/^\n*/u, "\n");
  const entries = text.startsWith("\n{") ? [text] : text.split(/(?=\n[^\s#\]}:-])/u);
  return entries.map((key) => ({ key, isBlank: false }));
}
