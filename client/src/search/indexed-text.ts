/** A note or a message as search knows it, and what filters make of it. */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { saysTag, type TextQuery } from "./text-query.ts";

export interface IndexedText {
  readonly id: string;
  /** Of a message: the newest first is by this, any number that grows. Notes go by how well they match. */
  readonly order: number | undefined;
  readonly document: DocumentId;
  /** Of a message, if that is known. */
  readonly author?: MemberId | undefined;
  readonly atMs?: number | undefined;
  readonly text: string;
  /** Names of the files that a message has. */
  readonly files?: string | undefined;
}

/** By the query's filters, whatever its words. */
export function isMeant(
  { document, author, atMs, text, files }: IndexedText,
  query: TextQuery,
): boolean {
  if (query.in?.includes(document) === false) return false;
  if (query.from !== undefined && (author === undefined || !query.from.includes(author))) {
    return false;
  }
  if (query.beforeMs !== undefined && !(atMs !== undefined && atMs < query.beforeMs)) return false;
  const isTagged = query.tags?.every(
    ({ tag, notes }) => notes.includes(document) || saysTag(text, tag),
  );
  if (isTagged === false) return false;
  if (query.hasFile && files === undefined) return false;
  return !query.hasLink || /https?:\/\/\S/i.test(text);
}
