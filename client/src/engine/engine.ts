/**
 * The root object of a tab. It runs logs, sync, keys, members, files and snapshots for all spaces
 * of a device, with the features that it is given. It returns facts; the views choose the wording.
 */
import type { Kv } from "@skein/shared/device/kv.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { derived, nested, type Observable } from "../platform/observable.ts";
import type { DatabaseEnd } from "../storage/idb-kv.ts";
import { relayName } from "../transport/address.ts";
import type { Me, SpacePutAway, SpaceSummary, StorageState, TokenAnswer } from "./api/app.ts";
import type { InvitePreview, InviteRefusal } from "./api/invites.ts";
import type { Network } from "./api/sync.ts";
import type { Trouble } from "./api/trouble.ts";
import { assertName } from "./core/assert-name.ts";
import { AttentionReporter } from "./core/attention-reporter.ts";
import { holdsReplicas, warnUntilSaved } from "./core/database-watch.ts";
import { DeviceSettingsRecord } from "./core/device-settings.ts";
import type { Device } from "./core/device.ts";
import { LeaderLink } from "./core/leader-link.ts";
import { NetworkSettings } from "./core/network-settings.ts";
import { addWorkSource, type WorkReport, workReportOf } from "./core/pending-work.ts";
import { StorageWatch } from "./core/storage-state.ts";
import { Account } from "./tab/account.ts";
import { loadMemberActions } from "./tab/load-actions.ts";
import { checkFeatures, type Feature } from "./feature.ts";
import { type EngineOptions, type FirstView, openDevice } from "./open-device.ts";
import { OpenSpaces } from "./open-spaces.ts";
import { enterToken } from "./relays/enter-token.ts";
import type { Space } from "./space.ts";
import type { Admit } from "./tab/space-entry.ts";
import { tabWork } from "./tab/sync-work.ts";
import { TabLifecycle } from "./tab/tab-lifecycle.ts";
import { TabRole } from "./tab-role.ts";
import type { FoundInvite } from "./invites/invites.ts";

interface SpaceOptions {
  /** Unless it is false, this user becomes the primary owner. */
  readonly ranked?: boolean;
  readonly admit?: Admit | undefined;
}

export class Engine {
  readonly features: readonly Feature[];
  readonly first: FirstView | undefined;
  readonly device: Device;
  readonly settingsRecord: DeviceSettingsRecord;
  readonly storageWatch: StorageWatch;
  readonly link: LeaderLink;
  readonly held: OpenSpaces;
  readonly attention: AttentionReporter;
  readonly account: Account;
  readonly networkSettings: NetworkSettings;

  readonly lifecycle: TabLifecycle;
  readonly role: TabRole;

  /** Undefined until the user has entered a name. */
  readonly me: Observable<Me | undefined>;
  /** The settings that the user's devices share. Undefined until they are loaded. */
  readonly settings: Observable<ReadonlyMap<string, string> | undefined>;
  readonly spaces: Observable<readonly SpaceSummary[]>;
  /** Spaces that were removed from this device, and that the user is still a member of. */
  readonly away: Observable<readonly SpacePutAway[]>;
  /** False during startup, until `space` can return every conversation. */
  readonly isWhole: Observable<boolean>;
  /** Whether this device was revoked, so that nothing it writes can sync. */
  readonly isRevoked: Observable<boolean>;
  readonly network: Observable<Network>;
  /** Whether this device uses only relays, which hides its IP address from other members. */
  readonly relayOnly: Observable<boolean>;
  readonly storage: Observable<StorageState>;
  /** Problems that affect the whole tab, newest last. */
  readonly troubles: Observable<readonly Trouble[]>;
  /** Whether this tab holds text that could not be stored. */
  readonly unsaved: Observable<boolean>;
  readonly saving: Observable<boolean>;
  /** Resolves once the requested page is visible. Non-urgent work waits for it. */
  readonly shown: Promise<void>;
  readonly firstVisit: Device["firstVisit"];
  readonly #registered: { close(): void }[] = [];

  /** Call `begin` next. */
  static async create(options: EngineOptions): Promise<Engine> {
    checkFeatures(options.features);
    return new Engine(await openDevice(options), options);
  }

  private constructor(device: Device, { features, first }: EngineOptions) {
    this.features = features;
    this.first = first;
    this.device = device;
    this.settingsRecord = new DeviceSettingsRecord(device.kv);
    this.storageWatch = new StorageWatch(device.platform, device.name);
    this.link = new LeaderLink(device, { kind: "connecting", relay: relayName(device.relay) });
    this.held = new OpenSpaces(this);
    const { held, link } = this;
    const tags = (): SpaceTag[] => held.all.get().map(({ tag }) => tag);
    this.attention = new AttentionReporter(link, device.platform.page, tags, device.scheduler);
    this.account = new Account(this);
    this.networkSettings = new NetworkSettings(this.settingsRecord, link);

    this.lifecycle = this.register(new TabLifecycle(this));
    this.role = new TabRole(this);
    addWorkSource(device, () => tabWork(this));

    this.me = this.account.me;
    this.settings = nested(held.personal, (personal) => personal?.all);
    this.spaces = held.summaries;
    this.away = held.away;
    this.isWhole = held.isWhole;
    this.isRevoked = derived(
      [nested(held.personal, (personal) => personal?.core.record)],
      (record) => record?.removed !== undefined,
    );
    this.network = this.networkSettings.network;
    this.relayOnly = this.networkSettings.relayOnly;
    this.storage = this.storageWatch.state;
    this.troubles = device.troubles.all;
    this.unsaved = device.troubles.unsaved;
    this.saving = device.troubles.saving;
    this.shown = device.shown;
    this.firstVisit = device.firstVisit;
    for (const feature of features) Object.assign(this, feature.tab?.(this));
  }

  /**
   * Loads what the first paint needs, then joins the leader election. Rejects with `NewerRecord` if
   * a newer version wrote the data.
   */
  begin(): Promise<void> {
    return this.lifecycle.begin((tag) => this.first === undefined || tag === this.first.space);
  }

  /** Closes the service with the tab. */
  register<Service extends { close(): void }>(service: Service): Service {
    this.#registered.push(service);
    return service;
  }

  /** Closes the registered services in reverse order, then the spaces and the database they use. */
  close(): void {
    for (const service of this.#registered.toReversed()) service.close();
    this.attention.close();
    this.held.close();
    this.role.close();
    this.device.tabs.close();
    this.device.kv.close();
    // Last, because the services write their final state while they close.
    this.device.scheduler.close();
  }

  /** For tests, which wait until nothing is pending. */
  workReport(): WorkReport {
    return workReportOf(this.device);
  }

  // The user

  introduce(name: string): Promise<void> {
    return this.account.introduce(name);
  }

  async rename(name: string): Promise<void> {
    assertName(name);
    // The setting reaches the user's other devices, and also this one if the tab dies before the
    // next line.
    await this.setSetting("name", name);
    await this.account.called(name);
  }

  setting(key: string): Observable<string | undefined> {
    return nested(this.held.personal, (personal) => personal?.get(key));
  }

  setSetting(key: string, value: string): Promise<void> {
    return this.account.setSetting(key, value);
  }

  // Spaces

  /** Always the same object for a tag. Undefined if the user does not have that space. */
  space(tag: SpaceTag): Space | undefined {
    return this.held.space(tag);
  }

  /** Creates an empty space. The views add the welcome note and the *general* channel. */
  async createSpace(name: string, { ranked = true, admit }: SpaceOptions = {}): Promise<SpaceTag> {
    assertName(name);
    const admission = { kind: "founder", isRanked: ranked } as const;
    return (await this.held.entry.found("shared", name, this.account.current, { admission }, admit))
      .tag;
  }

  /** Previews an invite without using it. Accepts a link of any host, or a bare `code.secret`. */
  async readInvite(link: string): Promise<InvitePreview | InviteRefusal> {
    const found = await this.findInvite(link);
    return "preview" in found ? found.preview : found;
  }

  async join(link: string): Promise<SpaceTag | InviteRefusal> {
    // This throws without an identity, so it comes before the invite is used up.
    const identity = this.account.current;
    const { acceptInvite } = await loadMemberActions();
    const found = await this.findInvite(link);
    return "preview" in found ? acceptInvite(this.device, this.held, identity, found) : found;
  }

  async findInvite(link: string): Promise<FoundInvite | InviteRefusal> {
    const { findInvite } = await loadMemberActions();
    const cores = this.held.all.get().map(({ core }) => core);
    return findInvite(this.device, cores, link);
  }

  /**
   * Leaves a space and its conversations, or one conversation, on all of the user's devices. The
   * local data is deleted once the departure has been sent.
   */
  async leave(space: SpaceTag): Promise<void> {
    await this.space(space)?.prepareToLeave();
    for (const feature of this.features)
      if (feature.beforeParting) await feature.beforeParting(this, space, "leaving");
    return this.held.exit.part(space, "leave");
  }

  // Network

  /** Sets the "Work offline" switch of this device. The setting is stored. */
  setOffline(offline: boolean): Promise<void> {
    return this.networkSettings.setOffline(offline);
  }

  setRelayOnly(relayOnly: boolean): Promise<void> {
    return this.networkSettings.setRelayOnly(relayOnly);
  }

  /** Retries connections and stalled file transfers immediately. */
  connectNow(): void {
    this.link.wish({ kind: "connect now" });
  }

  /**
   * Sends the operator's token to the space's relay, so that it accepts the space. The token is
   * stored and reused for this device's later spaces.
   */
  enterToken(space: SpaceTag, token: string): Promise<TokenAnswer> {
    return enterToken(this.link, space, token);
  }

  // The database

  /** Whether a reopened database still holds this device's data. */
  ownsDatabase(kv: Kv): Promise<boolean> {
    return holdsReplicas(kv, this.held.cores.get());
  }

  databaseLost(reopened: Promise<void>): void {
    const isSaving = (): boolean =>
      !this.lifecycle.isClosed && this.held.cores.get().some(({ pending }) => pending > 0);
    void warnUntilSaved(this.device.troubles, reopened, isSaving, this.device.scheduler);
  }

  /** Called when the database connection ends permanently. This tab can store nothing more. */
  databaseEnded(end: DatabaseEnd): void {
    this.lifecycle.databaseEnded(end);
  }
}
