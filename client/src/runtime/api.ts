/**
 * What the views know of the app: one device in one tab, its spaces, notes and channels, as plain
 * observables and verbs. Views hold no other state of the world; everything behind this page runs
 * and is tested without React. Words shown to people belong to the views: here are facts only.
 */
import type { Standstill } from "@skein/shared/device/file-transfers.ts";
import type { NoteSort } from "../spaces/note-sort.ts";
import type { NoteActivity } from "./note-activity.ts";
import type { ImportOptions, ImportReport } from "../import/import-vault.ts";
import type { Vault } from "../import/vault-file.ts";
import type { Exported, ExportOptions, ExportTarget } from "../export/export-space.ts";
import type { BackupOptions } from "../backup/backup.ts";
import type { SpaceFiles } from "./files.ts";
import type { Arrival } from "./arrival.ts";
import type { Linking, LinkingRefusal } from "./linking.ts";
import type { OwnDevice } from "./own-devices.ts";
import type { NoteFiles } from "./note-files.ts";
import type { NoteComments } from "../comments/note-comments.ts";
import type { LiveAuthors } from "../history/live-authors.ts";
import type { NoteHistory } from "../history/note-history.ts";
import type { NoteMentions } from "../mentions/note-mentions.ts";
import type { TextQuery } from "../search/text-query.ts";
import type { Awareness } from "y-protocols/awareness";
import type * as Y from "yjs";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { Amendment, Version } from "@skein/shared/crdt/op/amendment.ts";
import type { Connections } from "@skein/shared/gossip/connections.ts";
import type { DeviceId, DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { ChannelStays } from "@skein/shared/space/catalog-view.ts";
import type { Place, TagChange } from "@skein/shared/space/catalog.ts";
import type { NoteTree } from "@skein/shared/space/note-tree.ts";
import type { NotifyLevel } from "./notify-settings.ts";
import type { NotifyPermission } from "./platform.ts";

/** A value that changes. `get` returns the same reference until it does; listeners get no value. */
export interface Observable<T> {
  get(): T;
  subscribe(listener: () => void): () => void;
}

/** The tab's whole app. Made once, before the first paint, from what IndexedDB holds. */
export interface App {
  /** Undefined until the person gave a name: the first minute. */
  readonly me: Observable<Me | undefined>;
  readonly spaces: Observable<readonly SpaceSummary[]>;
  readonly network: Observable<Network>;
  /** This device reaches others through relays only, so that no member learns its address. */
  readonly relayOnly: Observable<boolean>;
  readonly storage: Observable<StorageState>;
  /** Trouble that concerns the whole tab, newest last; empty when all is well. */
  readonly troubles: Observable<readonly Trouble[]>;
  /** Whether this tab holds words that could not be stored. */
  readonly unsaved: Observable<boolean>;
  /** Resolves once the person sees what the page was opened for: what can wait waits for it. */
  readonly shown: Promise<void>;
  /** False at the start, while `space` does not have all conversations yet. */
  readonly isWhole: Observable<boolean>;

  introduce(name: string): Promise<void>;
  rename(name: string): Promise<void>;
  /**
   * Makes two devices one person's. `carried`: what the other one shows, as a link or twelve words; without it this
   * one shows something. Who has no name yet comes back by their recovery words, too.
   */
  link(carried?: string): Promise<Linking | LinkingRefusal | "restored">;
  /** This one first. */
  ownDevices(): Promise<Observable<readonly OwnDevice[]>>;
  /**
   * Twelve words by which this person comes back on a new device. Undefined for who came before there were any.
   */
  recoveryWords(): Promise<string | undefined>;
  /** Everything that this device has, sealed under a passphrase. Only for who has recovery words. */
  backUp(options: BackupOptions): Promise<Blob>;
  /** On a device that nobody uses yet. Rejects with `CannotOpen` where the file or the passphrase is wrong. */
  restore(file: Blob, options: BackupOptions): Promise<void>;
  /** What a further device knows of its person's spaces, before the first of them is open. */
  arrival(): Promise<Observable<Arrival>>;
  /** An empty space: the welcome note and *general* are words, and come from the views. */
  createSpace(name: string): Promise<SpaceTag>;
  /**
   * A conversation that only some members of a space can read. A direct one with the same people is there
   * once: it is found instead.
   */
  converse(within: SpaceTag, conversation: NewConversation): Promise<SpaceTag>;
  /**
   * A space with its conversations, or one conversation, on all devices of this person. What this device holds of it
   * is taken away as soon as the others can know.
   */
  leave(space: SpaceTag): Promise<void>;
  /** Takes a space from this device alone, as soon as all that was written here is elsewhere. */
  putAway(space: SpaceTag): Promise<void>;
  /** Spaces that were put away here, and that this person is in. */
  readonly away: Observable<readonly SpacePutAway[]>;
  /** False if the person has left it on another device. */
  bringBack(space: SpaceTag): Promise<boolean>;
  /** Looks at a link without using it up. Accepts links of any host, or the bare `code.secret`. */
  readInvite(link: string): Promise<InvitePreview | InviteRefusal>;
  join(link: string): Promise<SpaceTag | InviteRefusal>;
  /** By a link that lets nobody in by itself: an owner answers, whenever they are there. */
  ask(link: string): Promise<"asked" | InviteRefusal>;
  /** What was asked, on any device of this person, until somebody is let in or it is forgotten. */
  readonly asked: Observable<readonly AskedRow[]>;
  /** Takes a request back, or lets go of one that is over. */
  forgetAsked(id: string): Promise<void>;
  /** The same object for the same tag as long as the tab lives; undefined if it is not mine. */
  space(tag: SpaceTag): Space | undefined;

  /** "Work offline": a real switch of this device, remembered. */
  setOffline(offline: boolean): Promise<void>;
  /** Remembered, too. */
  setRelayOnly(relayOnly: boolean): Promise<void>;
  /** Skips the wait before the next try: of connections, and of files that stand still. */
  connectNow(): void;
  /**
   * Shows the space's relay its operator's token, so that it takes the space, and all further ones of this
   * device: it is remembered.
   */
  enterToken(space: SpaceTag, token: string): Promise<TokenAnswer>;
  /** The passphrase of this device, if it has one. */
  readonly lock: Lock;
  /** Asks the browser to keep this device's data; tells what it answered. */
  askToPersist(): Promise<boolean>;
  setting(key: string): Observable<string | undefined>;
  setSetting(key: string, value: string): Promise<void>;
  /**
   * Whether the system may show notifications of this device. `asks` lets the browser put the question to the
   * person, which only a click of theirs may.
   */
  notifyPermission(asks: boolean): Promise<NotifyPermission>;
  /** How many tabs of this device are open, this one among them. */
  countTabs(): Promise<number>;
  /** Versions, storage, connection facts, no content and no keys: to copy into a report. */
  diagnostics(): Promise<string>;
}

export interface Lock {
  readonly state: Observable<{
    readonly hasPassphrase: boolean;
    /** Locks by itself when nobody has touched it for so long; undefined: never. */
    readonly idleMinutes: number | undefined;
  }>;
  /** A first one, or another. Resolves once everything that is stored is sealed. */
  setPassphrase(passphrase: string): Promise<void>;
  isPassphrase(passphrase: string): Promise<boolean>;
  removePassphrase(): Promise<void>;
  setIdleMinutes(minutes: number | undefined): Promise<void>;
  /** In all tabs. The page begins anew. */
  lockNow(): Promise<void>;
  /** Takes away all that is stored on this device, its person too. The page begins anew. */
  erase(): Promise<void>;
}

export type TokenAnswer = "taken" | "wrong token" | "too fast" | "relay unreachable";

export interface Me {
  readonly name: string;
  readonly member: MemberId;
  readonly device: DeviceId;
  /** They had another device before this one: what they have is still to come, or has. */
  readonly isFurther: boolean;
}

export interface NewConversation {
  readonly kind: "private" | "direct";
  /** Of a private channel. */
  readonly name?: string;
  /** Without me. */
  readonly others: readonly MemberId[];
}

export interface SpaceEnding {
  readonly by: string;
  readonly atMs: number;
}

export interface SpacePutAway {
  readonly tag: SpaceTag;
  readonly name: string;
}

export interface SpaceSummary {
  readonly tag: SpaceTag;
  readonly name: string;
  /** As far as this person wants to be called for it; of comments those that name them. */
  readonly unread: number;
}

export type Network =
  /** The person's own switch. */
  | { readonly kind: "off" }
  /** Another tab of this device keeps the connection, in the given state. */
  | { readonly kind: "connecting"; readonly relay: string }
  | { readonly kind: "connected"; readonly relay: string }
  | {
      readonly kind: "waiting";
      readonly relay: string;
      readonly retryAtMs: number;
      readonly reason: string;
    }
  /** A permanent refusal: nothing is retried until something changed. */
  | {
      readonly kind: "refused";
      readonly relay: string;
      readonly code: number;
      readonly reason: string;
    };

export interface StorageState {
  readonly usedBytes: number | undefined;
  readonly quotaBytes: number | undefined;
  readonly persistent: boolean;
  /** A private window, where what is stored dies with it, as far as that can be told. */
  readonly isPrivate: boolean;
}

export type Trouble =
  | { readonly kind: "storage full"; readonly atMs: number }
  | { readonly kind: "storage failed"; readonly atMs: number; readonly detail: string }
  /** Something in a note was too large in one piece for anybody else, and was taken out again. */
  | { readonly kind: "left out"; readonly atMs: number; readonly detail: string }
  /** A note's copy on this device cannot be read, or not be written on; its entries are not affected. */
  | { readonly kind: "note damaged"; readonly atMs: number; readonly detail: string }
  /** A conversation that this device keeps; all else goes on without it. */
  | {
      readonly kind: "not opened";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly detail: string;
    }
  /** The browser erased this device's data, or part of it, while we were away. */
  | { readonly kind: "storage evicted"; readonly atMs: number }
  /** Another device of whoever was here has signed this one out: nothing of theirs is stored any more. */
  | { readonly kind: "signed out"; readonly atMs: number }
  /** A newer version of the app wrote the database, or waits to take over. */
  | { readonly kind: "update needed"; readonly atMs: number }
  | { readonly kind: "update ready"; readonly atMs: number; readonly reload: () => void }
  | {
      readonly kind: "access ended";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly code: number;
      readonly detail: string;
      /** An owner removed this person, whose name may not be known; or this device lacks the space's new keys. */
      readonly why?: "removed" | "new keys";
      readonly by?: string;
    }
  /** The relay takes new spaces only with its operator's token, and this one is new to it. */
  | {
      readonly kind: "token needed";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly relay: string;
    }
  | {
      readonly kind: "fork";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      /** Undefined if it is this device itself. */
      readonly author: string | undefined;
      /** Both branches are held here, and reach everybody. */
      readonly healed: boolean;
    }
  /** Somebody's device has published a snapshot that does not say what the entries here say. */
  | {
      readonly kind: "snapshot disputed";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      readonly author: string;
    }
  /** This device's disk has spoilt entries, and nobody in reach has brought them again. */
  | {
      readonly kind: "damaged";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      readonly changes: number;
      /** Undefined if it is this device itself. */
      readonly author: string | undefined;
      /** What they say is on the screen all the same. */
      readonly shown: boolean;
      /** Another durable party is known to have had them. */
      readonly sent: boolean;
    };

export interface InvitePreview {
  readonly kind: "invite";
  readonly space: string;
  readonly inviter: string;
  readonly role: Role;
  readonly expiresMs: number | undefined;
  /** This device is in the space already. */
  readonly mine: SpaceTag | undefined;
  /** An owner decides about each who uses it. */
  readonly asks: boolean;
  /** Undefined for one that people carry: it needs none, and is answered by a code. */
  readonly relay: string | undefined;
}

/** Somebody has been asked to let this person in. */
export interface AskedRow {
  readonly id: string;
  /**
   * `new`: no relay has the request yet. `closed`: nobody has answered, and the link leads nowhere any more, or it
   * was too long ago.
   */
  readonly state: "new" | "waiting" | "declined" | "closed";
  readonly space: string;
  readonly inviter: string;
  readonly role: Role;
  readonly atMs: number;
}

/** Somebody who asks to come in. */
export interface AskerRow {
  readonly id: ReplicaId;
  readonly member: MemberId;
  readonly name: string;
  readonly role: Role;
  readonly atMs: number;
  /** They were in the space before. */
  readonly wasHere: "left" | "removed" | undefined;
}

export interface InviteRefusal {
  readonly kind: "refusal";
  readonly reason:
    | "not a link"
    | "damaged"
    | "unknown or revoked"
    | "expired or used up"
    | "relay unreachable"
    /** `detail` is the name of the host. */
    | "other host unreachable"
    | "too fast"
    | "newer version";
  readonly detail: string;
}

export type Role = "owner" | "editor" | "reader";

export interface MemberHistory {
  /** Newest first. */
  readonly events: readonly MemberEvent[];
  /** Who is here, then who was; in the order in which they came. */
  readonly people: readonly MemberTrace[];
}

/** `name` is whom it is about, `by` who did it. */
export interface MemberEvent {
  readonly key: string;
  readonly kind: "founded" | "joined" | "let in" | "given role" | "removed" | "left";
  /** As their device's clock had it; undefined where nothing tells. */
  readonly atMs: number | undefined;
  readonly name: string;
  readonly by: string | undefined;
  readonly role: Role | undefined;
  /** By which link they came. */
  readonly link: { readonly madeMs: number | undefined; readonly uses: number } | undefined;
}

export interface MemberTrace {
  readonly id: MemberId;
  readonly name: string;
  readonly role: Role;
  readonly isHere: boolean;
  readonly devices: readonly {
    readonly replica: ReplicaId;
    readonly sinceMs: number | undefined;
    /** Entries of its log that count, and those that came too late. */
    readonly changes: number;
    readonly ignored: number;
  }[];
}

export interface DeviceTrace {
  /** Where it wrote, the last place first. */
  readonly places: readonly PlaceTrace[];
  /** So many of its last entries were looked at. */
  readonly looked: number;
}

export interface PlaceTrace {
  /** That of the catalog for what is of the space as a whole. */
  readonly document: DocumentId;
  readonly messages: number;
  readonly changes: number;
  /** As the device's clock had it, to half a minute; undefined where nothing tells. */
  readonly lastMs: number | undefined;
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
  /** Of a conversation, which is a space of its own: where people find it. */
  readonly within: SpaceTag | undefined;
  /** What a conversation is; undefined for any other space. */
  readonly conversation: Observable<ConversationRow | undefined>;
  readonly members: Observable<readonly MemberRow[]>;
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
  knowDevices(): Promise<void>;
  readonly myRole: Observable<Role>;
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
  /** Into a conversation, with all that was ever written there. */
  admit(members: readonly MemberId[]): Promise<void>;
  openNote(note: DocumentId): Promise<OpenNote>;
  /** What it said earlier, and who wrote that. */
  openHistory(note: DocumentId): Promise<NoteHistory>;
  /** Who wrote what stands in it now, for as long as it is open. */
  openAuthors(note: OpenNote): Promise<LiveAuthors>;
  /** Which other notes speak of it. */
  openMentions(note: DocumentId): Promise<NoteMentions>;
  openChannel(channel: DocumentId): Promise<OpenChannel>;
  /** What people say about a note, and about words in it. */
  openComments(note: DocumentId): Promise<NoteComments>;
  /** How many comments on a note are new to this person. */
  newComments(note: DocumentId): Observable<number>;
  /** Comments are messages of a channel that no list has: to which note one belongs. */
  noteCommentedIn(channel: DocumentId): NoteRow | undefined;
  /** Undefined if the message, by its name, is not on this device. */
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
  /** Of who may only read: putting the space away, in this tab, does not wait for what they cannot send. */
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
  /** Documents of which a part is still to come to this device. */
  readonly partial: readonly DocumentId[];
  /** Channels of conversations that could not be searched this time. */
  readonly failed?: readonly DocumentId[];
}

/** Which notes speak of one, see `NoteMentions`. */
export interface FoundMentions {
  /** They link to it. */
  readonly linked: readonly NoteMention[];
  /** They say its title, and link to nothing there. */
  readonly unlinked: readonly NoteMention[];
  /** There are more than anybody would look through. */
  readonly hasMore: boolean;
  /** Notes are still being read: whoever asks again may find more. */
  readonly isReading: boolean;
}

export interface NoteMention {
  readonly note: DocumentId;
  /** A line of it, with the first place where it does so. */
  readonly excerpt: string;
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
  | { readonly kind: "note"; readonly document: DocumentId; readonly excerpt: string };

export type HandAnswer =
  /** For the other device. */
  | { readonly kind: "code"; readonly code: string }
  /** Both know of each other. `name` may be empty. */
  | { readonly kind: "connecting"; readonly name: string }
  | { readonly kind: "refused"; readonly reason: HandRefusal };

export type HandRefusal =
  | "not a code"
  | "damaged"
  | "newer version"
  | "other space"
  | "own code"
  | "for another device"
  /** It answers a code that this device has forgotten. */
  | "outdated"
  /** The person works offline or hides this device's address, or the browser has no direct connections. */
  | "switched off"
  | "failed";

export interface NoteRow {
  readonly id: DocumentId;
  readonly title: string;
  /** By itself or with a folder that it is in. */
  readonly tags: readonly string[];
  readonly trashed: boolean;
  readonly createdMs: number;
  readonly createdBy: MemberId | undefined;
  /** Fractional index; rows come sorted by it. */
  readonly order: string;
  readonly published: PublishedNote | undefined;
}

/** All that another editor needs to open a published note. */
export interface RoomAddress {
  /** For y-websocket, without the room: `wss://host/yjs`. */
  readonly server: string;
  readonly room: string;
  readonly token: string | undefined;
}

export interface PublishedNote {
  readonly address: RoomAddress;
  /** The device that carries changes between the note and the room, if any does. */
  readonly by: ReplicaId | undefined;
}

/** How it goes between a note and its room, on the device that carries it. */
export type CarrierState =
  | { readonly kind: "connecting" }
  | { readonly kind: "carrying" }
  /** Another carrier was at it a moment ago: it hears of this one first. */
  | { readonly kind: "taking over" }
  /**
   * So much is gone from the room that nothing is carried before a person has said what is meant: an editor
   * that does not know tasks or links throws them away by opening the document.
   */
  | { readonly kind: "asking" }
  /** Another carrier has taken over. */
  | { readonly kind: "left" }
  /** Somebody has emptied the room for good. */
  | { readonly kind: "emptied" }
  | {
      readonly kind: "refused";
      readonly reason: "token" | "relay" | "too large" | "newer version" | "bug";
    };

/** What becomes of what is gone from a room: back into it, or out of the note as well. */
export type Loss = "put back" | "take out";

/** What the relay says of rooms for other editors. */
export type RoomOffer = "off" | "token" | "open" | "unreachable";

/** Notes that are open to any Yjs editor as well: through a copy on the relay, which is not encrypted. */
export interface Publishing {
  /** Asks the relay, each time. */
  offer(): Promise<RoomOffer>;
  /** This device carries it from now on. `token` is the relay's, where it asks for one. */
  publish(note: DocumentId, token: string | undefined): Promise<void>;
  /** Carries on from this device what another one did. */
  takeOver(note: DocumentId): Promise<void>;
  /** The copy stays where it is. */
  stop(note: DocumentId): Promise<void>;
  /** Empties the copy of a note that is published no longer. False if the relay cannot be reached. */
  empty(address: RoomAddress): Promise<boolean>;
  /** Answers `asking`. */
  settle(note: DocumentId, loss: Loss): void;
  /** Of the notes that this device carries. */
  readonly carriers: Observable<ReadonlyMap<DocumentId, CarrierState>>;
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
  /** Who has left by themselves, and cannot be taken in again. */
  readonly gone: readonly MemberId[];
  /** Those of the others who have not got what was said: they are in it with no device yet, and have its keys from here. */
  readonly awaited: readonly MemberId[];
  readonly unread: number;
  /** As much of it as this person wants to be called for. */
  readonly wanted: number;
  /** In this person's list alone. */
  readonly pinned: boolean;
  readonly archived: boolean;
}

export interface RemovedMember {
  readonly id: MemberId;
  readonly name: string;
  /** Who removed them. */
  readonly by: string;
}

export type FurtherDevice = Pick<MemberRow, "id" | "name" | "isMe">;

export interface MemberRow {
  readonly id: MemberId;
  readonly name: string;
  readonly role: Role;
  readonly isMe: boolean;
  readonly presence: "online" | "away" | "offline";
  readonly lastSeen: LastSeen | undefined;
  readonly where: DocumentId | undefined;
  readonly typingIn: DocumentId | undefined;
  readonly devices: readonly DeviceRow[];
  /** This person has compared the safety number with them, on any device. */
  readonly isVerified: boolean;
  /** Somebody else was called like them before, with other keys: they are still here, or not any more. */
  readonly namesake: "here" | "gone" | undefined;
}

/** When somebody gave a sign, by this device's clock. */
export interface LastSeen {
  readonly atMs: number;
  /** The name of whoever told; undefined if they were heard themselves. */
  readonly via: string | undefined;
}

export interface DeviceRow {
  readonly replica: ReplicaId;
  readonly isThis: boolean;
  readonly presence: "online" | "away" | "offline";
  /** Undefined for this device, and for who was never heard of. */
  readonly lastSeen: LastSeen | undefined;
  /** What it is known not to have; undefined for who has not told yet. */
  readonly behind: Behind | undefined;
  /** How it is reached now; undefined for this device, and for one that is not there. */
  readonly path: "direct" | "relay" | "other devices" | undefined;
}

export interface Behind {
  readonly count: number;
  /** Entries of everybody; in large spaces of this device alone: others seldom tell there what else they have. */
  readonly of: "everybody" | "this device";
}

/** What came of comparing what devices show, by digests. */
export interface Comparison {
  readonly atMs: number;
  readonly isOver: boolean;
  /** How many were compared. */
  readonly documents: number;
  readonly devices: readonly ComparedDevice[];
  /** Other devices that were here and not asked: there are too many. */
  readonly notAsked: number;
}

export interface ComparedDevice {
  readonly replica: ReplicaId;
  /** `moving`: it has applied other changes than this device; `silent`: it has not said anything. */
  readonly verdict: "asked" | "same" | "different" | "moving" | "silent";
  readonly different: readonly DifferentDocument[];
}

/** Digests of what stands here and there. */
export interface DifferentDocument {
  readonly document: DocumentId;
  readonly here: string;
  readonly there: string;
}

export interface DeviceConnections {
  readonly replica: ReplicaId;
  /** By its own word; undefined while it has not said. */
  readonly connections: Connections | undefined;
}

/** What the sync pill tells; experience.md has the words. Views add the hysteresis. */
export interface SyncState {
  readonly network: Network;
  /** Entries only this device has; one where it is only their files. */
  readonly waiting: number;
  /** Of a message's file nobody else has all yet. */
  readonly sendsFiles: boolean;
  /** Why one of those does not move. */
  readonly filesStand: Standstill | undefined;
  /** Entries wait, and this person was made a reader: no relay takes them. */
  readonly mayOnlyRead: boolean;
  /** Entries known to exist that are not here or not applied yet. */
  readonly missing: number;
  /** Equal digests with the relay, or with every party there is. */
  readonly equal: boolean;
  /** Other devices of the space that are online now. */
  readonly devicesOnline: number;
  /** Those among them that are reached without a relay. */
  readonly devicesDirect: number;
  /** Logs whose author's device is not known: kept, not shown. */
  readonly unknownDevices: number;
  /** Parts of the space's history that are on their way: this device is new to it, or was long away. */
  readonly coming: number;
}

export interface OutboxItem {
  /** Stable key: replica and seq. */
  readonly key: string;
  readonly document: DocumentId;
  /** Where it waits, if not in the space itself. */
  readonly conversation?: SpaceTag;
  /** `unreadable`: this device's disk has spoilt it, so that it can neither be sent nor told. */
  readonly kind: "message" | "amendment" | "note" | "structure" | "membership" | "unreadable";
  /** Of an amendment. */
  readonly does?: Amendment["kind"];
  /** First words of a message or of what it says now, an emoji; the note's title. */
  readonly label: string;
  readonly sinceMs: number;
  /** It has never left this device: `Space.takeBack`. */
  readonly canTakeBack: boolean;
}

export type TakenBack =
  /**
   * `text` of a message, or of the last edit of the message `edits`, to be written again; else undefined. `answers`
   * and `files`: what it answered and had, for `OpenChannel.post`. Files stay here until they are said again or
   * discarded (`SpaceFiles`).
   */
  | {
      readonly kind: "taken back";
      readonly text: string | undefined;
      readonly edits: string | undefined;
      /** With `edits`: whether a later edit stands there by now. */
      readonly isReplaced: (() => Promise<boolean>) | undefined;
      readonly answers: string | undefined;
      readonly files: readonly AttachedFile[];
    }
  /** Somebody may have it. */
  | { readonly kind: "too late" };

export interface InviteOptions {
  readonly role: Role;
  readonly expiresMs: number | undefined;
  /** How often it may be used; undefined = without limit. */
  readonly uses: number | undefined;
  /** Whoever uses it asks, and an owner decides; `uses` says nothing then. */
  readonly asks?: boolean;
}

export interface InviteLink {
  readonly kind: "link";
  readonly id: string;
  readonly url: string;
}

export interface InviteRow {
  readonly id: string;
  readonly role: Role;
  readonly expiresMs: number | undefined;
  readonly usesAllowed: number | undefined;
  readonly usesMade: number;
  readonly revoked: boolean;
  readonly asks: boolean;
  /** Only on the device that made it; the secret never leaves it otherwise. */
  readonly url: string | undefined;
}

export interface OpenNote {
  readonly id: DocumentId;
  /** Every change made in it by this tab is logged, whatever the transaction's origin. */
  readonly doc: Y.Doc;
  /** Content is the `Y.XmlFragment` of this name. */
  readonly fragment: "content";
  /** The views set `user: { member, name }` in it; everything in others' states is unchecked input. */
  readonly awareness: Awareness;
  readonly level: Observable<NoteLevel>;
  /** True when a newer version wrote it: shown, not edited. */
  readonly readOnly: Observable<boolean>;
  /** Set when changes could not be kept (storage full): they stay in memory and are tried again. */
  readonly trouble: Observable<Trouble | undefined>;
  /** Files that stand in it. */
  readonly files: NoteFiles;
  /** Who changed it since this person last looked; nobody where they never did. */
  readonly changedBy: readonly MemberId[];
  /** Something lies over this view of it: nothing counts as seen there until what is returned is called. */
  cover(): () => void;
  /** Flushes and lets go. Idempotent. */
  close(): Promise<void>;
}

/** How far the newest change of mine in this note has come. */
export interface NoteLevel {
  readonly level: "none" | "saving" | "waiting" | "sent" | "delivered" | "read";
  readonly otherDevices: number;
  readonly seenBy: readonly MemberId[];
}

export interface OpenChannel {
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
  /** Messages that somebody pinned, the newest 500 pins and the newest first; deleted ones are none. */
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
   * Hides a message of mine at once, and deletes it for everybody a few seconds later, or when the page
   * or the channel goes away. Returns how to take that back until then; false when it is too late.
   */
  remove(message: string): () => boolean;
  /** Gives this reaction, or takes it back. */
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
  | {
      readonly kind: "refused";
      readonly reason: "empty" | "too long" | "not text";
      readonly bytes: number;
      readonly bytesMax: number;
    }
  | { readonly kind: "failed"; readonly trouble: Trouble };

export interface Message {
  /** replica:seq:index, unique and stable. */
  readonly key: string;
  readonly author: MemberId | undefined;
  readonly authorName: string;
  readonly isMine: boolean;
  readonly text: string;
  /** The author's wall clock: for display only, order never depends on it. */
  readonly atMs: number;
  /** Not committed yet: the moment between key and disk. */
  readonly pending: boolean;
  /** Then `text` is empty, and so is all that follows but what it answers. */
  readonly isDeleted: boolean;
  /** What it said before it was edited, the first text first; empty if it never was. */
  readonly earlier: readonly Version[];
  readonly reactions: readonly Reaction[];
  readonly answers: Quote | undefined;
  /** Answers to it that are known here: at least so many. */
  readonly answered: number;
  readonly isPinned: boolean;
  readonly files: readonly AttachedFile[];
  /** When it disappears; undefined for what stays, and for what is not committed yet. */
  readonly expiresMs: number | undefined;
}

/** A message with all that answers it, and answers the answers. */
export interface OpenThread {
  /** In the order of the channel; it begins with the one that answers nothing. */
  readonly messages: Observable<readonly Message[]>;
  /** There may be more answers than these. */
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
  readonly state: "here" | "deleted" | "not here";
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
}

/** Nothing that passes by itself: trouble with the network is none. */
export type SendingFault =
  /** The relay does not take the space, or not from this device. */
  | { readonly kind: "refused"; readonly code: number; readonly relay: string }
  /** This person was made a reader before it went out. */
  | { readonly kind: "read only" }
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
