/** What somebody looks for in texts: words, and in what they stand. */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { tagOf } from "@skein/shared/space/catalog-view.ts";
import { writtenTags } from "../text/written-tags.ts";
import { termsOf } from "../text/words.ts";

export interface TextQuery {
  /** Texts have all of them, or words that begin like them. */
  readonly words: string;
  /** Messages of these; undefined: of everybody, and notes. */
  readonly from: readonly MemberId[] | undefined;
  readonly in: readonly DocumentId[] | undefined;
  /** Not in these: they are in the trash, and would take the places of others. */
  readonly without?: ReadonlySet<DocumentId>;
  /** Messages from before that moment. */
  readonly beforeMs: number | undefined;
  readonly hasLink: boolean;
  readonly hasFile: boolean;
  /** Texts have all of them. */
  readonly tags: readonly SoughtTag[] | undefined;
}

export interface SoughtTag {
  readonly tag: string;
  /** Notes that have it beside their text. */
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

/** More than these nobody reads; one more word helps better. */
export const foundMax = { note: 10, message: 50 } as const;

const filter = /(?<!\S)(from|in|before|has|tag):( (?!\w+:))?(?:"([^"]*)"?|(\S*))/giu;
const date = /^(\d{4})(?:-(\d{1,2}))?(?:-(\d{1,2}))?$/;

/**
 * `from:ana in:#general before:2026-12-24 has:link plums`. Names may be begun, and stand in quotes if they
 * have spaces. What is no filter, or one without a value that makes sense, stays among the words.
 */
export function textQuery(typed: string, { members, documents }: Names): TextQuery {
  let from: readonly MemberId[] | undefined;
  let within: readonly DocumentId[] | undefined;
  let beforeMs: number | undefined;
  let [hasLink, hasFile] = [false, false];
  let tags: readonly SoughtTag[] | undefined;
  /** False if the value makes no sense there. @param mustName only what is called just so makes any. */
  const narrow = (kind: string, value: string, mustName: boolean): boolean => {
    switch (kind) {
      case "from": {
        const ids = /^me$/iu.test(value)
          ? members.flatMap(({ id, isMe }) => (isMe ? [id] : []))
          : called(members, value, mustName);
        if (mustName && ids.length === 0) return false;
        from = ids;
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
      // Behind a space it may be the next word, with the value still to be typed.
      const isApart = space !== undefined;
      if (value === "" || narrow(kind.toLowerCase(), value, isApart)) return "";
      return isApart ? value : whole;
    },
  );
  const plain = words.replaceAll(/\s+/gu, " ").trim();
  return { words: plain, from, in: within, beforeMs, hasLink, hasFile, tags };
}

/** `garden/beds` is within `garden`. */
const isWithin = (tag: string, sought: string): boolean =>
  tag === sought || tag.startsWith(`${sought}/`);

/** Whether somebody wrote `#tag` in a text. */
export function saysTag(text: string, sought: string): boolean {
  for (const { tag } of writtenTags(text)) if (isWithin(tag, sought)) return true;
  return false;
}

export const saysLink = (text: string): boolean => /\b(?:https?:\/\/|mailto:|www\.)\S/i.test(text);

export const isWhereSought = (document: DocumentId, query: TextQuery): boolean =>
  query.in?.includes(document) !== false && query.without?.has(document) !== true;

/** Those whose whole name it is, or else those with words that begin with those of `typed`, in order. */
function called<Id>(all: readonly Named<Id>[], typed: string, isWhole: boolean): Id[] {
  const sought = termsOf(typed).join(" ");
  if (sought === "") return [];
  const named = all.map(({ id, name }) => ({ id, words: termsOf(name).join(" ") }));
  const whole = named.filter(({ words }) => words === sought);
  const begun = () => named.filter(({ words }) => ` ${words}`.includes(` ${sought}`));
  return (isWhole || whole.length > 0 ? whole : begun()).map(({ id }) => id);
}
