import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

const cells = new WeakMap<SpaceCore, Cell<readonly number[]>>();

/**
 * The log positions of the user's messages whose push notifications this tab is still preparing.
 * They are not shown as sent yet, because users close the app on seeing that.
 */
export function awaitingPush(core: SpaceCore): Cell<readonly number[]> {
  const cell = cells.get(core) ?? new Cell<readonly number[]>([]);
  cells.set(core, cell);
  return cell;
}
