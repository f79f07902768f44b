/** Builds the operations that delete a message, for its author or a space owner. */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { type AmendedMessage, signedId } from "@skein/shared/crdt/op/amendment.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { authorsIn } from "./channel-amendments.ts";

/** `delete` hides the message at once. `erase` removes its content when that is safe. */
export function deletionOf(core: SpaceCore, amended: AmendedMessage): RawOperation[] {
  const { id, lamport, timeMs } = amended.message;
  const message = { id: signedId(authorsIn(core), id), lamport };
  const placeholder = { timeMs: amended.expiry ? 0 : timeMs, parent: amended.answers };
  return [
    encodeAmendment({ kind: "delete", message }),
    encodeAmendment({ kind: "erase", message, ...placeholder }),
  ];
}
