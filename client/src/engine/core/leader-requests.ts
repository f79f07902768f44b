/**
 * Declares the requests that any tab can send to the leader, the one tab of a device that syncs.
 * `EngineLink.ask` sends them, and the type checker demands a handler for each in compose/app-answers.ts.
 */
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { BlobId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { HandAnswer } from "../api/sync.ts";

export interface Declaration<Fields, Reply> {
  /** An idempotent request is resent to a new leader, which may already have received it. */
  readonly isIdempotent: boolean;
  /** Only for the type checker. */
  readonly types?: { readonly fields: Readonly<Fields>; readonly reply: Readonly<Reply> };
}

/** @typeParam Fields what the request has besides `kind` and `space`. */
export const request = <Fields, Reply>({ isIdempotent = false } = {}): Declaration<
  Fields,
  Reply
> => ({
  isIdempotent,
});

export const engineRequests = {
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
  /** Deletes local copies of files that a relay has. `files` is undefined if no relay answered. */
  "free files": request<
    { objects: readonly ObjectRef[] },
    { kind: "freed"; files: readonly BlobId[] | undefined }
  >({ isIdempotent: true }),
};

/** An application adds its requests to this interface, and to `EngineLink.requests`. */
export interface LeaderRequests extends Readonly<typeof engineRequests> {}

export type RequestKind = keyof LeaderRequests;
type Types<Kind extends RequestKind> = NonNullable<LeaderRequests[Kind]["types"]>;

export type LeaderRequest<Kind extends RequestKind = RequestKind> = {
  [Each in Kind]: { readonly kind: Each; readonly space: SpaceTag } & Types<Each>["fields"];
}[Kind];

export type Answer<Kind extends RequestKind = RequestKind> = Types<Kind>["reply"];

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
