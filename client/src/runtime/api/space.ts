/** The views' interface to one space: its state and its commands. */
import type { DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Place, TagChange } from "@skein/shared/catalog/catalog.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { NoteSort } from "../../model/note/note-sort.ts";
import type { Observable } from "../../platform/observable.ts";
import type {
  ChannelNews,
  ChannelRow,
  ConversationRow,
  OpenChannel,
  OpenThread,
} from "../chat/api.ts";
import type { AskerRow, InviteLink, InviteOptions, InviteRow } from "../../engine/api/invites.ts";
import type {
  DeviceTrace,
  FurtherDevice,
  MemberHistory,
  MemberRow,
  Ownership,
  RemovedMember,
  RemovalOptions,
  Role,
} from "../../engine/api/members.ts";
import type { NoteMentions, NoteActivity, NoteRow, OpenNote, Publishing } from "../notes/api.ts";
import type {
  Comparison,
  DeviceConnections,
  HandAnswer,
  SyncState,
} from "../../engine/api/sync.ts";
import type { OutboxItem, TakenBack } from "../outbox/api.ts";
import type { NoteComments } from "../comments/api.ts";
import type { SpaceEvents } from "../events/api.ts";
import type { SpaceTasks } from "../tasks/api.ts";
import type { SpaceFiles } from "../files/api.ts";
import type {
  ImportOptions,
  ImportReport,
  MessageImport,
  Exported,
  ExportOptions,
  ExportTarget,
} from "./transfer.ts";
import type { LiveAuthors, NoteHistory } from "../history/api.ts";
import type { SpaceRelay } from "../../engine/api/relay.ts";
import type { Moderation } from "../moderation/api.ts";
import type { ConversationRequests } from "../conversations/api.ts";
import type { KindOfSpace, SpaceDescription, SpaceEnding } from "../../engine/api/space-kind.ts";
import type { NoteAudience } from "../audiences/api.ts";
import type { NoteGuestLink } from "../audiences/sharing-api.ts";
import type { FoundTexts } from "../search/api.ts";
import type { SpaceRename } from "../profiles/api.ts";

export interface Space {
  readonly tag: SpaceTag;
  readonly name: Observable<string>;
  /** Oldest first. Empty unless this is a workspace. */
  readonly renames: Observable<readonly SpaceRename[]>;
  readonly notes: Observable<readonly NoteRow[]>;
  readonly noteSort: Observable<NoteSort>;
  /** Each note's last edit time, in epoch milliseconds. Loaded only while it has a subscriber. */
  readonly noteTimes: Observable<ReadonlyMap<DocumentId, number>>;
  /** The hierarchy of notes and folders, including trashed ones. */
  readonly tree: Observable<NoteTree>;
  /** The user's favourite notes. Other members cannot see them. */
  readonly favourites: Observable<readonly DocumentId[]>;
  /** In display order, including archived channels. */
  readonly channels: Observable<readonly ChannelRow[]>;
  /** One summary for each channel with unread messages. */
  readonly news: Observable<readonly ChannelNews[]>;
  /** The private channels and direct conversations that the user is in. */
  readonly conversations: Observable<readonly ConversationRow[]>;
  readonly kind: Observable<KindOfSpace>;
  /** The source of every label that names its readers. */
  readonly description: Observable<SpaceDescription>;
  /**
   * The guest links of all its notes, including ended ones. Undefined until the first subscriber or
   * `readGuestLinks` has loaded them. Until then, no label may name a note's readers.
   */
  readonly guestLinks: Observable<readonly NoteGuestLink[] | undefined>;
  /** Brings `guestLinks` up to date, and resolves with its value. */
  readGuestLinks(): Promise<readonly NoteGuestLink[]>;
  /**
   * The user's conversations, private notes and guest copies in this workspace, including those that a block hides.
   * Complete once `App.isWhole`.
   */
  readonly innerSpaces: Observable<readonly SpaceDescription[]>;
  /**
   * This space, then each smaller group of readers in it that has notes and includes the user. Complete once
   * `App.isWhole`. Devices that were apart can each have created an audience of kind `me`.
   */
  readonly audiences: Observable<readonly NoteAudience[]>;
  /** The same, with those that a block hides. */
  readonly allAudiences: Observable<readonly NoteAudience[]>;
  /** Set in the space behind a guest link, which holds only this note. */
  readonly guestNote: Observable<DocumentId | undefined>;
  readonly requests: ConversationRequests;
  /** If this space is a conversation, the space that it belongs to. */
  readonly within: SpaceTag | undefined;
  /** Set only if this space is a conversation. */
  readonly conversation: Observable<ConversationRow | undefined>;
  /** Empty until `isLoaded`, and after joining until the first sync. */
  readonly members: Observable<readonly MemberRow[]>;
  /** False until the membership stored on this device has been read. */
  readonly isLoaded: Observable<boolean>;
  /** All current and former members, since former members' content remains. */
  authors(): readonly Pick<MemberRow, "id" | "name" | "isMe">[];
  /** Members that an owner removed, most recent first. */
  readonly removedMembers: Observable<readonly RemovedMember[]>;
  /**
   * Names of the owners who could permanently remove the user if the user's keys were stolen.
   * Undefined if the user is no longer a member.
   */
  readonly removers: Observable<readonly string[] | undefined>;
  /** Members who added a device since the last `knowDevices` call, or since this device joined. */
  readonly furtherDevices: Observable<readonly FurtherDevice[]>;
  readonly hasRevokedDevices: Observable<boolean>;
  knowDevices(): Promise<void>;
  readonly myRole: Observable<Role>;
  readonly ownership: Observable<Ownership>;
  /**
   * Hands the primary role to another owner. In a space without ranks, naming oneself asks for the role,
   * and naming an owner who has asked agrees to it. For `secret`, see `DeviceManager`.
   */
  namePrimary(member: MemberId, secret?: string): Promise<void>;
  restrictInvites(ownersOnly: boolean): Promise<void>;
  /** The user was removed, and has read-only access to the data on this device. */
  readonly isRemoved: Observable<boolean>;
  /** The user left on another device. This one keeps its unsent changes until `App.leave`. */
  readonly isLeftElsewhere: Observable<boolean>;
  /** True until the first data from another member arrives ("Waiting for a member's device"). */
  readonly waitingForFirst: Observable<boolean>;
  readonly sync: Observable<SyncState>;
  readonly outbox: Observable<readonly OutboxItem[]>;
  /** The connections of this and a few other devices. Empty unless `watchConnections` runs. */
  readonly connections: Observable<readonly DeviceConnections[]>;
  /** Whether other devices have the same state. Undefined until `compareStates` is called. */
  readonly comparison: Observable<Comparison | undefined>;
  readonly invites: Observable<readonly InviteRow[]>;
  readonly publishing: Publishing;
  /** Whether read receipts are on in this space, for both sending and seeing them. */
  readonly sharesReads: Observable<boolean>;

  /** `parent` is a folder. Without it, the note is created at the top level. */
  createNote(title: string, parent?: DocumentId): Promise<DocumentId>;
  createFolder(name: string, parent?: DocumentId): Promise<DocumentId>;
  /** This and the following note commands also apply to folders. */
  renameNote(note: DocumentId, title: string): Promise<void>;
  /** `icon` is an emoji, or undefined to remove it. */
  setNoteIcon(note: DocumentId, icon: string | undefined): Promise<void>;
  setFavourite(note: DocumentId, isOne: boolean): Promise<void>;
  tagNote(note: DocumentId, tags: TagChange): Promise<void>;
  makeTemplate(note: DocumentId, template: boolean): Promise<void>;
  /** Resolves with undefined in the same case as `duplicateNote`. */
  newFromTemplate(template: DocumentId): Promise<DocumentId | undefined>;
  /** Recent changes to the note tree, newest first. */
  noteActivity(countMax: number): Promise<readonly NoteActivity[]>;
  /** Undoes a change to the note tree. False if later changes have overwritten all of it. */
  takeBackActivity(hash: string): Promise<boolean>;
  sortNotes(sort: NoteSort): Promise<void>;
  /** Adds a copy after the note. Undefined if it would lose parts that a newer app wrote. */
  duplicateNote(note: DocumentId, title: string): Promise<DocumentId | undefined>;
  /** Moves a note, or a folder with its contents. A folder is never moved into itself. */
  moveNote(note: DocumentId, parent: DocumentId | undefined, place: Place): Promise<void>;
  /** Applies to all members. It behaves like the trash, but the note stays editable. */
  archiveNote(note: DocumentId, archived: boolean): Promise<void>;
  /**
   * Trashes or restores a note, or a folder with its contents. A note restored from a folder that
   * stays in the trash is placed beside that folder.
   */
  trashNote(note: DocumentId, trashed: boolean): Promise<void>;
  /**
   * Like `trashNote`, and tells those who are going to the events that this cancels or restores.
   * Resolves with false if some could not be told.
   */
  trashAndAnnounce(note: DocumentId, trashed: boolean): Promise<boolean>;
  /**
   * Permanently deletes notes and folders, with everything in them. They are hidden when this resolves, and erased once
   * an owner's device is in sync, unless restored by then. Rejects unless all are in the trash and `mayDeleteNotes`.
   * With `recursive: false`, contents that are not listed move to the top level instead.
   */
  deleteNotes(
    notes: readonly DocumentId[],
    options?: { readonly recursive?: boolean },
  ): Promise<void>;
  readonly mayDeleteNotes: Observable<boolean>;
  /** Notes in the trash that were moved to fewer readers, and wait for an owner to delete them. */
  readonly originalsToDelete: Observable<readonly DocumentId[]>;
  readonly deletedNotes: Observable<ReadonlySet<DocumentId>>;
  createChannel(name: string, topic?: string): Promise<DocumentId>;
  /** Omitted fields are unchanged. An empty topic removes the topic. */
  describeChannel(
    channel: DocumentId,
    description: { readonly name?: string; readonly topic?: string },
  ): Promise<void>;
  /** Applies to all members, but in a conversation only to this user. Not for the first channel. */
  archiveChannel(channel: DocumentId, archived: boolean): Promise<void>;
  /** Pins a channel to the top of the list, with the same scope as `archiveChannel`. */
  pinChannel(channel: DocumentId, pinned: boolean): Promise<void>;
  /** Owners only, for all members. The first channel cannot move. */
  moveChannel(channel: DocumentId, place: Place): Promise<void>;
  /** Sets the retention of future messages for all members, in days. 0 keeps them forever. */
  setStays(channel: DocumentId, days: number): Promise<void>;
  moderation(): Promise<Moderation>;
  /** The members that the user has blocked, in any space. */
  readonly blocked: Observable<ReadonlyMap<MemberId, unknown>>;
  /** Adds members to a conversation. They can read its full history. */
  admit(members: readonly MemberId[]): Promise<void>;
  openNote(note: DocumentId): Promise<OpenNote>;
  /**
   * Grows when a reader's device undoes changes that others ignore. A note that is open keeps them
   * until it is opened again.
   */
  readonly rewinds: Observable<number>;
  openHistory(note: DocumentId): Promise<NoteHistory>;
  /** Tracks the authorship of the note's current text until it is closed. */
  openAuthors(note: OpenNote): Promise<LiveAuthors>;
  /** Opens the note's backlinks. */
  openMentions(note: DocumentId): Promise<NoteMentions>;
  /** Returns the same object on every call. */
  tasks(): Promise<SpaceTasks>;
  events(): Promise<SpaceEvents>;
  openChannel(channel: DocumentId): Promise<OpenChannel>;
  openComments(note: DocumentId): Promise<NoteComments>;
  /** Posts a comment that announces a task. If the page closes first, the next page posts it. */
  postAssignment(note: DocumentId, comment: string): Promise<void>;
  /** The number of unread comments on a note. */
  newComments(note: DocumentId): Observable<number>;
  /** Comments are messages in a hidden channel. Returns the note that such a channel is for. */
  noteCommentedIn(channel: DocumentId): NoteRow | undefined;
  /** `message` is a message name. Undefined if this device has neither it nor a reply to it. */
  openThread(channel: DocumentId, message: string): Promise<OpenThread | undefined>;
  /** Returns the same object on every call. */
  files(): Promise<SpaceFiles>;
  /** Exports notes, channels and their files in formats that people and other programs can read. */
  exportTo(target: ExportTarget, options: ExportOptions): Promise<Exported>;
  /**
   * Imports notes with their folders, links and files. If aborted, it trashes the partial import
   * and rejects with the signal's reason. On a storage error it rejects and leaves the partial
   * import in its folder.
   */
  importNotes(vault: Vault, options: ImportOptions): Promise<ImportReport>;
  /** Posts them as this member, marked as imported. Rejects with the signal's reason or a storage error. */
  importMessages(job: MessageImport): Promise<void>;
  /** Owners only. The member can read nothing newer. Resolves once committed locally. */
  removeMember(member: MemberId, options?: RemovalOptions): Promise<void>;
  /** Whether the relay may still serve links that a removal on this device has ended. */
  readonly isEndingLinks: Observable<boolean>;
  /** Owners only. */
  setRole(member: MemberId, role: Role): Promise<void>;
  /** The history of joins, departures and devices. */
  memberHistory(): Promise<MemberHistory>;
  deviceTrace(replica: ReplicaId): Promise<DeviceTrace>;
  /** Owners and editors only. Needs the relay, which stores the encrypted invite bundle. */
  createInvite(
    options: InviteOptions,
  ): Promise<InviteLink | { readonly kind: "failed"; readonly detail: string }>;
  /** For a conversation, the relay of the space that it belongs to. */
  relay(): Promise<SpaceRelay>;
  /** Set once an owner has scheduled the space's deletion for all members and devices. */
  readonly ending: Observable<SpaceEnding | undefined>;
  /** Owners only. Schedules the deletion for a week from now, or cancels it. */
  setEnding(ends: boolean): Promise<void>;
  /** Pending join requests, oldest first. Empty unless the user is an owner. */
  readonly askers: Observable<readonly AskerRow[]>;
  /** Answers a join request. False if that could not be delivered; it then stays pending. */
  answerAsker(asker: ReplicaId, letsIn: boolean): Promise<boolean>;
  revokeInvite(
    invite: string,
  ): Promise<{ readonly kind: "done" } | { readonly kind: "failed"; readonly detail: string }>;
  /** Creates a code to pass to another member by hand, to connect two devices without a relay. */
  makeHandCode(): Promise<HandAnswer>;
  /** Like `makeHandCode`, for a non-member, who joins with the code. */
  inviteByHand(): Promise<HandAnswer>;
  /**
   * Digits that match on the member's devices unless there is a man in the middle: 60 for one
   * member, or 30 for the whole member list. Undefined while the member's keys are unknown.
   */
  safetyNumber(member: MemberId | undefined): Promise<string | undefined>;
  /** Applies only to this user, on all their devices. */
  setVerified(member: MemberId, isVerified: boolean): Promise<void>;
  /** Accepts another device's code. The result may contain a reply code for that device. */
  takeHandCode(text: string): Promise<HandAnswer>;
  /**
   * Searches notes and messages. An empty query finds nothing, but starts building the index.
   * Undefined if no tab replies.
   */
  search(query: TextQuery): Promise<FoundTexts | undefined>;
  /** Cancels an outbox item by its key, so that it is never sent. */
  takeBack(item: string): Promise<TakenBack>;
  /** Lets `App.putAway` in this tab remove the space despite changes that can never be sent. */
  giveUpUnsent(): void;
  /** Applies to all the user's devices, before any further receipt. Resolves once stored. */
  setSharesReads(shares: boolean): Promise<void>;
  /** Makes `news` look further back until the returned function is called. */
  watchNews(): () => void;
  /** Immediately compares log heads with every connected relay and device. */
  syncNow(): void;
  /** Asks other devices for their connections until the returned function is called. */
  watchConnections(): () => void;
  /**
   * Asks every online device for digests of its state. Runs until it finishes or the returned
   * function is called. With `isNew` false, it resumes a comparison started by a tab that may have
   * closed.
   */
  compareStates(isNew?: boolean): () => void;
  /** Sets the document shown in the user's presence. Undefined for a hidden tab or other space. */
  setFocus(document: DocumentId | undefined): void;
}
