/** Decides whether loading an update now would interrupt the user, in this tab or another. */
import { callLockSuffix } from "../../platform/call-port.ts";
import { hasUnsaved } from "./unsaved.ts";

const holdLock = "skein:hold update";

/** Drafts survive a reload. Unsaved changes, running imports and the input of a dialog do not. */
export const isBusy = (): boolean =>
  hasUnsaved() || document.querySelector("[role=dialog], [role=alertdialog]") !== null;

/** Keeps all tabs from loading an update until `until` resolves. */
export function holdUpdate(until: Promise<void>): void {
  void navigator.locks.request(holdLock, { mode: "shared" }, () => until);
}

/** An update ends the work of every tab, because it upgrades their database. */
export async function isUpdateHeld(): Promise<boolean> {
  const { held = [] } = await navigator.locks.query();
  return held.some(({ name = "" }) => name === holdLock || name.endsWith(callLockSuffix));
}
