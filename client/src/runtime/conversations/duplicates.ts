/** Groups the direct conversations that the same members started without knowing of each other's. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { ConversationRow } from "../chat/api.ts";

/**
 * Returns the fields that override each duplicate's own. Sorting by tag gives the same order on
 * every device.
 */
export function mergeDuplicates(
  rows: readonly ConversationRow[],
): ReadonlyMap<SpaceTag, Partial<ConversationRow>> {
  const merged = new Map<SpaceTag, Partial<ConversationRow>>();
  for (const [audience, group] of Map.groupBy(rows, (row) => row.audience)) {
    if (audience === undefined || group.length < 2) continue;
    group.sort((a, b) => (a.space < b.space ? -1 : 1));
    const together = {
      parts: group.map(({ space, channel }) => ({ space, channel })),
      unread: group.reduce((sum, { unread }) => sum + unread, 0),
      wanted: group.reduce((sum, { wanted }) => sum + wanted, 0),
      pinned: group.some(({ pinned }) => pinned),
      archived: group.every(({ archived }) => archived),
      stays: group
        .flatMap(({ stays }) => stays ?? [])
        .sort((a, b) => (b.setMs ?? 0) - (a.setMs ?? 0))[0],
    };
    group.forEach(({ space }, index) => merged.set(space, { ...together, isDuplicate: index > 0 }));
  }
  return merged;
}
