/** Provides the name and unread count that the list of spaces shows. */
import { derived, type Observable } from "../../platform/observable.ts";
import { storageTask } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { currentName } from "../core/space-kind.ts";

export function spaceNameOf(core: SpaceCore): Observable<string> {
  return derived([core.membership, core.record], () => currentName(core));
}

/**
 * Copies the name to the space's record, which the next start reads first. Returns the unsubscribe
 * function.
 */
export function storeName(core: SpaceCore, current: Observable<string | undefined>): () => void {
  const task = storageTask(core.device, `name ${core.tag}`, async () => {
    const name = current.get();
    if (name === undefined || name === core.record.get().name) return;
    await core.changeRecord((record) => ({ ...record, name }));
  });
  const unsubscribe = current.subscribe(task.request);
  return () => {
    unsubscribe();
    task.close();
  };
}
