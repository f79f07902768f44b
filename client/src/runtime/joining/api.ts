import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { LeaderRequest } from "../../engine/core/leader-requests.ts";

/** Accepts or declines a join request. The reply says whether that was delivered. */
export const answerRequest: LeaderRequest<
  { readonly asker: ReplicaId; readonly letsIn: boolean },
  boolean
> = {
  kind: "answer asker",
  fallback: false,
};
