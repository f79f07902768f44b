/** Reads the user's unread messages in a channel from the database. */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Unread } from "@skein/shared/read-models/message-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { unreadSince } from "../../engine/core/unread-since.ts";

export interface UnreadQuery {
  /** How many of the newest messages to examine. */
  readonly countMax: number;
  /** The "mark unread" flag: everything from here on is unread, regardless of the mark. */
  readonly from?: OrderKey | undefined;
}

export interface UnreadHere extends Unread {
  /** The position at which the user joined the space. Earlier messages do not count as unread. */
  readonly since: OrderKey;
}

/** Returns undefined until the user is a member. */
export async function unreadMessages(
  core: SpaceCore,
  channel: DocumentId,
  mark: VersionVector,
  { countMax, from }: UnreadQuery,
): Promise<UnreadHere | undefined> {
  const outline = core.preview?.outline;
  const joined = outline?.since ?? unreadSince(core);
  if (joined === undefined) return undefined;
  const since = orderKey(joined);
  const { queries } = core.device;
  const bounds = { since, from };
  const own = outline ? new Set(outline.own) : core.ownReplicas();
  return { since, ...(await queries.unread(core.tag, channel, mark, own, countMax, bounds)) };
}
