/** A text from elsewhere as a note: what it is called, and what stands in it. Pure. */
import { splitName } from "../export/file-names.ts";
import { readMarkdown } from "../export/read-markdown.ts";
import type { SavedNode } from "../export/space-file.ts";
import type { Surroundings } from "../export/surroundings.ts";
import { writtenTags } from "../text/written-tags.ts";
import { type FrontMatter, parseFrontMatter } from "./front-matter.ts";
import { nameOf, withoutNotionId } from "./vault-map.ts";

/** Longer ones are no notes: they would hold up whoever opens them. */
export const noteLettersMax = 500_000;
/** Yjs, ProseMirror and people all read a note from the outside to the inside. */
const depthMax = 40;

export interface TextHead {
  readonly title: string;
  readonly front: FrontMatter;
  readonly hasBrokenFront: boolean;
}

const isMarkdown = (path: string): boolean => !/\.txt$/iu.test(path);

/** What the list of notes needs to know before the whole is read. */
export function headOf(path: string, text: string): TextHead {
  const { front, body, isBroken } = isMarkdown(path) ? parseFrontMatter(text) : plainText(text);
  const [name] = splitName(nameOf(path));
  const title = front.title ?? headingLike(body, name) ?? withoutNotionId(name);
  return { title: title.trim(), front, hasBrokenFront: isBroken };
}

const plainText = (body: string): ReturnType<typeof parseFrontMatter> => ({
  ...parseFrontMatter(""),
  body,
});

/** Undefined for what is nested deeper than a note can be, or is none for another reason. */
export function readForeign(
  path: string,
  text: string,
  { title, front }: TextHead,
  surroundings: Surroundings,
): readonly SavedNode[] | undefined {
  if (!isMarkdown(path)) return linesOf(text);
  const { body } = parseFrontMatter(text);
  const document = readMarkdown(withCallouts(body), surroundings);
  try {
    document.check();
  } catch {
    // Editors would delete such a part, with its words.
    return undefined;
  }
  const { content = [] } = document.toJSON() as SavedNode;
  if (depthOf(content) > depthMax) return undefined;
  const [first, ...others] = content;
  const isTitle = first?.attrs?.["level"] === 1 && isSame(wordsOf(first), title);
  return [...propertiesOf(front), ...(isTitle ? others : content)];
}

/** As Obsidian has them, in the midst of words. */
export function tagsInText(nodes: readonly SavedNode[]): readonly string[] {
  const isPlain = ({ marks = [] }: SavedNode) =>
    !marks.some(({ type }) => type === "code" || type === "link");
  const words = nodes.map((node) => (isPlain(node) ? node.text : undefined) ?? "\uFFFC").join("");
  return [
    ...[...writtenTags(words)].map(({ tag }) => tag),
    ...nodes.flatMap(({ type, content = [] }) => (type === "codeBlock" ? [] : tagsInText(content))),
  ];
}

/** Its first heading, if the file is called by it: programs write the title into both. */
function headingLike(body: string, name: string): string | undefined {
  const line = /^\s*#[^\S\n]+([^\n]+)/u.exec(body.slice(0, headingLettersMax))?.[1]?.trim();
  if (line === undefined) return undefined;
  const heading = wordsOf({ type: "doc", content: nodesIn(line) });
  // Notion writes the title there, and what is left of it into the name.
  if (withoutNotionId(name) !== name) return heading;
  const [called, said] = [withoutNotionId(name), heading].map(bare);
  if (called === undefined || said === undefined || called === "") return undefined;
  // Long names are cut, and second ones numbered.
  const isCut = called.length >= cutFrom && said.startsWith(called);
  return isCut || said === called || said === called.replace(/\d+$/u, "") ? heading : undefined;
}

const headingLettersMax = 2_000;
const cutFrom = 30;

const nodesIn = (line: string): readonly SavedNode[] =>
  (readMarkdown(line).toJSON() as SavedNode).content ?? [];

/** What disks allow in names is left of both. */
const bare = (text: string): string =>
  text
    .normalize("NFC")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{N}]/gu, "");

const isSame = (a: string, b: string): boolean => a.trim() === b.trim();

const wordsOf = ({ text, attrs, content = [] }: SavedNode): string =>
  text ?? (typeof attrs?.["title"] === "string" ? attrs["title"] : content.map(wordsOf).join(""));

function depthOf(nodes: readonly SavedNode[]): number {
  let depth = 0;
  let level: readonly SavedNode[] = nodes;
  while (level.length > 0) {
    depth++;
    level = level.flatMap(({ content = [] }) => content);
  }
  return depth;
}

/** Notion has its boxes in HTML. Line by line: one pattern for all of it would search for minutes in empty lines. */
function withCallouts(body: string): string {
  const lines = body.split("\n");
  const is = (tag: string) => (each: string | undefined) => each?.trim() === tag;
  const last = lines.findLastIndex(is("</aside>"));
  const written: string[] = [];
  for (let at = 0; at < lines.length; at++) {
    if (at >= last || !is("<aside>")(lines[at])) {
      written.push(lines[at] ?? "");
      continue;
    }
    const from = at + 1;
    while (!is("</aside>")(lines[at])) at++;
    const inside = lines.slice(from, at).join("\n").trim().split("\n");
    written.push(...["[!note]", ...inside].map((each) => `> ${each}`));
  }
  return written.join("\n");
}

const paragraph = (...content: readonly SavedNode[]): SavedNode => ({
  type: "paragraph",
  ...(content.length > 0 && { content }),
});

export const textNode = (text: string): SavedNode => ({ type: "text", text });
export const line = (text: string): SavedNode =>
  text === "" ? paragraph() : paragraph(textNode(text));

/** What a note has no place for is folded away above the text. */
function propertiesOf({ others }: FrontMatter): SavedNode[] {
  if (others.length === 0) return [];
  const summary = { type: "detailsSummary", content: [textNode("Properties")] };
  return [
    { type: "details", content: [summary, { type: "detailsContent", content: others.map(line) }] },
  ];
}

/** An empty line parts paragraphs. */
const linesOf = (text: string): SavedNode[] =>
  text.split(/(?:\r?\n[^\S\n]*){2,}/u).map((block) => {
    const lines = block.split(/\r?\n/u).filter((each) => each !== "");
    return paragraph(
      ...lines.flatMap((each, at) =>
        (at === 0 ? [] : [{ type: "hardBreak" }]).concat(textNode(each)),
      ),
    );
  });
