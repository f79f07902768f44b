/** Parses a search query into words and filters, and tests text against those filters. */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import { hasUmlaut, withUmlautsWrittenOut } from "../text/spellings.ts";
import { writtenTags } from "../text/written-tags.ts";
import { termsOf } from "../text/words.ts";

export interface TextQuery {
  /** A match has a word that starts with each of these. */
  readonly words: string;
  /** Only messages by these members. If undefined, all messages and notes. */
  readonly from: readonly MemberId[] | undefined;
  /** With `from`: also imported messages whose original author has a word that starts with this. */
  readonly fromImported?: string | undefined;
  readonly in: readonly DocumentId[] | undefined;
  /** Trashed documents to exclude, which would otherwise count towards `foundMax`. */
  readonly without?: ReadonlySet<DocumentId>;
  /** Only messages from before this time. */
  readonly beforeMs: number | undefined;
  readonly hasLink: boolean;
  readonly hasFile: boolean;
  /** A match has all of these tags. */
  readonly tags: readonly SoughtTag[] | undefined;
}

export interface SoughtTag {
  readonly tag: string;
  /** The notes that have the tag in their metadata. */
  readonly notes: readonly DocumentId[];
}

export interface Named<Id> {
  readonly id: Id;
  readonly name: string;
}

export interface Names {
  readonly members: readonly (Named<MemberId> & { readonly isMe: boolean })[];
  readonly documents: readonly (Named<DocumentId> & { readonly tags?: readonly string[] })[];
}

/** The most results shown. Users find more by narrowing the query than by scrolling. */
export const foundMax = { note: 10, message: 50 } as const;

const filter = /(?<!\S)(from|in|before|has|tag):( (?!\w+:))?(?:"([^"]*)"?|(\S*))/giu;
const date = /^(\d{4})(?:-(\d{1,2}))?(?:-(\d{1,2}))?$/;

/**
 * Parses a query such as `from:ana in:#general before:2026-12-24 has:link plums`. Names may be
 * prefixes, and are quoted if they contain spaces. Anything that is not a valid filter is searched
 * as words.
 */
export function textQuery(typed: string, { members, documents }: Names): TextQuery {
  let from: readonly MemberId[] | undefined;
  let fromImported: string | undefined;
  let within: readonly DocumentId[] | undefined;
  let beforeMs: number | undefined;
  let [hasLink, hasFile] = [false, false];
  let tags: readonly SoughtTag[] | undefined;
  /** Applies a filter, or returns false if it is invalid. `mustName` requires an exact name. */
  const narrow = (kind: string, value: string, mustName: boolean): boolean => {
    switch (kind) {
      case "from": {
        const meansMe = /^me$/iu.test(value);
        const ids = meansMe
          ? members.flatMap(({ id, isMe }) => (isMe ? [id] : []))
          : called(members, value, mustName);
        if (mustName && ids.length === 0) return false;
        from = ids;
        fromImported = meansMe ? undefined : value;
        return true;
      }
      case "in": {
        const ids = called(documents, value, mustName);
        if (mustName && ids.length === 0) return false;
        within = ids;
        return true;
      }
      case "tag": {
        const tag = tagOf(value);
        if (tag === undefined) return false;
        const notes = documents.filter((each) => each.tags?.some((its) => isWithin(its, tag)));
        if (mustName && notes.length === 0) return false;
        tags = [...(tags ?? []), { tag, notes: notes.map(({ id }) => id) }];
        return true;
      }
      case "before": {
        const [, year, month = "1", day = "1"] = date.exec(value) ?? [];
        if (year === undefined) return false;
        beforeMs = new Date(Number(year), Number(month) - 1, Number(day)).getTime();
        return true;
      }
      default:
        if (/^links?$/i.test(value)) hasLink = true;
        else if (/^files?$/i.test(value)) hasFile = true;
        else return false;
        return true;
    }
  };
  const words = typed.replaceAll(
    filter,
    (whole, kind: string, space?: string, quoted?: string, plain?: string) => {
      const value = quoted ?? plain ?? "";
      // In `from: ana`, "ana" may be a search word, with the filter's value still to be typed.
      const isApart = space !== undefined;
      if (value === "" || narrow(kind.toLowerCase(), value, isApart)) return "";
      return isApart ? value : whole;
    },
  );
  const plain = words.replaceAll(/\s+/gu, " ").trim();
  return { words: plain, from, fromImported, in: within, beforeMs, hasLink, hasFile, tags };
}

/** `garden/beds` is within `garden`. */
const isWithin = (tag: string, sought: string): boolean =>
  tag === sought || tag.startsWith(`${sought}/`);

/** Whether the text contains `#tag` or one of its subtags. */
export function containsTag(text: string, sought: string): boolean {
  for (const { tag } of writtenTags(text)) if (isWithin(tag, sought)) return true;
  return false;
}

export const containsLink = (text: string): boolean =>
  /\b(?:https?:\/\/|mailto:|www\.)\S/i.test(text);

export const isInSearchScope = (document: DocumentId, query: TextQuery): boolean =>
  query.in?.includes(document) !== false && query.without?.has(document) !== true;

/** "muller" and "mueller" for "Müller". */
const formsOf = (name: string): string[] =>
  [name, hasUmlaut(name) ? withUmlautsWrittenOut(name) : name].map((form) =>
    termsOf(form).join(" "),
  );

/** Whether a word of the name starts with `typed`. */
export const beginsName = (typed: string, name: string): boolean =>
  called([{ id: name, name }], typed, false).length > 0;

/** Returns the exact name matches, or else the names with a word that starts with `typed`. */
function called<Id>(all: readonly Named<Id>[], typed: string, isWhole: boolean): Id[] {
  const sought = formsOf(typed);
  if (sought.includes("")) return [];
  const named = all.map(({ id, name }) => ({ id, forms: formsOf(name) }));
  const whole = named.filter(({ forms }) => forms.some((form, at) => form === sought[at]));
  const begun = () =>
    named.filter(({ forms }) => forms.some((form, at) => ` ${form}`.includes(` ${sought[at]}`)));
  return (isWhole || whole.length > 0 ? whole : begun()).map(({ id }) => id);
}
