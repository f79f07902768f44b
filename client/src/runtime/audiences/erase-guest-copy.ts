/**
 * Erases the copy of a link that has ended, here and at the relay. The host leaves its space next,
 * so a later deletion of the note could not reach it.
 */
import { dueRelayErasures } from "@skein/shared/read-models/expiry-queue.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { erasedOnDevice } from "../erasure/erase-notes.ts";
import type { Space } from "../../engine/space.ts";

const checkEveryMs = 200;
const checksMax = 50;

/** Resolves with false if the relay has not erased it after ten seconds. */
export async function eraseGuestCopy(guests: Space): Promise<boolean> {
  const { core, catalog, tag } = guests;
  const copy = guestNoteId(tag);
  await catalog.untilCurrent();
  if (!guests.catalog.deleted.get().has(copy)) {
    // A guest's modified app can have unlisted it.
    await catalog.createNotes([{ id: copy, title: "" }]);
    await guests.catalog.editNotes((engine, timeMs) =>
      engine.despiteLocks(() => engine.trashNote(copy, true, timeMs)),
    );
    await guests.deletion.request([copy]);
  }
  for (let checks = 0; checks < checksMax; checks++) {
    const isErased = (await erasedOnDevice(core)).has(copy);
    if (isErased && (await dueRelayErasures(core.device.kv, tag, 0, 1)).length === 0) return true;
    await core.device.scheduler.sleep(checkEveryMs);
  }
  return false;
}
