import { Cell } from "../../platform/observable.ts";
import type { EngineCore } from "../core/engine-core.ts";

const cells = new WeakMap<EngineCore, Cell<readonly number[]>>();

/**
 * The log positions of the user's messages whose push notifications this tab is still preparing.
 * They are not shown as sent yet, because users close the app on seeing that.
 */
export function awaitingPush(core: EngineCore): Cell<readonly number[]> {
  const cell = cells.get(core) ?? new Cell<readonly number[]>([]);
  cells.set(core, cell);
  return cell;
}
