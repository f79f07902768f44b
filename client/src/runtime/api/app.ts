/**
 * What the views know of the app: one device in one tab, as plain observables and verbs. The other files of this
 * folder have its spaces and what is in them. Views hold no other state of the world; everything behind these pages
 * runs and is tested without React. Words shown to people belong to the views: here are facts only.
 */
import type { DeviceId, DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { NewConversation, SavedList } from "./chat.ts";
import type { AskedRow, InvitePreview, InviteRefusal } from "./invites.ts";
import type { Space } from "./space.ts";
import type { Network } from "./sync.ts";
import type { NotifyPermission } from "../../platform/ports.ts";
import type { Backup, BackupOptions } from "./transfer.ts";
import type {
  OwnDevice,
  Linking,
  LinkingRefusal,
  LinkOptions,
  Arrival,
  Custody,
  DeviceManager,
} from "./devices.ts";
import type { WorkJournal } from "./work.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";
import type { Revocations } from "./revocation.ts";
import type { DeletionPlan, NotePlace, NoteSharing } from "./note-sharing.ts";
import type { FileCopyProblems } from "./files.ts";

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

  /** The notes, messages and drafts whose latest changes are not stored yet, as plain text. */
  unsavedText(): string;
  /** The same object each time. */
  workJournal(): Promise<WorkJournal>;
  /** After "storage evicted": stores this tab's keys again. Content syncs back once the app is opened anew. */
  restoreErased(): Promise<void>;

  introduce(name: string): Promise<void>;
  rename(name: string): Promise<void>;
  /**
   * Makes two devices one person's. `carried`: what the other one shows, as a link or twelve words; without it this
   * one shows something. Who has no name yet comes back by their recovery words, too.
   */
  link(carried?: string, options?: LinkOptions): Promise<Linking | LinkingRefusal | "restored">;
  readonly custody: Observable<Custody>;
  deviceManager(): Promise<DeviceManager>;
  revocations(): Promise<Revocations>;
  /** This one first. */
  ownDevices(): Promise<Observable<readonly OwnDevice[]>>;
  /**
   * Twelve words by which this person comes back on a new device. Undefined for who came before there were any,
   * if `secret` is wrong, and without it unless `custody` is `words`.
   */
  recoveryWords(secret?: string): Promise<string | undefined>;
  /** Whether the relay refuses the list of spaces that recovery words lead to. */
  isRecoveryRefused(): boolean;
  /** Everything that this device has, sealed under a passphrase. Only for who has recovery words. */
  backUp(options: BackupOptions, secret?: string): Promise<Backup>;
  /** On a device that nobody uses yet. Rejects with `CannotOpen` where the file or the passphrase is wrong. */
  restore(file: Blob, options: BackupOptions): Promise<void>;
  /** What a further device knows of its person's spaces, before the first of them is open. */
  arrival(): Promise<Observable<Arrival>>;
  /** A new space with the notes and open channels of `source`. Rejects with `ExportRefused` while that is syncing. */
  copySpace?(source: Space, name: string): Promise<CopiedSpace>;
  /** An empty space: the welcome note and *general* are words, and come from the views. */
  createSpace(
    name: string,
    /** Unless `ranked` is false, this user becomes the primary owner. */
    options?: { readonly ranked?: boolean },
  ): Promise<SpaceTag>;
  /**
   * A conversation that only some members of a space can read. A direct one with the same people is there
   * once: it is found instead.
   */
  converse(within: SpaceTag, conversation: NewConversation): Promise<SpaceTag>;
  /** The hidden space for this user's private notes in a space. Created on first use, also offline. */
  onlyMe?(within: SpaceTag): Promise<SpaceTag>;
  /** @param space the audience that holds the note. */
  openSharing?(space: SpaceTag, note: DocumentId): Promise<NoteSharing>;
  /** @param notes are in the trash of that audience. Notes inside a folder must be listed too. */
  planDeletion(space: SpaceTag, notes: readonly DocumentId[]): Promise<DeletionPlan>;
  /**
   * Attaches files of one note to a note in another audience or space. Call it before the text names them.
   * Only the space of `from` is searched, so a name that someone wrote there cannot draw a file out of another.
   */
  copyFiles?(from: NotePlace, to: NotePlace, names: readonly string[]): Promise<FileCopyProblems>;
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
  /** The messages that this person has saved, in all spaces. Set `bookmarkKey` to change them. */
  readonly bookmarks?: Observable<readonly MessagePlace[]>;
  /** Includes the space's conversations. */
  openSaved?(space: SpaceTag): Promise<SavedList>;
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
      /** An owner removed this person, whose name may not be known; this device lacks new keys; or it was revoked. */
      readonly why?: "removed" | "new keys" | "revoked";
      readonly by?: string;
    }
  /** The relay takes new spaces only with its operator's token, and this one is new to it. */
  | {
      /**
       * `relay moved`: an owner has moved the space to `relay`, which this device cannot reach.
       * `relay elsewhere`: the space came with the address `relay`, which this device cannot reach. If it has
       * moved, `SpaceRelay.adopt` ends this.
       */
      readonly kind: "token needed" | "relay moved" | "relay elsewhere";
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
      /** The relay has pruned the entries needed to heal this device's own fork. */
      readonly isStranded?: boolean;
      /** It is in the hidden space that holds this person's settings. */
      readonly isPersonal?: boolean;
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

export interface CopiedSpace {
  readonly tag: SpaceTag;
  /** Files that could not be downloaded. */
  readonly missing: number;
  /** Some changes had not arrived. */
  readonly isBehind: boolean;
}
