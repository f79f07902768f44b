/**
 * The interface between the views and the runtime for one tab: observables and commands. Other
 * files in this folder cover spaces and their content. Views hold no other application state, and
 * the runtime runs and is tested without React. This interface returns facts; the views choose the
 * wording.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { NewConversation, SavedList } from "../chat/api.ts";
import type { ChatList, ChatScope } from "../conversations/chat-list-api.ts";
import type { AskedRow, InvitePreview, InviteRefusal } from "../../engine/api/invites.ts";
import type { Space } from "./space.ts";
import type { Network } from "../../engine/api/sync.ts";
import type { NotifyPermission } from "../../platform/ports.ts";
import type { Backup, BackupOptions, CopiedSpace } from "./transfer.ts";
import type {
  OwnDevice,
  Linking,
  LinkingRefusal,
  LinkOptions,
  Arrival,
  Custody,
  DeviceManager,
} from "../../engine/api/devices.ts";
import type { WorkJournal } from "../../engine/api/work.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";
import type { Revocations } from "../../engine/api/revocation.ts";
import type { DeletionPlan, NotePlace, NoteSharing } from "../audiences/sharing-api.ts";
import type { FileCopyProblems } from "../files/api.ts";
import type { Profiles } from "../profiles/api.ts";
import type { Calls } from "../calls/api.ts";
import type { Reminders } from "../reminders/api.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type {
  TokenAnswer,
  Me,
  SpacePutAway,
  SpaceSummary,
  StorageState,
} from "../../engine/api/app.ts";
import type { Lock } from "../lock/api.ts";

/** The root object of a tab. It is created once from IndexedDB, before the first paint. */
export interface App {
  /** Undefined until the user has entered a name. */
  readonly me: Observable<Me | undefined>;
  readonly spaces: Observable<readonly SpaceSummary[]>;
  readonly network: Observable<Network>;
  /** Whether this device uses only relays, which hides its IP address from other members. */
  readonly relayOnly: Observable<boolean>;
  readonly storage: Observable<StorageState>;
  /** Problems that affect the whole tab, newest last. */
  readonly troubles: Observable<readonly Trouble[]>;
  /** Whether this tab holds text that could not be stored. */
  readonly unsaved: Observable<boolean>;
  /** Resolves once the requested page is visible. Non-urgent work waits for it. */
  readonly shown: Promise<void>;
  /** False during startup, until `space` can return every conversation. */
  readonly isWhole: Observable<boolean>;

  /** The notes, messages and drafts whose latest changes are not stored yet, as plain text. */
  unsavedText(): string;
  /** Returns the same object on every call. */
  workJournal(): Promise<WorkJournal>;
  /** After "storage evicted", stores this tab's keys again. Content syncs back on reopening. */
  restoreErased(): Promise<void>;

  introduce(name: string): Promise<void>;
  rename(name: string): Promise<void>;
  profiles(): Promise<Profiles>;
  /**
   * Links two devices to one user. `carried` is the link or the twelve words that the other device
   * shows; without it, this device shows them. On a device with no user yet, it also accepts
   * recovery words.
   */
  link(carried?: string, options?: LinkOptions): Promise<Linking | LinkingRefusal | "restored">;
  readonly custody: Observable<Custody>;
  deviceManager(): Promise<DeviceManager>;
  revocations(): Promise<Revocations>;
  /** The user's devices, this one first. */
  ownDevices(): Promise<Observable<readonly OwnDevice[]>>;
  /**
   * The twelve words that recover this identity on a new device. Undefined if the identity predates
   * recovery words, if `secret` is wrong, or if `secret` is omitted and `custody` is not `words`.
   */
  recoveryWords(secret?: string): Promise<string | undefined>;
  /** Whether the relay refuses to store the list of spaces that recovery depends on. */
  isRecoveryRefused(): boolean;
  /**
   * Exports all of this device's data under a passphrase. Needs an identity with recovery words.
   */
  backUp(options: BackupOptions, secret?: string): Promise<Backup>;
  /** Restores a backup on an unused device. A wrong file or passphrase throws `CannotOpen`. */
  restore(file: Blob, options: BackupOptions): Promise<void>;
  /** On a newly linked device, the progress of finding the user's spaces. */
  arrival(): Promise<Observable<Arrival>>;
  /** A new space with the notes and open channels of `source`. Rejects with `ExportRefused` while that is syncing. */
  copySpace(source: Space, name: string): Promise<CopiedSpace>;
  /** Creates an empty space. The views add the welcome note and the *general* channel. */
  createSpace(
    name: string,
    /** Unless `ranked` is false, this user becomes the primary owner. */
    options?: { readonly ranked?: boolean },
  ): Promise<SpaceTag>;
  /**
   * Creates a conversation that only some members of a space can read. If a direct conversation
   * with the same people exists, returns that one.
   */
  converse(within: SpaceTag, conversation: NewConversation): Promise<SpaceTag>;
  /** Whether this device was revoked, so that nothing it writes can sync. */
  readonly isRevoked: Observable<boolean>;
  /**
   * The hidden space for this user's private notes in a space. Created on first use, also offline.
   * Rejects on a revoked device.
   */
  onlyMe(within: SpaceTag): Promise<SpaceTag>;
  /** @param space the space that stores the note, which may be a conversation. */
  openSharing(space: SpaceTag, note: DocumentId): Promise<NoteSharing>;
  /** @param notes are in that space's trash. Notes inside a folder must be listed too. */
  planDeletion(space: SpaceTag, notes: readonly DocumentId[]): Promise<DeletionPlan>;
  /**
   * Attaches files of one note to a note in another audience or space. Call it before the text names them.
   * Only the space of `from` is searched, so a name that someone wrote there cannot draw a file out of another.
   */
  copyFiles(from: NotePlace, to: NotePlace, names: readonly string[]): Promise<FileCopyProblems>;
  /**
   * Leaves a space and its conversations, or one conversation, on all of the user's devices. The
   * local data is deleted once the departure has been sent.
   */
  leave(space: SpaceTag): Promise<void>;
  /** Removes a space from this device only, once all local changes are stored elsewhere. */
  putAway(space: SpaceTag): Promise<void>;
  /** Spaces that `putAway` removed from this device, and that the user is still a member of. */
  readonly away: Observable<readonly SpacePutAway[]>;
  /** Undoes `putAway`. False if the user has left the space on another device. */
  bringBack(space: SpaceTag): Promise<boolean>;
  /** Previews an invite without using it. Accepts a link of any host, or a bare `code.secret`. */
  readInvite(link: string): Promise<InvitePreview | InviteRefusal>;
  join(link: string): Promise<SpaceTag | InviteRefusal>;
  /** Sends a join request, for a link that needs approval. An owner answers when next online. */
  ask(link: string): Promise<"asked" | InviteRefusal>;
  /** Join requests from the user's devices, each listed until it is accepted or deleted. */
  readonly asked: Observable<readonly AskedRow[]>;
  /** Cancels a pending join request, or deletes a finished one. */
  forgetAsked(id: string): Promise<void>;
  /** Always the same object for a tag. Undefined if the user does not have that space. */
  space(tag: SpaceTag): Space | undefined;

  /** Sets the "Work offline" switch of this device. The setting is stored. */
  setOffline(offline: boolean): Promise<void>;
  setRelayOnly(relayOnly: boolean): Promise<void>;
  /** Retries connections and stalled file transfers immediately. */
  connectNow(): void;
  /**
   * Sends the operator's token to the space's relay, so that it accepts the space. The token is
   * stored and reused for this device's later spaces.
   */
  enterToken(space: SpaceTag, token: string): Promise<TokenAnswer>;
  readonly lock: Lock;
  /** Asks the browser for persistent storage. Resolves with whether it was granted. */
  askToPersist(): Promise<boolean>;
  setting(key: string): Observable<string | undefined>;
  setSetting(key: string, value: string): Promise<void>;
  /** The messages that this person has saved, in all spaces. Set `bookmarkKey` to change them. */
  readonly bookmarks: Observable<readonly MessagePlace[]>;
  /** Includes the space's conversations. */
  openSaved(space: SpaceTag): Promise<SavedList>;
  openChatList(space: SpaceTag, scope?: ChatScope): Promise<ChatList>;
  /** Returns the same object on every call. */
  reminders(): Promise<Reminders>;
  /** Returns the same object on every call. */
  calls(): Promise<Calls>;
  /** With `asks`, the browser may prompt for notifications, which requires a user gesture. */
  notifyPermission(asks: boolean): Promise<NotifyPermission>;
  /** The number of open tabs on this device, including this one. */
  countTabs(): Promise<number>;
  /** Version, storage and connection details for a bug report. Contains no content and no keys. */
  diagnostics(): Promise<string>;
}
