/** Tells the user's own departure from a removal, since both end with keys that exclude them. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decodeOwnSpace, ownSpaceKey } from "@skein/shared/space/own-space.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Whether the user has left the space, on this device or another. */
export function hasUserLeft(core: SpaceCore, personal: PersonalSettings | undefined): boolean {
  const { left, isLeftElsewhere, removed } = core.record.get();
  if (removed === undefined || removed.by !== undefined) return false;
  const me = core.membership.get().members.get(core.me);
  if (left === "leaving" || isLeftElsewhere || (me?.hasLeft && me.removedBy === undefined))
    return true;
  const bytes = personal?.bytesOf(ownSpaceKey(core.tag));
  const listed = bytes && decodeOwnSpace(bytes);
  return !isMalformed(listed) && listed?.state === "left";
}
