/** Finds email addresses, short web addresses, phone numbers and `#channel` in a message's plain text. */
import { folded } from "../text/fold.ts";
import { linkAt, type Segment } from "../text/linkify.ts";
import { isWordAt, isWordBefore } from "../text/word-edges.ts";
import { foldedName } from "./channel-names.ts";

export interface LinkableChannel {
  readonly name: string;
  readonly href: string;
}

const email =
  /(?<![\w.+@/-])\w[\w.+'-]{0,63}@(?:[a-z\d-]{1,63}\.){1,8}[a-z]{2,24}(?![\w@-]|[.:]\w)/;
/** A whole run of digit groups, so that no part of an account number passes for a phone number. */
const digitGroups = /(?:\+|\((?=\d+\)))?\d+(?:(?:\) ?| ?\((?=\d+\))|[ \u00A0./-])\d+)*/;
/** Only common domains, and only before a path, because file names such as `notes.md` look alike. */
const shortAddress =
  /(?<![\w.@/-])(?:[a-z\d-]{1,63}\.){1,8}(?:com|org|net|edu|gov|info|io|app|dev|co|me|eu|be|br|ch|cn|de|es|fr|gl|in|it|jp|ly|tr|ua|uk)\/(?=\S)/;
const candidate = new RegExp(
  `${email.source}|${shortAddress.source}|${digitGroups.source}|#`,
  "gi",
);
const addressUnitsMax = 2_000;

/** Writes digits of any script, full-width forms and dashes between digits in ASCII. Offsets stay the same. */
const asAscii = (text: string): string =>
  text
    .replaceAll(/[[\p{Nd}＋－＠．（）\u3000]--[\p{ASCII}\u{10000}-\u{10FFFF}]]/gv, folded)
    .replaceAll(/(?<=\d)[‐‑−ー](?=\d)/gu, "-");

/** Splits the whole text into links and plain segments, in order. */
export function autoLinks(text: string, channels: readonly LinkableChannel[]): Segment[] {
  const longestFirst = channels.toSorted((a, b) => b.name.length - a.name.length);
  const segments: Segment[] = [];
  let done = 0;
  const ascii = asAscii(text);
  for (const { 0: found, index } of ascii.matchAll(candidate)) {
    if (index < done || isWordBefore(text, index)) continue;
    const link =
      found === "#"
        ? channelAt(text, index, longestFirst)
        : found.endsWith("/")
          ? addressAt(text, index, found)
          : contactAt(ascii, index, found);
    if (link === undefined) continue;
    const end = index + link.text.length;
    segments.push(
      { text: text.slice(done, index), href: undefined },
      { text: text.slice(index, end), href: link.href },
    );
    done = end;
  }
  return [...segments, { text: text.slice(done), href: undefined }];
}

function channelAt(
  text: string,
  at: number,
  channels: readonly LinkableChannel[],
): Segment | undefined {
  for (const { name, href } of channels) {
    const end = at + 1 + name.length;
    if (foldedName(text.slice(at + 1, end)) !== foldedName(name)) continue;
    const next = /[-_]/.test(text.charAt(end)) ? end + 1 : end;
    if (!isWordAt(text, next)) return { text: text.slice(at, end), href };
  }
  return undefined;
}

function addressAt(text: string, at: number, host: string): Segment | undefined {
  // As in "ASP.NET/C#".
  if (/[A-Z]\/$/u.test(host)) return undefined;
  const scheme = "https://";
  const link = linkAt(scheme + text.slice(at, at + addressUnitsMax), 0);
  return link && { text: link.text.slice(scheme.length), href: link.href };
}

function contactAt(text: string, at: number, found: string): Segment | undefined {
  const end = at + found.length;
  if (isWordAt(text, end)) return undefined;
  if (found.includes("@")) return { text: found, href: `mailto:${found}` };
  const isOtherNumber =
    /(?:[#/=_-]|\d[,:]|\p{Sc} ?|ISBN:? )$/u.test(text.slice(Math.max(0, at - 6), at)) ||
    /^(?:[,:]\d| ?[%\p{Sc}])/u.test(text.slice(end, end + 2));
  if (isOtherNumber || notPhone.some((form) => form.test(found))) return undefined;
  const dialled = found.replace(/(?<=\d ?)\(0\)/, "").replaceAll(/[^\d+]/g, "");
  const isPhone = withPrefix.test(dialled) || northAmerican.test(found) || indianMobile.test(found);
  return isPhone ? { text: found, href: `tel:${dialled}` } : undefined;
}

const withPrefix = /^(?:(?:\+|00)[1-9]\d{7,14}|0[1-9]\d{7,10})$/;
const northAmerican = /^(?:1[ .-])?(?:\([2-9]\d\d\) ?|[2-9]\d\d[.-])\d{3}[ .-]\d{4}$/;
const indianMobile = /^[6-9]\d{4}[ -]\d{5}$/;
const notPhone: readonly RegExp[] = [
  /^\d\d?([./-])\d\d?\1(?:(?:19|20)\d\d\b|\d\d(?!\d|\1))/, // A date
  /^\d\d([./])\d\d[ -]\d\d\1\d\d/, // Several times or days
  /^\+?\d+\.\d+$/, // A decimal
  /^\+\d{1,3}(?:[\s.]\d{3})*[\s.]000$/, // A round amount
  /^0\D|^\d{5}-\d{4}$/, // An ISBN or a ZIP code
];
