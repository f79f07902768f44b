/** What of a channel is unread to this person, as the database has it. */
import { type OrderKey, orderKey } from "@skein/shared/chat/order-key.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Unread } from "@skein/shared/device/message-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";

export interface Looking {
  /** As many of the newest are looked at. */
  readonly countMax: number;
  /** From here on all is unread, whatever the mark says: this person wants it so. */
  readonly from?: OrderKey | undefined;
}

export interface UnreadHere extends Unread {
  /** Where this person came into the space: what was said before is not unread to them. */
  readonly since: OrderKey;
}

/** Undefined before this person is in. */
export async function unreadMessages(
  core: SpaceCore,
  channel: DocumentId,
  mark: VersionVector,
  { countMax, from }: Looking,
): Promise<UnreadHere | undefined> {
  const outline = core.preview?.outline;
  const me = outline ?? core.membership.get().members.get(core.me);
  if (me === undefined) return undefined;
  const since = orderKey(me.since);
  const { models } = core.device;
  const bounds = { since, from };
  const own = outline ? new Set(outline.own) : core.ownReplicas();
  return { since, ...(await models.unread(core.tag, channel, mark, own, countMax, bounds)) };
}
