/** Lists the texts that people wrote, each with whether its author's rights let it count. */
import type { Act } from "./history.ts";
import type { Model, Note } from "./model.ts";
import { counts, lineCounts, publishes } from "./rules.ts";
import type { Verdict } from "./verdict.ts";

export interface Write {
  readonly token: string;
  readonly act: Act;
  readonly counts: Verdict;
  /** Someone has tried to delete the message or note that holds it, or it may have expired. */
  readonly mayBeDeleted: boolean;
}

export function writesOf(model: Model): Write[] {
  const { messages, lines, notes, documentEdits, workspace } = model;
  return [
    ...messages.map(({ token, act, channel, isDeleted }) => ({
      token,
      act,
      counts: publishes(model, act, channel),
      mayBeDeleted: isDeleted.acts.length > 0,
    })),
    ...lines.map((line) => ({
      token: line.token,
      act: line.act,
      counts: lineCounts(model, line),
      mayBeDeleted: mayBeDeleted(model, line.note),
    })),
    ...notes.map((note) => ({
      token: note.title,
      act: note.created,
      counts: counts(model, note.created, note.audience, "editor"),
      mayBeDeleted: mayBeDeleted(model, note),
    })),
    ...Array.from(documentEdits, ([token, act]) => ({
      token,
      act,
      counts: counts(model, act, workspace, "editor"),
      mayBeDeleted: false,
    })),
  ];
}

/** A move also erases an original, but it must not lose the text. */
const mayBeDeleted = ({ notes }: Model, { isDeleted }: Note): boolean =>
  isDeleted.acts.some((act) => notes.every(({ created }) => created !== act));
