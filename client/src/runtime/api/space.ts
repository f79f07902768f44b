/** What the views know of one space, and can do in it. */
import type { DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Place, TagChange } from "@skein/shared/space/catalog.ts";
import type { NoteTree } from "@skein/shared/space/note-tree.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { NoteSort } from "../../model/note/note-sort.ts";
import type { Observable } from "../../platform/observable.ts";
import type { ChannelNews, ChannelRow, ConversationRow, OpenChannel, OpenThread } from "./chat.ts";
import type { AskerRow, InviteLink, InviteOptions, InviteRow } from "./invites.ts";
import type {
  DeviceTrace,
  FurtherDevice,
  MemberHistory,
  MemberRow,
  Ownership,
  RemovedMember,
  Role,
} from "./members.ts";
import type { NoteMentions, NoteActivity, NoteRow, OpenNote, Publishing } from "./notes.ts";
import type {
  Comparison,
  DeviceConnections,
  HandAnswer,
  OutboxItem,
  SyncState,
  TakenBack,
} from "./sync.ts";
import type { NoteComments } from "./comments.ts";
import type { SpaceTasks } from "./tasks.ts";
import type { SpaceFiles } from "./files.ts";
import type {
  ImportOptions,
  ImportReport,
  MessageImport,
  Exported,
  ExportOptions,
  ExportTarget,
} from "./transfer.ts";
import type { LiveAuthors, NoteHistory } from "./history.ts";
import type { SpaceRelay } from "./relay.ts";
import type { Moderation } from "./moderation.ts";
import type { ConversationRequests } from "./conversations.ts";
import type { KindOfSpace, SpaceDescription } from "./space-kind.ts";
import type { NoteAudience } from "./audiences.ts";

export interface SpaceEnding {
  readonly by: string;
  readonly atMs: number;
}

export interface Space {
  readonly tag: SpaceTag;
  readonly name: Observable<string>;
  readonly notes: Observable<readonly NoteRow[]>;
  /** As this person sees them. */
  readonly noteSort: Observable<NoteSort>;
  /** When each was written in last; read only while somebody asks. */
  readonly noteTimes: Observable<ReadonlyMap<DocumentId, number>>;
  /** Notes and folders as they stand under each other, those in the trash among them. */
  readonly tree: Observable<NoteTree>;
  /** Notes that this person keeps at hand; nobody else hears of it. */
  readonly favourites: Observable<readonly DocumentId[]>;
  /** In the order of the list, archived ones among them. */
  readonly channels: Observable<readonly ChannelRow[]>;
  /** Of channels in which something is new to this person. */
  readonly news: Observable<readonly ChannelNews[]>;
  /** What some members have among themselves, this person among them. */
  readonly conversations: Observable<readonly ConversationRow[]>;
  readonly kind: Observable<KindOfSpace>;
  /** The source of every label that names its readers. */
  readonly description: Observable<SpaceDescription>;
  /**
   * The user's conversations, private notes and guest copies in this workspace, including those that a block hides.
   * Complete once `App.isWhole`.
   */
  readonly innerSpaces: Observable<readonly SpaceDescription[]>;
  /** See `noteAudiences`. */
  readonly audiences?: Observable<readonly NoteAudience[]>;
  /** The same, with those that a block hides. */
  readonly allAudiences?: Observable<readonly NoteAudience[]>;
  /** Set in the space behind a guest link, which holds only this note. */
  readonly guestNote?: Observable<DocumentId | undefined>;
  readonly requests?: ConversationRequests;
  /** Of a conversation, which is a space of its own: where people find it. */
  readonly within: SpaceTag | undefined;
  /** What a conversation is; undefined for any other space. */
  readonly conversation: Observable<ConversationRow | undefined>;
  /** Empty until `isLoaded`, and after joining until the first sync. */
  readonly members: Observable<readonly MemberRow[]>;
  /** False until the membership stored on this device has been read. */
  readonly isLoaded?: Observable<boolean>;
  /** Everybody who is a member or ever was: what they wrote stays. */
  authors(): readonly Pick<MemberRow, "id" | "name" | "isMe">[];
  /** Whom owners have removed, last one first. */
  readonly removedMembers: Observable<readonly RemovedMember[]>;
  /**
   * Names of owners who can remove this person for good, should somebody else have their keys. Undefined for who is
   * no member any more.
   */
  readonly removers: Observable<readonly string[] | undefined>;
  /** Who has come with a further device since `knowDevices`, or since this device came in. */
  readonly furtherDevices: Observable<readonly FurtherDevice[]>;
  /** `App.revocations` has the details. */
  readonly hasRevokedDevices?: Observable<boolean>;
  knowDevices(): Promise<void>;
  readonly myRole: Observable<Role>;
  readonly ownership: Observable<Ownership>;
  /**
   * Hands the primary role to another owner. In a space without ranks, naming oneself asks for the role,
   * and naming an owner who has asked agrees to it. For `secret`, see `DeviceManager`.
   */
  namePrimary(member: MemberId, secret?: string): Promise<void>;
  restrictInvites(ownersOnly: boolean): Promise<void>;
  /** This person is, and counts as a reader of what they have. */
  readonly isRemoved: Observable<boolean>;
  /** True while nothing of the others has arrived yet: "Waiting for a member's device". */
  readonly waitingForFirst: Observable<boolean>;
  readonly sync: Observable<SyncState>;
  readonly outbox: Observable<readonly OutboxItem[]>;
  /**
   * Who is connected with whom: this device first, then a few others that are here. Empty unless somebody
   * looks, see `watchConnections`.
   */
  readonly connections: Observable<readonly DeviceConnections[]>;
  /** Whether others show the same as this device; undefined until somebody asks, see `compareStates`. */
  readonly comparison: Observable<Comparison | undefined>;
  readonly invites: Observable<readonly InviteRow[]>;
  readonly publishing: Publishing;
  /** Whether others learn what this person has read here, and this person what they have. */
  readonly sharesReads: Observable<boolean>;

  /** `parent` is a folder; without one it stands in none. */
  createNote(title: string, parent?: DocumentId): Promise<DocumentId>;
  createFolder(name: string, parent?: DocumentId): Promise<DocumentId>;
  /** Of folders, too, as all that follows. */
  renameNote(note: DocumentId, title: string): Promise<void>;
  /** An emoji; undefined for none. */
  setNoteIcon(note: DocumentId, icon: string | undefined): Promise<void>;
  setFavourite(note: DocumentId, isOne: boolean): Promise<void>;
  tagNote(note: DocumentId, tags: TagChange): Promise<void>;
  makeTemplate(note: DocumentId, template: boolean): Promise<void>;
  /** Undefined as of `duplicateNote`. */
  newFromTemplate(template: DocumentId): Promise<DocumentId | undefined>;
  /** What people did to the tree of notes, newest first. */
  noteActivity(countMax: number): Promise<readonly NoteActivity[]>;
  /** False if nothing of it stands any more as that left it. */
  takeBackActivity(hash: string): Promise<boolean>;
  sortNotes(sort: NoteSort): Promise<void>;
  /**
   * A note with the same text, behind it. Undefined where a newer version wrote parts of it, which would be
   * missing.
   */
  duplicateNote(note: DocumentId, title: string): Promise<DocumentId | undefined>;
  /** With all that is in it; never into itself. */
  moveNote(note: DocumentId, parent: DocumentId | undefined, place: Place): Promise<void>;
  /** Out of the list and back, for everybody; otherwise as in the trash. It can still be written in. */
  archiveNote(note: DocumentId, archived: boolean): Promise<void>;
  /** Into the trash and back, with all that is in it. Out of a folder that stays there it comes beside that. */
  trashNote(note: DocumentId, trashed: boolean): Promise<void>;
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
  readonly deletedNotes: Observable<ReadonlySet<DocumentId>>;
  /** A member's device has an older version, for which erasure waits up to 30 days. */
  readonly delaysErasure: Observable<boolean>;
  createChannel(name: string, topic?: string): Promise<DocumentId>;
  /** What is left out stays as it is; an empty topic is none. */
  describeChannel(
    channel: DocumentId,
    description: { readonly name?: string; readonly topic?: string },
  ): Promise<void>;
  /** Out of the list and back, for everybody; not the first channel. Of a conversation for this person alone. */
  archiveChannel(channel: DocumentId, archived: boolean): Promise<void>;
  /** To the top of the list, likewise. */
  pinChannel(channel: DocumentId, pinned: boolean): Promise<void>;
  /** How many days what is written from now on stays, for everybody; 0 for ever. */
  setStays(channel: DocumentId, days: number): Promise<void>;
  moderation?(): Promise<Moderation>;
  /** The members that the user has blocked, in any space. */
  readonly blocked?: Observable<ReadonlyMap<MemberId, unknown>>;
  /** Into a conversation, with all that was ever written there. */
  admit(members: readonly MemberId[]): Promise<void>;
  openNote(note: DocumentId): Promise<OpenNote>;
  /** What it said earlier, and who wrote that. */
  openHistory(note: DocumentId): Promise<NoteHistory>;
  /** Who wrote what stands in it now, for as long as it is open. */
  openAuthors(note: OpenNote): Promise<LiveAuthors>;
  /** Which other notes speak of it. */
  openMentions(note: DocumentId): Promise<NoteMentions>;
  /** The same object each time. */
  tasks?(): Promise<SpaceTasks>;
  openChannel(channel: DocumentId): Promise<OpenChannel>;
  /** What people say about a note, and about words in it. */
  openComments(note: DocumentId): Promise<NoteComments>;
  /** How many comments on a note are new to this person. */
  newComments(note: DocumentId): Observable<number>;
  /** Comments are messages of a channel that no list has: to which note one belongs. */
  noteCommentedIn(channel: DocumentId): NoteRow | undefined;
  /** Undefined if neither the message, by its name, nor an answer to it is on this device. */
  openThread(channel: DocumentId, message: string): Promise<OpenThread | undefined>;
  /** The same object each time. */
  files(): Promise<SpaceFiles>;
  /** Writes notes, channels and their files as people and other programs read them. */
  exportTo(target: ExportTarget, options: ExportOptions): Promise<Exported>;
  /**
   * Notes from elsewhere, with their folders, links and files. Rejects with the signal's reason, when what had
   * come in is in the trash, and with what the storage says, when it stands in its folder.
   */
  importNotes(vault: Vault, options: ImportOptions): Promise<ImportReport>;
  /** Posts them as this member, marked as imported. Rejects with the signal's reason or a storage error. */
  importMessages(job: MessageImport): Promise<void>;
  /** For owners: from then on that member can read nothing new. Resolves once it is committed here. */
  removeMember(member: MemberId): Promise<void>;
  /** For owners. */
  setRole(member: MemberId, role: Role): Promise<void>;
  /** Who came and went, and on which devices. */
  memberHistory(): Promise<MemberHistory>;
  deviceTrace(replica: ReplicaId): Promise<DeviceTrace>;
  /** Owner or editor; needs the relay, which keeps the sealed bundle. */
  createInvite(
    options: InviteOptions,
  ): Promise<InviteLink | { readonly kind: "failed"; readonly detail: string }>;
  /** For a conversation, the relay of the space that it belongs to. */
  relay(): Promise<SpaceRelay>;
  /** An owner deletes the space for everybody: it goes from this device then. */
  readonly ending: Observable<SpaceEnding | undefined>;
  /** Only for owners. Takes it back, or says that it ends in a week. */
  setEnding(ends: boolean): Promise<void>;
  /** Who asks to come in, longest first. Empty for who is no owner. */
  readonly askers: Observable<readonly AskerRow[]>;
  /** False if it could not be told now: then they go on waiting. */
  answerAsker(asker: ReplicaId, letsIn: boolean): Promise<boolean>;
  revokeInvite(
    invite: string,
  ): Promise<{ readonly kind: "done" } | { readonly kind: "failed"; readonly detail: string }>;
  /**
   * Connects with another member's device where nothing but their people is left to tell them of each other:
   * a code to show, for whoever reads it.
   */
  makeHandCode(): Promise<HandAnswer>;
  /** The same for somebody who is not in the space yet: they join with the code. */
  inviteByHand(): Promise<HandAnswer>;
  /**
   * Digits that are the same on the member's devices if nobody stands between: 60, or 30 for the list of all
   * members. Undefined while the member's keys are not known here.
   */
  safetyNumber(member: MemberId | undefined): Promise<string | undefined>;
  /** For this person alone, on all their devices. */
  setVerified(member: MemberId, isVerified: boolean): Promise<void>;
  /** Takes the code that the other device shows, and may have one for it in return. */
  takeHandCode(text: string): Promise<HandAnswer>;
  /**
   * Notes and messages that are meant. A query for nothing finds nothing, and lets the index be made before
   * it is needed. Undefined if no tab answers.
   */
  search(query: TextQuery): Promise<FoundTexts | undefined>;
  /** Takes back what waits in the outbox, by its key: it is never sent. */
  takeBack(item: string): Promise<TakenBack>;
  /** On a read-only or stranded device, `putAway` in this tab stops waiting for unsent changes. */
  giveUpUnsent(): void;
  /** For all devices of this person. Resolves once it is kept; honoured before anything else is told. */
  setSharesReads(shares: boolean): Promise<void>;
  /** `news` reaches further back until the answer is called. */
  watchNews(): () => void;
  /** Compares with every party again, now. */
  syncNow(): void;
  /** Other devices are asked for their connections until the answer is called. */
  watchConnections(): () => void;
  /**
   * Has every device that is here say what it shows. Goes on until it is over, or the answer is called. Not
   * `isNew`: goes on with what a tab has begun that may be gone.
   */
  compareStates(isNew?: boolean): () => void;
  /** Where this person is, for presence; undefined when the tab is hidden or elsewhere. */
  setFocus(document: DocumentId | undefined): void;
}

/** What was found in the words of a space's notes and messages, see `Space.search`. */
export interface FoundTexts {
  /** Notes first, the best match first; then messages, the newest first. */
  readonly texts: readonly FoundText[];
  /** As many notes or messages were found as are ever shown: there may be more. */
  readonly isCut: boolean;
  /** Older ones are still being read: whoever asks again may find more. */
  readonly isReading: boolean;
  /** While `isReading`: the share that has been searched, from 0 to 1. Of several spaces, the smallest. */
  readonly progress?: number;
  /** Documents of which a part is still to come to this device. */
  readonly partial: readonly DocumentId[];
  /** Channels of conversations that could not be searched this time. */
  readonly failed?: readonly DocumentId[];
}

export type FoundText =
  | {
      readonly kind: "message";
      readonly document: DocumentId;
      /** For `OpenChannel.reach`. */
      readonly message: string;
      readonly authorName: string;
      readonly atMs: number;
      /** A line of it, with what was looked for. */
      readonly excerpt: string;
    }
  | {
      readonly kind: "note";
      readonly document: DocumentId;
      readonly excerpt: string;
      /** Its front matter, if it has any. */
      readonly properties?: string;
    };
