/**
 * Declares the requests that any tab can send to the leader, the one tab of a device that syncs.
 * `LeaderLink.ask` sends them, and the type checker demands a handler for each in compose/app-answers.ts.
 */
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { BlobId, DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { FoundMentions } from "../api/notes.ts";
import type { FoundTexts } from "../api/space.ts";
import type { HandAnswer } from "../api/sync.ts";

interface Declaration<Fields, Reply> {
  /** An idempotent request is resent to a new leader, which may already have received it. */
  readonly isIdempotent: boolean;
  /** Only for the type checker. */
  readonly types?: { readonly fields: Readonly<Fields>; readonly reply: Readonly<Reply> };
}

/** @typeParam Fields what the request has besides `kind` and `space`. */
const request = <Fields, Reply>({ isIdempotent = false } = {}): Declaration<Fields, Reply> => ({
  isIdempotent,
});

export const leaderRequests = {
  invite: request<
    {
      codeHash: Uint8Array;
      expiresMs: number;
      uses: number;
      preview: Uint8Array;
      keys: Uint8Array;
    },
    RelayAnswer
  >(),
  uninvite: request<{ codeHash: Uint8Array }, RelayAnswer>(),
  /** Presents the operator's token to the space's relay. */
  token: request<{ token: string }, RelayAnswer>(),
  /** For a manual direct connection: submits a code, or requests a new one. */
  hand: request<{ code: string | undefined }, { kind: "hand"; answer: HandAnswer }>(),
  /** Accepts or declines a join request. */
  "answer asker": request<
    { asker: ReplicaId; letsIn: boolean },
    { kind: "answered asker"; isTold: boolean }
  >(),
  /** Full-text search. Only the leader has an index. `found` is undefined if it could not run. */
  search: request<{ query: TextQuery }, { kind: "found"; found: FoundTexts | undefined }>({
    isIdempotent: true,
  }),
  /** Finds the notes that link to this one or contain its title. */
  mentions: request<
    { note: DocumentId; title: string },
    { kind: "mentioned"; found: FoundMentions | undefined }
  >({ isIdempotent: true }),
  /** Deletes local copies of files that a relay has. `files` is undefined if no relay answered. */
  "free files": request<
    { objects: readonly ObjectRef[] },
    { kind: "freed"; files: readonly BlobId[] | undefined }
  >({ isIdempotent: true }),
};

export type RequestKind = keyof typeof leaderRequests;
type Types<Kind extends RequestKind> = NonNullable<(typeof leaderRequests)[Kind]["types"]>;

export type LeaderRequest<Kind extends RequestKind = RequestKind> = {
  [Each in Kind]: { readonly kind: Each; readonly space: SpaceTag } & Types<Each>["fields"];
}[Kind];

export type Answer<Kind extends RequestKind = RequestKind> = Types<Kind>["reply"];

/** @public */
export type RelayQuestion = LeaderRequest<"invite" | "uninvite" | "token">;

export type RelayAnswer =
  /** @property relay the relay that performed the request. */
  { readonly kind: "done"; readonly relay: RelayOrigin } | Refusal;

/** Also the answer to any request that times out. */
export interface Refusal {
  readonly kind: "refused";
  readonly code: number;
  readonly detail: string;
}
