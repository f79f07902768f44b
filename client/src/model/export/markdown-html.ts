/** What Markdown does not have is HTML in it, as other programs show it: how it is written and read. */
import type { Mark, Node } from "@tiptap/pm/model";
import type { Token } from "markdown-it";
import { letterColours, markerColours, plainMarker } from "../note/colour-marks.ts";
import { isLinkAddress } from "../note/links.ts";
import type { NewToken } from "./markdown-blocks.ts";

/** A line with nothing in it would be none. This has a letter, so that it may also stand close to a list. */
export const emptyLine = "&nbsp;";

export const markerTag = (color: unknown): string =>
  typeof color === "string" && color !== plainMarker && markerColours.has(color)
    ? `<mark style="background:${color}">`
    : "<mark>";

/** Undefined for a colour that only another editor knows. */
export const lettersTag = (color: unknown): string | undefined =>
  typeof color === "string" && letterColours.has(color)
    ? `<span style="color:${color}">`
    : undefined;

const tag = /^<(\/?)(u|mark|span)(?:\s[^>]*)?>$/iu;
const styled = /\sstyle="\s*(?:background|background-color|color)\s*:\s*([a-z]+)[\s;]*"/iu;

/** Makes marks of the tags that mean one; all others stay. */
export function withHtmlMarks(tokens: readonly Token[], newToken: NewToken): readonly Token[] {
  const written = [...tokens];
  const begun = new Map<string, number[]>();
  for (const [end, { type, content }] of tokens.entries()) {
    const [, isEnd, called = ""] = (type === "html_inline" && tag.exec(content)) || [];
    if (isEnd === undefined) continue;
    const name = called.toLowerCase();
    const places = begun.get(name) ?? [];
    begun.set(name, places);
    if (isEnd === "") {
      places.push(end);
      continue;
    }
    const begin = places.pop();
    const mark = begin === undefined ? undefined : markOf(name, tokens[begin]?.content ?? "");
    if (begin === undefined || mark === undefined) continue;
    written[begin] = Object.assign(newToken(`${mark.type}_open`, 1), { meta: mark.color });
    written[end] = newToken(`${mark.type}_close`, -1);
  }
  return written;
}

interface HtmlMark {
  readonly type: "underline" | "marker" | "letters";
  readonly color?: string;
}

function markOf(name: string, written: string): HtmlMark | undefined {
  const color = styled.exec(written)?.[1]?.toLowerCase() ?? "";
  if (name === "u") return { type: "underline" };
  if (name === "mark") {
    return { type: "marker", color: markerColours.has(color) ? color : plainMarker };
  }
  return letterColours.has(color) ? { type: "letters", color } : undefined;
}

/** What Markdown has marks for, where it reads none: in the title of what is folded away. */
const titleTags: ReadonlyMap<string, string> = new Map([
  ["bold", "strong"],
  ["italic", "em"],
  ["strike", "s"],
  ["code", "code"],
  ["underline", "u"],
]);

export function titleHtml({ children }: Node): string {
  const open: Mark[] = [];
  let html = "";
  const keep = (marks: readonly Mark[]): void => {
    const firstNew = marks.findIndex((mark, at) => open[at]?.eq(mark) !== true);
    const kept = firstNew < 0 ? marks.length : firstNew;
    for (const mark of open.splice(kept).toReversed()) html += tagsOf(mark)[1];
    for (const mark of marks.slice(kept)) html += tagsOf(mark)[0];
    open.push(...marks.slice(kept));
  };
  for (const { marks, text = "" } of children) {
    keep(marks);
    html += text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  }
  keep([]);
  return html;
}

function tagsOf({ type: { name }, attrs }: Mark): readonly [begin: string, end: string] {
  if (name === "link") {
    const address = String(attrs["href"]).replaceAll("&", "&amp;").replaceAll('"', "&quot;");
    return [`<a href="${address.replaceAll("<", "%3C").replaceAll(">", "%3E")}">`, "</a>"];
  }
  if (name === "highlight") return [markerTag(attrs["color"]), "</mark>"];
  const letters = name === "textStyle" ? lettersTag(attrs["color"]) : undefined;
  if (letters !== undefined) return [letters, "</span>"];
  const tag = titleTags.get(name);
  return tag === undefined ? ["", ""] : [`<${tag}>`, `</${tag}>`];
}

const titleTag = /(<\/?(?:strong|b|em|i|s|del|code|a|u|mark|span)(?:\s[^<>]*)?>)/iu;
const tokensByTag: ReadonlyMap<string, string> = new Map([
  ...["strong", "b"].map((tag) => [tag, "strong"] as const),
  ...["em", "i"].map((tag) => [tag, "em"] as const),
  ...["s", "del"].map((tag) => [tag, "s"] as const),
  ["a", "link"],
]);

/** The words of such a title. Tags that are not closed, or mean nothing here, stay as words. */
export function titleTokens(html: string, newToken: NewToken): Token[] {
  const tokens: Token[] = [];
  const open: { readonly name: string; readonly at: number }[] = [];
  const textOf = (content: string): Token => Object.assign(newToken("text", 0), { content });
  for (const [at, piece] of html.split(titleTag).entries()) {
    const [, slash, called = ""] = (at % 2 === 1 && /^<(\/?)([a-z]+)/iu.exec(piece)) || [];
    const name = called.toLowerCase();
    if (slash === undefined) {
      if (piece !== "") tokens.push(textOf(unescaped(piece)));
    } else if (slash === "") {
      open.push({ name, at: tokens.length });
      tokens.push(textOf(piece));
    } else if (open.at(-1)?.name === name) {
      const begin = open.pop()?.at ?? 0;
      const whole = marked(name, tokens.splice(begin), textOf(piece), newToken);
      tokens.push(...whole);
    } else tokens.push(textOf(piece));
  }
  return tokens;
}

function marked(
  name: string,
  [begin, ...inside]: readonly Token[],
  end: Token,
  newToken: NewToken,
): readonly Token[] {
  if (begin === undefined) return [end];
  if (name === "code") {
    const content = inside.map((token) => token.content).join("");
    return [Object.assign(newToken("code_inline", 0), { content })];
  }
  const type = tokensByTag.get(name);
  if (type === undefined) {
    // withHtmlMarks knows these.
    for (const tag of [begin, end]) tag.type = "html_inline";
    return [begin, ...inside, end];
  }
  const opened = newToken(`${type}_open`, 1);
  if (type === "link") {
    const href = unescaped(/\shref="([^"]*)"/iu.exec(begin.content)?.[1] ?? "");
    if (!isLinkAddress(href)) return [begin, ...inside, end];
    opened.attrSet("href", href);
  }
  return [opened, ...inside, newToken(`${type}_close`, -1)];
}

const unescaped = (html: string): string =>
  html.replaceAll("&quot;", '"').replaceAll("&lt;", "<").replaceAll("&amp;", "&");
