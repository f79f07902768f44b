/**
 * The size limit of a note. It applies only to local edits: concurrent ones can add up to more,
 * and rejecting any of them would lose text.
 */
import { t } from "../../language/t.ts";

export interface NoteSize {
  /** UTF-16 code units, plus about two for each element. */
  readonly characters: number;
  /** At the top level. */
  readonly blocks: number;
}

export const noteSizeMax: NoteSize = { characters: 5_000_000, blocks: 100_000 };

export const noteLimitText = t("A note can hold 5 million characters or 100,000 paragraphs.");

/** An oversized note can still be changed in ways that do not make it larger. */
export const growsPastLimit = (after: NoteSize, before: NoteSize = noteSizeMax): boolean =>
  after.characters > Math.max(before.characters, noteSizeMax.characters) ||
  after.blocks > Math.max(before.blocks, noteSizeMax.blocks);
