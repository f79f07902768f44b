/**
 * The views' interface to channels, conversations, messages and delivery receipts. A message has a
 * key, which identifies its row in this tab, and once stored a name, the same on every device.
 */
import type { Poll } from "@skein/shared/chat/poll.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { Fact, Statement, Version } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { ChannelStays } from "@skein/shared/catalog/catalog-view.ts";
import type { NotifyLevel } from "../../model/settings/notify-settings.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { TextRefusal } from "@skein/shared/chat/message-text.ts";
import type { MemberMention } from "../../model/chat/member-mentions.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";

/** The limit of an open channel while messages arrive. Scrolling and jumping load fewer. */
export const loadedMessagesMax = 2_000;

export interface NewConversation {
  readonly kind: "private" | "direct";
  /** The name of a private channel. */
  readonly name?: string;
  /** The members, excluding the user. */
  readonly others: readonly MemberId[];
}

export interface ChannelRow {
  readonly id: DocumentId;
  readonly name: string;
  readonly topic: string | undefined;
  readonly archived: boolean;
  readonly pinned: boolean;
  /** The user pinned it in their own lists (`channelPinKey`). A conversation uses `pinned`. */
  readonly isPinnedForMe?: boolean;
  /** The message retention period and who set it. Undefined if it was never set. */
  readonly stays: ChannelStays | undefined;
  /** The space's first channel, which cannot be archived. */
  readonly general: boolean;
  /** Only owners can post, edit, pin and change the channel. */
  readonly isAnnouncementOnly?: boolean;
  /** It is announcement-only, or was. */
  readonly hasRestrictions?: boolean;
  readonly unread: number;
  /** The unread count, filtered by the user's notification level. */
  readonly wanted: number;
  readonly notify: NotifyLevel;
}

/** A summary of the unread messages in a channel. */
export interface ChannelNews {
  readonly channel: DocumentId;
  /** Set if the channel holds this note's comments. */
  readonly note?: DocumentId;
  /** Set if the channel is in a conversation, rather than in the space itself. */
  readonly conversation?: SpaceTag;
  readonly count: number;
  /** There are older unread messages beyond those counted. */
  readonly isMore: boolean;
  /** Sorted by message count, highest first. */
  readonly authors: readonly { readonly member: MemberId | undefined; readonly count: number }[];
  /** Messages that mention the user or the whole channel, oldest first. */
  readonly mentions: readonly Mention[];
  /** The first unread message, for `OpenChannel.reach`. Undefined if it has not arrived yet. */
  readonly first: string | undefined;
}

export interface Mention {
  /** The message reference to pass to `OpenChannel.reach`. */
  readonly message: string;
  readonly author: MemberId | undefined;
  readonly atMs: number;
  readonly excerpt: string;
  /** Whether it assigns a task to the user. The excerpt is then the task. */
  readonly isTask?: boolean;
}

export interface ConversationRow {
  readonly space: SpaceTag;
  /** The conversation's only channel. */
  readonly channel: DocumentId;
  readonly kind: "private" | "direct";
  /** A direct conversation is named after its other members. */
  readonly name: string;
  readonly topic: string | undefined;
  /** `called` is the display name, disambiguated if another member has the same name. */
  readonly others: readonly {
    readonly id: MemberId;
    readonly name: string;
    readonly called: string;
  }[];
  /** Members who left voluntarily. */
  readonly gone: readonly MemberId[];
  /**
   * Invited members who have received nothing, because none of their devices has joined yet. This
   * device provides their keys.
   */
  readonly awaited: readonly MemberId[];
  readonly unread: number;
  /** The unread count, filtered by the user's notification level. */
  readonly wanted: number;
  /** Applies only to this user's list. */
  readonly pinned: boolean;
  readonly archived: boolean;
  readonly stays?: ChannelStays | undefined;
  /** A direct conversation that everyone else has left. */
  readonly isDeserted?: boolean;
  /** The user was removed from it. Such a conversation is never idle. */
  readonly isRemoved?: boolean;
  /** Equal for direct conversations with the same current and former members. */
  readonly audience?: string;
  /** Set if several have that `audience`. Counts, placement and `stays` then cover them all. */
  readonly parts?: readonly Pick<ConversationRow, "space" | "channel">[];
  /** It is one of the `parts` other than the first, so lists omit it. */
  readonly isDuplicate?: boolean;
}

export interface OpenChannel {
  /** In a merged timeline, the channel that stores a message. */
  partOf?(message: string): OpenChannel;
  readonly id: DocumentId;
  /**
   * The loaded window of messages, oldest first. `loadOlder` and `loadNewer` move it and unload
   * distant messages. The user's new messages appear at the end immediately.
   */
  readonly messages: Observable<readonly Message[]>;
  readonly hasOlder: Observable<boolean>;
  readonly hasNewer: Observable<boolean>;
  /** Older messages are being downloaded. A later `loadOlder` returns them. */
  readonly olderComing: Observable<boolean>;
  loadOlder(): Promise<void>;
  loadNewer(): Promise<void>;
  /** Moves the window to the end of the channel. */
  toNewest(): Promise<void>;
  /** The newest 500 pins, newest first, without deleted messages. They load after opening. */
  readonly pinned: Observable<readonly Message[]>;
  /**
   * Posts a message. It is refused with a reason if it is empty, too long or not valid text; the
   * composer then keeps it.
   * @param answered the key or name of the parent message.
   * @param files attachments already passed to `SpaceFiles.say`. With files, `text` may be empty.
   * @param fact makes it a statement (model/chat/statements.ts). `text` then holds only mentions.
   */
  post(
    text: string,
    answered?: string,
    files?: readonly AttachedFile[],
    fact?: Fact,
  ): Promise<PostResult>;
  /** Adds the user's own part to a statement, given by key or name. Does nothing if it is missing. */
  attest(message: string, data: Uint8Array): Promise<void>;
  /**
   * Replaces the text of one of the user's messages, given by key or name. The text may be empty if
   * the message has files. Rejects if the message is missing or deleted.
   */
  edit(message: string, text: string): Promise<PostResult>;
  /**
   * Hides a message immediately, and deletes it for everyone after a few seconds or when the page
   * or channel closes. Only owners can remove others' messages. Returns an undo function, which
   * returns false if it is too late.
   */
  remove(message: string): () => boolean;
  /** Adds or removes a reaction. In a poll with one answer, a vote replaces the previous one. */
  react(message: string, emoji: string, given: boolean): Promise<void>;
  pin(message: string, pinned: boolean): Promise<void>;
  /** Moves the window to a key or name. Resolves with the key, or undefined if not stored here. */
  reach(message: string): Promise<string | undefined>;
  /** Returns a loaded message's name: the reference that quotes, links and `reach` use. */
  nameOf(message: string): string | undefined;
  /** Like `reach`, for the first message at or after `atMs`, or else the newest one. */
  reachDay(atMs: number): Promise<string | undefined>;
  /** Computed lazily, per message. */
  receipt(message: string): Observable<Receipt>;
  info(message: string): Observable<MessageInfo>;
  /** Call this after the message has been visible for a second to an active user. */
  markRead(message: string): void;
  /**
   * The message at which the unread divider goes, for `reach`: the first that was unread when the
   * channel opened, arrived while the user was away, or was marked unread. Undefined if all are
   * read.
   */
  readonly firstUnread: Observable<string | undefined>;
  /** Marks this and all later messages unread for this user, until the channel is next opened. */
  markUnread(message: string): Promise<void>;
  /** Marks all received messages as read, which also updates their authors' receipts. */
  markAllRead(): Promise<void>;
  /** Call this on every keystroke. Others see a typing indicator, which expires automatically. */
  typing(): void;
  /** Shared by all views of this channel in the tab, and kept after they close. */
  readonly draft: Observable<Draft>;
  /**
   * The current state of the message that the draft edits, or else replies to, even outside the
   * window. Undefined if it is not on this device.
   */
  readonly draftAbout: Observable<Message | undefined>;
  changeDraft(change: Partial<Draft>): void;
  close(): void;
}

/** The part of a channel that a displayed message needs for its receipt and its actions. */
export type MessageChannel = Pick<
  OpenChannel,
  "id" | "nameOf" | "receipt" | "react" | "pin" | "edit" | "remove" | "markUnread"
>;

/** A channel's unsent input. It refers to messages by name (see `nameOf`). */
export interface Draft {
  readonly text: string;
  /** The parent message that `text` replies to. */
  readonly answers?: string | undefined;
  /**
   * An edit in progress, which suspends the draft's `text`. It is dropped if its message is
   * deleted. Its own `text` is absent until the user changes something.
   */
  readonly edit?: { readonly message: string; readonly text?: string } | undefined;
  /** Unsent text in the thread panel, by the name of the thread's first message. */
  readonly threads?: Readonly<Record<string, string>> | undefined;
}

export type PostResult =
  | { readonly kind: "posted"; readonly message: string }
  | TextRefusal
  | { readonly kind: "failed"; readonly trouble: Trouble };

export interface Message {
  /** replica:seq:index, unique and stable. */
  readonly key: string;
  readonly author: MemberId | undefined;
  readonly authorName: string;
  readonly isMine: boolean;
  readonly text: string;
  /** `text` then words it for the user. */
  readonly statement?: Statement;
  /** When `text` changes by itself, because nobody can answer its call any more. */
  readonly rewordsAtMs?: number;
  /** Its call went on under another message, so no list shows this one. */
  readonly isMerged?: boolean;
  /** `text` then has its question and options. Votes are among the reactions. */
  readonly poll?: Poll;
  /** The poll closed before a vote or withdrawal by the user, which therefore does not count. */
  readonly hasLateVote?: boolean;
  /** The members that `text` mentions, under their current names. Any other `@Name` matches by name. */
  readonly mentions?: readonly MemberMention[] | undefined;
  /** `text` has `@everyone`, and its author was an owner when writing it. */
  readonly mayMentionEveryone?: boolean | undefined;
  /** The author's wall clock: for display only, order never depends on it. */
  readonly atMs: number;
  /** True until the message is committed to disk. */
  readonly pending: boolean;
  /** If true, `text` and the fields below are empty, except for `answers`. */
  readonly isDeleted: boolean;
  /** An owner other than its author deleted it. */
  readonly isRemovedByOwner?: boolean;
  /** It was posted in an announcement-only channel, and only its author sees it. */
  readonly isRefused?: boolean;
  /** The user's last edit, if an announcement-only channel refused it. */
  readonly refusedEdit?: string;
  /** Likewise for the user's pinning or unpinning. */
  readonly refusedPin?: "pin" | "unpin";
  /** The user has blocked its author. */
  readonly isBlocked?: boolean;
  /** The versions before each edit, oldest first. Empty if it was never edited. */
  readonly earlier: readonly Version[];
  readonly reactions: readonly Reaction[];
  readonly answers: Quote | undefined;
  /** The number of replies on this device. A modified app can add some that no thread shows. */
  readonly answered: number;
  readonly isPinned: boolean;
  readonly files: readonly AttachedFile[];
  /** When the message expires. Undefined if it is permanent or not committed yet. */
  readonly expiresMs: number | undefined;
}

export interface SavedRow {
  readonly place: MessagePlace;
  readonly message: Message;
}

export interface SavedList {
  /** Most recently saved first, without deleted and expired messages. Undefined until they are read. */
  readonly rows: Observable<readonly SavedRow[] | undefined>;
  close(): void;
}

/** A message with all its direct and indirect replies. */
export interface OpenThread {
  /** In channel order. Starts with the root message unless `isCut`. */
  readonly messages: Observable<readonly Message[]>;
  /** Messages may be missing anywhere, except the one that the thread was opened with. */
  readonly isCut: Observable<boolean>;
  /** Returns the name of one of these messages, for `reach` and `post`. */
  nameOf(key: string): string | undefined;
  /** Like `OpenChannel.markRead`, but the channel's earlier messages stay unread. */
  markRead(key: string): void;
  close(): void;
}

export interface Reaction {
  readonly emoji: string;
  readonly names: readonly string[];
  readonly isMine: boolean;
  /** The members' ids, if this is a vote. Names cannot tell namesakes apart. */
  readonly voters?: readonly string[];
}

/** The current state of a reply's parent message. */
export interface Quote {
  /** The message reference to pass to `reach`. */
  readonly message: string;
  /**
   * `awaited` while the database lookup is in progress. `not here` may still arrive. `gone` left no
   * trace: it was cancelled, refused, or has expired.
   */
  readonly state: "here" | "deleted" | "gone" | "not here" | "awaited";
  readonly authorName: string;
  readonly text: string;
}

export interface Receipt {
  readonly level: "saving" | "waiting" | "sent" | "delivered" | "read" | "failed";
  readonly delivered: number;
  readonly read: number;
  /** The number of recipients, excluding the user. */
  readonly of: number;
  /** The number of recipients who share read receipts. 0 if the user does not share them. */
  readonly sharing: number;
  /** Set if sending has failed permanently. */
  readonly reason: SendingFault | undefined;
  /**
   * The part that only this device has in full, although others may have the message. An unsent
   * file holds `level` at "waiting". An unsent edit or deletion does not affect `level`, which
   * never decreases.
   */
  readonly waitsFor?: "file" | "change";
  /** The space is still loading, so the other fields mean nothing yet. */
  readonly isUnknown?: true;
}

/** A reason for not sending that will not resolve by itself. Network errors are not included. */
export type SendingFault =
  /** The relay refuses the space or this device. */
  | { readonly kind: "refused"; readonly code: number; readonly relay: string }
  /** The user became a reader before it was sent. */
  | { readonly kind: "read only" }
  /** It was sent, but an owner who had not seen it removed or demoted the user, so others ignore it. */
  | { readonly kind: "does not count"; readonly isRemoved?: boolean }
  /** Everyone else left the direct conversation without receiving it. */
  | { readonly kind: "no recipient" }
  /** The channel became announcement-only before it arrived. */
  | { readonly kind: "announcements only" }
  /** It, or an earlier entry, is corrupted on this device's disk. */
  | { readonly kind: "damaged" };

interface MessageOnDevice {
  readonly replica: ReplicaId;
  readonly level: "waiting" | "delivered" | "read";
  readonly byMs: number | undefined;
}

export interface MessageInfo {
  readonly members: readonly {
    readonly member: MemberId;
    readonly name: string;
    readonly level: "waiting" | "delivered" | "read";
    /** An upper bound on when the level was reached, not the exact time. */
    readonly byMs: number | undefined;
    /** Whether the member shares read receipts. */
    readonly sharesReads: boolean;
    readonly devices: readonly MessageOnDevice[];
  }[];
  readonly myOtherDevices: readonly MessageOnDevice[];
  readonly sentByMs: number | undefined;
}

/** Parses a message name (`lamport@replica:seq:index`). Undefined if it is malformed. */
export function stampOfName(name: string): Stamp | undefined {
  const [, lamport, replica, seq, index] = /^(\d+)@([0-9a-f]+):(\d+):(\d+)$/.exec(name) ?? [];
  if (replica === undefined) return undefined;
  const id = { replica: replica as ReplicaId, seq: Number(seq), index: Number(index) };
  return { id, lamport: Number(lamport) };
}
