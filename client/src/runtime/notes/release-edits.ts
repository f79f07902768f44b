/** Deletes a note's retained edits (retained-edits.ts) once they have met all others and are settled. */
import { covers } from "@skein/shared/clock/version-vector.ts";
import {
  deleteRetainedEdits,
  isUpdate,
  notesWithRetainedEdits,
  retainedEdits,
} from "@skein/shared/device/retained-edit-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";

export async function releaseEdits({
  core,
  catalog,
  notes,
}: Pick<Space, "core" | "catalog" | "notes">): Promise<void> {
  const { device, tag } = core;
  for (const note of await notesWithRetainedEdits(device.kv, tag)) {
    // A device without write access settles nothing, and its edits may have been undone.
    if (core.mayWrite) {
      if (!(await hasMetAll(core, note))) continue;
      const head = core.head.get();
      await catalog.painted;
      await notes.crossings.settle(note);
      // A settlement can itself cross another device's.
      if (core.head.get() > head) continue;
    }
    await device.kv.write([stores.versions], "relaxed", async (tx) =>
      deleteRetainedEdits(tx, tag, note),
    );
  }
}

/**
 * Whether the author of any crossing edit that is not here yet has, or will get, this device's edits
 * while it still retains its own. A single relay ensures that, and otherwise only receipts do.
 */
async function hasMetAll(core: SpaceCore, note: DocumentId): Promise<boolean> {
  const { device, tag, catchUp } = core;
  if (await device.store.isPartial(tag)) return false;
  const isSent = core.pending === 0 && core.hasApplied(core.head.get());
  if (isSent && core.record.get().relays.length <= 1 && catchUp.isCompleteNow) return true;
  if (!catchUp.isInSync.get()) return false;
  const edits = await device.kv.read([stores.versions], (tx) => retainedEdits(tx, tag, note));
  const own = edits?.steps.filter(isUpdate).findLast(({ id }) => id.replica === core.replica);
  return isWithAllEditors(core, own?.id.seq ?? 0);
}

const isWithAllEditors = (core: SpaceCore, seq: number): boolean =>
  [...core.membership.get().members.values()]
    .flatMap(({ role, hasLeft, replicas }) => (role === "reader" || hasLeft ? [] : replicas))
    .every(
      ({ replica }) => replica === core.replica || covers(core.board.clock(replica), core.log, seq),
    );
