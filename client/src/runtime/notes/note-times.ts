/**
 * The time of each note's last edit. It is read only while a view subscribes, to sort notes by it.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Limits refreshes, so that the list does not reorder with every word typed. */
const readEveryMs = 2_000;

export function noteTimes(core: SpaceCore): Observable<ReadonlyMap<DocumentId, number>> {
  const times = new Cell<ReadonlyMap<DocumentId, number>>(new Map());
  const { device, tag } = core;
  const read = async () => {
    const tails = await device.models.tails(tag);
    const now = new Map(
      tails.flatMap(({ document, changedMs }) =>
        changedMs === undefined ? [] : [[document, changedMs] as const],
      ),
    );
    if (!sameValue(now, times.get())) times.set(now);
  };
  const readNow = () => {
    void device.troubles.attempt(`note times ${tag}`, read());
  };
  const soon = device.scheduler.coalesce(readEveryMs, readNow);
  return {
    get: () => times.get(),
    subscribe(listener) {
      const undo = [times.subscribe(listener), core.onApplied.on(() => soon.request())];
      readNow();
      return () => {
        for (const each of undo) each();
      };
    },
  };
}
