/** Text copied from a web page has non-breaking spaces where Markdown and YAML require plain ones. */
import { parseFrontMatter } from "./front-matter.ts";

const nonBreaking = /[\u00A0\u202F]/gu;
const markers = /^\s*(?:(?:[-*+>]|#{1,6}|\d{1,9}[.)])\s+){1,40}(?:\[.\]\s)?/u;
const property = /^[\p{L}\p{N}\s_-]{0,80}[\p{L}\p{N}]::?\s/u;

const plain = (text: string): string => text.replaceAll(nonBreaking, " ");

/** Code, prose and Skein's own exports keep theirs. */
export function withPlainSyntax(text: string): string {
  if (text.search(nonBreaking) < 0 || parseFrontMatter(text).front.isExported) return text;
  let fence: string | undefined;
  return text.replaceAll(/^.+$/gmu, (line) => {
    const mark = /^[\s>*+-]*(`{3,}(?!.*`)|~{3,}|\$\$(?=\s*$))/u.exec(line.slice(0, 200))?.[1];
    if (fence !== undefined) {
      if (mark?.startsWith(fence)) fence = undefined;
      return line;
    }
    fence = mark;
    const [syntax = ""] = markers.exec(line) ?? property.exec(line) ?? [];
    // Without a single plain space, none of them was typed on purpose.
    return syntax !== "" && !line.includes(" ")
      ? plain(line)
      : plain(syntax) + line.slice(syntax.length);
  });
}
