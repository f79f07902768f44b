/** Says where the entries begin that the user must still count as unsent. */
import type { SpaceCore } from "./space-core.ts";

/**
 * The last own entry that others can get. A relay also accepts later ones in a space that the user's
 * other devices have left, but nobody fetches them (left-elsewhere.ts).
 */
export function availableTo({ sent, record }: SpaceCore): number {
  const { storedTo } = sent.get();
  return Math.min(storedTo, record.get().keptAfter ?? storedTo);
}
