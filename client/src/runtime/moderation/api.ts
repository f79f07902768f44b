/** The views' interface to restricting channels, bulk deletion and blocking. All work offline. */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { ChannelField } from "@skein/shared/catalog/channel-fields.ts";

export interface RefusedChange {
  /** Identifies the action. */
  readonly key: string;
  readonly field: ChannelField;
  readonly value: string;
}

export interface Moderation {
  /** Lets only owners post in a channel and change it, or everyone again. Rejects unless the user is an owner. */
  setAnnouncementOnly(channel: DocumentId, isOn: boolean): Promise<void>;
  /** The user's changes to a channel that had no effect, because it became announcement-only before they arrived. */
  refusedChanges(channel: DocumentId): Promise<readonly RefusedChange[]>;
  /**
   * Deletes a member's messages and comments, outside private conversations, and resolves with their number.
   * Rejects unless the user is an owner and the history has loaded.
   */
  deleteMessagesOf(member: MemberId): Promise<number>;
  /** For this user alone, on all their devices and in all spaces. */
  setBlocked(member: MemberId, isBlocked: boolean): Promise<void>;
}
