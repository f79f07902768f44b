/**
 * Converts markdown-it's inline tokens to those of a note. `surroundings` is given only for an
 * imported file: it resolves links, and reports content that is kept as verbatim source text.
 */
import type { Token } from "markdown-it";
import { isActiveHtml } from "./active-content.ts";
import type { NewToken } from "./markdown-blocks.ts";
import { htmlRemark, withHtmlMarks } from "./markdown-html.ts";
import { LinkReader } from "./markdown-links.ts";
import type { Surroundings } from "./surroundings.ts";
import type { WikiLink } from "./wiki-links.ts";

export function noteInlineTokens(
  given: readonly Token[],
  newToken: NewToken,
  surroundings?: Surroundings,
): Token[] {
  const tokens = withHtmlMarks(given, newToken, surroundings !== undefined);
  const reader = new LinkReader(newToken, surroundings);
  const written: Token[] = [];
  const links: { readonly open: Token; readonly from: number }[] = [];
  const make = (type: string, content: string): Token =>
    Object.assign(newToken(type, 0), { content });
  const html = (content: string): Token => {
    if (/^<br\s*\/?>$/iu.test(content)) return newToken("hardbreak", 0);
    if (surroundings === undefined) return make("text", inOneLine(content));
    surroundings.remark?.("kept", htmlRemark);
    return isActiveHtml(content) ? make("text", inOneLine(content)) : make("source", content);
  };
  for (const token of tokens) {
    const { type, content } = token;
    if (type === "link_open") links.push({ open: token, from: written.length });
    else if (type === "link_close") {
      const link = links.pop();
      if (link === undefined) continue;
      const isLine = link.from === 0 && token === tokens.at(-1);
      const inside = written.splice(link.from);
      for (const each of reader.link(link.open, inside, isLine)) written.push(each);
    } else if (type === "image") written.push(...reader.image(token, links.length > 0));
    else if (type === "wiki_link") written.push(reader.wiki(token.meta as WikiLink));
    else if (type === "html_inline") written.push(html(content));
    else if (type === "text") written.push(make("text", inOneLine(content)));
    else if (type === "softbreak" && surroundings) written.push(newToken("line_break", 0));
    else written.push(token);
  }
  const openMarks = new Map<string, Token[]>();
  return written.flatMap((token) => {
    const { type, content, nesting } = token;
    if (nesting !== 0) {
      const name = type.replace("_close", "_open");
      const same = openMarks.get(name) ?? [];
      openMarks.set(name, same);
      if (nesting === 1) same.push(token);
      else same.pop();
    }
    // prosemirror-markdown's parser forgets open marks at a code span, and at the end of bold
    // within bold, so they are opened again.
    if (type === "code_inline" || nesting === -1) {
      return [token, ...[...openMarks.values()].flatMap((same) => same.slice(-1))];
    }
    if (type !== "source") return [token];
    const lines = content.split("\n");
    return lines.flatMap((line) => [newToken("line_break", 0), make(type, line)]).slice(1);
  });
}

/**
 * Joins lines without a regular expression, which would backtrack badly on a long run of spaces.
 */
function inOneLine(text: string): string {
  if (!text.includes("\n")) return text;
  const [first = "", ...others] = text.split("\n");
  const last = others.pop() ?? "";
  const between = others.map((each) => each.trim()).filter((each) => each !== "");
  return [first.trimEnd(), ...between, last.trimStart()].join(" ");
}
