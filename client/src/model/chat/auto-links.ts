/** Finds email addresses, phone numbers and `#channel` in a message's plain text. */
import type { Segment } from "../text/linkify.ts";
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
const candidate = new RegExp(`${email.source}|${digitGroups.source}|#`, "gi");

/** Splits the whole text into links and plain segments, in order. */
export function autoLinks(text: string, channels: readonly LinkableChannel[]): Segment[] {
  const longestFirst = channels.toSorted((a, b) => b.name.length - a.name.length);
  const segments: Segment[] = [];
  let done = 0;
  for (const { 0: found, index } of text.matchAll(candidate)) {
    if (index < done || isWordBefore(text, index)) continue;
    const link =
      found === "#" ? channelAt(text, index, longestFirst) : contactAt(text, index, found);
    if (link === undefined) continue;
    segments.push({ text: text.slice(done, index), href: undefined }, link);
    done = index + link.text.length;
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

function contactAt(text: string, at: number, found: string): Segment | undefined {
  const end = at + found.length;
  if (isWordAt(text, end)) return undefined;
  if (found.includes("@")) return { text: found, href: `mailto:${found}` };
  const isOtherNumber =
    /(?:[#/=_-]|\d[,:]|\p{Sc} ?|ISBN:? )$/u.test(text.slice(Math.max(0, at - 6), at)) ||
    /^(?:[,:]\d| ?[%\p{Sc}])/u.test(text.slice(end, end + 2));
  if (isOtherNumber || notPhone.some((form) => form.test(found))) return undefined;
  const dialled = found.replace(/(?<=\d ?)\(0\)/, "").replaceAll(/[^\d+]/g, "");
  const isPhone = withPrefix.test(dialled) || northAmerican.test(found);
  return isPhone ? { text: found, href: `tel:${dialled}` } : undefined;
}

const withPrefix = /^(?:(?:\+|00)[1-9]\d{7,14}|0[1-9]\d{7,10})$/;
const northAmerican = /^(?:1[ .-])?(?:\([2-9]\d\d\) ?|[2-9]\d\d[.-])\d{3}[ .-]\d{4}$/;
const notPhone: readonly RegExp[] = [
  /^\d\d?([./-])\d\d?\1(?:(?:19|20)\d\d\b|\d\d(?!\d|\1))/, // A date
  /^\d\d([./])\d\d[ -]\d\d\1\d\d/, // Several times or days
  /^\+?\d+\.\d+$/, // A decimal
  /^\+\d{1,3}(?:[\s.]\d{3})*[\s.]000$/, // A round amount
  /^0\D|^\d{5}-\d{4}$/, // An ISBN or a ZIP code
];
