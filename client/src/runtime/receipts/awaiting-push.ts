import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

const cells = new WeakMap<SpaceCore, Cell<readonly number[]>>();

/** Own entries whose pushes this tab is preparing. They show no tick yet, since people close the app on seeing it. */
export function awaitingPush(core: SpaceCore): Cell<readonly number[]> {
  const cell = cells.get(core) ?? new Cell<readonly number[]>([]);
  cells.set(core, cell);
  return cell;
}
