/**
 * The Markdown that messages may have: bold, italic, code, code blocks, quotes, lists, links, and members
 * that are mentioned. Text becomes tokens, and those become elements (message-words.tsx): no HTML is ever
 * made or read. What is no markup stands there as it was written, and reading takes time in proportion to
 * the text, whatever somebody sends.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { linkAt, safeAddress } from "./linkify.ts";

export type Inline =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "code"; readonly text: string }
  | { readonly kind: "strong" | "emphasis"; readonly content: readonly Inline[] }
  | { readonly kind: "link"; readonly href: string; readonly text: string }
  /** `text`: its title when the message was written. */
  | { readonly kind: "note"; readonly note: DocumentId; readonly text: string }
  | { readonly kind: "mention"; readonly name: string };

export type Block =
  | { readonly kind: "paragraph"; readonly content: readonly Inline[] }
  | { readonly kind: "code"; readonly language: string; readonly text: string }
  | { readonly kind: "quote"; readonly content: readonly Inline[] }
  | {
      readonly kind: "list";
      /** Number of the first item; undefined for bullets. */
      readonly start: number | undefined;
      readonly items: readonly (readonly Inline[])[];
    };

const fence = /^```([\w+#.-]{0,20})\s*$/u;
/** Everybody in a channel. */
export const everybody = "channel";
const depthMax = 6;

/** @param names whom `@` may mention, as they are called now. */
export function blocksOf(text: string, names: readonly string[]): Block[] {
  const blocks: Block[] = [];
  const lines = text.split("\n");
  const inline = (some: readonly string[]) => inlinesOf(some.join("\n"), names);
  let at = 0;
  /** The lines from here on that match, without what the match is of them. */
  const take = (mark: RegExp): string[] => {
    const taken: string[] = [];
    for (; at < lines.length; at++) {
      const line = lines[at] ?? "";
      const match = mark.exec(line);
      if (match === null) break;
      taken.push(line.slice(match[0].length));
    }
    return taken;
  };
  while (at < lines.length) {
    const line = lines[at] ?? "";
    const number = /^(\d{1,9})[.)] /u.exec(line)?.[1];
    const language = fence.exec(line)?.[1];
    if (language !== undefined) {
      let last = at + 1;
      while (last < lines.length && !/^```\s*$/u.test(lines[last] ?? "")) last++;
      blocks.push({ kind: "code", language, text: lines.slice(at + 1, last).join("\n") });
      at = last + 1;
    } else if (/^> ?/u.test(line)) {
      blocks.push({ kind: "quote", content: inline(take(/^> ?/u)) });
    } else if (/^[-*•] \S/u.test(line)) {
      const items = take(/^[-*•] (?=\S)/u).map((item) => inline([item]));
      blocks.push({ kind: "list", start: undefined, items });
    } else if (number !== undefined) {
      // A list counts on by itself: where the numbers do not, another one begins.
      const items: Inline[][] = [];
      for (; at < lines.length; at++) {
        const [, its, item = ""] = /^(\d{1,9})[.)] (.*)/su.exec(lines[at] ?? "") ?? [];
        if (Number(its) !== Number(number) + items.length) break;
        items.push(inline([item]));
      }
      blocks.push({ kind: "list", start: Number(number), items });
    } else {
      const lead = take(/^(?!```[\w+#.-]{0,20}\s*$|> ?|[-*•] \S|\d{1,9}[.)] )/u);
      blocks.push({ kind: "paragraph", content: inline(lead) });
    }
  }
  return blocks;
}

/** Where markup may begin. */
const opening = /[`*_[@]|https?:\/\/|mailto:|www\./giu;

function inlinesOf(text: string, names: readonly string[], depth = 0): Inline[] {
  const found: Inline[] = [];
  /** Marks that do not close any more from here on. */
  const open = new Set<string>();
  let done = 0;
  let at = 0;
  while (at < text.length) {
    opening.lastIndex = at;
    const next = opening.exec(text);
    if (next === null) break;
    const read = readInline(text, next.index, names, depth, open);
    if (read === undefined) {
      at = next.index + 1;
      continue;
    }
    if (next.index > done) found.push({ kind: "text", text: text.slice(done, next.index) });
    found.push(read.inline);
    done = at = read.end;
  }
  if (done < text.length) found.push({ kind: "text", text: text.slice(done) });
  return found;
}

interface Read {
  readonly inline: Inline;
  readonly end: number;
}

function readInline(
  text: string,
  at: number,
  names: readonly string[],
  depth: number,
  open: Set<string>,
): Read | undefined {
  switch (text.charAt(at)) {
    case "`":
      return readCode(text, at, open);
    case "*":
    case "_":
      return depth < depthMax ? readEmphasis(text, at, names, depth, open) : undefined;
    case "[":
      return readLink(text, at);
    case "@":
      return readMention(text, at, names);
    default: {
      const link = linkAt(text, at);
      if (link === undefined) return undefined;
      return { inline: { kind: "link", ...link }, end: at + link.text.length };
    }
  }
}

function readCode(text: string, at: number, open: Set<string>): Read | undefined {
  const mark = text.startsWith("``", at) ? "``" : "`";
  const begin = at + mark.length;
  const end = open.has(mark) ? -1 : text.indexOf(mark, begin);
  if (end < 0) open.add(mark);
  if (end <= begin) return undefined;
  return { inline: { kind: "code", text: text.slice(begin, end) }, end: end + mark.length };
}

function readEmphasis(
  text: string,
  at: number,
  names: readonly string[],
  depth: number,
  open: Set<string>,
): Read | undefined {
  const letter = text.charAt(at);
  const mark = text.startsWith(letter + letter, at) ? letter + letter : letter;
  const begin = at + mark.length;
  // Like snake_case, and 2 * 3.
  if (letter === "_" && isWord(text, at - 1)) return undefined;
  if (open.has(mark) || isSpace(text, begin)) return undefined;
  for (let end = text.indexOf(mark, begin); end >= 0; end = text.indexOf(mark, end + 1)) {
    const after = end + mark.length;
    if (end === begin || isSpace(text, end - 1)) continue;
    if (letter === "_" && isWord(text, after)) continue;
    // Of three the last two close the two that opened first.
    if (mark.length === 2 && text.charAt(after) === letter) continue;
    const content = inlinesOf(text.slice(begin, end), names, depth + 1);
    return { inline: { kind: mark.length === 2 ? "strong" : "emphasis", content }, end: after };
  }
  open.add(mark);
  return undefined;
}

const isSpace = (text: string, at: number): boolean => /^\s?$/u.test(text.charAt(at));
const isWord = (text: string, at: number): boolean => /^[\p{L}\p{N}]/u.test(text.charAt(at));

const link = /\[([^\][\n]{1,500})\]\(([^\s()]{1,2000})\)/uy;

const noteAddress = /^note:([0-9a-f]{16})$/u;

/** Any other address than one of the web, of mail or of a note leaves the text as it is. */
function readLink(text: string, at: number): Read | undefined {
  link.lastIndex = at;
  const [whole, words, address] = link.exec(text) ?? [];
  if (whole === undefined || words === undefined || address === undefined) return undefined;
  const note = noteAddress.exec(address)?.[1] as DocumentId | undefined;
  if (note !== undefined) {
    return { inline: { kind: "note", note, text: words }, end: at + whole.length };
  }
  const href = safeAddress(address);
  if (href === undefined) return undefined;
  return { inline: { kind: "link", href, text: words }, end: at + whole.length };
}

/** The longest name that stands there, whatever its capitals. */
function readMention(text: string, at: number, names: readonly string[]): Read | undefined {
  if (isWord(text, at - 1)) return undefined;
  let read: Read | undefined;
  let here = lettersOf(names);
  let end = at + 1;
  while (end < text.length) {
    const letter = String.fromCodePoint(text.codePointAt(end) ?? 0);
    const next = here.next.get(letter.toLowerCase());
    if (next === undefined) break;
    here = next;
    end += letter.length;
    const { name } = here;
    if (name !== undefined && !isWord(text, end)) read = { inline: { kind: "mention", name }, end };
  }
  return read;
}

/** Names, letter by letter: somebody may send thousands of `@` to thousands of members. */
interface Letters {
  readonly next: Map<string, Letters>;
  /** That ends here. */
  name?: string;
}

const lettersByNames = new WeakMap<readonly string[], Letters>();

function lettersOf(names: readonly string[]): Letters {
  const known = lettersByNames.get(names);
  if (known !== undefined) return known;
  const first: Letters = { next: new Map() };
  for (const name of [everybody, ...names]) {
    let here = first;
    for (const letter of name) {
      const key = letter.toLowerCase();
      const next = here.next.get(key) ?? { next: new Map() };
      here.next.set(key, next);
      here = next;
    }
    here.name ??= name;
  }
  lettersByNames.set(names, first);
  return first;
}

/** Who is mentioned, by their names in `names`, or `everybody`. */
export function mentionsIn(text: string, names: readonly string[]): string[] {
  if (!text.includes("@")) return [];
  return leavesOf(text, names).flatMap((leaf) => (leaf.kind === "mention" ? leaf.name : []));
}

/** The notes that it links to. */
export const notesIn = (text: string): DocumentId[] =>
  leavesOf(text, []).flatMap((leaf) => (leaf.kind === "note" ? leaf.note : []));

/** All that has nothing else in it, outside of code blocks. */
function leavesOf(text: string, names: readonly string[]): Inline[] {
  const within = (inlines: readonly Inline[]): Inline[] =>
    inlines.flatMap((inline) => ("content" in inline ? within(inline.content) : inline));
  return blocksOf(text, names).flatMap((block) => {
    if (block.kind === "code") return [];
    return block.kind === "list" ? block.items.flatMap(within) : within(block.content);
  });
}

/** What stands there, in one line and without marks: for quotes and lists. */
export function plainWords(text: string): string {
  const wordsOf = (inlines: readonly Inline[]): string =>
    inlines
      .map((inline) => {
        if (inline.kind === "mention") return `@${inline.name}`;
        return "content" in inline ? wordsOf(inline.content) : inline.text;
      })
      .join("");
  return blocksOf(text, [])
    .map((block) => {
      if (block.kind === "code") return block.text;
      return block.kind === "list" ? block.items.map(wordsOf).join(", ") : wordsOf(block.content);
    })
    .join(" ")
    .replaceAll(/\s+/gu, " ")
    .trim();
}
