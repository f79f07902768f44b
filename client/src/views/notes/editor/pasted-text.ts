/**
 * Reads pasted text as Markdown, with Obsidian's links and callouts. Only these two go through the import's reader,
 * which would drop the backslashes and indentation that a paste keeps.
 */
import type { JSONContent } from "@tiptap/core";
import { readPastedMarkdown } from "../../../model/export/pasted-markdown.ts";
import { readMarkdown } from "../../../model/export/read-markdown.ts";
import type { Surroundings } from "../../../model/export/surroundings.ts";
import { isCopiedMarkdown } from "../../common/copied-markdown.ts";
import { contactsIn } from "./contacts.ts";
import { byTitle } from "../source/named-links.ts";
import type { PasteTarget } from "./paste.ts";

const wikiLink = /(?<!\\)(!?\[\[[^\s[\]][^[\]\n]*\]\])/u;
const calloutMarker = /^\[![^\]]+\][+-]?\s*/u;

/** Undefined if the text should be pasted as it is. */
export function readPastedText(
  text: string,
  linkable: PasteTarget["linkable"] | undefined,
): JSONContent | undefined {
  if (isCopiedMarkdown(text)) return readMarkdown(text).toJSON() as JSONContent;
  let hasLinks = false;
  const find: Surroundings["find"] = (name) => {
    const note =
      name === "" ? undefined : linkable && byTitle(linkable, name.replace(/\.md$/u, ""));
    if (note === undefined) return undefined;
    hasLinks = true;
    return { kind: "note", note, title: linkable?.tree.get().get(note)?.title ?? name };
  };
  const markdown = readPastedMarkdown(text);
  if (markdown === undefined && !wikiLink.test(text)) return undefined;
  const [converted] = convert(markdown ?? asLines(text), { find });
  return markdown !== undefined || hasLinks ? converted : undefined;
}

const asLines = (text: string): JSONContent => ({
  type: "doc",
  content: text
    .split(/\r\n?|\n/u)
    .map((line) => paragraph(line === "" ? [] : [{ type: "text", text: line }])),
});

const paragraph = (content: JSONContent[]): JSONContent => ({ type: "paragraph", content });

function convert(node: JSONContent, surroundings: Surroundings): JSONContent[] {
  if (node.text !== undefined) return withLinks(node, node.text, surroundings);
  if (node.content === undefined || node.type === "codeBlock" || node.type === "detailsSummary")
    return [node];
  const block = (node.type === "blockquote" && asCallout(node.content, surroundings)) || node;
  return [
    { ...block, content: (block.content ?? []).flatMap((one) => convert(one, surroundings)) },
  ];
}

/** Converts `[[links]]`. One that names no existing note stays text. */
function withLinks(node: JSONContent, text: string, surroundings: Surroundings): JSONContent[] {
  if (node.marks?.some(({ type }) => ["code", "source", "link"].includes(type))) return [node];
  return text.split(wikiLink).flatMap((part, at) => {
    const link = at % 2 === 1 ? readMarkdown(part, surroundings).firstChild?.firstChild : undefined;
    if (link?.type.name === "noteLink") return { type: "noteLink", attrs: link.attrs };
    return withContacts(node, part);
  });
}

/** Paste rules do not run on converted Markdown. */
function withContacts(node: JSONContent, line: string): JSONContent[] {
  const nodes: JSONContent[] = [];
  let done = 0;
  for (const { text, index, href } of contactsIn(line)) {
    const marks = [...(node.marks ?? []), { type: "link", attrs: { href } }];
    nodes.push({ ...node, text: line.slice(done, index) }, { ...node, text, marks });
    done = index + text.length;
  }
  return [...nodes, { ...node, text: line.slice(done) }].filter(({ text }) => text !== "");
}

/** The rest of the marker's line becomes the title. */
function asCallout(
  [first, ...blocks]: readonly JSONContent[],
  surroundings: Surroundings,
): JSONContent | undefined {
  const [start, ...rest] = first?.type === "paragraph" ? (first.content ?? []) : [];
  const marker = start?.marks ? undefined : calloutMarker.exec(start?.text ?? "")?.[0];
  if (marker === undefined) return undefined;
  const text = start?.text?.slice(marker.length);
  const inline = text ? [{ type: "text", text }, ...rest] : rest;
  const end = inline.findIndex(({ type }) => type === "hardBreak");
  const lines = end < 0 ? [inline] : [inline.slice(0, end), inline.slice(end + 1)];
  // Untranslated: the title is only parsed.
  const callout = readMarkdown(
    `> ${marker}${lines[0]?.length ? "Title" : ""}`,
    surroundings,
  ).firstChild;
  if (callout?.type.name !== "callout") return undefined;
  const content = [...lines.filter((line) => line.length > 0).map(paragraph), ...blocks];
  return {
    type: "callout",
    attrs: callout.attrs,
    content: content.length > 0 ? content : [paragraph([])],
  };
}
