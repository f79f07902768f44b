/** Implements the `App` interface by forwarding each member to the service that provides it. */
import type { Kv } from "@skein/shared/device/kv.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import {
  type Cell,
  derived,
  nested,
  type Observable,
  sameValue,
} from "../../platform/observable.ts";
import type { NotifyPermission } from "../../platform/ports.ts";
import type { App } from "../api/app.ts";
import type { CopiedSpace, Backup, BackupOptions } from "../api/transfer.ts";
import type { Me, SpacePutAway, SpaceSummary, StorageState } from "../../engine/api/app.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { NewConversation, SavedList } from "../chat/api.ts";
import type { ChatList, ChatScope } from "../conversations/chat-list-api.ts";
import type {
  LockedDoor,
  OwnDevice,
  Linking,
  LinkingRefusal,
  LinkOptions,
  Arrival,
  Custody,
  DeviceManager,
} from "../../engine/api/devices.ts";
import type { Space } from "../api/space.ts";
import type { AskedRow, InviteRefusal } from "../../engine/api/invites.ts";
import type { Revocations } from "../../engine/api/revocation.ts";
import type { Network } from "../../engine/api/sync.ts";
import type { WorkJournal } from "../../engine/api/work.ts";
import type { Device } from "../app-core/device.ts";
import type { Platform } from "../../engine/core/engine-device.ts";
import { personalSpace } from "../../engine/core/space-directory.ts";
import { untilWritten } from "../../engine/core/until-written.ts";
import { askedRows } from "../../engine/invites/asked-rows.ts";
import type { DeviceLock } from "../lock/device-lock.ts";
import { checkReopened } from "../lock/sign-out-check.ts";
import { AppServices } from "./app-services.ts";
import { openDevice } from "./open-device.ts";
import type { LiveSpace } from "./space.ts";
import { bookmarksIn, type MessagePlace } from "../../model/settings/bookmarks.ts";
import type { DeletionPlan, NotePlace, NoteSharing } from "../audiences/sharing-api.ts";
import type { FileCopyProblems } from "../files/api.ts";
import type { Profiles } from "../profiles/api.ts";
import type { TabCalls } from "../calls/tab-calls.ts";
import type { TabReminders } from "../reminders/tab-reminders.ts";
import { EngineApp } from "../../engine/leader/engine-app.ts";

const writtenWithinMs = 3_000;

/** The first view that the page will show, so that its data loads first. */
export interface FirstView {
  /**
   * The space in the URL. Other conversations are listed afterwards. Idle ones, which are listed
   * from a stored summary, load only when needed.
   */
  readonly space: SpaceTag | undefined;
  /** A large space then paints its messages before it loads its members. */
  readonly isChannel?: boolean;
  /** Resolves once the view is visible. */
  readonly shown: Promise<void>;
}

export interface AppOptions {
  readonly platform: Platform;
  readonly onBug?: (error: unknown) => void;
  /** Set when a user is waiting for the first paint. */
  readonly first?: FirstView;
  /** Called if the device has a passphrase and no other open tab is unlocked. */
  readonly unlock?: (door: LockedDoor) => Promise<void>;
  /** The screen must be cleared at once. `onLocked` follows when pending writes are done. */
  readonly onHide?: () => void;
  /** The device was locked or erased, and the page must reload. */
  readonly onLocked?: () => void;
  /** If given, called instead of `onLocked` after an erase. Pending writes never finish then. */
  readonly onErased?: () => void;
}

/** Rejects with `CannotOpenDatabase`, or with `NewerRecord` if a newer version wrote the data. */
export async function openApp(options: AppOptions): Promise<LiveApp> {
  let app: LiveApp | undefined = undefined;
  const { device, lock } = await openDevice(options, () => app);
  app = new LiveApp(device, lock);
  await app.begin(options.first);
  return app;
}

export class LiveApp extends EngineApp<LiveSpace> implements App {
  readonly me: Observable<Me | undefined>;
  readonly spaces: Observable<readonly SpaceSummary[]>;
  readonly asked: Observable<readonly AskedRow[]>;
  readonly custody: Observable<Custody>;
  readonly lock: DeviceLock;
  readonly bookmarks: Observable<readonly MessagePlace[]>;
  readonly away: Observable<readonly SpacePutAway[]>;
  readonly network: Observable<Network>;
  readonly relayOnly: Cell<boolean>;
  readonly storage: Observable<StorageState>;
  readonly troubles: Observable<readonly Trouble[]>;
  readonly unsaved: Observable<boolean>;
  readonly saving: Observable<boolean>;
  readonly isWhole: Observable<boolean>;
  readonly isRevoked: Observable<boolean>;
  readonly #services: AppServices;
  #reminders: TabReminders | undefined;
  #calls: TabCalls | undefined;
  #workJournal: Promise<WorkJournal> | undefined;

  constructor(device: Device, lock: DeviceLock) {
    super();
    const services = new AppServices(this, device, lock);
    this.#services = services;
    this.lock = lock;
    this.me = services.account.me;
    this.custody = services.account.custody;
    this.spaces = services.held.summaries;
    this.away = services.held.away;
    this.isWhole = services.held.isWhole;
    this.isRevoked = derived(
      [nested(services.held.personal, (personal) => personal?.core.record)],
      (record) => record?.removed !== undefined,
    );
    this.network = services.network.network;
    this.relayOnly = services.network.relayOnly;
    this.storage = services.storage.state;
    this.asked = askedRows(services.held.personal);
    const settings = nested(services.held.personal, (personal) => personal?.all);
    this.bookmarks = derived([settings], bookmarksIn, sameValue);
    this.troubles = device.troubles.all;
    this.unsaved = device.troubles.unsaved;
    this.saving = device.troubles.saving;
  }

  protected get tab(): AppServices {
    return this.#services;
  }

  /** Loads what the first paint needs, then joins the leader election. */
  begin(first: FirstView | undefined): Promise<void> {
    this.#services.held.allowsIdle = first !== undefined;
    return this.#services.lifecycle.begin((tag) => first === undefined || tag === first.space);
  }

  get shown(): Promise<void> {
    return this.#services.device.shown;
  }

  countTabs(): Promise<number> {
    return this.#services.role.countTabs();
  }

  async workJournal(): Promise<WorkJournal> {
    const { openWorkJournal } = await import("../../engine/devices/work-journal.ts");
    return (this.#workJournal ??= openWorkJournal(this.#services.device));
  }

  async diagnostics(): Promise<string> {
    const { diagnose } = await import("../../engine/spaces/diagnostics.ts");
    await this.#services.storage.look();
    return diagnose({
      device: this.#services.device,
      cores: this.#services.held.cores.get(),
      status: this.#services.link.status.get(),
      storage: this.#services.storage.state.get(),
      troubles: this.troubles.get(),
      isLeading: this.#services.role.isLeading,
    });
  }

  // The user and their devices

  recoveryWords(secret?: string): Promise<string | undefined> {
    return this.#services.account.recoveryWords(secret);
  }

  isRecoveryRefused(): boolean {
    return this.#services.account.isRecoveryRefused();
  }

  link(carried?: string, options?: LinkOptions): Promise<Linking | LinkingRefusal | "restored"> {
    return this.#services.account.link(carried, options);
  }

  async profiles(): Promise<Profiles> {
    return (await import("../profiles/profiles.ts")).profilesOf(this.#services.held);
  }

  async ownDevices(): Promise<Observable<readonly OwnDevice[]>> {
    const { ownDevices } = await import("../../engine/devices/own-devices.ts");
    return ownDevices(...personalSpace(this.#services.held), this.#services.link.status);
  }

  deviceManager(): Promise<DeviceManager> {
    return this.#services.account.manager(async () => {
      for (const { tag } of this.away.get()) await this.bringBack(tag);
    });
  }

  async revocations(): Promise<Revocations> {
    const { LiveRevocations } = await import("../../engine/keys/revocations.ts");
    return LiveRevocations.open(this.#services.held);
  }

  async arrival(): Promise<Observable<Arrival>> {
    const { arrivalOf } = await import("../../engine/devices/arrival.ts");
    return arrivalOf(...personalSpace(this.#services.held), this.#services.link.status);
  }

  setting(key: string): Observable<string | undefined> {
    return nested(this.#services.held.personal, (personal) => personal?.get(key));
  }

  async openChatList(space: SpaceTag, scope?: ChatScope): Promise<ChatList> {
    const { LiveChatList } = await import("./leader.ts");
    return new LiveChatList(this.#services.held, space, scope);
  }

  async openSaved(space: SpaceTag): Promise<SavedList> {
    const { openSavedList } = await import("../chat/saved-list.ts");
    return openSavedList(this, space);
  }

  async reminders(): Promise<TabReminders> {
    const { TabReminders: Opened } = await import("./leader.ts");
    return (this.#reminders ??= new Opened(this.#services));
  }

  async calls(): Promise<TabCalls> {
    const { TabCalls: Opened } = await import("./leader.ts");
    return (this.#calls ??= this.#services.register(new Opened(this.#services, this.lock)));
  }

  async notifyPermission(asks: boolean): Promise<NotifyPermission> {
    const port = await this.#services.device.platform.loadNotifications?.();
    if (port === undefined) return "missing";
    return asks ? port.ask() : port.permission();
  }

  // Spaces

  async copySpace(source: Space, name: string): Promise<CopiedSpace> {
    return (await import("../import/copy-space.ts")).copySpace(this, source, name);
  }

  async converse(within: SpaceTag, conversation: NewConversation): Promise<SpaceTag> {
    const { startConversation } = await import("../conversations/start-conversation.ts");
    return startConversation(this.#services.held, this.#services.account, within, conversation);
  }

  async onlyMe(within: SpaceTag): Promise<SpaceTag> {
    // Untranslated: an error for programs.
    if (this.isRevoked.get()) throw new Error("This device was revoked.");
    return (await import("../conversations/only-me.ts")).onlyMe(this.#services.held, within);
  }

  async openSharing(space: SpaceTag, note: DocumentId): Promise<NoteSharing> {
    const { LiveNoteSharing } = await import("../audiences/note-sharing.ts");
    return LiveNoteSharing.open(this.#services.held, space, note);
  }

  async planDeletion(space: SpaceTag, notes: readonly DocumentId[]): Promise<DeletionPlan> {
    const { planDeletion } = await import("../audiences/deletion-plan.ts");
    return planDeletion(this.#services.held, space, notes);
  }

  async copyFiles(
    from: NotePlace,
    to: NotePlace,
    names: readonly string[],
  ): Promise<FileCopyProblems> {
    const { copyPastedFiles } = await import("../audiences/copy-files.ts");
    return copyPastedFiles(this.#services.held, from, to, names);
  }

  async leave(space: SpaceTag): Promise<void> {
    await this.space(space)?.prepareToLeave();
    const { dismissGuestsOf, emptyLastRooms, keepPrivateNotes, leaveKeysBehind, recordLeaving } =
      await import("./leader.ts");
    await dismissGuestsOf(this.#services.held, space);
    await keepPrivateNotes(this.#services.held, space);
    await emptyLastRooms(this.#services.held, space, false);
    await leaveKeysBehind(this.#services.held, space);
    await recordLeaving(this.#services.held, space);
    return this.#services.held.part(space, "leave");
  }

  async putAway(space: SpaceTag): Promise<void> {
    const { keepPrivateNotes, leaveKeysBehind } = await import("./leader.ts");
    // A removed member cannot load the space again, which would be the only way to their notes.
    if (this.space(space)?.isRemoved.get() === true)
      await keepPrivateNotes(this.#services.held, space);
    await leaveKeysBehind(this.#services.held, space);
    return this.#services.held.part(space, "put away");
  }

  bringBack(tag: SpaceTag): Promise<boolean> {
    return this.#services.joining.bringBack(tag);
  }

  ask(link: string): Promise<"asked" | InviteRefusal> {
    return this.#services.joining.ask(link);
  }

  forgetAsked(id: string): Promise<void> {
    return this.#services.joining.forgetAsked(id);
  }

  // Network

  setOffline(offline: boolean): Promise<void> {
    return this.#services.network.setOffline(offline);
  }

  connectNow(): void {
    this.#services.link.wish({ kind: "connect now" });
  }

  // Storage

  backUp(options: BackupOptions, secret?: string): Promise<Backup> {
    return this.#services.backups.backUp(options, secret);
  }

  restore(file: Blob, options: BackupOptions): Promise<void> {
    return this.#services.backups.restore(file, options);
  }

  restoreErased(): Promise<void> {
    return this.#services.backups.restoreErased();
  }

  askToPersist(): Promise<boolean> {
    return this.#services.storage.askToPersist();
  }

  /** Waits for pending writes, for at most `writtenWithinMs`. */
  untilWritten(): Promise<void> {
    for (const { removals } of this.#services.held.all.get()) removals.finish();
    const { held, device } = this.#services;
    return untilWritten(held.cores.get(), writtenWithinMs, device.scheduler);
  }

  unsavedText(): string {
    const texts = Array.from(this.#services.device.troubles.pendingText.values(), (text) => text());
    return texts.filter((text) => text !== "").join("\n\n");
  }

  ownsDatabase(kv: Kv): Promise<boolean> {
    return checkReopened(this.#services, this.lock, kv);
  }
}
