/**
 * Encodes a channel's draft as one string: JSON for a reply or an edit, and otherwise plain text.
 */
import type { Draft } from "../api/chat.ts";

/** Marks a JSON-encoded draft. Plain text that starts with this character is JSON-encoded too. */
const marker = "\0";
const form = 1;

export function encodeDraft({ text, answers, edit, threads }: Draft): string {
  const isPlain = (answers ?? edit ?? threads) === undefined && !text.startsWith(marker);
  return isPlain ? text : `${marker}${JSON.stringify({ form, text, answers, edit, threads })}`;
}

/** A draft in a newer format decodes as empty. */
export function decodeDraft(stored: string): Draft {
  if (!stored.startsWith(marker)) return { text: stored };
  try {
    const read = JSON.parse(stored.slice(marker.length)) as Draft & { readonly form: number };
    return read.form === form
      ? { text: read.text, answers: read.answers, edit: read.edit, threads: read.threads }
      : { text: "" };
  } catch {
    // Older versions stored any text verbatim, even with a leading marker.
    return { text: stored };
  }
}
