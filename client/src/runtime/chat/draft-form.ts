/** A channel's draft as the one text that the database keeps of it. Words that answer nothing stand there as they are. */
import type { Draft } from "../api/chat.ts";

/** Words that begin with it themselves are kept like an answer. */
const marker = "\0";
const form = 1;

export function encodeDraft({ text, answers, edit }: Draft): string {
  const isPlain = answers === undefined && edit === undefined && !text.startsWith(marker);
  return isPlain ? text : `${marker}${JSON.stringify({ form, text, answers, edit })}`;
}

/** A later version's is none. */
export function decodeDraft(kept: string): Draft {
  if (!kept.startsWith(marker)) return { text: kept };
  try {
    const read = JSON.parse(kept.slice(marker.length)) as Draft & { readonly form: number };
    return read.form === form
      ? { text: read.text, answers: read.answers, edit: read.edit }
      : { text: "" };
  } catch {
    // An earlier version kept whatever was pasted.
    return { text: kept };
  }
}
