/** What snapshots do with the operations of chat and notes. */
import { toHex } from "../../bytes/bytes.ts";
import { amendmentOf } from "../../chat/amendment.ts";
import { postOf } from "../../chat/post.ts";
import type { RawOperation } from "../../crdt/crdt.ts";
import { orderKey } from "../../crdt/order-key.ts";
import type { ForkPoint } from "../../device/snapshot/fork-point.ts";
import type { RebaseRules } from "../../device/snapshot/rebase.ts";
import { signerOf } from "../../log/branch.ts";
import { versionNameKind } from "../../note/note-kinds.ts";
import { withMessagesMoved } from "../moved-messages.ts";
import { modelOf } from "../operation-kinds.ts";
import { checkpointRules } from "./checkpoint-rules.ts";
import type { CheckpointRules } from "../../device/snapshot/checkpoint-builder.ts";

export const snapshotRules: CheckpointRules & RebaseRules = {
  ...checkpointRules,
  knows: (kind) => modelOf(kind) !== "deferred",
  overwrittenKey,
  moved: withMessagesMoved,
  amendedAt,
  messageOf: postOf,
};

function amendedAt(operation: RawOperation): number | undefined {
  const op = amendmentOf(operation);
  return op && op.kind !== "answer" && "message" in op ? op.message.lamport : undefined;
}

function overwrittenKey(operation: RawOperation, { log, sharedTo }: ForkPoint): string | undefined {
  // The first eight bytes identify the version.
  if (operation.kind === versionNameKind)
    return `version/${toHex(operation.payload.subarray(0, 8))}`;
  const op = amendmentOf(operation);
  if (op?.kind !== "edit" && op?.kind !== "pin" && op?.kind !== "unpin") return undefined;
  const { replica, seq } = op.message.id;
  // After the fork, the copies use the same stamps for different messages.
  if (replica === signerOf(log) && seq > sharedTo) return undefined;
  return `${op.kind === "edit" ? "text" : "pin"}/${orderKey(op.message)}`;
}
