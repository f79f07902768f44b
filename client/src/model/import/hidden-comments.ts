/** Separates the comments that Markdown programs hide from the text that they show. */
import { parseFrontMatter } from "./front-matter.ts";

export interface HiddenComments {
  readonly path: string;
  readonly comments: readonly string[];
}

/** Code, formulas, escapes and addresses, in which the marks mean nothing. */
const literals = [
  /^[ \t>*+\d.)-]{0,80}(?<fence>`{3,}(?![^\n]*`)|~{3,})[^]*?(?:\n[ \t>]{0,80}\k<fence>|(?![^]))/u,
  /(?<ticks>`+)(?!`)(?:[^\n]|\n(?!\n)){1,2000}?(?<!`)\k<ticks>(?!`)/u,
  /\$\$[^$]{1,5000}\$\$|\\[^]|\]\([^\s()]{0,2000}\)|<https?:[^\s<>]{0,2000}>/u,
].map(({ source }) => source);
const token = new RegExp([...literals, "(?<opener>%%|<!--)"].join("|"), "gmu");

/** A comment that is never closed stays, as text. Skein shows comments, so its exports keep theirs. */
export function withoutHiddenComments(markdown: string): {
  readonly text: string;
  readonly comments: readonly string[];
} {
  const comments: string[] = [];
  const parsed = /%%|<!--/u.test(markdown) ? parseFrontMatter(markdown) : undefined;
  if (parsed === undefined || parsed.front.isExported) return { text: markdown, comments };
  const unclosed = new Set<string>();
  let [text, copiedTo] = ["", 0];
  token.lastIndex = markdown.length - parsed.body.length;
  for (let match; (match = token.exec(markdown));) {
    const opener = match.groups?.["opener"];
    if (opener === undefined || unclosed.has(opener)) continue;
    const closer = opener === "%%" ? opener : "-->";
    const end = markdown.indexOf(closer, token.lastIndex);
    if (end < 0) {
      unclosed.add(opener);
      continue;
    }
    const comment = markdown.slice(token.lastIndex, end).trim();
    token.lastIndex = end + closer.length;
    // An empty one separates two lists.
    if (comment === "") continue;
    comments.push(comment);
    text += markdown.slice(copiedTo, match.index);
    copiedTo = token.lastIndex;
  }
  return { text: text + markdown.slice(copiedTo), comments };
}

export const commentsText = (notes: readonly HiddenComments[]): string =>
  notes.map(({ path, comments }) => [path, ...comments].join("\n")).join("\n\n");
