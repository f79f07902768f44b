/**
 * The tab's whole app (api.ts): opens what the device holds, so that the first paint needs nothing else,
 * and lets network, members and engines come after. Everything is composed here and nowhere else.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { KvDeviceStore } from "@skein/shared/device/device-store.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { ReadModels } from "@skein/shared/device/read-models.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import { nameFault } from "@skein/shared/space/name.ts";
import { relayName, relayOrigin } from "../transport/address.ts";
import { databaseName, type DatabaseEnd } from "../storage/idb-kv.ts";
import type {
  App,
  AskedRow,
  InvitePreview,
  InviteRefusal,
  Me,
  Network,
  NewConversation,
  Observable,
  SpacePutAway,
  SpaceSummary,
  StorageState,
  TokenAnswer,
  Trouble,
} from "./api.ts";
import { askedRows } from "./asked-rows.ts";
import { AttentionDesk } from "./attention-desk.ts";
import { lazyBulk } from "./bulk.ts";
import { CannotOpenDatabase } from "./cannot-open.ts";
import { DeviceSettingsRecord } from "./device-settings.ts";
import type { Device } from "./device.ts";
import { IdentityRecord, type OwnIdentity } from "./identity.ts";
import type { Linking, LinkingRefusal } from "./linking.ts";
import type { Leader } from "./leader.ts";
import { LeaderLink } from "./leader-link.ts";
import { Leadership } from "./leadership.ts";
import { finishLeaving } from "./leaving.ts";
import { Cell, derived, nested, sameValue } from "./observable.ts";
import { ReadPrivacy } from "./read-privacy.ts";
import type { Notifier } from "./notifier.ts";
import type { Onlookers } from "./onlookers.ts";
import { deviceKey, quietKey } from "./notify-settings.ts";
import { browserPlatform, type NotifyPermission, type Platform } from "./platform.ts";
import { PersonalSettings } from "./settings.ts";
import { SpaceCore } from "./space-core.ts";
import { isLetGo, newReplica, type SpaceRecord, SpaceRecords } from "./space-records.ts";
import { LiveSpace } from "./space.ts";
import { tellTroubles } from "./space-troubles.ts";
import type { LeaderStatus } from "./status.ts";
import { StorageWatch } from "./storage-state.ts";
import { TabChannel } from "./tabs.ts";
import type { BackupOptions } from "../backup/backup.ts";
import { DeviceLock, type LockedDoor } from "../lock/device-lock.ts";
import type { Arrival } from "./arrival.ts";
import type { OwnDevice } from "./own-devices.ts";
import { Troubles } from "./troubles.ts";
import { TypingTurns } from "./typing-turns.ts";
import { untilWritten } from "./until-written.ts";
import { webSuite } from "./web-suite.ts";

/** What the page was opened for. */
export interface FirstSight {
  /** As its address has it. Other conversations are opened afterwards: each takes some 10 ms. */
  readonly space: SpaceTag | undefined;
  /** Resolves once the person sees it. */
  readonly shown: Promise<void>;
}

export interface AppOptions {
  /** The browser's, unless a test brings its own. */
  readonly platform?: Platform;
  readonly onBug?: (error: unknown) => void;
  /** Where somebody waits for the first paint. */
  readonly first?: FirstSight;
  /** The device has a passphrase, and no other tab is open that knows it. */
  readonly unlock?: (door: LockedDoor) => Promise<void>;
  /** It was locked, or everything on it was erased: the page is to begin anew. */
  readonly onLocked?: () => void;
}

/** Rejects with `CannotOpenDatabase`, or with `NewerRecord` where a newer version has written. */
export async function openApp(options: AppOptions = {}): Promise<LiveApp> {
  const platform = options.platform ?? browserPlatform();
  const onBug = options.onBug ?? reportError;
  const name = databaseName(platform.replica);
  const relay = relayOrigin(platform.origin);
  if (relay === undefined) throw new Error(`a page at ${platform.origin} has no relay`);
  const troubles = new Troubles(platform.env.clock);
  let ended: (end: DatabaseEnd) => void = () => {};
  const [opening, suite] = await Promise.all([
    platform.openKv({ name, onEnd: (end) => ended(end), onBlocked: () => {} }),
    webSuite(platform.crypto, lazyBulk),
  ]);
  if (opening.kind !== "open") throw new CannotOpenDatabase(opening.kind, opening.detail);
  let untilAllIsWritten = (): Promise<void> => Promise.resolve();
  const { unlock = () => Promise.reject(new Error("locked, and nobody is here")) } = options;
  const lock = await DeviceLock.open({
    ...{ platform, name, kv: opening.kv, unlock },
    onLocked: () => void untilAllIsWritten().then(options.onLocked),
    onErased: () => options.onLocked?.(),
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
  ended = (end) => app.databaseEnded(end);
  await app.begin(options.first);
  return app;
}

export class LiveApp implements App {
  readonly me: Observable<Me | undefined>;
  readonly spaces: Observable<readonly SpaceSummary[]>;
  readonly asked: Observable<readonly AskedRow[]>;
  readonly lock: DeviceLock;
  readonly away = new Cell<readonly SpacePutAway[]>([]);
  readonly network: Observable<Network>;
  readonly relayOnly: Cell<boolean>;
  readonly storage: Observable<StorageState>;
  readonly troubles: Observable<readonly Trouble[]>;
  readonly unsaved: Observable<boolean>;
  readonly isWhole = new Cell(false);
  readonly #device: Device;
  readonly #identityRecord: IdentityRecord;
  readonly #records: SpaceRecords;
  readonly #settingsRecord: DeviceSettingsRecord;
  readonly #storage: StorageWatch;
  readonly #link: LeaderLink;
  readonly #attention: AttentionDesk;
  readonly #identity = new Cell<OwnIdentity | undefined>(undefined);
  readonly #cores = new Cell<readonly SpaceCore[]>([]);
  readonly #spaces = new Cell<readonly LiveSpace[]>([]);
  readonly #summaries = new Cell<readonly SpaceSummary[]>([]);
  readonly #personal = new Cell<PersonalSettings | undefined>(undefined);
  /** By key; undefined before the first name. */
  readonly #settings = nested(this.#personal, (personal) => personal?.all);
  readonly #offline = new Cell(false);
  readonly #opening = new Map<SpaceTag, Promise<SpaceCore>>();
  readonly #undo: (() => void)[] = [];
  /** Resolves once the conversations are open that the first paint did without. */
  #others = Promise.resolve();
  #leadership: Leadership | undefined;
  #leader: Leader | undefined;
  #notifier: Notifier | undefined;
  #epoch: number | undefined;
  #isEnding = false;
  #closed = false;

  constructor(device: Device, lock: DeviceLock) {
    this.#device = device;
    this.lock = lock;
    this.#identityRecord = new IdentityRecord(device.kv, device.suite);
    this.#records = new SpaceRecords(device.kv);
    this.#settingsRecord = new DeviceSettingsRecord(device.kv);
    this.#storage = new StorageWatch(device.platform, device.name);
    this.#link = new LeaderLink(device, { kind: "connecting", relay: relayName(device.relay) });
    this.#attention = new AttentionDesk(this.#link, device.platform.page, () =>
      this.#spaces.get().map(({ tag }) => tag),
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
    this.#identity.subscribe(() => this.#spaces.get().forEach(({ core }) => core.namesChanged()));
    this.spaces = this.#summaries;
    this.asked = askedRows(this.#personal);
    this.network = derived([this.#link.status, this.#offline], ({ network }, offline) =>
      offline ? offlineNetwork : network,
    );
    this.relayOnly = new Cell(false);
    this.storage = this.#storage.state;
    this.troubles = device.troubles.all;
    this.unsaved = device.troubles.unsaved;
  }

  /** Reads what the first paint needs, then takes part. */
  async begin(first: FirstSight | undefined): Promise<void> {
    const device = this.#device;
    // Another tab may change them between their being read and this one's listening.
    let isChanged = false;
    const stopNoting = device.tabs.on("records", () => (isChanged = true));
    const [identity, records, settings] = await Promise.all([
      this.#identityRecord.read(),
      this.#records.all(),
      this.#settingsRecord.read(),
    ]);
    this.#identity.set(identity);
    this.#offline.set(settings.offline);
    this.relayOnly.set(settings.relayOnly ?? false);
    if (identity === undefined) this.#lookForReason(settings.signedOutAtMs);
    else this.#storage.rememberKept();
    const kept = records.filter(({ value }) => !isLetGo(value));
    this.#noteAway(records);
    const now = kept.filter(
      ({ key, value }) => first === undefined || value.within === undefined || key === first.space,
    );
    await Promise.all(now.map(({ key, value }) => this.#openKept(key, value)));
    await this.#untilListed();
    stopNoting();
    this.#listen();
    if (isChanged) this.#recordsChanged();
    if (now.length === kept.length) this.isWhole.set(true);
    else this.#others = device.shown.then(() => this.#openOthers());
    Promise.all([device.shown, this.#others])
      .then(() => this.#takePart(identity))
      .catch((error: unknown) => device.troubles.storage("start", error));
  }

  /** By their records as they are now: another tab may have left one since. */
  async #openOthers(): Promise<void> {
    try {
      const records = this.#closed ? [] : await this.#records.all();
      const kept = records.filter(({ value }) => !isLetGo(value));
      await Promise.all(kept.map(({ key, value }) => this.#openKept(key, value)));
      await this.#untilListed();
    } catch (error) {
      this.#device.troubles.storage("records", error);
    }
    this.isWhole.set(true);
  }

  /** A conversation that cannot be opened is told of, and keeps nobody from the others. */
  async #openKept(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore | undefined> {
    const { troubles } = this.#device;
    try {
      const core = await this.#openSpace(tag, record);
      troubles.opening(tag, undefined);
      return core;
    } catch (error) {
      if (record.within === undefined) throw error;
      troubles.opening(tag, error);
      return undefined;
    }
  }

  #untilListed(): Promise<unknown> {
    return Promise.all(this.#spaces.get().map((space) => space.catalog.painted));
  }

  async #takePart(identity: OwnIdentity | undefined): Promise<void> {
    const { name, platform, store, tabs, troubles } = this.#device;
    if (this.#closed) return;
    const { isPrivate } = await this.#storage.look();
    if (this.#closed) return;
    // Who leads later needs it when the tab that led hangs, and a service worker may hang with it. What
    // cannot be had now is asked for, and missed in words, when this tab leads (`#lead`).
    loadLeader().catch(() => {});
    loadNotifier().catch(() => {});
    platform.loadNotifications?.().catch(() => {});
    this.#leadership = new Leadership({
      locks: platform.locks,
      lockName: `${name}/leader`,
      store,
      tabs,
      visible: platform.page.visible,
      onLead: (epoch) => this.#lead(epoch, !isPrivate),
      onFollow: () => this.#follow(),
      onTrouble: (error) => troubles.storage("leadership", error),
    });
    tabs.post({ kind: "here" });
    const looking = setInterval(() => {
      if (platform.page.visible.get()) void this.#storage.look();
      void this.#endSpaces();
    }, lookAtStorageEveryMs);
    this.#undo.push(() => clearInterval(looking));
    // The tab that was giving itself a name was closed half-way.
    if (identity !== undefined && this.#personal.get() === undefined) {
      await this.#foundPersonal(identity);
    }
    await this.#forgetLeft();
  }

  async introduce(name: string): Promise<void> {
    assertName(name);
    const { newPerson } = await loadBeginnings();
    const identity = await this.#identityRecord.add(await newPerson(this.#device, name));
    this.#identity.set(identity);
    this.#storage.rememberKept();
    this.#device.troubles.over(isOfNobody);
    await this.#foundPersonal(identity);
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
    const { ownDevices } = await import("./own-devices.ts");
    return ownDevices(...this.#personalSpace, this.#link.status);
  }

  async recoveryWords(): Promise<string | undefined> {
    const { seed } = this.#me;
    return seed && (await import("@skein/shared/space/linking-secret.ts")).wordsOf(seed);
  }

  async backUp(options: BackupOptions): Promise<Blob> {
    const { makeBackup } = await import("../backup/backup.ts");
    return makeBackup(this.#device, this.#me, options);
  }

  async restore(file: Blob, options: BackupOptions): Promise<void> {
    const { restoreBackup } = await import("../backup/backup.ts");
    await restoreBackup(this.#device, file, options);
    await this.#linked();
  }

  async arrival(): Promise<Observable<Arrival>> {
    const { arrivalOf } = await import("./arrival.ts");
    return arrivalOf(...this.#personalSpace, this.#link.status);
  }

  get #personalSpace(): [SpaceCore, PersonalSettings] {
    const core = this.#cores.get().find(({ record }) => record.get().kind === "personal");
    const settings = this.#personal.get();
    if (core === undefined || settings === undefined) throw new Error("nobody is here yet");
    return [core, settings];
  }

  async link(carried?: string): Promise<Linking | LinkingRefusal | "restored"> {
    const { beginLinking } = await import("./linking.ts");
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
    await this.#foundPersonal(this.#me);
    this.#device.tabs.post({ kind: "records" });
  }

  async createSpace(name: string): Promise<SpaceTag> {
    assertName(name);
    const core = await this.#found("shared", name, this.#me);
    return core.tag;
  }

  async converse(within: SpaceTag, { kind, name, others }: NewConversation): Promise<SpaceTag> {
    if (kind === "private") assertName(name ?? "");
    const parent = this.space(within);
    if (parent === undefined || parent.within !== undefined) throw new Error(`no space ${within}`);
    const known =
      kind === "direct"
        ? await this.#others.then(() => parent.inner.directWith(others))
        : undefined;
    if (known !== undefined) return known;
    const { relays } = parent.core.record.get();
    const admission = { kind: "founder", others: others.slice(0, namedAtOnceMax) } as const;
    const core = await this.#found(kind, name ?? "direct", this.#me, {
      ...{ within, relays, admission },
    });
    await this.space(core.tag)?.admit(others.slice(namedAtOnceMax));
    return core.tag;
  }

  leave(space: SpaceTag): Promise<void> {
    return this.#part(space, "leaving");
  }

  putAway(space: SpaceTag): Promise<void> {
    return this.#part(space, "putting away");
  }

  async bringBack(tag: SpaceTag): Promise<boolean> {
    const [{ recordOf }, { decodeOwnSpace, ownSpaceKey }] = await loadOwnSpaces();
    const bytes = this.#personalSpace[1].bytes.get(ownSpaceKey(tag));
    const space = bytes && decodeOwnSpace(bytes);
    if (space === undefined || isMalformed(space) || space.state === "left") return false;
    await this.#enterOwn(tag, recordOf(this.#device, space));
    this.#noteAway(await this.#records.all());
    return true;
  }

  /** With the conversations that belong to it. */
  async #part(tag: SpaceTag, left: "leaving" | "putting away"): Promise<void> {
    const space = this.space(tag);
    if (space === undefined) throw new Error(`no space ${tag}`);
    await this.#others;
    const inner = this.#spaces.get().filter(({ within }) => within === tag);
    for (const { core } of [...inner, space]) {
      if (core.record.get().left !== undefined) continue;
      await core.changeRecord((record) => ({ ...record, left }));
      this.#finishLeaving(core);
    }
    this.#summarise();
  }

  /** Of spaces that an owner deletes for everybody, when it is time. Who is not connected may not know that it was stopped. */
  async #endSpaces(): Promise<void> {
    const { env, troubles } = this.#device;
    const leader = this.#leader;
    if (leader === undefined || this.#isEnding) return;
    this.#isEnding = true;
    try {
      for (const { tag, within, ending, core, sync } of this.#spaces.get()) {
        const { atMs = Number.POSITIVE_INFINITY } = ending.get() ?? {};
        const { network, missing } = sync.get();
        const isLevel = network.kind === "connected" && missing === 0;
        const isOver = within !== undefined || core.record.get().left !== undefined;
        if (isOver || !isLevel || env.clock.now() < atMs) continue;
        const inner = this.#spaces.get().filter((each) => each.within === tag);
        for (const each of inner) await leader.end(each.tag);
        if (await leader.end(tag)) await this.leave(tag);
      }
      troubles.storage("deleting", undefined);
    } catch (error) {
      troubles.storage("deleting", error);
    } finally {
      this.#isEnding = false;
    }
  }

  #noteAway(records: Awaited<ReturnType<SpaceRecords["all"]>>): void {
    const away = records.flatMap(({ key: tag, value: { left, name, within } }) =>
      left === "away" && within === undefined ? [{ tag, name }] : [],
    );
    if (!sameValue(away, this.away.get())) this.away.set(away);
  }

  async readInvite(link: string): Promise<InvitePreview | InviteRefusal> {
    const { findInvite } = await loadInvites();
    const found = await findInvite(this.#device, this.#sharedCores(), link);
    return "preview" in found ? found.preview : found;
  }

  async join(link: string): Promise<SpaceTag | InviteRefusal> {
    const identity = this.#me;
    const { findInvite, redeemInvite, refusal } = await loadInvites();
    const found = await findInvite(this.#device, this.#sharedCores(), link);
    if (!("preview" in found)) return found;
    if (found.preview.mine !== undefined) return found.preview.mine;
    if (found.preview.asks) return refusal("unknown or revoked", "one can only ask by it");
    const entrance = await redeemInvite(this.#device, found);
    if ("kind" in entrance) return entrance;
    const { tag } = entrance;
    if (this.space(tag) !== undefined) return tag;
    const replica = await newReplica(this.#device.suite, identity, tag);
    const record = await this.#records.add(tag, { ...entrance.record, replica });
    if (record.kind === "personal") return refusal("damaged", "it leads to a personal space");
    await this.#enter(tag, record);
    return tag;
  }

  async ask(link: string): Promise<"asked" | InviteRefusal> {
    const [{ findInvite, refusal }, { ask }] = await Promise.all([loadInvites(), loadAsked()]);
    const found = await findInvite(this.#device, this.#sharedCores(), link);
    if (!("preview" in found)) return found;
    if (found.preview.mine !== undefined) return refusal("damaged", "it leads to a space of yours");
    return ask(this.#device, this.#personalSpace[1], found);
  }

  async forgetAsked(id: string): Promise<void> {
    await this.#personalSpace[1].set(id, "");
  }

  space(tag: SpaceTag): LiveSpace | undefined {
    return this.#spaces.get().find((space) => space.tag === tag);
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
    return nested(this.#personal, (personal) => personal?.get(key));
  }

  async setSetting(key: string, value: string): Promise<void> {
    const personal = this.#personal.get();
    if (personal === undefined) throw new Error("settings before the first name");
    await personal.set(key, value);
  }

  async notifyPermission(asks: boolean): Promise<NotifyPermission> {
    const port = await this.#device.platform.loadNotifications?.();
    if (port === undefined) return "missing";
    return asks ? port.ask() : port.permission();
  }

  countTabs(): Promise<number> {
    return this.#leadership?.countTabs() ?? Promise.resolve(1);
  }

  async diagnostics(): Promise<string> {
    const { diagnose } = await import("./diagnostics.ts");
    await this.#storage.look();
    return diagnose({
      device: this.#device,
      cores: this.#cores.get(),
      status: this.#link.status.get(),
      storage: this.#storage.state.get(),
      troubles: this.troubles.get(),
      isLeading: this.#leader !== undefined,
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
    for (const space of this.#spaces.get()) space.close();
    for (const core of this.#cores.get()) core.close();
    this.#leadership?.close();
    this.#device.tabs.close();
    this.#device.kv.close();
  }

  /** Of what people wrote, as far as the disk takes it in a moment. */
  untilWritten(): Promise<void> {
    return untilWritten(this.#cores.get(), writtenWithinMs);
  }

  /** The database is gone from under us: nothing can be kept any more in this tab. */
  databaseEnded(end: DatabaseEnd): void {
    const { troubles, env } = this.#device;
    const atMs = env.clock.now();
    this.#closed = true;
    this.#leadership?.close();
    switch (end) {
      case "outdated":
        return troubles.raise({ kind: "update needed", atMs });
      case "erased":
        return troubles.raise({ kind: "storage evicted", atMs });
      case "lost": {
        const detail = "the browser closed the database; reload to open it again";
        return troubles.raise({ kind: "storage failed", atMs, detail });
      }
    }
  }

  get #me(): OwnIdentity {
    const identity = this.#identity.get();
    if (identity === undefined) throw new Error("nobody has given a name yet");
    return identity;
  }

  #sharedCores(): SpaceCore[] {
    return this.#spaces.get().map(({ core }) => core);
  }

  // Spaces

  async #foundPersonal(identity: OwnIdentity): Promise<void> {
    await this.#device.platform.locks.request(`${this.#device.name}/personal`, async () => {
      const records = await this.#records.all();
      const held = records.find(({ value }) => value.kind === "personal");
      if (held !== undefined) await this.#openSpace(held.key, held.value);
      else await this.#found("personal", identity.name, identity);
    });
  }

  async #found(
    kind: SpaceKind,
    name: string,
    identity: OwnIdentity,
    more: Partial<SpaceRecord> = {},
  ): Promise<SpaceCore> {
    const { foundSpace } = await loadBeginnings();
    const { tag, record } = await foundSpace(this.#device, identity, kind, name);
    return this.#enter(tag, await this.#records.add(tag, { ...record, ...more }));
  }

  /** A space that is new to this device: open in all tabs once we have introduced ourselves. */
  async #enter(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore> {
    const core = await this.#openSpace(tag, record);
    await core.ready;
    this.#device.tabs.post({ kind: "records" });
    return core;
  }

  async #enterHandedOver(tag: SpaceTag, entrance: Omit<SpaceRecord, "replica">): Promise<void> {
    const held = await this.#records.all();
    // It is in already, or this person has left it.
    if (held.some(({ key }) => key === tag)) return;
    const entered = held.filter(
      ({ value: { admission, left } }) => admission.kind === "named" && left !== "gone",
    );
    const byThem = entered.filter(({ value }) => value.handedBy === entrance.handedBy);
    if (entered.length >= conversationsMax || byThem.length >= ofOneMemberMax) return;
    const replica = await newReplica(this.#device.suite, this.#me, tag);
    await this.#enter(tag, await this.#records.add(tag, { ...entrance, replica }));
  }

  /** Another device of this person is in it. */
  async #enterOwn(tag: SpaceTag, entrance: Omit<SpaceRecord, "replica">): Promise<void> {
    const replica = await newReplica(this.#device.suite, this.#me, tag);
    await this.#enter(tag, await this.#records.add(tag, { ...entrance, replica }));
  }

  #finishLeaving(core: SpaceCore): void {
    finishLeaving(core, this.#link.status, () => this.#closed)
      .then(async (isGone) => {
        if (!isGone) return;
        this.#noteAway(await this.#records.all());
        await this.#shut(core);
      })
      .catch((error: unknown) => this.#device.troubles.storage("leaving", error));
  }

  /** A tab may have been closed before it had deleted what it held of a conversation that was left. */
  async #forgetLeft(): Promise<void> {
    const { store } = this.#device;
    for (const { key, value } of await this.#records.all()) {
      if (!isLetGo(value) || (await store.heads(key)).length === 0) continue;
      const { forgetSpace } = await import("./forget-space.ts");
      await forgetSpace(this.#device, key);
    }
  }

  async #shut(core: SpaceCore): Promise<void> {
    const space = this.space(core.tag);
    if (space === undefined) return;
    this.#spaces.set(this.#spaces.get().filter((other) => other !== space));
    this.#cores.set(this.#cores.get().filter((other) => other !== core));
    this.#parentOf(core)?.inner.remove(space);
    this.#opening.delete(core.tag);
    this.#summarise();
    space.close();
    const { forgetSpace } = await import("./forget-space.ts");
    await forgetSpace(this.#device, core.tag);
  }

  #parentOf(core: SpaceCore): LiveSpace | undefined {
    const { within } = core.record.get();
    return within && this.space(within);
  }

  #openSpace(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore> {
    let opening = this.#opening.get(tag);
    if (opening === undefined) {
      if (record.within !== undefined) this.#device.privacy.belongs(tag, record.within);
      opening = SpaceCore.open(this.#device, tag, record, () => this.#me).then((core) => {
        this.#opened(core, record.kind);
        return core;
      });
      this.#opening.set(tag, opening);
      opening.catch(() => this.#opening.delete(tag));
    }
    return opening;
  }

  #opened(core: SpaceCore, kind: SpaceKind): void {
    this.#cores.set([...this.#cores.get(), core]);
    if (kind === "personal") {
      const settings = new PersonalSettings(core);
      this.#personal.set(settings);
      this.#device.privacy.begin(core, settings);
      return;
    }
    const space = new LiveSpace(core, this.#link, this.#attention, this, this.#settings);
    if (space.within !== undefined) {
      core.names = (member) => this.#parentOf(core)?.core.nameOf(member) || "Somebody";
    }
    const bySince = (a: LiveSpace, b: LiveSpace) =>
      a.core.record.get().sinceMs - b.core.record.get().sinceMs;
    this.#spaces.set([...this.#spaces.get(), space].sort(bySince));
    for (const each of this.#spaces.get()) {
      if (each.within === core.tag) space.inner.add(each);
    }
    this.#parentOf(core)?.inner.add(space);
    if (core.record.get().left !== undefined) this.#finishLeaving(core);
    this.#leadSpace(space);
    const summarise = () => this.#summarise();
    this.#undo.push(space.summary.subscribe(summarise), core.record.subscribe(summarise));
    this.#summarise();
    this.#attention.say();
  }

  #summarise(): void {
    const summaries = this.#spaces
      .get()
      .flatMap(({ within, summary, core }) =>
        within === undefined && isShown(core.record.get()) ? [summary.get()] : [],
      );
    if (!sameValue(summaries, this.#summaries.get())) this.#summaries.set(summaries);
  }

  // Tabs

  #listen(): void {
    const { tabs } = this.#device;
    const core = (tag: SpaceTag) => this.#cores.get().find((each) => each.tag === tag);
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
      this.#records.all(),
    ]);
    const before = this.#identity.get();
    if (identity !== undefined && identity.name !== before?.name) this.#identity.set(identity);
    if (identity !== undefined) this.#device.troubles.over(isOfNobody);
    for (const { key, value } of records) {
      if (isLetGo(value)) {
        this.#device.troubles.opening(key, undefined);
        const left = this.space(key)?.core;
        if (left !== undefined) await this.#shut(left);
        continue;
      }
      const core = await this.#openKept(key, value);
      core?.record.set(value);
    }
    this.#noteAway(records);
    this.#summarise();
    this.#device.troubles.storage("records", undefined);
  }

  #heard({ spaces }: LeaderStatus): void {
    void this.#endSpaces();
    for (const core of this.#cores.get()) {
      const status = spaces.get(core.tag);
      if (status === undefined) continue;
      if (this.#leader === undefined) {
        core.goesOnIn(status.ownLog);
        core.sentUpTo(status.sent);
      }
      const { within } = core.record.get();
      const isSeen = within === undefined || !!this.space(core.tag)?.conversation.get();
      tellTroubles(core, status, isSeen);
    }
  }

  #lead(epoch: number, durable: boolean): void {
    this.#epoch = epoch;
    for (const space of this.#spaces.get()) this.#leadSpace(space);
    this.#beginToLead(epoch, durable).catch((error: unknown) => {
      // The file of the network's part could not be had: it comes with the next try.
      this.#device.troubles.storage("leading", error);
      setTimeout(() => {
        if (this.#epoch === epoch && !this.#closed) this.#lead(epoch, durable);
      }, leadAgainMs);
    });
  }

  async #beginToLead(epoch: number, durable: boolean): Promise<void> {
    const { Leader: LeadingTab } = await loadLeader();
    // Another tab may have changed them before this one listened, or died before it could tell.
    const settings = await this.#settingsRecord.read();
    if (this.#epoch !== epoch || this.#closed) return;
    this.#device.troubles.storage("leading", undefined);
    this.#offline.set(settings.offline);
    // That it is to be hidden may be known here alone: the disk was full.
    if (settings.relayOnly === true) this.relayOnly.set(true);
    this.#leader = new LeadingTab({
      device: this.#device,
      epoch,
      cores: this.#cores,
      offline: this.#offline.get(),
      relayOnly: this.relayOnly.get(),
      durable,
      onDeposed: () => this.#fenced(),
      onHandedOver: (tag, record) => this.#enterHandedOver(tag, record),
      ownSpaces: {
        personal: this.#personal,
        me: () => this.#me,
        enter: (tag, record) => this.#enterOwn(tag, record),
        leave: (tag) => this.leave(tag),
        called: (name) => this.#called(name),
        status: this.#link.status,
        forget: () => this.#forget(),
      },
    });
    this.#link.setLeader(this.#leader);
    this.#attention.sayAll();
    this.#notify(epoch, this.#leader.onlookers);
  }

  /** Nothing else waits for it: the service worker, which answers for the files, may hang. */
  #notify(epoch: number, onlookers: Onlookers): void {
    this.#beginToNotify(epoch, onlookers).catch(() => {
      setTimeout(() => {
        if (this.#epoch === epoch && !this.#closed) this.#notify(epoch, onlookers);
      }, leadAgainMs);
    });
  }

  async #beginToNotify(epoch: number, onlookers: Onlookers): Promise<void> {
    const [{ Notifier: LeadingNotifier }, port] = await Promise.all([
      loadNotifier(),
      this.#device.platform.loadNotifications?.(),
    ]);
    if (port === undefined || this.#epoch !== epoch || this.#closed) return;
    this.#notifier = new LeadingNotifier({
      ...{ device: this.#device, leaderEpoch: epoch, port },
      ...{ spaces: this.#spaces, summaries: this.#summaries, status: this.#link.status },
      onlookers,
      notifies: nested(this.me, (me) => me && this.setting(deviceKey(me.device))),
      quiet: this.setting(quietKey),
      settled: async () => this.#personal.get()?.ready,
    });
  }

  #follow(): void {
    this.#epoch = undefined;
    for (const space of this.#spaces.get()) this.#leadSpace(space);
    this.#notifier?.close();
    this.#notifier = undefined;
    this.#leader?.close();
    this.#leader = undefined;
    this.#link.setLeader(undefined);
  }

  #leadSpace(space: LiveSpace): void {
    const epoch = this.#epoch;
    space.lead(epoch === undefined ? undefined : { epoch, onFenced: () => this.#fenced() });
  }

  #fenced(): void {
    this.#leadership?.fenced();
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

/** What is put away stays in sight for as long as something of it is nowhere else. */
const isShown = ({ left }: SpaceRecord): boolean => left === undefined || left === "putting away";

/** Whom a founder names in the first entry, which holds 256 operations. */
const namedAtOnceMax = 200;
/**
 * Others can begin so many with somebody: each costs their device a little, and a connection to a relay has
 * room for 512 spaces. One member alone can neither fill that nor keep the others out.
 */
const conversationsMax = 256;
const ofOneMemberMax = 64;

/** After the file of the network's part could not be had. */
const leadAgainMs = 3_000;

/** What speaks to the network: loaded after the first paint, by every tab. */
const loadLeader = () => import("./leader.ts");
const loadNotifier = () => import("./notifier.ts");
/** Also offline: the service worker has it. */
const loadBeginnings = () => import("./beginnings.ts");
const loadInvites = () => import("./invites.ts");
const loadOwnSpaces = () =>
  Promise.all([import("./own-spaces.ts"), import("@skein/shared/space/own-space.ts")]);
const loadAsked = () => import("./asked.ts");

/** What the browser says of room changes slowly. */
const lookAtStorageEveryMs = 60_000;

const offlineNetwork: Network = { kind: "off" };

function assertName(name: string): void {
  const fault = nameFault(name);
  if (fault !== undefined) throw new RangeError(`a name that is ${fault}`);
}
