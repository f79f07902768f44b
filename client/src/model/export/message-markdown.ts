/**
 * Exports a channel as Markdown, with authors, times and links to the exported files.
 * Untranslated: exports are the same in every language.
 */
import { hasVideoName } from "../files/media-kind.ts";
import { isVoice } from "../files/voice-name.ts";
import type { Inline } from "../chat/inlines.ts";
import { type Block, blocksOf } from "../chat/markdown.ts";
import { markdownOf } from "./note-markdown.ts";
import type { SavedChannel, SavedFile, SavedMessage, SavedNode } from "./space-file.ts";

/**
 * Authors and reactions are written as headings. Messages cannot contain headings, so none can
 * forge another author.
 * @param names The names that `@` can mention.
 * @param level The level of the channel name's heading.
 */
export function channelMarkdown(
  { name, topic, messages }: SavedChannel,
  names: readonly string[],
  level = 1,
): string {
  const parts = [markdownOf([heading(level, name)])];
  if (topic !== undefined) parts.push(markdownOf([paragraph(words(topic))]));
  if (messages.length > 0) parts.push("Times are in UTC.");
  let day = "";
  for (const message of messages) {
    const { at, text, answers, files = [], reactions = [] } = message;
    const today = at.slice(0, "2026-12-23".length);
    if (today !== day) parts.push(markdownOf([heading(level + 1, today)]));
    day = today;
    const head = headOf(message, answers === undefined ? undefined : messages[answers]);
    const body = text === "" ? [] : blocksOf(withLineFeeds(text), names).map(nodeOf);
    parts.push(markdownOf([heading(level + 2, head), ...body]), ...files.map(fileMarkdown));
    const given = reactions.map(({ emoji, by }) => `${emoji} ${by.join(", ")}`).join(" · ");
    if (given !== "") parts.push(markdownOf([heading(level + 3, given)]));
  }
  return `${parts.join("\n\n")}\n`;
}

/** How much of a parent message a reply quotes: enough to find it. */
const quotedCharsMax = 40;

function headOf({ at, author, edited, pinned }: SavedMessage, parent?: SavedMessage): string {
  const time = at.slice("2026-12-23T".length, "2026-12-23T14:05".length);
  const head = `${author || "Somebody"}, ${time}${edited ? " (edited)" : ""}${pinned ? " (pinned)" : ""}`;
  if (parent === undefined) return head;
  const chars = Array.from(parent.text || (parent.files?.[0]?.name ?? ""));
  const more = chars.length > quotedCharsMax ? "…" : "";
  const quoted = `${chars.slice(0, quotedCharsMax).join("")}${more}`;
  return `${head}, in answer to ${parent.author || "somebody"}: “${quoted}”`;
}

/** Encodes a path within the export for use in a Markdown link. */
export const addressIn = (path: string): string =>
  path.split("/").map(encodeURIComponent).join("/").replaceAll("(", "%28").replaceAll(")", "%29");

function fileMarkdown({ name, path, preview }: SavedFile): string {
  if (path === undefined) return markdownOf([paragraph(words(`${name} is missing`, "italic"))]);
  const link = { type: "link", attrs: { href: `../${addressIn(path)}` } };
  const line = markdownOf([paragraph([{ type: "text", text: name, marks: [link] }])]);
  return preview === undefined || isVoice(name) || hasVideoName(name) ? line : `!${line}`;
}

const heading = (level: number, text: string): SavedNode => ({
  type: "heading",
  attrs: { level },
  content: words(text.replaceAll(/\s+/gu, " ")),
});
const withLineFeeds = (text: string): string => text.replaceAll(/\r\n?/gu, "\n");
const paragraph = (content: readonly SavedNode[]): SavedNode => ({ type: "paragraph", content });

const words = (text: string, ...marks: readonly string[]): SavedNode[] =>
  textNodes(
    text,
    marks.map((type) => ({ type })),
  );

type Marks = NonNullable<SavedNode["marks"]>;

/** Converts each newline to a hard break. */
function textNodes(text: string, marks: Marks): SavedNode[] {
  return withLineFeeds(text)
    .split("\n")
    .flatMap((line, at): SavedNode[] => [
      ...(at === 0 ? [] : [{ type: "hardBreak" }]),
      ...(line === "" ? [] : [{ type: "text", text: line, marks }]),
    ]);
}

function nodeOf(block: Block): SavedNode {
  switch (block.kind) {
    case "paragraph":
      return paragraph(nodesIn(block.content));
    case "quote":
      return { type: "blockquote", content: [paragraph(nodesIn(block.content))] };
    case "code": {
      const { language, text } = block;
      const content = text === "" ? [] : [{ type: "text", text }];
      return { type: "codeBlock", attrs: { language: language || null }, content };
    }
    case "list": {
      const content = block.items.map((item) => ({
        type: "listItem",
        content: [paragraph(nodesIn(item))],
      }));
      return block.start === undefined
        ? { type: "bulletList", content }
        : { type: "orderedList", attrs: { start: block.start }, content };
    }
  }
}

const nodesIn = (inlines: readonly Inline[], marks: Marks = []): SavedNode[] =>
  inlines.flatMap((inline) => {
    switch (inline.kind) {
      case "text":
      case "note":
        return textNodes(inline.text, marks);
      case "mention":
        return textNodes(`@${inline.name}`, marks);
      case "code":
        return textNodes(inline.text, [...marks, { type: "code" }]);
      case "link":
        return textNodes(inline.text, [...marks, { type: "link", attrs: { href: inline.href } }]);
      case "strong":
        return nodesIn(inline.content, [...marks, { type: "bold" }]);
      case "emphasis":
        return nodesIn(inline.content, [...marks, { type: inline.tildes ? "strike" : "italic" }]);
    }
  });
