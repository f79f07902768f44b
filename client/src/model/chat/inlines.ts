/**
 * What stands within the lines of a message (markdown.ts), read once from left to right. Code, links and mentions are
 * taken whole; marks of emphasis wait on a stack for those that close them, as in CommonMark (appendix, "phase 2").
 * Stricter than that about where they may stand: in a chat `2*3*4` and `src/*.ts` are more likely than a stressed
 * syllable, and marks that are taken for markup are not shown.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { linkAt, safeAddress, withHost } from "../text/linkify.ts";
import { isWordAt, isWordBefore } from "../text/word-edges.ts";

export type Inline =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "code"; readonly text: string }
  | { readonly kind: "strong" | "emphasis"; readonly content: readonly Inline[] }
  | { readonly kind: "link"; readonly href: string; readonly text: string }
  /** `text`: its title when the message was written. */
  | { readonly kind: "note"; readonly note: DocumentId; readonly text: string }
  | { readonly kind: "mention"; readonly name: string };

/** Everybody in a channel. */
export const everybody = "channel";

/** Whether a mention is of somebody who is called `mine`: capitals tell no names apart. */
export const calls = (mentioned: string, mine: string | undefined): boolean =>
  mentioned === everybody || mentioned.toLowerCase() === mine?.toLowerCase();

/** Where markup may begin: rows of marks are taken whole. */
const opening = /`+|\*+|_+|[[@]|https?:\/\/|mailto:|www\./giu;
/** An address up to stars that close an emphasis, where the sentence goes on without a space. */
const beforeStars = /[^\s*]{1,2000}(?=\*{1,3}[\P{ASCII}'])/uy;
/** Older ones are not closed any more, which bounds how deep emphasis is nested. */
const openMax = 6;

/** Marks that wait for others to close them. Until then they stand among what was found, as text. */
interface Opener {
  readonly marks: string;
  readonly index: number;
}

interface Read {
  readonly inline: Inline;
  readonly end: number;
}

/** @param names whom `@` may mention, as they are called now. */
export const inlinesOf = (text: string, names: readonly string[]): Inline[] =>
  new InlineReader(text, names).all();

class InlineReader {
  readonly #text: string;
  readonly #names: readonly string[];
  readonly #found: Inline[] = [];
  readonly #open: Opener[] = [];
  /** Rows of backticks that have none like them from here on. */
  readonly #unclosed = new Set<string>();
  /** Where the last link ended, and the last emphasis. */
  #linkedTo: number | undefined;
  #closedTo: number | undefined;

  constructor(text: string, names: readonly string[]) {
    this.#text = text;
    this.#names = names;
  }

  all(): Inline[] {
    const text = this.#text;
    for (let at = 0; at < text.length;) {
      opening.lastIndex = at;
      const next = opening.exec(text);
      this.#plain(text.slice(at, next?.index));
      if (next === null) break;
      at = this.#take(next[0], next.index);
    }
    return joined(this.#found);
  }

  /** Answers with where it ends. */
  #take(mark: string, at: number): number {
    if (/^[*_]/u.test(mark)) {
      this.#emphasise(mark, at);
      return at + mark.length;
    }
    const read = this.#readWhole(mark, at);
    if (read === undefined) {
      this.#plain(mark);
      return at + mark.length;
    }
    this.#found.push(read.inline);
    if (read.inline.kind === "link") this.#linkedTo = read.end;
    return read.end;
  }

  #plain(text: string): void {
    if (text !== "") this.#found.push({ kind: "text", text });
  }

  #readWhole(mark: string, at: number): Read | undefined {
    const text = this.#text;
    if (mark.startsWith("`")) return this.#readCode(mark, at);
    if (mark === "[") return readLink(text, at, this.#linkedTo);
    if (mark === "@") return readSlot(text, at) ?? readMention(text, at, this.#names);
    return this.#readAddress(at);
  }

  #readAddress(at: number): Read | undefined {
    const isOpen = (mark: string) => this.#open.some(({ marks }) => marks.startsWith(mark));
    beforeStars.lastIndex = at;
    const [part] = (isOpen("*") ? beforeStars.exec(this.#text) : undefined) ?? [];
    const mayBegin = !isWordBefore(this.#text, at);
    const link =
      part !== undefined && mayBegin ? linkAt(part, 0) : linkAt(this.#text, at, isOpen("_"));
    return link && { inline: { kind: "link", ...link }, end: at + link.text.length };
  }

  #readCode(mark: string, at: number): Read | undefined {
    if (this.#unclosed.has(mark)) return undefined;
    const begin = at + mark.length;
    const rows = /`+/gu;
    rows.lastIndex = begin;
    for (let row = rows.exec(this.#text); row !== null; row = rows.exec(this.#text)) {
      if (row[0] !== mark) continue;
      const text = this.#text.slice(begin, row.index);
      return { inline: { kind: "code", text }, end: rows.lastIndex };
    }
    this.#unclosed.add(mark);
    return undefined;
  }

  #emphasise(marks: string, at: number): void {
    if (marks.length > 3) return this.#plain(marks);
    const left = canClose(this.#text, at, marks) ? this.#close(marks) : marks;
    if (left !== marks) this.#closedTo = at + marks.length;
    else if (canOpen(this.#text, at, marks) && !this.#isInTerm(marks, at)) {
      this.#open.push({ marks, index: this.#found.length });
      if (this.#open.length > openMax) this.#open.shift();
    }
    this.#plain(left);
  }

  /** Like `src/*.ts` or `(a+b)*c`, and unlike one emphasis or another. */
  #isInTerm(marks: string, at: number): boolean {
    const before = this.#text.charAt(at - 1);
    if (before === ")") return marks.length === 1 && this.#linkedTo !== at;
    return /[/\\]/u.test(before) && this.#closedTo !== at - 1;
  }

  /** Answers with the marks that found nothing to close. */
  #close(marks: string): string {
    // One star does not close two: it is a star in bold words.
    const at = this.#open.findLastIndex(
      ({ marks: its }) =>
        its === marks || (its[0] === marks[0] && Math.max(its.length, marks.length) === 3),
    );
    const opener = this.#open[at];
    if (opener === undefined) return marks;
    // Of three that close three, one is the inner.
    const count = Math.min(marks.length, opener.marks.length) === 2 ? 2 : 1;
    const content = joined(this.#found.splice(opener.index).slice(1));
    const left = opener.marks.slice(count);
    this.#open.length = at;
    if (left !== "") this.#open.push({ marks: left, index: opener.index });
    this.#plain(left);
    this.#found.push({ kind: count === 2 ? "strong" : "emphasis", content });
    return this.#close(marks.slice(count));
  }
}

const isSpace = (text: string, at: number): boolean => /^\s?$/u.test(text.charAt(at));

/** Underscores join words in any script, as in the names of files. */
const isJoined = (marks: string, beside: string): boolean =>
  marks.startsWith("_") && /[\p{L}\p{N}]/u.test(beside);

/** Not in snake_case, 2 * 3 or 2*3. */
const canOpen = (text: string, at: number, marks: string): boolean =>
  !isSpace(text, at + marks.length) &&
  !isWordBefore(text, at) &&
  !isJoined(marks, text.charAt(at - 1)) &&
  !(marks.length === 1 && isSign(text, at));

/** Stands for itself: `count(*)`, `f(_, x)`, `'*'`, and the mouths and eyes of faces, `^_^`, `>_<`, `*_*`. */
function isSign(text: string, at: number): boolean {
  const [before, behind] = [text.charAt(at - 1), text.charAt(at + 1)];
  if (/[)\],]/u.test(behind) || /^(?:><|<>)$/u.test(before + behind)) return true;
  if (/^(?:\*_\*|_\*_)$/u.test(text.slice(at, at + 3))) return true;
  return before === behind && /[\p{P}\p{S}]/u.test(before);
}

/** Nor before the ending of a file's name, as in `__init__.py`. */
function canClose(text: string, at: number, marks: string): boolean {
  const end = at + marks.length;
  if (isSpace(text, at - 1) || goesOnAfter(".", text, end)) return false;
  return marks.startsWith("**") || !(isWordAt(text, end) || isJoined(marks, text.charAt(end)));
}

/** One of these characters stands at `at`, and a word right behind it. */
const goesOnAfter = (characters: string, text: string, at: number): boolean =>
  characters.includes(text.charAt(at)) && isWordAt(text, at + 1);

/** Texts that stand side by side become one. */
function joined(inlines: readonly Inline[]): Inline[] {
  const all: Inline[] = [];
  for (const inline of inlines) {
    const last = all.at(-1);
    if (inline.kind !== "text" || last?.kind !== "text") all.push(inline);
    else all[all.length - 1] = { kind: "text", text: last.text + inline.text };
  }
  return all;
}

/** An address may have brackets in it, as Wikipedia's do. */
const link = /\[([^\][\n]{1,500})\]\(((?:[^\s()]|\([^\s()]{0,200}\)){1,2000})\)/uy;
/** What leaves two links looking like one. */
const seam = /[*_.\p{Default_Ignorable_Code_Point}]*/uy;

const noteAddress = /^note:([0-9a-f]{16})$/u;

/**
 * Any other address than one of the web, of mail or of a note leaves the text as it is.
 * @param behind where the link before it ended: neither may look like an address, and both together do.
 */
function readLink(text: string, at: number, behind: number | undefined): Read | undefined {
  link.lastIndex = at;
  const [whole, words, address] = link.exec(text) ?? [];
  if (whole === undefined || words === undefined || address === undefined) return undefined;
  const end = at + whole.length;
  const note = noteAddress.exec(address)?.[1] as DocumentId | undefined;
  if (note !== undefined) return { inline: { kind: "note", note, text: words }, end };
  const href = safeAddress(address);
  if (href === undefined) return undefined;
  seam.lastIndex = behind ?? 0;
  const touches = behind !== undefined && seam.test(text) && seam.lastIndex === at;
  return { inline: { kind: "link", href, text: touches ? withHost(words, href) : words }, end };
}

/** Stands in for the name of a mention that is bound to a member (member-mentions.ts). */
export const slotName = (index: number): string => `\uFDD0${index}m`;

const slot = /\uFDD0\d{1,5}m/uy;

function readSlot(text: string, at: number): Read | undefined {
  slot.lastIndex = at + 1;
  const [name] = slot.exec(text) ?? [];
  return name === undefined
    ? undefined
    : { inline: { kind: "mention", name }, end: slot.lastIndex };
}

/** The range of every `@Name`, regardless of Markdown. */
export function namesAfterAt(
  text: string,
  names: readonly string[],
): { readonly from: number; readonly to: number; readonly name: string }[] {
  const found = [];
  for (let from = text.indexOf("@"); from >= 0;) {
    const read = readMention(text, from, names);
    if (read?.inline.kind === "mention") found.push({ from, to: read.end, name: read.inline.name });
    from = text.indexOf("@", read?.end ?? from + 1);
  }
  return found;
}

/** The longest name that stands there, whatever its capitals. */
function readMention(text: string, at: number, names: readonly string[]): Read | undefined {
  const before = text.slice(Math.max(0, at - 40), at);
  // Like medium.com/@ana.
  if (isWordBefore(text, at) || /\.[\w/]+\/$/u.test(before)) return undefined;
  // An address for mail may begin in a script without spaces.
  const joining = /\p{L}$/u.test(before) ? "_." : "_";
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
    if (name === undefined || isWordAt(text, end)) continue;
    // `@Ana-san` is Ana; nobody is to be called for `@channel-ops`, or a package `@channel/core`.
    if (goesOnAfter(name === everybody ? `${joining}-/` : joining, text, end)) continue;
    read = { inline: { kind: "mention", name }, end };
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
