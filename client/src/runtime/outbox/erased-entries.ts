/**
 * Notifies this tab and the others that entries were erased, so that only their headers remain.
 */
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { fileKind, fileOf, objectsOf } from "@skein/shared/chat/file.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import { changesText } from "@skein/shared/crdt/op/amendment.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import type { ErasedEntry, SpaceCore } from "../../engine/core/space-core.ts";

/** @param entries with their content from before the erasure. */
export function announceErased(core: SpaceCore, entries: readonly DecryptedEntry[]): void {
  for (const { replica, seq, plain } of entries) {
    if (plain === undefined) continue;
    const { document, lamport, operations } = plain;
    const messages = operations.flatMap((operation, index) => {
      if (postOf(operation) !== undefined)
        return orderKey({ id: { replica, seq, index }, lamport });
      const op = amendmentOf(operation);
      return op !== undefined && changesText(op) ? orderKey(op.message) : [];
    });
    const files = operations.flatMap((operation) =>
      operation.kind === fileKind ? (fileOf(operation) ?? []) : [],
    );
    const entry: ErasedEntry = {
      document,
      replica,
      seq,
      messages,
      objects: files.flatMap(objectsOf),
    };
    core.device.tabs.post({ kind: "hollow", space: core.tag, entry });
    core.onErased.emit(entry);
  }
}
