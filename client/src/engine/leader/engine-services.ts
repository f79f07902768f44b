/**
 * Creates and connects the engine's services for one space in the leader tab: logs, sync, keys,
 * membership, snapshots, presence and receipts. Everything else plugs in as a feature.
 */
import { FileReads, withFileChunks } from "@skein/shared/device/file-reads.ts";
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { readOnlySnapshotBlobs } from "@skein/shared/device/snapshot/coordinator.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import type { EpochId, RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import type { Signal } from "@skein/shared/protocol/signal.ts";
import type { ReplicaBase } from "@skein/shared/device/replica-base.ts";
import { Replica } from "@skein/shared/replica.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { MessageForwarder } from "@skein/shared/sync/message-forwarder.ts";
import { CarriedSignals } from "../peers/carried-signals.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";
import { LeaderServices } from "../core/leader-service.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { KeyArchive } from "../keys/key-archive.ts";
import { startKeyCheckpoints } from "../keys/leader-checkpoints.ts";
import { LeaderKeys } from "../keys/leader-keys.ts";
import { RevocationDelivery } from "../keys/revocation-delivery.ts";
import { DeviceIntroduction } from "../members/device-introduction.ts";
import { FirstDevices } from "../members/first-devices.ts";
import { LeaderTerms } from "../keys/leader-terms.ts";
import { watchLateEntries } from "../members/late-entries.ts";
import { SeenEntriesReporter } from "../members/seen-entries-reporter.ts";
import { ConnectionWatch } from "../peers/connection-watch.ts";
import { LeaderPresence } from "../peers/leader-presence.ts";
import { ReceiptRowWriter } from "../receipts/receipt-row-writer.ts";
import { holdLastReceipts } from "../receipts/last-receipts.ts";
import { LeaderMarks } from "./leader-marks.ts";
import { LeaderReceipts } from "../receipts/leader-receipts.ts";
import {
  encryptKeyEphemeral,
  shouldAnswerKeyRequest,
  presentOwners,
} from "../spaces/key-ephemerals.ts";
import { LeaderBroadcast } from "../spaces/leader-broadcast.ts";
import { EngineSnapshots, type SnapshotContent } from "./engine-snapshots.ts";
import { LogDamage } from "../spaces/log-damage.ts";
import type { OwnRegisters } from "../spaces/own-registers.ts";
import { PresentDevices } from "../spaces/present-devices.ts";
import { SyncProgress } from "../spaces/sync-progress.ts";
import { addWorkSource } from "../core/pending-work.ts";
import { leaderWork } from "./leader-work.ts";
import { ReceiptRouting } from "../receipts/receipt-routing.ts";
import type { EngineHost, LedSpace } from "./led-space.ts";
import { loadRetirement } from "../members/load-retirement.ts";
import type { LeaderTab } from "./leader-tab.ts";
import { deliverCarriedSignal } from "./carried-signal.ts";
import type { FileKeeperOptions } from "../blobs/file-keeper.ts";

const noLogs: ReadonlyMap<ReplicaId, EpochId> = new Map();

/** What is read from the database before the services start. */
export interface EngineStart {
  readonly core: SpaceCore;

  readonly base: ReplicaBase;
  readonly registers: OwnRegisters;
  readonly noticeName: RegisterName;
}

export class EngineServices extends LeaderServices {
  readonly core: SpaceCore;
  readonly leader: LeaderTab;
  readonly host: EngineHost;
  readonly shelf: SnapshotStore;
  readonly replica: Replica;
  readonly effects: Effects;
  readonly registers: OwnRegisters;
  readonly registerStore: OwnRegisterStore;
  readonly noticeName: RegisterName;
  readonly broadcast: LeaderBroadcast;
  readonly passingOn: MessageForwarder;
  readonly firstDevices: FirstDevices;
  readonly progress: SyncProgress;
  readonly damage: LogDamage;
  readonly comingIn: DeviceIntroduction;
  readonly snapshots: EngineSnapshots;
  readonly carried: CarriedSignals;
  readonly presence: LeaderPresence;
  readonly devices: PresentDevices;
  readonly connections: ConnectionWatch;
  readonly keys: LeaderKeys;
  readonly receipts: LeaderReceipts;
  readonly marks: LeaderMarks;
  readonly features: LeaderFeature[] = [];
  readonly #featureServices = new LeaderServices();

  constructor(space: LedSpace, start: EngineStart, content: SnapshotContent) {
    super();
    const { leader, host } = space;
    const { core, base, registers, noticeName } = start;
    const { registerStore } = registers;
    const { device, tag } = core;
    const { env, onBug } = device;
    this.leader = leader;
    this.host = host;
    this.core = core;
    this.broadcast = new LeaderBroadcast(core);
    this.noticeName = noticeName;
    this.registerStore = registerStore;
    this.registers = registers;
    this.effects = new Effects(onBug);
    this.passingOn = new MessageForwarder(env, core.replica);
    this.firstDevices = new FirstDevices(
      core,
      () => this.#personal(),
      () => this.replica.isAtRest && this.progress.isLevel,
    );
    this.shelf = new SnapshotStore(device.kv, tag);
    this.replica = this.#newReplica(space, base);
    this.progress = new SyncProgress(core, this.replica);
    this.damage = new LogDamage(core, this.replica, () => host.onChanged());
    this.comingIn = new DeviceIntroduction({
      core,
      registerStore,
      replica: this.replica,
      effects: this.effects,
      isMet: () => this.progress.isMet,
      hasAll: () => {
        const { missing, unknownDevices } = this.progress.backlog();
        return missing + unknownDevices === 0 && this.progress.isLevel;
      },
      onChanged: () => host.onChanged(),
    });
    this.snapshots = new EngineSnapshots(content, this, base.isPartial);
    this.carried = this.#newCarriedSignals();
    this.presence = this.#newPresence(host);
    this.devices = new PresentDevices(core, this.presence);
    this.connections = new ConnectionWatch({
      clock: env.clock,
      self: core.replica,
      sessions: () => this.replica.exchange.sessions,
      present: () => this.devices.present(),
      sendEphemeral: (to, content) => this.presence.tell(to, content),
      onChanged: () => host.onChanged(),
    });
    this.keys = this.#newKeys(space, host);
    this.receipts = new LeaderReceipts(this, this.presence);
    this.marks = new LeaderMarks(this);
    this.firstDevices.look();
    this.#registerAll(host);
    this.plugIn(
      watchLateEntries(core, this.replica, this.snapshots.keeper),
      loadRetirement(
        { core, replica: this.replica, request: (request) => host.request(request) },
        (...features) => {
          this.plugIn(...features);
          host.onChanged();
        },
      ),
    );
  }

  /** Features tick after the logs and snapshots, in this order. They close before those. */
  plugIn(...features: readonly LeaderFeature[]): void {
    this.features.push(...features);
    this.#featureServices.register(...features);
  }

  /** Called when a relay or peer connects. `present` lists the replicas reachable through it. */
  met(present: readonly ReplicaId[], wasCutOff: boolean): void {
    this.presence.met(present);
    for (const feature of this.features) feature.connected?.();
    this.receipts.met(present, wasCutOff);
  }

  fileKeeperOptions(): FileKeeperOptions {
    return {
      core: this.core,
      sessions: () => this.replica.exchange.sessions,
      isAtRest: () => this.replica.isAtRest,
      renewMore: (relay) => this.snapshots.keeper.renewOffered(relay),
      onChanged: () => this.host.onChanged(),
    };
  }

  #newReplica(space: LedSpace, base: ReplicaBase): Replica {
    const { core, shelf } = this;
    const { device, tag, gate, keyring } = core;
    const { env, suite, store, onBug } = device;
    return new Replica(
      {
        env,
        suite,
        tag,
        self: core.replica,
        store,
        leaderEpoch: this.leader.epoch,
        keyring,
        gate,
        registers: this.registerStore,
        shelf: withFileChunks(
          readOnlySnapshotBlobs(shelf),
          new FileReads(device.kv, tag),
          (chunk) => this.features.forEach((each) => each.onChunkRequested?.(chunk)),
        ),
        turnToStore: () => device.typing.next(),
        isRotationUnread: () => {
          const { certificates } = core.record.get();
          return certificates.length > 1 && !core.mayHaveLogged(certificates.at(-1));
        },
        isOwnLogGated: () => core.undoesOwnEntries,
        host: space,
        onBug,
      },
      base,
    );
  }

  #newCarriedSignals(): CarriedSignals {
    const { within } = this.core.record.get();
    return new CarriedSignals({
      core: this.core,
      sessions: () => this.replica.exchange.sessions,
      outer: () => {
        const outer = within && this.leader.spaces.get(within)?.services;
        return (
          outer && {
            core: outer.core,
            sessions: () => outer.replica.exchange.sessions,
            carry: (to, code) => outer.presence.carry(to, code),
          }
        );
      },
      onSignal: (from, signal) => this.#onSignal(from, signal),
    });
  }

  #newPresence(host: EngineHost): LeaderPresence {
    const { core, leader } = this;
    return new LeaderPresence({
      core,
      replica: () => this.replica,
      passingOn: this.passingOn,
      onChanged: () => {
        this.receipts.look();
        host.onChanged();
      },
      onReceipts: (from, parts) => this.receipts.hear(from, parts),
      onDue: () => host.onDue(),
      onAwareness: (news) => {
        core.device.tabs.post({ kind: "awareness", space: core.tag, ...news });
        leader.onAwareness.emit({ space: core.tag, ...news });
      },
      onSignal: (from, signal) => {
        this.carried.forget(from);
        this.#onSignal(from, signal);
      },
      onCarried: (from, code) => deliverCarriedSignal(leader, core.tag, from, code),
      onCall: (from, code) => this.features.forEach((each) => each.onCall?.(from, code)),
      onKeyRequest: (from, keyRequest) => {
        if (shouldAnswerKeyRequest(core, this.devices)) this.keys.answer(from, keyRequest);
      },
      onKeys: (from, content) => this.keys.hear(from, content),
      onConnections: (from, content) => this.connections.hear(from, content),
      onShown: (from, content) => this.features.forEach((each) => each.onShown?.(from, content)),
    });
  }

  #onSignal(from: ReplicaId, signal: Signal): void {
    if (this.devices.isWelcome(from)) this.leader.network.peers.hear(this.core.tag, from, signal);
  }

  /** The personal space, which the user's devices share. */
  #personal(): SpaceCore | undefined {
    return this.leader.engine.held.personal.get()?.core;
  }

  #newKeys(space: LedSpace, host: EngineHost): LeaderKeys {
    const { core, registerStore, leader } = this;
    const parent = leader.cores.get().find(({ tag }) => tag === core.record.get().within);
    return new LeaderKeys({
      core,
      parent,
      revocations: new RevocationDelivery({
        core,
        registerStore,
        parent,
        replica: this.replica,
        isCurrent: () => this.broadcast.pending === 0,
        hasAllOf: (session) => space.hasAllOf(session) && this.progress.backlog().coming === 0,
        onDue: () => host.onDue(),
      }),
      isDeviceRevoked: () => {
        const personal = this.#personal();
        return personal !== core && personal?.record.get().removed !== undefined;
      },
      onAccess: () => leader.spaces.renewAccess(space),
      reconsider: () => this.replica.reconsider(),
      othersFirst: (but) => this.devices.ownersFirst(but),
      ownersHere: () => presentOwners(core, this.devices),
      onChanged: () => host.onChanged(),
      isLevel: () => this.progress.isLevel && this.progress.backlog().coming === 0,
      hasStrangers: () => this.progress.hasStrangers,
      locked: () => (this.replica.exchange.sessions.size > 0 ? this.replica.unknownEpochs : noLogs),
      othersHere: () => this.devices.present().length,
      hasRelay: () => this.progress.hasRelay,
      sendEphemeral: (to, content) =>
        this.effects.start(encryptKeyEphemeral(core, to, content), (encrypted) =>
          this.presence.forward(encrypted),
        ),
      request: (request) => host.request(request),
      onDue: () => host.onDue(),
    });
  }

  #registerAll(host: EngineHost): void {
    const { core } = this;
    const { device } = core;
    const { keeper } = this.snapshots;
    core.ownLog.leading = this.replica.applier.commits;
    this.register(
      new ReceiptRouting(this, () => host.onDue()),
      this.replica,
      this.presence,
      this.snapshots,
      { wakeAtMs: () => keeper.wakeAtMs(), tick: () => keeper.tick() },
      this.#featureServices,
      this.keys,
      new KeyArchive(this, () => host.onDue()),
      startKeyCheckpoints(
        core,
        () => keeper.phase === "settled" && this.replica.isAtRest && this.progress.isLevel,
        (id) => keeper.publishUpTo(id),
      ),
      this.carried,
      {
        wakeAtMs: () => (this.progress.isMet ? this.receipts.wakeAtMs() : Infinity),
        tick: () => {
          if (this.progress.isMet) this.receipts.tick();
        },
        close: () => this.receipts.close(),
      },
      this.comingIn,
      this.damage,
      this.marks,
      new SeenEntriesReporter(core),
      new LeaderTerms(
        core,
        () =>
          this.replica.isAtRest &&
          [...this.replica.exchange.sessions].some((each) => each.withRelay && each.equal),
      ),
      {
        close: core.catchUp.lead(
          this.replica.exchange,
          () => this.progress.equalsRelay,
          () => this.snapshots.facts.coming === 0,
        ),
      },
      this.effects,
      new ReceiptRowWriter(core, this.leader.epoch),
      { close: addWorkSource(device, () => leaderWork(this)) },
      { close: holdLastReceipts(this) },
      { close: () => (core.ownLog.leading = undefined) },
      { close: core.onWritten.on(({ head, batch }) => this.replica.ownAppended(head, batch)) },
      { close: device.platform.page.onHide(() => this.replica.beforeLeaving()) },
      { close: core.membership.subscribe(() => this.firstDevices.look()) },
    );
  }
}
