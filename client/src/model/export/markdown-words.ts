/** Makes of the words in a line those of a note: links to where one may lead, names of other notes, and files. */
import type { Token } from "markdown-it";
import { isLinkAddress } from "../note/links.ts";
import type { FileAttributes } from "../note/note-file.ts";
import type { NewToken } from "./markdown-blocks.ts";
import { withHtmlMarks } from "./markdown-html.ts";
import type { Found, Surroundings } from "./surroundings.ts";
import type { WikiLink } from "./wiki-links.ts";

const toNote = /^note:([0-9a-f]{16})$/u;

export function noteWords(
  given: readonly Token[],
  newToken: NewToken,
  surroundings?: Surroundings,
): Token[] {
  const tokens = withHtmlMarks(given, newToken);
  const written: Token[] = [];
  /** Whether each link that is open leads anywhere. */
  const links: boolean[] = [];
  // A note's text has no lines of its own.
  const text = (content: string): Token =>
    Object.assign(newToken("text", 0), { content: inOneLine(content) });
  const noteLink = (note: string, title: string): Token =>
    Object.assign(newToken("note_link", 0), { meta: { note, title } });
  /** Other words than its title would be gone with the link, which shows that. */
  const named = ({ note, title }: Found & { kind: "note" }, said: string): Token[] =>
    isSame(said, title)
      ? [noteLink(note, title)]
      : [text(`${said} (`), noteLink(note, title), text(")")];
  const fileOf = ({ file }: Found & { kind: "file" }, said: Partial<FileAttributes>): Token => {
    const { alt = "" } = said;
    const meta = { ...file, ...said, alt: isSame(alt, file.name) ? "" : alt };
    return Object.assign(newToken("file", 0), { meta });
  };
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at];
    if (token === undefined) break;
    const { type, content } = token;
    if (type === "link_open") {
      const href = String(token.attrGet("href"));
      const note = toNote.exec(href)?.[1];
      let end = at + 1;
      while (end < tokens.length && tokens[end]?.type !== "link_close") end++;
      const found = note === undefined ? surroundings?.find(href, false) : undefined;
      if ((note !== undefined || found !== undefined) && end < tokens.length) {
        const inside = tokens.slice(at + 1, end);
        const said = inside.map((each) => each.content).join("");
        if (note !== undefined) written.push(noteLink(note, said));
        else if (found?.kind === "note") written.push(...named(found, said));
        else if (found !== undefined) {
          const words = isSame(said, found.file.name) ? "" : said;
          const isLine = at === 0 && end === tokens.length - 1;
          if (words !== "" && !isLine) written.push(...noteWords(inside, newToken, surroundings));
          // Where nothing else is said the words are about the file.
          written.push(fileOf(found, { caption: token.attrGet("title") ?? (isLine ? words : "") }));
        }
        at = end;
        continue;
      }
      links.push(isLinkAddress(href));
      if (links.at(-1) === true) written.push(token);
    } else if (type === "link_close") {
      if (links.pop() === true) written.push(token);
    } else if (type === "image") {
      const [, href = "", percent] =
        /^(.*?)(?:#width=([1-9]\d))?$/su.exec(String(token.attrGet("src"))) ?? [];
      const said = content || href;
      const found = surroundings?.find(href, false);
      if (found?.kind === "file") {
        // What it was a link to stays with words.
        if (links.includes(true)) written.push(text(said));
        const shown = percent
          ? { alt: content, width: Number(percent) }
          : pictureWords(content, false);
        written.push(fileOf(found, { ...shown, caption: token.attrGet("title") ?? "" }));
      } else if (found !== undefined) written.push(...named(found, said));
      // Pictures come into a note as files alone: nobody's page is to fetch them from somewhere.
      else if (!isLinkAddress(href) || links.includes(true)) written.push(text(said));
      else {
        const open = newToken("link_open", 1);
        open.attrSet("href", href);
        written.push(open, text(said), newToken("link_close", -1));
      }
    } else if (type === "wiki_link") {
      const { written: whole, name, heading, words: said } = token.meta as WikiLink;
      // `[[#Heading]]` leads to a place in the same text.
      const found = name === "" ? undefined : surroundings?.find(name, true);
      if (found === undefined) written.push(text(whole));
      else if (found.kind === "file") written.push(fileOf(found, pictureWords(said, true)));
      else {
        written.push(...named(found, said || found.title));
        if (heading !== "" && said === "") written.push(text(` › ${heading}`));
      }
    } else if (type === "html_inline") {
      const isBreak = /^<br\s*\/?>$/iu.test(content);
      written.push(isBreak ? newToken("hardbreak", 0) : text(content));
    } else if (type === "text") written.push(text(content));
    else written.push(token);
  }
  return written;
}

/** What Obsidian takes a line of text for, in pixels. */
const linePx = 700;

/** `Bees|300`: what is said of a picture, and how wide it is. In `[[ ]]` the width may stand alone. */
function pictureWords(
  words: string,
  isName: boolean,
): Pick<FileAttributes, "alt"> & Partial<FileAttributes> {
  const [whole, alt = "", px] = /^(?:(.*)\|)?(\d{1,5})(?:x\d{1,5})?$/u.exec(words) ?? [];
  if (whole === undefined || !(isName || whole.includes("|"))) return { alt: words };
  const width = Math.round((Number(px) / linePx) * 100);
  return { alt, width: Math.min(100, Math.max(10, width)) };
}

/** Not by a pattern, which would search for ever in a long row of spaces. */
function inOneLine(text: string): string {
  if (!text.includes("\n")) return text;
  const [first = "", ...others] = text.split("\n");
  const last = others.pop() ?? "";
  const between = others.map((each) => each.trim()).filter((each) => each !== "");
  return [first.trimEnd(), ...between, last.trimStart()].join(" ");
}

const isSame = (a: string, b: string): boolean =>
  a.normalize("NFC").trim().toLowerCase() === b.normalize("NFC").trim().toLowerCase();
