/**
 * Markdown as a note: the reverse of note-markdown.ts, which has a corpus to hold both to. CommonMark with what
 * GitHub adds to it; of HTML only what our own export writes. Whatever else stands there stays as words.
 */
import { getSchema } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import MarkdownIt, { type Token } from "markdown-it";
import { MarkdownParser } from "prosemirror-markdown";
import { noteKit } from "../note/note-kit.ts";
import { type NewToken, noteBlocks } from "./markdown-blocks.ts";
import { noteWords } from "./markdown-words.ts";
import { besideLines } from "./markdown-files.ts";
import { readMarkedWords } from "./marked-words.ts";
import { emptyLine } from "./markdown-html.ts";
import { type CellAttributes, gridsAsLines } from "./markdown-table.ts";
import type { Environment, Surroundings } from "./surroundings.ts";
import { readWikiLink } from "./wiki-links.ts";

const schema = getSchema(noteKit);

const tokenizer = new MarkdownIt({ html: true, linkify: true });
// Only addresses that say what they are: "read.me" is a file.
tokenizer.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
tokenizer.core.ruler.after("block", "blocks of a note", (state) => {
  const newToken: NewToken = (type, nesting) => new state.Token(type, "", nesting);
  const { surroundings } = state.env as Environment;
  const blocks = noteBlocks(state.tokens, newToken, surroundings !== undefined);
  state.tokens = gridsAsLines(blocks, newToken);
});
tokenizer.inline.ruler.before("link", "names of notes", readWikiLink);
tokenizer.inline.ruler.before("link", "marked words", readMarkedWords);
tokenizer.core.ruler.push("words of a note", (state) => {
  const newToken: NewToken = (type, nesting) => new state.Token(type, "", nesting);
  const { surroundings } = state.env as Environment;
  for (const token of state.tokens) {
    if (token.children === null) continue;
    const isEmpty = token.content === emptyLine;
    token.children = isEmpty ? [] : noteWords(token.children, newToken, surroundings);
  }
  if (surroundings !== undefined) state.tokens = besideLines(state.tokens, newToken);
});

const parser = new MarkdownParser(schema, tokenizer, {
  paragraph: { block: "paragraph" },
  heading: { block: "heading", getAttrs: ({ tag }) => ({ level: Number(tag.slice(1)) }) },
  blockquote: { block: "blockquote" },
  callout: { block: "callout", getAttrs: ({ meta }) => ({ kind: meta as unknown }) },
  details: { block: "details" },
  summary: { block: "detailsSummary" },
  details_content: { block: "detailsContent" },
  bullet_list: { block: "bulletList" },
  ordered_list: {
    block: "orderedList",
    getAttrs: (token) => ({ start: Number(token.attrGet("start") ?? 1) }),
  },
  list_item: { block: "listItem" },
  task_list: { block: "taskList" },
  task_item: { block: "taskItem", getAttrs: ({ meta }) => ({ checked: meta === true }) },
  code_block: { block: "codeBlock", noCloseToken: true },
  fence: {
    block: "codeBlock",
    getAttrs: ({ info }) => ({ language: /^\S+/u.exec(info)?.[0] ?? null }),
    noCloseToken: true,
  },
  hr: { node: "horizontalRule" },
  table: { block: "table" },
  thead: { ignore: true },
  tbody: { ignore: true },
  tr: { block: "tableRow" },
  th: { block: "tableHeader", getAttrs: cellAttributes },
  td: { block: "tableCell", getAttrs: cellAttributes },
  hardbreak: { node: "hardBreak" },
  file: { node: "file", getAttrs: ({ meta }) => meta as Record<string, unknown> },
  note_link: { node: "noteLink", getAttrs: ({ meta }) => meta as Record<string, string> },
  em: { mark: "italic" },
  strong: { mark: "bold" },
  s: { mark: "strike" },
  code_inline: { mark: "code" },
  underline: { mark: "underline" },
  marker: { mark: "highlight", getAttrs: ({ meta }) => ({ color: meta as unknown }) },
  letters: { mark: "textStyle", getAttrs: ({ meta }) => ({ color: meta as unknown }) },
  link: {
    mark: "link",
    getAttrs: (token) => ({ href: token.attrGet("href"), title: token.attrGet("title") }),
  },
});

/** @param surroundings of a text that comes with other notes and with files. */
export function readMarkdown(text: string, surroundings?: Surroundings): Node {
  const environment: Environment = { ...(surroundings && { surroundings }) };
  return parser.parse(text, environment);
}

function cellAttributes(token: Token): Partial<CellAttributes> {
  if (token.meta !== null && token.meta !== undefined) return token.meta as CellAttributes;
  const align = /text-align:\s*(left|center|right)/u.exec(String(token.attrGet("style")))?.[1];
  return { align: align ?? null };
}
