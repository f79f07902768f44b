/**
 * Creates and connects the services that run for one space in the leader tab, the one tab of a
 * device that syncs and applies log entries.
 */
import { DeviceFileStore, withFileChunks } from "@skein/shared/device/file-shelf.ts";
import type { OwnRegisterStore } from "@skein/shared/device/register-desk.ts";
import { readOnlySnapshotBlobs } from "@skein/shared/device/snapshot/coordinator.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/shelf.ts";
import type { EpochId, RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import type { Signal } from "@skein/shared/protocol/signal.ts";
import { Replica, type ReplicaBase } from "@skein/shared/replica.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { MessageForwarder } from "@skein/shared/sync/passing-on.ts";
import { indexEarlierAnswers } from "../chat/earlier-answers.ts";
import { LeaderExpiry } from "../chat/leader-expiry.ts";
import { CarriedSignals } from "../conversations/carried-signals.ts";
import { LeaderServices } from "../core/leader-service.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { LeaderFiles } from "../files/leader-files.ts";
import { KeyArchive } from "../keys/key-archive.ts";
import { LeaderKeys } from "../keys/leader-keys.ts";
import { RevocationDelivery } from "../keys/revocation-delivery.ts";
import { DeviceIntroduction } from "../members/coming-in.ts";
import { FirstDevices } from "../members/further-devices.ts";
import { LeaderRanks } from "../keys/leader-ranks.ts";
import { LeaderTerms } from "../keys/leader-terms.ts";
import { SeenEntriesReporter } from "../members/leader-sight.ts";
import { Handing } from "../outbox/handing.ts";
import { LeaderOutbox } from "../outbox/leader-outbox.ts";
import { ConnectionWatch } from "../peers/connection-watch.ts";
import { LeaderPresence } from "../peers/leader-presence.ts";
import { type StateComparison, stateComparisonOf } from "../peers/state-comparison.ts";
import { ReceiptRowWriter } from "../receipts/kept-receipts.ts";
import { LeaderMarks } from "../receipts/leader-marks.ts";
import { LeaderReceipts } from "../receipts/leader-receipts.ts";
import { sealKeyWhisper, shouldAnswerKeyRequest, presentOwners } from "../spaces/key-whispers.ts";
import { LeaderBroadcast } from "../spaces/leader-broadcast.ts";
import { LeaderSnapshots } from "../spaces/leader-snapshots.ts";
import { LogDamage } from "../spaces/log-damage.ts";
import type { OwnRegisters } from "../spaces/own-registers.ts";
import { PresentDevices } from "../spaces/present-devices.ts";
import { SyncProgress } from "../spaces/sync-progress.ts";
import type { LeaderSpaceHost, LeaderSpace } from "./leader-space.ts";
import { addWorkSource } from "../core/pending-work.ts";
import { leaderWork } from "../spaces/sync-work.ts";
import { LeaderModeration } from "../moderation/leader-moderation.ts";
import { runDeletionTask } from "../erasure/deletion-task.ts";
import { maintainOutline } from "../spaces/leader-outline.ts";
import { ReceiptRouting } from "../receipts/receipt-routing.ts";

const noLogs: ReadonlyMap<ReplicaId, EpochId> = new Map();

/** What is read from the database before the services start. */
export interface LeaderSpaceStart {
  readonly core: SpaceCore;
  readonly leaderEpoch: number;
  readonly base: ReplicaBase;
  readonly registers: OwnRegisters;
  readonly noticeName: RegisterName;
}

export class LeaderSpaceServices extends LeaderServices {
  readonly core: SpaceCore;
  readonly replica: Replica;
  readonly effects: Effects;
  readonly registers: OwnRegisters;
  readonly desk: OwnRegisterStore;
  readonly noticeName: RegisterName;
  readonly broadcast: LeaderBroadcast;
  readonly passingOn: MessageForwarder;
  readonly firstDevices: FirstDevices;
  readonly progress: SyncProgress;
  readonly damage: LogDamage;
  readonly comingIn: DeviceIntroduction;
  readonly snapshots: LeaderSnapshots;
  readonly carried: CarriedSignals;
  readonly presence: LeaderPresence;
  readonly devices: PresentDevices;
  readonly connections: ConnectionWatch;
  readonly states: StateComparison;
  readonly files: LeaderFiles;
  readonly expiry: LeaderExpiry;
  readonly keys: LeaderKeys;
  readonly receipts: LeaderReceipts;
  readonly handing: Handing;
  readonly outbox: LeaderOutbox;
  readonly marks: LeaderMarks;

  constructor(space: LeaderSpace, host: LeaderSpaceHost, start: LeaderSpaceStart) {
    super();
    const { core, leaderEpoch, base, registers, noticeName } = start;
    const { desk } = registers;
    const { device, tag, gate, keyring } = core;
    const { env, suite, store, onBug } = device;
    this.core = core;
    this.broadcast = new LeaderBroadcast(core);
    this.noticeName = noticeName;
    this.desk = desk;
    this.registers = registers;
    this.effects = new Effects(onBug);
    this.passingOn = new MessageForwarder(env, core.replica);
    this.firstDevices = new FirstDevices(
      core,
      () => host.personal(),
      () => this.replica.isAtRest && this.progress.isLevel,
    );
    const shelf = new SnapshotStore(device.kv, tag);
    this.replica = new Replica(
      {
        env,
        suite,
        tag,
        self: core.replica,
        store,
        leaderEpoch,
        keyring,
        gate,
        registers: desk,
        shelf: withFileChunks(
          readOnlySnapshotBlobs(shelf),
          new DeviceFileStore(device.kv, tag),
          (piece) => this.files.transfers.lent(piece),
        ),
        turnToStore: () => device.typing.next(),
        host: space,
        onBug,
      },
      base,
    );
    this.progress = new SyncProgress(core, this.replica);
    this.damage = new LogDamage(core, this.replica, () => host.onChanged());
    this.comingIn = new DeviceIntroduction({
      core,
      desk,
      replica: this.replica,
      effects: this.effects,
      isMet: () => this.progress.isMet,
      hasAll: () => {
        const { missing, unknownDevices } = this.progress.backlog();
        return missing + unknownDevices === 0 && this.progress.isLevel;
      },
      onChanged: () => host.onChanged(),
    });
    this.snapshots = new LeaderSnapshots({
      core,
      leaderEpoch,
      desk,
      shelf,
      noticeName,
      replica: this.replica,
      isPartial: base.isPartial,
      onChanged: () => host.onChanged(),
      onOwnAtStake: () => this.damage.sawSnapshotRefused(),
      onBackfilled: (entries) => space.onApplied(entries, this.replica.applied),
      beforeInstalling: (vector) => this.expiry.beforeInstalling(vector),
      request: (request) => host.request(request),
    });
    const onSignal = (from: ReplicaId, signal: Signal) => {
      if (this.devices.isWelcome(from)) host.onSignal(from, signal);
    };
    this.carried = new CarriedSignals({
      core,
      sessions: () => this.replica.exchange.sessions,
      outer: () => {
        const outer = host.outer();
        return (
          outer && {
            core: outer.core,
            sessions: () => outer.replica.exchange.sessions,
            carry: (to, code) => outer.presence.carry(to, code),
          }
        );
      },
      onSignal,
    });
    this.presence = new LeaderPresence({
      core,
      replica: () => this.replica,
      passingOn: this.passingOn,
      onChanged: () => {
        this.receipts.look();
        host.onChanged();
      },
      onReceipts: (from, parts) => this.receipts.hear(from, parts),
      onDue: () => host.onDue(),
      onAwareness: (news) => host.onAwareness(tag, news),
      onSignal: (from, signal) => {
        this.carried.forget(from);
        onSignal(from, signal);
      },
      onCarried: (from, code) => host.onCarried(from, code),
      onPlea: (from, plea) => {
        if (shouldAnswerKeyRequest(core, this.devices)) this.keys.answer(from, plea);
      },
      onKeys: (from, content) => this.keys.hear(from, content),
      onConnections: (from, content) => this.connections.hear(from, content),
      onShown: (from, content) => this.effects.start(this.states.hear(from, content), () => {}),
    });
    this.devices = new PresentDevices(core, this.presence);
    this.connections = new ConnectionWatch({
      clock: env.clock,
      self: core.replica,
      sessions: () => this.replica.exchange.sessions,
      present: () => this.devices.present(),
      whisper: (to, content) => this.presence.tell(to, content),
      onChanged: () => host.onChanged(),
    });
    this.states = stateComparisonOf({
      core,
      version: () => this.replica.applied.version,
      present: () => this.devices.present(),
      whisper: (to, content) => this.presence.tell(to, content),
      onChanged: () => host.onChanged(),
    });
    this.files = new LeaderFiles({
      core,
      sessions: () => this.replica.exchange.sessions,
      isAtRest: () => this.replica.isAtRest,
      renewMore: (relay) => this.snapshots.keeper.renewOffered(relay),
      onLoss: () => host.onFilesLost?.(),
      onChanged: () => host.onChanged(),
    });
    this.expiry = new LeaderExpiry({
      core,
      beforeGoing: (entries) => this.files.dropOf(entries),
      dropFiles: (objects) => this.files.dropUnnamed(objects),
      request: (request) => host.request(request),
      onDue: () => host.onDue(),
    });
    this.keys = new LeaderKeys({
      core,
      parent: host.parentOf(core),
      revocations: new RevocationDelivery({
        core,
        desk,
        parent: host.parentOf(core),
        replica: this.replica,
        isCurrent: () => this.broadcast.pending === 0,
        onDue: () => host.onDue(),
      }),
      onAccess: () => host.onAccess(space),
      reconsider: () => this.replica.reconsider(),
      othersFirst: (but) => this.devices.ownersFirst(but),
      ownersHere: () => presentOwners(core, this.devices),
      onChanged: () => host.onChanged(),
      isLevel: () => this.progress.isLevel && this.progress.backlog().coming === 0,
      hasStrangers: () => this.progress.backlog().unknownDevices > 0,
      locked: () => (this.replica.exchange.sessions.size > 0 ? this.replica.unknownEpochs : noLogs),
      othersHere: () => this.devices.present().length,
      hasRelay: () => this.progress.hasRelay,
      whisper: (to, content) =>
        this.effects.start(sealKeyWhisper(core, to, content), (sealed) =>
          this.presence.forward(sealed),
        ),
      request: (request) => host.request(request),
      onDue: () => host.onDue(),
    });
    this.receipts = new LeaderReceipts({ core, desk, presence: this.presence });
    this.handing = new Handing(core, () => this.replica.exchange.sessions);
    this.outbox = new LeaderOutbox({
      core,
      replica: this.replica,
      handing: this.handing,
      effects: this.effects,
      onChanged: () => host.onChanged(),
      onRestored: (entries) => space.onApplied(entries, this.replica.applied),
    });
    this.marks = new LeaderMarks({
      core,
      desk,
      readBack: (topic) => registers.readBack(topic, this.replica),
      withhold: (topic) => registers.withhold(topic, this.replica),
      onChanged: () => {
        this.replica.tick();
        host.onChanged();
      },
      keep: (document, vector) => host.keepMark(document, vector),
    });
    this.firstDevices.look();
    const { keeper } = this.snapshots;
    this.register(
      new ReceiptRouting(this, () => host.onDue()),
      this.replica,
      this.presence,
      this.snapshots,
      { wakeAtMs: () => keeper.wakeAtMs(), tick: () => keeper.tick() },
      this.snapshots.backfill,
      this.files,
      this.expiry,
      this.keys,
      new KeyArchive(this, () => host.onDue()),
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
      this.handing,
      this.marks,
      new SeenEntriesReporter(core),
      maintainOutline(core),
      new LeaderTerms(
        core,
        () =>
          this.replica.isAtRest &&
          [...this.replica.exchange.sessions].some((each) => each.withRelay && each.equal),
      ),
      new LeaderRanks(core, () => this.replica.isAtRest && this.progress.isLevel),
      new LeaderModeration(core, () => this.replica.exchange.sessions),
      { close: runDeletionTask(core, "erasing notes", (isClosed) => this.#eraseNotes(isClosed)) },
      { close: core.catchUp.lead(this.replica.exchange, () => this.progress.equalsRelay) },
      this.effects,
      new ReceiptRowWriter(core, leaderEpoch),
      { close: addWorkSource(device, () => leaderWork(this)) },
      { close: indexEarlierAnswers(core) },
      { close: core.onWritten.on(({ head, run }) => this.replica.ownAppended(head, run)) },
      { close: device.platform.page.onHide(() => this.replica.beforeLeaving()) },
      { close: core.membership.subscribe(() => this.firstDevices.look()) },
    );
  }

  async #eraseNotes(isClosed: () => boolean): Promise<boolean> {
    const { core, files, snapshots, expiry, replica } = this;
    const { eraseNotes } = await import("../erasure/erase-notes.ts");
    return eraseNotes({
      core,
      files,
      isClosed,
      sessions: () => (snapshots.backfill.isPending ? [] : replica.exchange.sessions),
      onErased() {
        expiry.connected();
        snapshots.notesErased();
      },
    });
  }

  /** Called when a relay or peer connects. `present` lists the replicas reachable through it. */
  met(present: readonly ReplicaId[], wasCutOff: boolean): void {
    this.presence.met(present);
    this.files.connected();
    this.expiry.connected();
    this.receipts.met(present, wasCutOff);
  }
}
