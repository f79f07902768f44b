/** What somebody looks for in texts: words, and in what they stand. */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { tagOf } from "@skein/shared/space/catalog-view.ts";
import { writtenTags } from "../notes/written-tags.ts";
import { termsOf } from "./words.ts";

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

const filter = /(?<!\S)(from|in|before|has|tag):(?:"([^"]*)"?|(\S*))/giu;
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
  const words = typed.replaceAll(filter, (whole, kind: string, quoted?: string, plain?: string) => {
    const value = quoted ?? plain ?? "";
    // Somebody is about to type it.
    if (value === "") return "";
    switch (kind.toLowerCase()) {
      case "from":
        from = members
          .filter(({ name, isMe }) => (value === "me" ? isMe : isCalled(name, value)))
          .map(({ id }) => id);
        return "";
      case "in":
        within = documents.filter(({ name }) => isCalled(name, value)).map(({ id }) => id);
        return "";
      case "tag": {
        const tag = tagOf(value);
        if (tag === undefined) return whole;
        const notes = documents.filter((each) => each.tags?.some((its) => isWithin(its, tag)));
        tags = [...(tags ?? []), { tag, notes: notes.map(({ id }) => id) }];
        return "";
      }
      case "before": {
        const [, year, month = "1", day = "1"] = date.exec(value) ?? [];
        if (year === undefined) return whole;
        beforeMs = new Date(Number(year), Number(month) - 1, Number(day)).getTime();
        return "";
      }
      default:
        if (/^links?$/i.test(value)) hasLink = true;
        else if (/^files?$/i.test(value)) hasFile = true;
        else return whole;
        return "";
    }
  });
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

/** The words of a name begin with those of `typed`, in order. */
function isCalled(name: string, typed: string): boolean {
  const [words, sought] = [termsOf(name).join(" "), termsOf(typed).join(" ")];
  return sought !== "" && ` ${words}`.includes(` ${sought}`);
}
