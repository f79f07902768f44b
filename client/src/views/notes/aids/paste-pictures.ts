/**
 * Handles images in pasted HTML. Inline (data URL) images become attachments. Remote images become
 * links, because viewing a note must never fetch from another server.
 */
import { isEmoji } from "@skein/shared/chat/amendment.ts";
import { t } from "../../../language/t.ts";
import { headBytes, pictureKind } from "../../../model/files/picture-kind.ts";
import { parseUrl } from "../../../platform/parse-url.ts";
import { isLinkAddress } from "../../../model/note/links.ts";
import type { FileAttributes } from "../../../model/note/note-file.ts";
import { attributeOf } from "./html-attribute.ts";
import { copyPastedFiles } from "./paste-files.ts";
import { storeNoteFile, type PuttingFiles } from "./put-files.ts";

const emptyParagraph = String.raw`<p(?:\s[^<>]*)?>(?:\s|</?(?:span|a|b|i|strong|em|font)\b[^<>]*>)*</p>`;
const besideFiles = new RegExp(
  String.raw`(?<!<li\b[^<>]*>)${emptyParagraph}(?=<div data-file)|(<div data-file[^>]*></div>)${emptyParagraph}`,
  "giu",
);

/** Matches the start of a list item, which must begin with a paragraph, even an empty one. */
const itemBegins = /<li\b[^<>]*>(?:\s|<(?:span|a|b|i|strong|em|font)\b[^<>]*>)*$/iu;

/** Matches the end of a block. Content after it needs its own paragraph. */
const blockEnd = /<\/(?:p|h\d|[uo]l|div|table|blockquote|pre)>$/iu;

/** Stops at the next `<`, so that thousands of unclosed tags are not each scanned to the end. */
const pictureTag = /<img\s(?:[^<>"']|"[^"]*"|'[^']*')*>/giu;

/** Resolves with the HTML to insert, once its pictures and files are attached to the note. */
export async function keepPictures(putting: PuttingFiles, html: string): Promise<string> {
  const problems = await copyPastedFiles(putting, html);
  const parts: string[] = [];
  let [done, lost] = [0, 0];
  let [isInLink, isInLine] = [false, false];
  for (const { 0: tag, index } of html.matchAll(pictureTag)) {
    const before = html.slice(done, index);
    parts.push(before);
    isInLink = isWithin("a", before, isInLink);
    isInLine = isWithin("p", before, isInLine);
    done = index + tag.length;
    const [address, alt] = [attributeOf(tag, "src"), attributeOf(tag, "alt")];
    // Some pages use images for emoji, and some have invisible tracking pixels.
    if (isEmoji(alt)) parts.push(alt);
    else if (/\s(?:width|height)\s*=\s*["']?[01](?![\w.])/iu.test(tag)) continue;
    // Google Docs draws the box of a task as an image.
    else if (attributeOf(tag, "aria-roledescription") === "checkbox") continue;
    else if (isLinkAddress(address)) {
      const words = escaped(alt.trim() || nameIn(address));
      const link = isInLink ? words : `<a href="${escaped(address)}">${words}</a>`;
      parts.push(blockEnd.test(before.trimEnd().slice(-20)) ? `<p>${link}</p>` : link);
    } else {
      const file = pictureIn(address);
      const attributes = file && (await storeImage(putting, file, alt));
      if (attributes === undefined) {
        parts.push(escaped(alt));
        lost++;
      } else {
        const line = itemBegins.test(before.slice(-500)) ? "<p></p>" : "";
        parts.push(isInLine ? `</p>${fileHtml(attributes)}<p>` : line + fileHtml(attributes));
      }
    }
  }
  if (lost > 0) {
    problems.push(
      t(
        "{lost, plural, one {# image} other {# images}} could not be pasted. Copy each image separately or add it as a file.",
        { lost },
      ),
    );
  }
  putting.onWords(problems.join(" ") || undefined);
  return done === 0 ? html : (parts.join("") + html.slice(done)).replace(besideFiles, "$1");
}

/** Whether an element of this name is still open at the end of `html`. */
function isWithin(name: string, html: string, wasWithin: boolean): boolean {
  const last = [...html.matchAll(new RegExp(`<(/?)${name}[\\s>]`, "giu"))].at(-1);
  return last === undefined ? wasWithin : last[1] === "";
}

/** Stores an image. Resolves with undefined if it is too large or storage is full. */
async function storeImage(
  { app, space, note, onWords }: PuttingFiles,
  file: File,
  alt: string,
): Promise<Partial<FileAttributes> | undefined> {
  onWords(t("Reading pasted images"));
  const attributes = await storeNoteFile({ app, space, note }, file).catch(() => undefined);
  return attributes && { ...attributes, alt };
}

/** Decodes a base64 data URL. Returns undefined unless the bytes really are an image. */
function pictureIn(address: string): File | undefined {
  const base64 = /^data:image\/[^,]*;base64,/iu.exec(address)?.[0];
  if (base64 === undefined) return undefined;
  try {
    const binary = atob(address.slice(base64.length));
    const bytes = Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
    const kind = pictureKind(bytes.subarray(0, headBytes));
    if (kind === undefined) return undefined;
    return new File([bytes], `picture.${kind.type.slice("image/".length)}`, { type: kind.type });
  } catch {
    // Invalid base64.
    return undefined;
  }
}

/** Builds the HTML of a file node, in the form that note-file.ts parses. */
const fileHtml = (attributes: Partial<FileAttributes>): string =>
  `<div ${Object.entries(attributes)
    .map(([name, value]) => `data-${name.toLowerCase()}="${escaped(String(value))}"`)
    .join(" ")}></div>`;

const escaped = (text: string): string =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");

const nameIn = (address: string): string =>
  parseUrl(address)
    ?.pathname.split("/")
    .findLast((part) => part !== "") ?? t("Picture");
