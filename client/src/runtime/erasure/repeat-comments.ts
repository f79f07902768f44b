/** Writes this device's comments on a restored note again, if no owner could supply their entries. */
import { amendmentOf, encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { keyOfId, type RawOperation, type Stamp } from "@skein/shared/crdt/crdt.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { ComparedEntry } from "./compare-bodies.ts";

/** @param lost entries that the relay lacks, ascending within each log. */
export async function repeatOwnComments(
  core: SpaceCore,
  lost: readonly ComparedEntry[],
): Promise<void> {
  /** Edits, replies and reactions must refer to the new comments. */
  const repeated = new Map<string, Stamp>();
  const redirect = (operation: RawOperation): RawOperation => {
    const amendment = amendmentOf(operation);
    if (amendment === undefined || !("message" in amendment)) return operation;
    const message = repeated.get(keyOfId(amendment.message.id));
    return message === undefined ? operation : encodeAmendment({ ...amendment, message });
  };
  const replica = core.signerOf(core.log);
  for (const { plain, seq, note } of lost.filter((entry) => entry.replica === core.log)) {
    if (plain?.document !== commentsOn(core.device.suite, note)) continue;
    const operations = plain.operations.map(redirect);
    const { head, index, lamport } = await core.append(plain.document, () => operations);
    for (const at of operations.keys()) {
      const id = { replica, seq: head.to, index: index + at };
      repeated.set(keyOfId({ replica, seq, index: at }), { id, lamport });
    }
  }
}
