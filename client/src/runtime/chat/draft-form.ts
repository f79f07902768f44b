/**
 * The stored form of a channel's drafts: a list of *parts*, newest first. A part is what one tab
 * has typed in one field, so tabs that type in the same field do not overwrite each other.
 */
import type { Draft } from "./api.ts";

export interface DraftPart {
  readonly id: string;
  /** "text", "edit", or for a thread the name of its first message. */
  readonly field: string;
  /** Null for an edit that has changed nothing yet. */
  readonly text: string | null;
  /** The message that it replies to or edits. */
  readonly about: string | null;
}

/** Stores a part, or drops all parts that have the given values. */
export type DraftChange =
  | (DraftPart & { readonly drops?: false })
  | (Partial<DraftPart> & { readonly drops: true });

/** Marks JSON. Anything else is the plain text of a draft in the first form. */
const marker = "\0";
const form = 2;

export const encodeParts = (parts: readonly DraftChange[]): string =>
  parts.length === 0 ? "" : `${marker}${JSON.stringify({ form, parts })}`;

/** A draft in a newer form decodes as empty. */
export const decodeParts = (stored: string): DraftPart[] =>
  decodeChanges(stored).filter((change) => change.drops !== true);

/** The first form holds one whole draft, which replaces everything. */
export function decodeChanges(stored: string): DraftChange[] {
  const read = parse(stored);
  if (read.form === form) return read.parts ?? [];
  if (read.form !== 1) return [];
  return [{ drops: true }, ...partsOf(read).map((part) => ({ ...part, id: part.field }))];
}

function parse(stored: string): Draft & { form: number; parts?: DraftChange[] } {
  try {
    if (stored.startsWith(marker)) return JSON.parse(stored.slice(marker.length)) as never;
  } catch {
    // The earliest versions stored any text verbatim, even with a leading marker.
  }
  return { form: 1, text: stored };
}

export function withChanges(stored: string, changes: readonly DraftChange[]): string {
  const parts = changes.reduce(
    (all, change) =>
      change.drops === true
        ? all.filter((part) => !isDroppedBy(change, part))
        : [change, ...all.filter(({ id }) => id !== change.id)],
    decodeParts(stored),
  );
  return encodeParts(parts);
}

const isDroppedBy = (drop: Partial<DraftPart>, part: DraftPart): boolean =>
  (["id", "field", "text", "about"] as const).every(
    (key) => drop[key] === undefined || drop[key] === part[key],
  );

/** The fields that are not empty. */
export function partsOf({ text, answers, edit, threads = {} }: Draft): Omit<DraftPart, "id">[] {
  return [
    ...(text === "" && answers === undefined
      ? []
      : [{ field: "text", text, about: answers ?? null }]),
    ...(edit ? [{ field: "edit", text: edit.text ?? null, about: edit.message }] : []),
    ...Object.entries(threads).map(([field, typed]) => ({ field, text: typed, about: null })),
  ];
}

/** @param parts at most one for each field. */
export function draftOf(parts: readonly DraftPart[]): Draft {
  let draft: Draft = { text: "" };
  for (const { field, text, about } of parts) {
    if (field === "text") draft = { ...draft, text: text ?? "", answers: about ?? undefined };
    else if (field !== "edit")
      draft = { ...draft, threads: { ...draft.threads, [field]: text ?? "" } };
    else draft = { ...draft, edit: { message: about ?? "", ...(text !== null && { text }) } };
  }
  return draft;
}
