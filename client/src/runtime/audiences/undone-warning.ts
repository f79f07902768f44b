/** The stored warning that a new reader's changes were undone (devices/work-journal.ts shows it). */
import { forgetBeside } from "../../engine/core/beside-database.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export const undoneWarningName = (undoneTo: number): string => `work/undone${undoneTo}/0`;

/** The messages that it quotes are sent once the user can write, and can then be deleted. */
export function forgetOutdatedWarning(core: SpaceCore): void {
  const { undoneTo } = core.record.get();
  if (undoneTo === undefined || !core.mayWrite) return;
  const name = undoneWarningName(undoneTo);
  for (const each of [`${name}/text`, name]) forgetBeside(core, each);
}
