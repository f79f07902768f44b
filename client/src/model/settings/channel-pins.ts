/** Encodes a user's own pin on a channel as a personal setting (docs/protocol.md section 4.2). */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

export const channelPinKey = (space: SpaceTag, channel: DocumentId): string =>
  `pinned/${space}/${channel}`;

export const channelPinValue = (isPinned: boolean): string => (isPinned ? "1" : "");
