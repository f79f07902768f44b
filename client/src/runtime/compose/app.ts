/**
 * The tab's whole app (api/app.ts): opens what the device holds, so that the first paint needs nothing else,
 * and lets network, members and engines come after. Everything is composed here: its spaces
 * (held-spaces.ts), and what it does while it leads (tab-role.ts).
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { KvDeviceStore } from "@skein/shared/device/device-store.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { ReadModels } from "@skein/shared/device/read-models.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { nameFault } from "@skein/shared/space/name.ts";
import { relayName, relayOrigin } from "../../transport/address.ts";
import { databaseName, type DatabaseEnd } from "../../storage/idb-kv.ts";
import type {
  App,
  Me,
  SpacePutAway,
  SpaceSummary,
  StorageState,
  TokenAnswer,
  Trouble,
} from "../api/app.ts";
import type { NewConversation } from "../api/chat.ts";
import type { AskedRow, InvitePreview, InviteRefusal } from "../api/invites.ts";
import type { Network } from "../api/sync.ts";
import { askedRows } from "../invites/asked-rows.ts";
import { AttentionDesk } from "../core/attention-desk.ts";
import { lazyBulk } from "../crypto/bulk.ts";
import { CannotOpenDatabase } from "../../storage/cannot-open.ts";
import { DeviceSettingsRecord } from "../core/device-settings.ts";
import type { Device, Platform } from "../core/device.ts";
import { HeldSpaces, loadBeginnings } from "./held-spaces.ts";
import { IdentityRecord, type OwnIdentity } from "../core/identity.ts";
import { LeaderLink } from "../core/leader-link.ts";
import { Cell, derived, nested, type Observable } from "../../platform/observable.ts";
import { ReadPrivacy } from "../core/read-privacy.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { LiveSpace } from "./space.ts";
import { tellTroubles } from "../spaces/space-troubles.ts";
import type { LeaderStatus } from "../core/status.ts";
import { StorageWatch } from "../core/storage-state.ts";
import { TabRole } from "./tab-role.ts";
import { TabChannel } from "../core/tabs.ts";
import { DeviceLock } from "../lock/device-lock.ts";
import { Troubles } from "../core/troubles.ts";
import { TypingTurns } from "../core/typing-turns.ts";
import { untilWritten } from "../core/until-written.ts";
import { webSuite } from "../crypto/web-suite.ts";
import { holdsReplicas, warnUntilSaved } from "./database-watch.ts";
import type { NotifyPermission } from "../../platform/ports.ts";
import type { Backup, BackupOptions } from "../api/transfer.ts";
import type { LockedDoor, OwnDevice, Linking, LinkingRefusal, Arrival } from "../api/devices.ts";

/** What the page was opened for. */
export interface FirstSight {
  /** As its address has it. Other conversations are listed afterwards, and idle ones open only when needed. */
  readonly space: SpaceTag | undefined;
  /** Resolves once the person sees it. */
  readonly shown: Promise<void>;
}

export interface AppOptions {
  readonly platform: Platform;
  readonly onBug?: (error: unknown) => void;
  /** Where somebody waits for the first paint. */
  readonly first?: FirstSight;
  /** The device has a passphrase, and no other tab is open that knows it. */
  readonly unlock?: (door: LockedDoor) => Promise<void>;
  /** It was locked, or everything on it was erased: the page is to begin anew. */
  readonly onLocked?: () => void;
  /** If given, called instead of `onLocked` after an erase. Pending writes never finish then. */
  readonly onErased?: () => void;
}

/** Rejects with `CannotOpenDatabase`, or with `NewerRecord` where a newer version has written. */
export async function openApp(options: AppOptions): Promise<LiveApp> {
  const { platform } = options;
  const onBug = options.onBug ?? reportError;
  const name = databaseName(platform.replica);
  const relay = relayOrigin(platform.origin);
  if (relay === undefined) throw new Error(`a page at ${platform.origin} has no relay`);
  const troubles = new Troubles(platform.env.clock);
  let opened: LiveApp | undefined = undefined;
  const [opening, suite] = await Promise.all([
    platform.openKv({
      name,
      onEnd: (end) => opened?.databaseEnded(end),
      onLost: (reopened) => opened?.databaseLost(reopened),
      isIntact: async (kv) => opened?.ownsDatabase(kv) ?? true,
      onBlocked: () => {},
    }),
    webSuite(platform.crypto, lazyBulk),
  ]);
  if (opening.kind !== "open") throw new CannotOpenDatabase(opening.kind, opening.detail);
  let untilAllIsWritten = (): Promise<void> => Promise.resolve();
  const { unlock = () => Promise.reject(new Error("locked, and nobody is here")) } = options;
  const lock = await DeviceLock.open({
    ...{ platform, name, kv: opening.kv, unlock },
    onLocked: () => void untilAllIsWritten().then(options.onLocked),
    onErased: () => (options.onErased ?? options.onLocked)?.(),
    onUnsealed: (error) => troubles.storage("sealing", error),
  });
  const { kv } = lock;
  const tabs = new TabChannel({
    channel: platform.newChannel(name),
    id: toHex(platform.env.random.bytes(8)),
    onNewerVersion: () => {
      troubles.raise({ kind: "update needed", atMs: platform.env.clock.now() });
    },
  });
  const device: Device = {
    name,
    platform: { ...platform, marks: lock.marks },
    env: platform.env,
    suite,
    kv,
    store: new KvDeviceStore(kv, suite),
    models: new ReadModels(kv),
    tabs,
    troubles,
    privacy: new ReadPrivacy(),
    relay,
    shown: options.first?.shown ?? Promise.resolve(),
    typing: new TypingTurns(platform.env.clock),
    onBug,
  };
  const app = new LiveApp(device, lock);
  untilAllIsWritten = () => app.untilWritten();
  opened = app;
  await app.begin(options.first);
  return app;
}

export class LiveApp implements App {
  readonly me: Observable<Me | undefined>;
  readonly spaces: Observable<readonly SpaceSummary[]>;
  readonly asked: Observable<readonly AskedRow[]>;
  readonly lock: DeviceLock;
  readonly away: Observable<readonly SpacePutAway[]>;
  readonly network: Observable<Network>;
  readonly relayOnly: Cell<boolean>;
  readonly storage: Observable<StorageState>;
  readonly troubles: Observable<readonly Trouble[]>;
  readonly unsaved: Observable<boolean>;
  readonly saving: Observable<boolean>;
  readonly isWhole: Observable<boolean>;
  readonly #device: Device;
  readonly #identityRecord: IdentityRecord;
  readonly #settingsRecord: DeviceSettingsRecord;
  readonly #storage: StorageWatch;
  readonly #link: LeaderLink;
  readonly #attention: AttentionDesk;
  readonly #identity = new Cell<OwnIdentity | undefined>(undefined);
  readonly #held: HeldSpaces;
  readonly #role: TabRole;
  readonly #offline = new Cell(false);
  readonly #undo: (() => void)[] = [];
  #closed = false;

  constructor(device: Device, lock: DeviceLock) {
    this.#device = device;
    this.lock = lock;
    this.#identityRecord = new IdentityRecord(device.kv, device.suite);
    this.#settingsRecord = new DeviceSettingsRecord(device.kv);
    this.#storage = new StorageWatch(device.platform, device.name);
    this.#link = new LeaderLink(device, { kind: "connecting", relay: relayName(device.relay) });
    this.#held = new HeldSpaces({
      ...{ device, me: () => this.#me, status: this.#link.status },
      newSpace: (core, listed) =>
        new LiveSpace(core, this.#link, this.#attention, this, settings, listed),
      onOpened: () => this.#attention.say(),
    });
    const settings = nested(this.#held.personal, (personal) => personal?.all);
    this.#attention = new AttentionDesk(this.#link, device.platform.page, () =>
      this.#held.all.get().map(({ tag }) => tag),
    );
    this.me = derived(
      [this.#identity],
      (identity) =>
        identity && {
          name: identity.name,
          member: identity.memberId,
          device: identity.deviceId,
          isFurther: identity.isFurther,
        },
    );
    this.#identity.subscribe(() => this.#held.all.get().forEach(({ core }) => core.namesChanged()));
    this.spaces = this.#held.summaries;
    this.away = this.#held.away;
    this.isWhole = this.#held.isWhole;
    this.asked = askedRows(this.#held.personal);
    this.network = derived([this.#link.status, this.#offline], ({ network }, offline) =>
      offline ? offlineNetwork : network,
    );
    this.relayOnly = new Cell(false);
    this.storage = this.#storage.state;
    this.troubles = device.troubles.all;
    this.unsaved = device.troubles.unsaved;
    this.saving = device.troubles.saving;
    this.#role = new TabRole({
      ...{ device, app: this, spaces: this.#held, link: this.#link, attention: this.#attention },
      ...{ settings: this.#settingsRecord, offline: this.#offline, relayOnly: this.relayOnly },
      person: {
        me: () => this.#me,
        called: (name) => this.#called(name),
        forget: () => this.#forget(),
      },
    });
  }

  /** Reads what the first paint needs, then takes part. */
  async begin(first: FirstSight | undefined): Promise<void> {
    const device = this.#device;
    // Another tab may change them between their being read and this one's listening.
    let isChanged = false;
    const stopNoting = device.tabs.on("records", () => (isChanged = true));
    const [identity, records, settings] = await Promise.all([
      this.#identityRecord.read(),
      this.#held.records(),
      this.#settingsRecord.read(),
    ]);
    this.#identity.set(identity);
    this.#offline.set(settings.offline);
    this.relayOnly.set(settings.relayOnly ?? false);
    if (identity === undefined) this.#lookForReason(settings.signedOutAtMs);
    else this.#storage.rememberKept();
    // A space is read long before the last one is, and the leader goes on meanwhile.
    this.#listenOfSpaces();
    this.#held.allowsIdle = first !== undefined;
    await this.#held.begin(records, (tag) => first === undefined || tag === first.space);
    stopNoting();
    this.#listen();
    if (isChanged) this.#recordsChanged();
    Promise.all([device.shown, this.#held.whole])
      .then(() => this.#takePart(identity))
      .catch((error: unknown) => device.troubles.storage("start", error));
  }

  async #takePart(identity: OwnIdentity | undefined): Promise<void> {
    const { platform } = this.#device;
    if (this.#closed) return;
    const { isPrivate, persistent } = await this.#storage.look();
    if (this.#closed) return;
    // Peers say "safe to close" on this word, and a private window cannot always be detected.
    this.#role.begin(persistent && !isPrivate);
    const looking = setInterval(() => {
      if (platform.page.visible.get()) void this.#storage.look();
      void this.#role.endSpaces();
    }, lookAtStorageEveryMs);
    this.#undo.push(() => clearInterval(looking));
    // The tab that was giving itself a name was closed half-way.
    if (identity !== undefined && this.#held.personal.get() === undefined) {
      await this.#held.foundPersonal(identity);
    }
    await this.#held.forgetLeft();
  }

  async introduce(name: string): Promise<void> {
    assertName(name);
    const { newPerson } = await loadBeginnings();
    const identity = await this.#identityRecord.add(await newPerson(this.#device, name));
    this.#identity.set(identity);
    this.#storage.rememberKept();
    this.#device.troubles.over(isOfNobody);
    await this.#held.foundPersonal(identity);
    this.#device.tabs.post({ kind: "records" });
    void this.#storage.look();
  }

  async rename(name: string): Promise<void> {
    assertName(name);
    // Their other devices follow; and this one, should it end here.
    await this.setSetting("name", name);
    await this.#called(name);
  }

  async #called(name: string): Promise<void> {
    if (name === this.#me.name) return;
    const identity = await this.#identityRecord.rename(name);
    if (identity === undefined) throw new Error("renamed before the first name");
    this.#identity.set(identity);
    this.#device.tabs.post({ kind: "records" });
    this.#link.wish({ kind: "name", name });
  }

  async ownDevices(): Promise<Observable<readonly OwnDevice[]>> {
    const { ownDevices } = await import("../devices/own-devices.ts");
    return ownDevices(...this.#personalSpace, this.#link.status);
  }

  async recoveryWords(): Promise<string | undefined> {
    const { seed } = this.#me;
    return seed && (await import("@skein/shared/space/linking-secret.ts")).wordsOf(seed);
  }

  isRecoveryRefused(): boolean {
    return (
      this.#link.status.get().spaces.get(this.#personalSpace[0].tag)?.network.kind === "refused"
    );
  }

  async backUp(options: BackupOptions): Promise<Backup> {
    const { makeBackup } = await import("../backup/backup.ts");
    const backup = await makeBackup(this.#device, this.#me, options, {
      mend: (space, replica, seq) => this.#link.wish({ kind: "mend", space, replica, seq }),
      isAlone: (space) => (this.space(space)?.core ?? this.#held.core(space))?.isAlone() ?? true,
    });
    this.#device.tabs.post({ kind: "backed up" });
    this.#backedUp();
    return backup;
  }

  #backedUp(): void {
    for (const core of this.#held.cores.get()) core.onBackedUp.emit();
  }

  async restore(file: Blob, options: BackupOptions): Promise<void> {
    const { restoreBackup } = await import("../backup/backup.ts");
    await restoreBackup(this.#device, file, options);
    await this.#linked();
  }

  async arrival(): Promise<Observable<Arrival>> {
    const { arrivalOf } = await import("../devices/arrival.ts");
    return arrivalOf(...this.#personalSpace, this.#link.status);
  }

  get #personalSpace(): [SpaceCore, PersonalSettings] {
    const core = this.#held.cores.get().find(({ record }) => record.get().kind === "personal");
    const settings = this.#held.personal.get();
    if (core === undefined || settings === undefined) throw new Error("nobody is here yet");
    return [core, settings];
  }

  async link(carried?: string): Promise<Linking | LinkingRefusal | "restored"> {
    const { beginLinking } = await import("../devices/linking.ts");
    const identity = this.#identity.get();
    return beginLinking(
      {
        ...{ device: this.#device, identity },
        personal: identity && this.#personalSpace[0].record.get(),
        onLinked: () => this.#linked(),
      },
      carried,
    );
  }

  async #linked(): Promise<void> {
    await this.#readRecords();
    this.#storage.rememberKept();
    // Of who came by their words it follows from them.
    await this.#held.foundPersonal(this.#me);
    this.#device.tabs.post({ kind: "records" });
  }

  async createSpace(name: string): Promise<SpaceTag> {
    assertName(name);
    const core = await this.#held.found("shared", name, this.#me);
    return core.tag;
  }

  async converse(within: SpaceTag, { kind, name, others }: NewConversation): Promise<SpaceTag> {
    if (kind === "private") assertName(name ?? "");
    const parent = this.space(within);
    if (parent === undefined || parent.within !== undefined) throw new Error(`no space ${within}`);
    const known =
      kind === "direct"
        ? await this.#held.whole
            .then(() => this.#held.idle?.wakeDirect(others))
            .then(() => parent.inner.directWith(others))
        : undefined;
    if (known !== undefined) {
      const core = this.#held.core(known);
      if (core?.record.get().isAskedFor !== true) {
        await core?.changeRecord((record) => ({ ...record, isAskedFor: true }));
      }
      return known;
    }
    // Its keys would travel by the space.
    if (parent.isRemoved.get()) throw new Error(`removed from ${within}`);
    const { relays } = parent.core.record.get();
    const admission = { kind: "founder", others: others.slice(0, namedAtOnceMax) } as const;
    const core = await this.#held.found(kind, name ?? "direct", this.#me, {
      ...{ within, relays, admission },
    });
    await this.space(core.tag)?.admit(others.slice(namedAtOnceMax));
    return core.tag;
  }

  leave(space: SpaceTag): Promise<void> {
    return this.#held.part(space, "leave");
  }

  putAway(space: SpaceTag): Promise<void> {
    return this.#held.part(space, "put away");
  }

  async bringBack(tag: SpaceTag): Promise<boolean> {
    const { listedIn, recordOf } = await import("../devices/own-spaces.ts");
    const space = listedIn(this.#personalSpace[1], tag);
    if (space === "unknown" || space?.state !== "in") return false;
    await this.#held.enterOwn(tag, recordOf(this.#device, space));
    return true;
  }

  async readInvite(link: string): Promise<InvitePreview | InviteRefusal> {
    const { findInvite } = await loadInvites();
    const found = await findInvite(this.#device, this.#sharedCores, link);
    return "preview" in found ? found.preview : found;
  }

  async join(link: string): Promise<SpaceTag | InviteRefusal> {
    // Before the invite is used.
    const identity = this.#me;
    const { findInvite, redeemInvite, refusal } = await loadInvites();
    const found = await findInvite(this.#device, this.#sharedCores, link);
    if (!("preview" in found)) return found;
    if (found.preview.mine !== undefined) return found.preview.mine;
    if (found.preview.asks) return refusal("unknown or revoked", "one can only ask by it");
    const entrance = await redeemInvite(this.#device, found);
    if ("kind" in entrance) return entrance;
    const { tag } = entrance;
    if (this.space(tag) !== undefined) return tag;
    const isJoined = await this.#held.join(tag, entrance.record, identity);
    if (!isJoined) return refusal("damaged", "it leads to a personal space");
    return tag;
  }

  async ask(link: string): Promise<"asked" | InviteRefusal> {
    const [{ findInvite, refusal }, { ask }] = await Promise.all([loadInvites(), loadAsked()]);
    const found = await findInvite(this.#device, this.#sharedCores, link);
    if (!("preview" in found)) return found;
    if (found.preview.mine !== undefined) return refusal("damaged", "it leads to a space of yours");
    return ask(this.#device, this.#personalSpace[1], found);
  }

  async forgetAsked(id: string): Promise<void> {
    await this.#personalSpace[1].set(id, "");
  }

  space(tag: SpaceTag): LiveSpace | undefined {
    return this.#held.space(tag);
  }

  async setOffline(offline: boolean): Promise<void> {
    await this.#settingsRecord.change({ offline });
    this.#offline.set(offline);
    this.#link.wish({ kind: "offline", offline });
  }

  async setRelayOnly(relayOnly: boolean): Promise<void> {
    try {
      await this.#settingsRecord.change({ relayOnly });
    } finally {
      // Who wants to hide does so now, also if it cannot be remembered.
      this.relayOnly.set(relayOnly);
      this.#link.wish({ kind: "relay only", relayOnly });
    }
  }

  connectNow(): void {
    this.#link.wish({ kind: "connect now" });
  }

  async enterToken(space: SpaceTag, token: string): Promise<TokenAnswer> {
    const answer = await this.#link.ask({ kind: "token", space, token });
    if (answer.kind === "done") return "taken";
    if (answer.code === codes.unproven) return "wrong token";
    return answer.code === codes.tooFast ? "too fast" : "relay unreachable";
  }

  askToPersist(): Promise<boolean> {
    return this.#storage.askToPersist();
  }

  setting(key: string): Observable<string | undefined> {
    return nested(this.#held.personal, (personal) => personal?.get(key));
  }

  async setSetting(key: string, value: string): Promise<void> {
    const personal = this.#held.personal.get();
    if (personal === undefined) throw new Error("settings before the first name");
    await personal.set(key, value);
  }

  async notifyPermission(asks: boolean): Promise<NotifyPermission> {
    const port = await this.#device.platform.loadNotifications?.();
    if (port === undefined) return "missing";
    return asks ? port.ask() : port.permission();
  }

  countTabs(): Promise<number> {
    return this.#role.countTabs();
  }

  async diagnostics(): Promise<string> {
    const { diagnose } = await import("./diagnostics.ts");
    await this.#storage.look();
    return diagnose({
      device: this.#device,
      cores: this.#held.cores.get(),
      status: this.#link.status.get(),
      storage: this.#storage.state.get(),
      troubles: this.troubles.get(),
      isLeading: this.#role.isLeading,
    });
  }

  get shown(): Promise<void> {
    return this.#device.shown;
  }

  /** Lets go of everything, as when the tab closes. */
  close(): void {
    this.#closed = true;
    for (const undo of this.#undo) undo();
    this.#attention.close();
    this.#held.close();
    this.#role.close();
    this.#device.tabs.close();
    this.#device.kv.close();
  }

  /** Of what people wrote, as far as the disk takes it in a moment. */
  untilWritten(): Promise<void> {
    for (const { removals } of this.#held.all.get()) removals.finish();
    return untilWritten(this.#held.cores.get(), writtenWithinMs);
  }

  unsavedText(): string {
    const texts = Array.from(this.#device.troubles.pendingText.values(), (text) => text());
    return texts.filter((text) => text !== "").join("\n\n");
  }

  async restoreErased(): Promise<void> {
    const { restoreErased } = await import("../backup/restore-erased.ts");
    const settings = { offline: this.#offline.get(), relayOnly: this.relayOnly.get() };
    const { cores, idle } = this.#held;
    await restoreErased(
      this.#device,
      this.lock,
      this.#me,
      cores.get(),
      settings,
      idle?.all.values(),
    );
  }

  databaseLost(reopened: Promise<void>): void {
    const isSaving = (): boolean =>
      !this.#closed && this.#held.cores.get().some(({ pending }) => pending > 0);
    void warnUntilSaved(this.#device.troubles, reopened, isSaving);
  }

  ownsDatabase(kv: Kv): Promise<boolean> {
    return holdsReplicas(this.lock.over(kv), this.#held.cores.get());
  }

  /** The database is gone from under us: nothing can be kept any more in this tab. */
  databaseEnded(end: DatabaseEnd): void {
    const { troubles, env } = this.#device;
    const atMs = env.clock.now();
    this.#closed = true;
    this.#held.stop();
    this.#role.close();
    switch (end) {
      case "outdated":
        return troubles.raise({ kind: "update needed", atMs });
      case "erased":
        return troubles.raise({ kind: "storage evicted", atMs });
      case "lost":
        return troubles.storage("database", "the database connection was lost");
    }
  }

  get #me(): OwnIdentity {
    const identity = this.#identity.get();
    if (identity === undefined) throw new Error("nobody has given a name yet");
    return identity;
  }

  get #sharedCores(): SpaceCore[] {
    return this.#held.all.get().map(({ core }) => core);
  }

  // Tabs

  #listenOfSpaces(): void {
    const { tabs } = this.#device;
    const core = (tag: SpaceTag) => this.#held.core(tag);
    const bug = (error: unknown) => this.#device.onBug(error);
    this.#undo.push(
      tabs.on("appended", ({ space, head }) => core(space)?.appendedElsewhere(head)),
      tabs.on("arriving", ({ space, entry }) => void core(space)?.arriving(entry)),
      tabs.on("applied", ({ space, entries, state }) => {
        core(space)?.applied(entries, state).catch(bug);
      }),
      tabs.on("file moved", ({ space, file, way }) => core(space)?.fileMoved(file, way)),
      tabs.on("hollow", ({ space, entry }) => core(space)?.onHollow.emit(entry)),
      tabs.on("filled", ({ space, document }) => core(space)?.filled(document)),
      tabs.on("past", ({ space, note }) => core(space)?.onPast.emit(note)),
      tabs.on("register", ({ space, register }) => {
        core(space)?.registered(register).catch(bug);
      }),
      tabs.on("receipts", ({ space, from, parts }) => core(space)?.heardReceipts(from, parts)),
      tabs.on("wish", ({ wish }) => {
        if (wish.kind === "offline") this.#offline.set(wish.offline);
        if (wish.kind === "relay only") this.relayOnly.set(wish.relayOnly);
        if (wish.kind === "send files") core(wish.space)?.filesGoOut(wish.files);
      }),
      this.#link.onSuccession.on(() => {
        for (const each of this.#held.cores.get()) each.readRegisters();
      }),
    );
  }

  #listen(): void {
    const { tabs } = this.#device;
    this.#undo.push(
      tabs.on("backed up", () => this.#backedUp()),
      tabs.on("records", () => this.#recordsChanged()),
      this.#link.status.subscribe(() => this.#heard(this.#link.status.get())),
    );
  }

  /** Another tab has written the identity or a space. */
  #recordsChanged(): void {
    this.#readRecords().catch((error: unknown) => this.#device.troubles.storage("records", error));
  }

  async #readRecords(): Promise<void> {
    const [identity, records] = await Promise.all([
      this.#identityRecord.read(),
      this.#held.records(),
    ]);
    const before = this.#identity.get();
    if (identity !== undefined && identity.name !== before?.name) this.#identity.set(identity);
    if (identity !== undefined) this.#device.troubles.over(isOfNobody);
    await this.#held.follow(records);
    this.#device.troubles.storage("records", undefined);
  }

  #heard({ spaces }: LeaderStatus): void {
    void this.#role.endSpaces();
    for (const core of this.#held.cores.get()) {
      const status = spaces.get(core.tag);
      if (status === undefined) continue;
      if (!this.#role.isLeading) {
        core.goesOnIn(status.ownLog);
        core.sentUpTo(status.sent);
      }
      const { within } = core.record.get();
      const isSeen = within === undefined || !!this.space(core.tag)?.conversation.get();
      tellTroubles(core, status, isSeen);
    }
  }

  /** Another device of this person has signed this one out. */
  #forget(): Promise<void> {
    const signedOutAtMs = this.#device.env.clock.now();
    return this.lock.erase((tx) => this.#settingsRecord.begin(tx, { signedOutAtMs }));
  }

  /** Why nobody is here, if somebody was. */
  #lookForReason(signedOutAtMs: number | undefined): void {
    const { troubles, env } = this.#device;
    if (signedOutAtMs !== undefined) {
      troubles.raise({ kind: "signed out", atMs: signedOutAtMs });
    } else if (this.#storage.wasKept) {
      troubles.raise({ kind: "storage evicted", atMs: env.clock.now() });
    }
  }
}

const writtenWithinMs = 3_000;

/** It is over as soon as somebody uses this device. */
const isOfNobody = ({ kind }: Trouble): boolean =>
  kind === "storage evicted" || kind === "signed out";

/** Whom a founder names in the first entry, which holds 256 operations. */
const namedAtOnceMax = 200;

const loadInvites = () => import("../invites/invites.ts");
const loadAsked = () => import("../invites/asked.ts");

/** What the browser says of room changes slowly. */
const lookAtStorageEveryMs = 60_000;

const offlineNetwork: Network = { kind: "off" };

function assertName(name: string): void {
  const fault = nameFault(name);
  if (fault !== undefined) throw new RangeError(`a name that is ${fault}`);
}
