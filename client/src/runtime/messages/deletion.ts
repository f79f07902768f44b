/** Builds the operations that delete a message, for its author or a space owner. */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { type AmendedMessage, signedId } from "@skein/shared/crdt/op/amendment.ts";
import { outdatedDevices } from "../core/features.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { authorsIn } from "./channel-amendments.ts";

/** Older devices ignore an owner's erasure, and would reject the snapshots that follow it. */
export const allSupportModeration = (core: SpaceCore): boolean =>
  outdatedDevices(core, "moderation").length === 0;

/** Without `erases`, the message is only hidden until an owner's device erases it. */
export function deletionOf(
  core: SpaceCore,
  amended: AmendedMessage,
  erases: boolean,
): RawOperation[] {
  const { id, lamport, timeMs } = amended.message;
  const message = { id: signedId(authorsIn(core), id), lamport };
  const placeholder = { timeMs: amended.expiry ? 0 : timeMs, parent: amended.answers };
  return [
    // Earlier versions only understand the first operation.
    encodeAmendment({ kind: "delete", message }),
    ...(erases ? [encodeAmendment({ kind: "erase", message, ...placeholder })] : []),
  ];
}
