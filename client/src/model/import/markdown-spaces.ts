/** Text copied from a web page has non-breaking spaces where Markdown and YAML require plain ones. */
import { parseFrontMatter } from "./front-matter.ts";

const nonBreaking = /[\u00A0\u202F]/gu;
const markers = /^\s*(?:(?:[-*+>]|#{1,6}|\d{1,9}[.)])\s+){1,40}(?:\[.\]\s)?/u;
const taskMarker = /^\s*(?:[-*+]|\d{1,9}[.)])\s+\[.\]\s/u;
const property = /^[\p{L}\p{N}\s_-]{0,80}[\p{L}\p{N}]::?\s/u;

const plain = (text: string): string => text.replaceAll(nonBreaking, " ");

/** Replaces non-breaking spaces in syntax. Code, prose and Skein's own exports keep theirs. */
export function withPlainSyntax(text: string): string {
  if (text.search(nonBreaking) < 0) return text;
  if (parseFrontMatter(text).front.isExported) return withPlainTasks(text);
  return outsideCode(text, (line) => {
    const [syntax = ""] = markers.exec(line) ?? property.exec(line) ?? [];
    // Without a single plain space, none of them was typed on purpose.
    return syntax !== "" && !line.includes(" ")
      ? plain(line)
      : plain(syntax) + line.slice(syntax.length);
  });
}

/** Safe for Markdown that Skein wrote, where prose has its brackets escaped. */
export const withPlainTasks = (text: string): string =>
  text.search(nonBreaking) < 0
    ? text
    : outsideCode(text, (line) => line.replace(taskMarker, plain));

function outsideCode(text: string, change: (line: string) => string): string {
  let fence: string | undefined;
  return text.replaceAll(/^.+$/gmu, (line) => {
    const mark = /^[\s>*+-]*(`{3,}(?!.*`)|~{3,}|\$\$(?=\s*$))/u.exec(line.slice(0, 200))?.[1];
    if (fence !== undefined) {
      if (mark?.startsWith(fence)) fence = undefined;
      return line;
    }
    fence = mark;
    return change(line);
  });
}
