/** The results of a search. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { LeaderRequest } from "../../engine/core/leader-requests.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { FoundMentions } from "../notes/api.ts";

export interface FoundTexts {
  /** Notes by relevance, then messages, newest first. */
  readonly texts: readonly FoundText[];
  /** The result limit was reached, so there may be more matches. */
  readonly isCut: boolean;
  /** Older content is still being indexed, so a later query may find more. */
  readonly isReading: boolean;
  /** While `isReading`: the share that has been searched, from 0 to 1. Of several spaces, the smallest. */
  readonly progress?: number;
  /** Documents that have not fully synced to this device. */
  readonly partial: readonly DocumentId[];
  /** Channels of conversations that could not be searched this time. */
  readonly failed?: readonly DocumentId[];
}

export type FoundText =
  | {
      readonly kind: "message";
      readonly document: DocumentId;
      /** The message reference for `OpenChannel.reach`. */
      readonly message: string;
      readonly authorName: string;
      readonly atMs: number;
      /** The line that contains the match. */
      readonly excerpt: string;
    }
  | {
      readonly kind: "note";
      readonly document: DocumentId;
      readonly excerpt: string;
      /** Its front matter, if it has any. */
      readonly properties?: string;
    };

/** Only the leader has an index. The reply is undefined if the search could not run. */
export const searchRequest: LeaderRequest<TextQuery, FoundTexts | undefined> = {
  kind: "search",
  fallback: undefined,
  isIdempotent: true,
};

/** Finds the notes that link to this one or contain its title. */
export const mentionsRequest: LeaderRequest<
  { readonly note: DocumentId; readonly title: string },
  FoundMentions | undefined
> = { kind: "mentions", fallback: undefined, isIdempotent: true };
