/**
 * Suggested changes to a note's text (docs/protocol/notes.md#suggestions). They are stored in the
 * note's root map `comments`, and each has an ordinary comment anchor under its name.
 */
import type * as Y from "yjs";
import type { MemberId } from "../id/id.ts";
import { type CommentPlace, placeComment } from "./comment-places.ts";
import { recordsOf } from "./settlements.ts";

/** Text with its formatting, as Yjs stores it. The marks are untrusted input. */
export interface SuggestedRun {
  readonly text: string;
  readonly marks: Readonly<Record<string, unknown>>;
}

export interface Suggestion {
  /** Has no spaces. Devices that derive one suggestion from the same edits give it the same name. */
  readonly name: string;
  /** The whole text of its range when it was made. Empty for an addition. */
  readonly replaced: string;
  /** Empty for a deletion. A line feed starts a new line, as Enter does. */
  readonly runs: readonly SuggestedRun[];
  /** The member who wrote the text. Undefined if that is unknown, or was a guest. */
  readonly by: MemberId | undefined;
  /**
   * Set if this is an edit that could not be applied. `against` wrote the text that stands, or
   * removed this text by restoring a version.
   */
  readonly crossing?: { readonly against: MemberId | undefined; readonly isRestore?: true };
  /** In epoch milliseconds, by the clock of the device that recorded it. */
  readonly atMs: number;
}

export const suggestionPrefix = "suggestion ";
const threadPrefix = "thread ";
const form = 1;

export const suggestedText = ({ runs }: Pick<Suggestion, "runs">): string =>
  runs.map(({ text }) => text).join("");

/** @param place an empty range for an addition. */
export function recordSuggestion(doc: Y.Doc, suggestion: Suggestion, place: CommentPlace): void {
  const { name, replaced, runs, by, crossing, atMs } = suggestion;
  placeComment(doc, name, place);
  recordsOf(doc).set(suggestionPrefix + name, {
    form,
    replaced: replaced.toWellFormed(),
    runs: runs.map(({ text, marks }) => [text.toWellFormed(), marks]),
    by: by ?? null,
    ...(crossing && { against: crossing.against ?? null }),
    ...(crossing?.isRestore && { restore: true }),
    time: atMs,
  });
}

/** All suggestions, including those that were accepted or declined. Invalid records are ignored. */
export function suggestionsIn(doc: Y.Doc): readonly Suggestion[] {
  return [...recordsOf(doc)].flatMap(([key, value]) => {
    if (!key.startsWith(suggestionPrefix) || !isRecord(value) || value["form"] !== form) return [];
    const { replaced, runs, by, against, restore, time } = value;
    if (typeof replaced !== "string" || !isTime(time) || !Array.isArray(runs)) return [];
    const name = key.slice(suggestionPrefix.length);
    // No decision could name it.
    if (!/^\S+$/u.test(name)) return [];
    return {
      name,
      replaced,
      runs: runs.flatMap(runIn),
      by: memberIn(by),
      ...(against !== undefined && {
        crossing: { against: memberIn(against), ...(restore === true && { isRestore: true }) },
      }),
      atMs: time,
    };
  });
}

export interface Decider {
  readonly by: MemberId | undefined;
  readonly atMs: number;
}

export interface Decision extends Decider {
  readonly kind: "accepted" | "declined" | "withdrawn";
}

export interface SuggestionState extends Suggestion {
  /** Undefined while it is open. */
  readonly decision: Decision | undefined;
  /** The names of the comments that, with their replies, form its thread. */
  readonly messages: readonly string[];
}

/** All suggestions by name. An acceptance wins over a decline that crossed it. */
export function suggestionStates(doc: Y.Doc): ReadonlyMap<string, SuggestionState> {
  const decisions = Map.groupBy(decisionRecords(doc), ({ name }) => name);
  const links = [...recordsOf(doc).keys()].filter((key) => key.startsWith(threadPrefix));
  const threads = Map.groupBy(links.toSorted(), (key) => key.split(" ")[1]);
  const stateOf = (suggestion: Suggestion): SuggestionState => {
    const { name, by: author, crossing } = suggestion;
    const messages = threads.get(name)?.flatMap((key) => key.split(" ")[2] ?? []) ?? [];
    const [first] = (decisions.get(name) ?? []).toSorted(
      (a, b) => (a.client ?? Infinity) - (b.client ?? Infinity),
    );
    if (first === undefined) return { ...suggestion, messages, decision: undefined };
    const { client, by, atMs } = first;
    const isOwn = crossing === undefined && by !== undefined && by === author;
    const kind = client === undefined ? (isOwn ? "withdrawn" : "declined") : "accepted";
    return { ...suggestion, messages, decision: { kind, by, atMs } };
  };
  return new Map(suggestionsIn(doc).map((each) => [each.name, stateOf(each)]));
}

/** Adds a comment, with its replies, to a suggestion's thread. */
export function linkSuggestion(doc: Y.Doc, name: string, message: string): void {
  recordsOf(doc).set(`${threadPrefix}${name} ${message}`, true);
}

export const decisionKey = {
  accepted: (name: string, client: number): string => `accepted ${name} ${client}`,
  declined: (name: string): string => `declined ${name}`,
} as const;

/** The suggestion and the Yjs client in the key of an acceptance. Undefined for any other key. */
export function acceptedKey(
  key: string,
): { readonly name: string; readonly client: number } | undefined {
  const [, name, client] = /^accepted (\S+) (0|[1-9]\d*)$/u.exec(key) ?? [];
  return name === undefined ? undefined : { name, client: Number(client) };
}

export function storeDecision(doc: Y.Doc, key: string, { by, atMs }: Decider, more = {}): void {
  recordsOf(doc).set(key, { form, by: by ?? null, time: atMs, ...more });
}

/** Withdraws it, if the decider is its author. */
export function declineSuggestion(doc: Y.Doc, name: string, decider: Decider): void {
  storeDecision(doc, decisionKey.declined(name), decider);
}

/** Takes back a decline. Only an undo takes back an acceptance (acceptances.ts). */
export function reopenSuggestion(doc: Y.Doc, name: string): void {
  recordsOf(doc).delete(decisionKey.declined(name));
}

export interface DecisionRecord extends Decider {
  readonly name: string;
  /** The Yjs client that accepted, and wrote this record. Undefined for a decline. */
  readonly client: number | undefined;
  readonly value: Readonly<Record<string, unknown>>;
}

export function decisionRecords(doc: Y.Doc): readonly DecisionRecord[] {
  const records = recordsOf(doc);
  return [...records].flatMap(([key, value]) => {
    const { name = /^declined (\S+)$/u.exec(key)?.[1], client } = acceptedKey(key) ?? {};
    if (name === undefined || !isRecord(value) || value["form"] !== form) return [];
    // Otherwise a member could have other devices delete someone else's text.
    if (client !== undefined && records._map.get(key)?.id.client !== client) return [];
    const { by, time } = value;
    return isTime(time) ? { name, client, by: memberIn(by), atMs: time, value } : [];
  });
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;

/** Formatting any other number as a date throws. */
const isTime = (value: unknown): value is number =>
  typeof value === "number" && Math.abs(value) <= 8.64e15;

const memberIn = (value: unknown): MemberId | undefined =>
  typeof value === "string" ? (value as MemberId) : undefined;

function runIn(row: unknown): readonly SuggestedRun[] {
  const [text, marks] = Array.isArray(row) ? (row as readonly unknown[]) : [];
  return typeof text === "string" && isRecord(marks) ? [{ text, marks }] : [];
}
