/** What the views know of channels and conversations, their messages, and how far these have come. */
import type { Poll } from "@skein/shared/chat/poll.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { Version } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { ChannelStays } from "@skein/shared/space/catalog-view.ts";
import type { NotifyLevel } from "../../model/settings/notify-settings.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Trouble } from "./app.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { TextRefusal } from "@skein/shared/chat/message-text.ts";
import type { MemberMention } from "../../model/chat/member-mentions.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";

export interface NewConversation {
  readonly kind: "private" | "direct";
  /** Of a private channel. */
  readonly name?: string;
  /** Without me. */
  readonly others: readonly MemberId[];
}

export interface ChannelRow {
  readonly id: DocumentId;
  readonly name: string;
  readonly topic: string | undefined;
  readonly archived: boolean;
  readonly pinned: boolean;
  /** How long messages stay, and who has set that; undefined if nobody ever did. */
  readonly stays: ChannelStays | undefined;
  /** The first one, which stays. */
  readonly general: boolean;
  /** Only owners can post, edit, pin and change the channel. */
  readonly isAnnouncementOnly?: boolean;
  /** It is announcement-only, or was. */
  readonly hasRestrictions?: boolean;
  readonly unread: number;
  /** As much of it as this person wants to be called for. */
  readonly wanted: number;
  readonly notify: NotifyLevel;
}

/** What others said in a channel while this person did not look. */
export interface ChannelNews {
  readonly channel: DocumentId;
  /** On which it has the comments. */
  readonly note?: DocumentId;
  /** What it is in, if not in the space itself. */
  readonly conversation?: SpaceTag;
  readonly count: number;
  /** There is more, further back. */
  readonly isMore: boolean;
  /** Who wrote most comes first. */
  readonly authors: readonly { readonly member: MemberId | undefined; readonly count: number }[];
  /** What names this person, or everybody in the channel; oldest first. */
  readonly mentions: readonly Mention[];
  /** For `OpenChannel.reach`; undefined where it is still on its way. */
  readonly first: string | undefined;
}

export interface Mention {
  /** For `OpenChannel.reach`. */
  readonly message: string;
  readonly author: MemberId | undefined;
  readonly atMs: number;
  readonly excerpt: string;
}

export interface ConversationRow {
  readonly space: SpaceTag;
  /** Its only channel. */
  readonly channel: DocumentId;
  readonly kind: "private" | "direct";
  /** A direct one is called after the others in it. */
  readonly name: string;
  readonly topic: string | undefined;
  /** `called`: the name, told apart from that of a namesake in the space. */
  readonly others: readonly {
    readonly id: MemberId;
    readonly name: string;
    readonly called: string;
  }[];
  /** Who has left by themselves. */
  readonly gone: readonly MemberId[];
  /** Those of the others who have not got what was said: they are in it with no device yet, and have its keys from here. */
  readonly awaited: readonly MemberId[];
  readonly unread: number;
  /** As much of it as this person wants to be called for. */
  readonly wanted: number;
  /** In this person's list alone. */
  readonly pinned: boolean;
  readonly archived: boolean;
  readonly stays?: ChannelStays | undefined;
  /** A direct conversation that everyone else has left. */
  readonly isDeserted?: boolean;
  /** Equal for direct conversations with the same current and former members. */
  readonly audience?: string;
  /** All with that audience, if there are several. Counts, placement and `stays` then describe them together. */
  readonly parts?: readonly Pick<ConversationRow, "space" | "channel">[];
  /** Lists show only the first of the `parts`. */
  readonly isDuplicate?: boolean;
}

export interface OpenChannel {
  /** In a merged timeline, the channel that stores a message. */
  partOf?(message: string): OpenChannel;
  readonly id: DocumentId;
  /**
   * A part of the channel, oldest first. It moves by `loadOlder` and `loadNewer`, which let go of what is far
   * from there. Own messages stand at its end at once.
   */
  readonly messages: Observable<readonly Message[]>;
  readonly hasOlder: Observable<boolean>;
  readonly hasNewer: Observable<boolean>;
  /** What comes before is not on this device yet: it is asked for, and `loadOlder` brings it later. */
  readonly olderComing: Observable<boolean>;
  loadOlder(): Promise<void>;
  loadNewer(): Promise<void>;
  /** Shows the end of the channel, if it is not there already. */
  toNewest(): Promise<void>;
  /**
   * Messages that somebody pinned, the newest 500 pins and the newest first; deleted ones are none. They are read
   * after the channel has opened.
   */
  readonly pinned: Observable<readonly Message[]>;
  /**
   * Refused with a reason when it is empty, too long or not text; the composer keeps it then.
   * @param answered the message that this one answers, by its key or name.
   * @param files that `SpaceFiles.say` was told of; then there need not be a text.
   */
  post(text: string, answered?: string, files?: readonly AttachedFile[]): Promise<PostResult>;
  /**
   * Says `text` instead of what a message of mine says, by its key or name; beside files that may be nothing. Rejects
   * where that is gone or deleted.
   */
  edit(message: string, text: string): Promise<PostResult>;
  /**
   * Hides a message of mine (for an owner, anybody's) at once, and deletes it for everybody a few seconds later, or when the page
   * or the channel goes away. Returns how to take that back until then; false when it is too late.
   */
  remove(message: string): () => boolean;
  /** Gives this reaction, or takes it back. A vote in a poll replaces the previous vote. */
  react(message: string, emoji: string, given: boolean): Promise<void>;
  pin(message: string, pinned: boolean): Promise<void>;
  /**
   * Shows the part of the channel where a message stands, by its key or as a quote names it. Resolves with its
   * key; undefined if it is not here.
   */
  reach(message: string): Promise<string | undefined>;
  /** What quotes and links call a message that is shown here, for `reach`. */
  nameOf(message: string): string | undefined;
  /** The same with the first message from `atMs` on, or the newest one. */
  reachDay(atMs: number): Promise<string | undefined>;
  /** Computed for what is asked only. */
  receipt(message: string): Observable<Receipt>;
  info(message: string): Observable<MessageInfo>;
  /** The view has shown it for a second to somebody who was looking. */
  markRead(message: string): void;
  /**
   * Before which message new ones begin, for `reach`: the first that was unread when the channel was opened,
   * that came when nobody looked, or that was marked. Undefined if all is read.
   */
  readonly firstUnread: Observable<string | undefined>;
  /** From this message on all counts as unread once more, for this person alone, until they come back. */
  markUnread(message: string): Promise<void>;
  /** All that is here by now counts as read, also to its authors. */
  markAllRead(): Promise<void>;
  /** Told on every keystroke; becomes "typing" for others, and ends by itself. */
  typing(): void;
  /** The same wherever this tab has the channel open, or had. */
  readonly draft: Observable<Draft>;
  /** What the draft edits, or else answers, as it is now and wherever it stands; undefined if it is not here. */
  readonly draftAbout: Observable<Message | undefined>;
  changeDraft(change: Partial<Draft>): void;
  close(): void;
}

/** What is being written in a channel. Messages are called as `nameOf` does. */
export interface Draft {
  readonly text: string;
  /** The message that `text` answers. */
  readonly answers?: string | undefined;
  /** While it is there `text` waits. It ends when its message does. Without `text` where nothing was changed yet. */
  readonly edit?: { readonly message: string; readonly text?: string } | undefined;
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
  /** `text` then has its question and options. Votes are among the reactions. */
  readonly poll?: Poll;
  /** The members that `text` mentions, under their current names. Any other `@Name` matches by name. */
  readonly mentions?: readonly MemberMention[] | undefined;
  /** The author's wall clock: for display only, order never depends on it. */
  readonly atMs: number;
  /** Not committed yet: the moment between key and disk. */
  readonly pending: boolean;
  /** Then `text` is empty, and so is all that follows but what it answers. */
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
  /** What it said before it was edited, the first text first; empty if it never was. */
  readonly earlier: readonly Version[];
  readonly reactions: readonly Reaction[];
  readonly answers: Quote | undefined;
  /** How many answers to it are on this device, wherever they stand. A modified app can add some that no thread shows. */
  readonly answered: number;
  readonly isPinned: boolean;
  readonly files: readonly AttachedFile[];
  /** When it disappears; undefined for what stays, and for what is not committed yet. */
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

/** A message with all that answers it, and answers the answers. */
export interface OpenThread {
  /** In the order of the channel; unless it is cut, it begins with the one that answers nothing. */
  readonly messages: Observable<readonly Message[]>;
  /** There may be more of it than these, anywhere; the message by which it was opened is never cut off. */
  readonly isCut: Observable<boolean>;
  /** What the channel calls one of them, for `reach` and `post`. */
  nameOf(key: string): string | undefined;
  close(): void;
}

export interface Reaction {
  readonly emoji: string;
  readonly names: readonly string[];
  readonly isMine: boolean;
}

/** The message that another one answers, as it is now. */
export interface Quote {
  /** For `reach`. */
  readonly message: string;
  /** `awaited` for the moment in which the database is asked. */
  readonly state: "here" | "deleted" | "not here" | "awaited";
  readonly authorName: string;
  readonly text: string;
}

export interface Receipt {
  readonly level: "saving" | "waiting" | "sent" | "delivered" | "read" | "failed";
  readonly delivered: number;
  readonly read: number;
  /** Members of the audience without me. */
  readonly of: number;
  /** Those of them who tell what they have read; 0 for who does not tell it either. */
  readonly sharing: number;
  /** Why it cannot be sent, if it cannot for good. */
  readonly reason: SendingFault | undefined;
  /**
   * What only this device has all of, though others may have the message itself. Its file keeps it waiting; an
   * edit or a deletion leaves the level as it is, which never goes back.
   */
  readonly waitsFor?: "file" | "change";
  /** The space is still loading, so the other fields mean nothing yet. */
  readonly isUnknown?: true;
}

/** Nothing that passes by itself: trouble with the network is none. */
export type SendingFault =
  /** The relay does not take the space, or not from this device. */
  | { readonly kind: "refused"; readonly code: number; readonly relay: string }
  /** This person was made a reader before it went out. */
  | { readonly kind: "read only" }
  /** It went out, but an owner who had not seen it had made this person a reader: others do not apply it. */
  | { readonly kind: "does not count" }
  /** Everyone else left the direct conversation without receiving it. */
  | { readonly kind: "no recipient" }
  /** The channel became announcement-only before it arrived. */
  | { readonly kind: "announcements only" }
  /** This device's disk has spoilt it, or what comes before it. */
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
    /** By when it was known: a checkpoint, not the moment. */
    readonly byMs: number | undefined;
    /** Whether they tell what they have read. */
    readonly sharesReads: boolean;
    readonly devices: readonly MessageOnDevice[];
  }[];
  readonly myOtherDevices: readonly MessageOnDevice[];
  readonly sentByMs: number | undefined;
}

/** Undefined for what is no such name. */
export function stampOfName(name: string): Stamp | undefined {
  const [, lamport, replica, seq, index] = /^(\d+)@([0-9a-f]+):(\d+):(\d+)$/.exec(name) ?? [];
  if (replica === undefined) return undefined;
  const id = { replica: replica as ReplicaId, seq: Number(seq), index: Number(index) };
  return { id, lamport: Number(lamport) };
}
