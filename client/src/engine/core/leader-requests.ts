/**
 * Requests that any tab can send to the leader, the one tab of a device that syncs.
 * `LeaderLink.ask` sends one, and `LeaderTab.answer` sets its handler.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { HandAnswer } from "../api/sync.ts";

/** @typeParam Fields what the request has besides its space. */
export interface LeaderRequest<Fields, Reply> {
  /** Identifies it between tabs. */
  readonly kind: string;
  /** The reply if no leader answers in time. */
  readonly fallback: Reply;
  /** An idempotent request is resent to a new leader, which may already have received it. */
  readonly isIdempotent?: boolean;
  /** Only for the type checker. */
  readonly fields?: Fields;
}

/** A request as it travels between tabs. */
export interface Question {
  readonly kind: string;
  readonly space: SpaceTag;
  readonly fields: unknown;
}

export type RelayAnswer =
  /** @property relay the relay that performed the request. */
  | { readonly kind: "done"; readonly relay: RelayOrigin }
  | { readonly kind: "refused"; readonly code: number; readonly detail: string };

const toRelay = <Fields>(kind: string): LeaderRequest<Fields, RelayAnswer> => ({
  kind,
  fallback: { kind: "refused", code: codes.deadline, detail: "no tab of this device is connected" },
});

export const inviteRequest = toRelay<{
  codeHash: Uint8Array;
  expiresMs: number;
  uses: number;
  preview: Uint8Array;
  keys: Uint8Array;
}>("invite");

export const uninviteRequest = toRelay<{ codeHash: Uint8Array }>("uninvite");

/** Presents the operator's token to the space's relay. */
export const tokenRequest = toRelay<string>("token");

/** For a manual direct connection (hand-codes.ts): submits a code, or requests a new one. */
export const handRequest: LeaderRequest<string | undefined, HandAnswer> = {
  kind: "hand",
  fallback: { kind: "refused", reason: "failed" },
};
