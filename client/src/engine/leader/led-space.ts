/**
 * Runs the engine of one space in the leader tab, the one tab of a device that syncs. It routes
 * commands from all tabs, and events from the `Replica`, to the space's services and features.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Answer, RelayRequest, SpaceAccess } from "@skein/shared/device/link.ts";
import type { Installation } from "@skein/shared/device/snapshot/installation.ts";
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Split, StoredRegister } from "@skein/shared/log/store.ts";
import { readReplicaBase } from "@skein/shared/device/replica-base.ts";
import type { Replica, ReplicaHost } from "@skein/shared/replica.ts";
import type { Listed } from "@skein/shared/sync/comparison.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Sleeper } from "../../transport/alarm.ts";
import type { PeerSpace } from "../../transport/peer-mesh.ts";
import type { Network } from "../api/sync.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { PeerFacts, SpaceStatus } from "../core/status.ts";
import type { LeaderKeys } from "../keys/leader-keys.ts";
import { combineContent, noticeNameOf } from "./engine-snapshots.ts";
import { hasAllOf, isIdle, statusOf } from "./leader-status.ts";
import { OwnRegisters } from "../spaces/own-registers.ts";
import { peerSpaceOf } from "./peer-space.ts";
import { replayDeferred } from "../spaces/replay-deferred.ts";
import { spaceAccess } from "../spaces/space-access.ts";
import { BurstPace } from "./burst-pace.ts";
import { type EngineStart, EngineServices } from "./engine-services.ts";
import type { CopyCoordinator } from "../core/copy-coordinator.ts";
import type { LeaderTab } from "./leader-tab.ts";

export interface EngineHost {
  /** The space's status may have changed. */
  onChanged(): void;
  /** The time of the next `tick` (`wakeAtMs`) may be earlier. Nothing else has changed. */
  onDue(): void;
  /** Another tab is now the leader, so this one must release everything. */
  onDeposed(): void;

  /** Sends a request to every connected relay of the space. */
  request(request: RelayRequest): Promise<Answer>;
}

export class LedSpace implements ReplicaHost, Sleeper {
  readonly core: SpaceCore;
  readonly leader: LeaderTab;
  readonly host: EngineHost;
  readonly replica: Replica;

  readonly keys: LeaderKeys;

  readonly services: EngineServices;
  readonly #bursts: BurstPace;
  readonly #copies: CopyCoordinator | undefined;

  /** Loads the space's stored state and starts its services. */
  static async begin(core: SpaceCore, leader: LeaderTab): Promise<LedSpace> {
    const { parts } = leader;
    for (const part of parts) if (part.prepare) await part.prepare(core);
    await core.ready;
    await replayDeferred(core, leader.epoch, leader.onDeposed);
    const base = await readReplicaBase(core.device.store, core.tag, core.replica);
    core.ownLog.goesOnIn(base.ownLog);
    const registers = new OwnRegisters(core);
    await registers.load(base.registers);
    const noticeName = await noticeNameOf(core);
    return new LedSpace(leader, { core, base, registers, noticeName });
  }

  private constructor(leader: LeaderTab, start: EngineStart) {
    const { parts } = leader;
    this.core = start.core;
    this.leader = leader;
    this.host = {
      onChanged: () => leader.changed(),
      onDue: () => leader.alarm.look(),
      onDeposed: leader.onDeposed,
      request: (request) => leader.network.transport.request(this.core.tag, request),
    };
    this.#bursts = new BurstPace(this.core.device.env.clock, this.core.device.scheduler);
    const content = combineContent(parts.flatMap((part) => part.snapshots?.(this) ?? []));
    const services = new EngineServices(this, start, content);
    this.services = services;
    this.replica = services.replica;

    this.keys = services.keys;

    this.#copies = this.core.device.platform.newCopyCoordinator?.(this.core, this.replica);
    services.register(this.#copies ?? {});
    const endBurst = (): void => this.#bursts.interrupt();
    services.register({ close: this.core.onAwaited.on(endBurst) });
    // A new member is listed before their entry is applied, and a greeting must depend on it.
    services.register({ close: this.core.membership.subscribe(endBurst) });
    for (const part of parts) Object.assign(this, part.inSpace?.(this));
  }

  /** The connections to relays and peers. */
  readonly sessions = (): Iterable<Session> => this.replica.exchange.sessions;

  /** Announces entries that a feature has added to the read models. */
  announce(entries: readonly ReadyEntry[]): void {
    this.onApplied(entries, this.replica.applied);
  }

  /** The credentials that open the space at a relay. */
  access(isPeer = false): Promise<SpaceAccess> {
    return spaceAccess(this.core, this.replica.exchange, this.keys, isPeer);
  }

  /** The space's interface for direct connections to other devices. */
  async peerSpace(): Promise<PeerSpace> {
    return peerSpaceOf(this.services, await this.access(true), (session) =>
      this.services.met([...session.proven], this.replica.exchange.sessions.size === 1),
    );
  }

  /** Whether the peer has listed its logs, and all of its valid entries are applied here. */
  hasAllOf(session: Session): boolean {
    return hasAllOf(this.services, session);
  }

  /**
   * Whether all stored entries are applied, and no register write, key change or repair is waiting.
   */
  get isIdle(): boolean {
    return isIdle(this.services);
  }

  status(network: Network, peers: PeerFacts): SpaceStatus {
    // No event follows if an entry's author stays unknown, so ask for another status update.
    if (this.services.progress.isIdentifyingAuthors) this.host.onChanged();
    return statusOf(this.services, network, peers);
  }

  /** Called when a relay accepts this device. `present` lists the replicas connected there. */
  metAtRelay(present: readonly ReplicaId[]): void {
    this.#copies?.onWelcome(present);
    this.services.met(present, true);
  }

  /** Called with each status update while no relay is connected. */
  whileDisconnected(isConnecting: boolean): void {
    for (const feature of this.services.features) feature.whileDisconnected?.(isConnecting);
  }

  // Commands from any tab

  markRead(document: DocumentId, vector: VersionVector): void {
    this.services.effects.start(this.services.marks.read(document, vector), () => {});
  }

  setName(name: string): void {
    this.services.registerStore.setProfile(name);
    this.replica.tick();
    this.host.onChanged();
  }

  /** Starts the repair of a corrupted entry by reading it. The read is expected to fail. */
  mend(replica: ReplicaId, seq: number): void {
    this.replica.exchange.read(replica, seq, 1).catch(() => {});
  }

  wakeAtMs(): number {
    return this.services.wakeAtMs();
  }

  tick(): void {
    this.services.tick();
  }

  close(): void {
    this.services.close();
  }

  // ReplicaHost

  onArriving(entry: ReadyEntry): boolean {
    return this.#showsEarly(entry) && this.services.broadcast.arriving(entry);
  }

  isBurst(entries: readonly ReadyEntry[]): boolean {
    if (!entries.every((entry) => this.#showsEarly(entry))) this.#bursts.interrupt();
    return this.#bursts.isBurst(entries.length);
  }

  turnToApply(): Promise<void> {
    return this.#bursts.pause();
  }

  /** A private read mark must be on disk before the public one is withdrawn (leader-marks.ts). */
  isReceipt(register: StoredRegister): boolean {
    return this.core.record.get().kind !== "personal" && this.core.registers.isReceipt(register);
  }

  #showsEarly(entry: ReadyEntry): boolean {
    return this.services.features.some((feature) => feature.showsEarly?.(entry));
  }

  onApplying(entries: readonly ReadyEntry[]): void {
    this.core.onApplying.emit(entries);
  }

  onApplied(entries: readonly ReadyEntry[], state: AppliedState): void {
    const { effects, broadcast } = this.services;
    effects.start(broadcast.applied(entries, state), () => this.onChanged());
  }

  onChanged(): void {
    this.services.comingIn.tick();
    this.services.firstDevices.look();
    this.host.onChanged();
  }

  onRegister(register: StoredRegister): void {
    const { effects, broadcast, noticeName, snapshots, comingIn, registers } = this.services;
    effects.start(broadcast.registered(register), () => {
      if (register.name === noticeName) snapshots.keeper.onNotice();
      this.keys.onRegister();
      if (this.core.hasLeft) comingIn.tick();
    });
    effects.start(registers.received(register, this.replica), () => this.host.onDue());
  }

  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void {
    const { exchange } = this.replica;
    if (this.services.passingOn.take(exchange.sessions, session, publicKey, ephemeral)) return;
    this.#copies?.onEphemeral(publicKey, ephemeral);
    this.services.presence.hear(session, publicKey, ephemeral);
  }

  beforeLending(): Promise<void> | undefined {
    const waits = [...this.services.features, this.keys].map((each) => each.beforeLending?.());
    return waits.reduce((all, next) => (all && next ? all.then(() => next) : (all ?? next)));
  }

  onOwnStored(): void {
    if (this.services.progress.markSent()) this.host.onChanged();
    this.#copies?.onOwnStored();
  }

  onFork(replica: ReplicaId): void {
    this.services.damage.sawFork(replica);
    this.services.snapshots.keeper.onFork();
  }

  onSplit(replica: ReplicaId): void {
    this.core.ownLog.goesOnIn(this.replica.ownLog);
    this.services.snapshots.keeper.onSplit();
    this.onFork(replica);
  }

  foundation(split: Split): Installation | undefined {
    return this.services.snapshots.keeper.foundation(split);
  }

  onListed(session: Session, listed: Listed): void {
    this.services.progress.onListed(session, listed);
    this.services.snapshots.keeper.onListed(session, listed);
    for (const feature of this.services.features) feature.onListed?.(session, listed);
  }

  onHoles(replica: ReplicaId): void {
    this.services.damage.sawHoles(replica);
    this.services.snapshots.keeper.onHoles();
    for (const feature of this.services.features) feature.onHoles?.(replica);
  }

  onStoreTrouble(error: unknown): void {
    this.core.device.troubles.storage(`replica ${this.core.tag}`, error);
  }

  onDeposed(): void {
    this.host.onDeposed();
  }
}
