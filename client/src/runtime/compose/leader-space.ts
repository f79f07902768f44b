/**
 * One space in the leading tab: the replica that receives, applies and answers, the registers that go
 * out, and what is known of relays and others here. Lives as long as this tab leads; everything it
 * learns goes to the `SpaceCore` beside it and to the other tabs.
 */
import { postKind } from "@skein/shared/chat/post.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { Answer, RelayRequest, SpaceAccess } from "@skein/shared/device/link.ts";
import { type RegisterTopic, topicName } from "@skein/shared/device/register-board.ts";
import { FileShelf, lendingFiles } from "@skein/shared/device/file-shelf.ts";
import { RegisterDesk } from "@skein/shared/device/register-desk.ts";
import { type Doubt, readDoubt } from "@skein/shared/device/hollowing.ts";
import type { Installation } from "@skein/shared/device/snapshot/install.ts";
import { lendingShelf } from "@skein/shared/device/snapshot/keeper.ts";
import { SnapshotShelf } from "@skein/shared/device/snapshot/shelf.ts";
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import { dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import {
  encodeWhisperContent,
  type KeyContent,
  type Plea,
} from "@skein/shared/gossip/whisper-content.ts";
import type {
  DocumentId,
  EpochId,
  RegisterName,
  ReplicaId,
  SpaceTag,
} from "@skein/shared/id/id.ts";
import type { Split, StoredRegister } from "@skein/shared/log/store.ts";
import type { Signal } from "@skein/shared/protocol/signal.ts";
import { readReplicaBase, Replica, type ReplicaHost } from "@skein/shared/replica.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { Listed } from "@skein/shared/sync/comparison.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Handover } from "@skein/shared/space/handover.ts";
import { PassingOn } from "@skein/shared/sync/passing-on.ts";
import type { Sleeper } from "../../transport/alarm.ts";
import type { PeerSpace } from "../../transport/peer-mesh.ts";
import type { Network } from "../api/sync.ts";
import { CarriedSignals } from "../conversations/carried-signals.ts";
import { ComingIn } from "../members/coming-in.ts";
import { ConnectionWatch } from "../peers/connection-watch.ts";
import { LeaderPresence } from "../peers/leader-presence.ts";
import { LeaderExpiry } from "../chat/leader-expiry.ts";
import { LeaderFiles } from "../files/leader-files.ts";
import { FirstDevices } from "../members/further-devices.ts";
import { Handing } from "../outbox/handing.ts";
import { KeptReceipts } from "../receipts/kept-receipts.ts";
import { LeaderKeys } from "../keys/leader-keys.ts";
import { LeaderMarks } from "../receipts/leader-marks.ts";
import { LeaderReceipts } from "../receipts/leader-receipts.ts";
import { LeaderSight } from "../members/leader-sight.ts";
import { LeaderSnapshots, noticeNameOf } from "../spaces/leader-snapshots.ts";
import { Events, until } from "../../platform/observable.ts";
import { changeKind, updateKind } from "../core/operation-kinds.ts";
import { deviceTopics, type SpaceCore } from "../core/space-core.ts";
import { indexEarlierAnswers } from "../chat/earlier-answers.ts";
import { type StateComparison, stateComparisonOf } from "../peers/state-comparison.ts";
import type { PeerFacts, SpaceStatus } from "../core/status.ts";
import type { Wish } from "../core/tabs.ts";
import type { AwarenessNews } from "../core/leader-link.ts";
import { LeaderServices } from "../core/leader-service.ts";
import { SyncProgress } from "../spaces/sync-progress.ts";
import { PresentDevices } from "../spaces/present-devices.ts";
import { spaceAccess } from "../spaces/space-access.ts";
import { LogDamage } from "../spaces/log-damage.ts";

export interface LeaderSpaceHost {
  /** The status may be another. */
  onChanged(): void;
  /** `wakeAtMs` may be sooner, and nothing else has changed. */
  onDue(): void;
  /** Another tab leads: this one must let go of everything. */
  onDeposed(): void;
  onAwareness(space: SpaceTag, news: AwarenessNews): void;
  /** Another device sets up a direct connection with this one. */
  onSignal(from: ReplicaId, signal: Signal): void;
  /** A device of the space brings a signal for one of its conversations. */
  onCarried(from: ReplicaId, code: Uint8Array): void;
  /** Of a conversation, while its space is led. */
  outer(): LeaderSpace | undefined;
  /** Keeps a read mark to this person's own devices. Resolves once it is on the disk. */
  keepMark(document: DocumentId, vector: VersionVector): Promise<void>;
  /** The space that a conversation belongs to. */
  parentOf(core: SpaceCore): SpaceCore | undefined;
  /** That of this person's devices. */
  personal(): SpaceCore | undefined;
  /** Other keys open the space at relays. */
  onAccess(space: LeaderSpace): void;
  onFilesLost?(): void;
  /** Asks the space's relay. */
  request(request: RelayRequest): Promise<Answer>;
}

/**
 * Other tabs read updates of notes and of the catalog from the database, not from here. Operations keep
 * their places, which are part of their ids.
 */
const withoutUpdates = (entry: ReadyEntry): ReadyEntry => ({
  ...entry,
  operations: entry.operations.map((operation) =>
    operation.kind === updateKind || operation.kind === changeKind
      ? { kind: operation.kind, payload: nothing }
      : operation,
  ),
  nonces: new Map(),
});

const nothing = new Uint8Array(0);
/** How often an owner's device answers a plea that two others would answer. */
const othersAnswer = 0.25;
const noLogs: ReadonlyMap<ReplicaId, EpochId> = new Map();

/** What a newer version of the app understands is brought in; a full disk must not stop the rest. */
async function replayParked(
  { device, tag }: SpaceCore,
  leaderEpoch: number,
  host: LeaderSpaceHost,
): Promise<void> {
  try {
    const outcome = await device.store.replayParked(tag, leaderEpoch);
    if (outcome === "fenced") host.onDeposed();
    device.troubles.storage(`parked ${tag}`, undefined);
  } catch (error) {
    device.troubles.storage(`parked ${tag}`, error);
  }
}

export class LeaderSpace implements ReplicaHost, Sleeper {
  readonly core: SpaceCore;
  readonly replica: Replica;
  readonly presence: LeaderPresence;
  readonly marks: LeaderMarks;
  readonly handing: Handing;
  readonly connections: ConnectionWatch;
  readonly carried: CarriedSignals;
  readonly onStoredRegister = new Events<void>();
  readonly #states: StateComparison;
  readonly keys: LeaderKeys;
  readonly #expiry: LeaderExpiry;
  readonly #files: LeaderFiles;
  readonly #snapshots: LeaderSnapshots;
  /** Applications that the space of this tab, and its members, have not taken in yet. */
  #telling = 0;
  readonly #host: LeaderSpaceHost;
  readonly #noticeName: RegisterName;
  readonly #effects: Effects;
  readonly #desk: RegisterDesk;
  readonly #receipts: LeaderReceipts;
  readonly #comingIn: ComingIn;
  readonly #firstDevices: FirstDevices;
  /** Own registers by their opaque name, as far as they were written or read back. */
  readonly #topics: Map<RegisterName, RegisterTopic>;
  readonly #services = new LeaderServices();
  readonly #progress: SyncProgress;
  readonly #devices: PresentDevices;
  readonly #damage: LogDamage;
  readonly #passingOn: PassingOn;

  /** Reads what the database holds of the space. */
  static async begin(
    core: SpaceCore,
    leaderEpoch: number,
    host: LeaderSpaceHost,
  ): Promise<LeaderSpace> {
    const { device, tag, sealer } = core;
    await core.ready;
    await replayParked(core, leaderEpoch, host);
    const base = await readReplicaBase(device.store, tag, core.replica);
    core.goesOnIn(base.ownLog);
    const desk = new RegisterDesk(device.env, sealer, device.platform.registers);
    const topics = new Map<RegisterName, RegisterTopic>();
    for (const topic of deviceTopics) {
      const name = await core.keyring.registerName(topicName(topic));
      topics.set(name, topic);
      const held = base.registers.find(
        (each) => each.replica === core.replica && each.name === name,
      );
      if (held !== undefined) await desk.readBack(topic, held);
    }
    desk.setProfile(core.identity().name);
    const noticeName = await noticeNameOf(core);
    return new LeaderSpace(core, leaderEpoch, host, desk, topics, noticeName, base);
  }

  private constructor(
    core: SpaceCore,
    leaderEpoch: number,
    host: LeaderSpaceHost,
    desk: RegisterDesk,
    topics: Map<RegisterName, RegisterTopic>,
    noticeName: RegisterName,
    base: Awaited<ReturnType<typeof readReplicaBase>>,
  ) {
    const { device, tag, gate, keyring } = core;
    const { env, suite, store, onBug } = device;
    this.core = core;
    this.#host = host;
    this.#noticeName = noticeName;
    this.#desk = desk;
    this.#topics = topics;
    this.#effects = new Effects(onBug);
    this.#passingOn = new PassingOn(env, core.replica);
    this.#firstDevices = new FirstDevices(
      core,
      () => host.personal(),
      () => this.replica.isAtRest && this.#progress.isLevel,
    );
    const shelf = new SnapshotShelf(device.kv, tag);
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
        shelf: lendingFiles(lendingShelf(shelf), new FileShelf(device.kv, tag), (piece) =>
          this.#files.transfers.lent(piece),
        ),
        turnToStore: () => device.typing.next(),
        host: this,
        onBug,
      },
      base,
    );
    this.#progress = new SyncProgress(core, this.replica);
    this.#damage = new LogDamage(core, this.replica, () => host.onChanged());
    this.#comingIn = new ComingIn({
      core,
      desk,
      replica: this.replica,
      effects: this.#effects,
      isMet: () => this.#progress.isMet,
      hasAll: () => {
        const { missing, unknownDevices } = this.#progress.backlog();
        return missing + unknownDevices === 0 && this.#progress.isLevel;
      },
      onChanged: () => host.onChanged(),
    });
    this.#snapshots = new LeaderSnapshots({
      core,
      leaderEpoch,
      desk,
      shelf,
      noticeName,
      replica: this.replica,
      isPartial: base.isPartial,
      onChanged: () => host.onChanged(),
      onOwnAtStake: () => this.onFork(core.replica),
      beforeInstalling: (vector) => this.#expiry.beforeInstalling(vector),
      request: (request) => host.request(request),
    });
    const onSignal = (from: ReplicaId, signal: Signal) => {
      if (this.#devices.isWelcome(from)) host.onSignal(from, signal);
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
      passingOn: this.#passingOn,
      onChanged: () => {
        this.#receipts.look();
        host.onChanged();
      },
      onReceipts: (from, parts) => this.#receipts.hear(from, parts),
      onDue: () => host.onDue(),
      onAwareness: (news) => host.onAwareness(tag, news),
      onSignal: (from, signal) => {
        this.carried.forget(from);
        onSignal(from, signal);
      },
      onCarried: (from, code) => host.onCarried(from, code),
      onPlea: (from, plea) => this.#answer(from, plea),
      onKeys: (from, content) => this.keys.hear(from, content),
      onConnections: (from, content) => this.connections.hear(from, content),
      onShown: (from, content) => this.#effects.start(this.#states.hear(from, content), () => {}),
    });
    this.#devices = new PresentDevices(core, this.presence);
    this.connections = new ConnectionWatch({
      clock: env.clock,
      self: core.replica,
      sessions: () => this.replica.exchange.sessions,
      present: () => this.#devices.present(),
      whisper: (to, content) => this.presence.tell(to, content),
      onChanged: () => host.onChanged(),
    });
    this.#states = stateComparisonOf({
      core,
      version: () => this.replica.applied.version,
      present: () => this.#devices.present(),
      whisper: (to, content) => this.presence.tell(to, content),
      onChanged: () => host.onChanged(),
    });
    this.#files = new LeaderFiles({
      core,
      sessions: () => this.replica.exchange.sessions,
      isAtRest: () => this.replica.isAtRest,
      renewMore: (relay) => this.#snapshots.keeper.renewOffered(relay),
      onLoss: () => host.onFilesLost?.(),
      onChanged: () => host.onChanged(),
    });
    this.#expiry = new LeaderExpiry({
      core,
      beforeGoing: (entries) => this.#files.dropOf(entries),
      dropFiles: (objects) => this.#files.dropUnnamed(objects),
      request: (request) => host.request(request),
      onDue: () => host.onDue(),
    });
    this.keys = new LeaderKeys({
      core,
      parent: host.parentOf(core),
      onAccess: () => host.onAccess(this),
      reconsider: () => this.replica.reconsider(),
      othersFirst: (but) => this.#devices.ownersFirst(but),
      ownersHere: () =>
        new Set(
          this.#devices
            .present()
            .flatMap((replica) =>
              this.#devices.isOwners(replica) ? (core.memberOf(replica) ?? []) : [],
            ),
        ),
      onChanged: () => host.onChanged(),
      isLevel: () => this.#progress.isLevel && this.#progress.backlog().coming === 0,
      hasStrangers: () => this.#progress.backlog().unknownDevices > 0,
      locked: () => (this.replica.exchange.sessions.size > 0 ? this.replica.unknownEpochs : noLogs),
      othersHere: () => this.#devices.present().length,
      hasRelay: () => this.#progress.hasRelay,
      whisper: (to, content) => this.#whisperToAll(to, content),
      request: (request) => host.request(request),
      onDue: () => host.onDue(),
    });
    this.#receipts = new LeaderReceipts({ core, desk, presence: this.presence });
    this.handing = new Handing(core, () => this.replica.exchange.sessions);
    this.marks = new LeaderMarks({
      core,
      desk,
      readBack: (topic) => this.#readBack(topic),
      withhold: async (topic) => {
        const name = await core.keyring.registerName(topicName(topic));
        this.replica.exchange.holdings.removeRegister(core.replica, name);
      },
      onChanged: () => {
        this.replica.tick();
        host.onChanged();
      },
      keep: (document, vector) => host.keepMark(document, vector),
    });
    this.#firstDevices.look();
    const { keeper } = this.#snapshots;
    this.#services.register(
      this.replica,
      this.presence,
      this.#snapshots,
      { wakeAtMs: () => keeper.wakeAtMs(), tick: () => keeper.tick() },
      this.#files,
      this.#expiry,
      this.keys,
      this.carried,
      {
        wakeAtMs: () => (this.#progress.isMet ? this.#receipts.wakeAtMs() : Infinity),
        tick: () => {
          if (this.#progress.isMet) this.#receipts.tick();
        },
        close: () => this.#receipts.close(),
      },
      this.#comingIn,
      this.#damage,
      this.handing,
      this.marks,
      new LeaderSight(core),
      this.#effects,
      new KeptReceipts(core, leaderEpoch),
      { close: indexEarlierAnswers(core) },
      { close: core.onWritten.on(({ head, run }) => this.replica.ownAppended(head, run)) },
      { close: device.platform.page.onHide(() => this.replica.beforeLeaving()) },
      { close: core.membership.subscribe(() => this.#firstDevices.look()) },
    );
  }

  /** What opens the space at a relay. */
  access(isPeer = false): Promise<SpaceAccess> {
    return spaceAccess(this.core, this.replica.exchange, this.keys, isPeer);
  }

  /** What reaches other devices without a relay, once there is something to reach them by. */
  async peerSpace(): Promise<PeerSpace> {
    return {
      access: await this.access(true),
      standing: {
        mayWrite: (replica) => {
          const member = this.#devices.memberAt(replica);
          // They may have been given another role since, which only they can tell us.
          if (member === undefined || (member.role === "reader" && !member.hasLeft))
            return undefined;
          return !member.hasLeft;
        },
        newestCertificate: () => this.core.record.get().certificates.at(-1),
      },
      isWelcome: (replica) => this.#devices.isWelcome(replica),
      memberOf: (replica) => this.core.memberOf(replica),
      present: () =>
        [...new Set([...this.#devices.present(), ...this.carried.reachable()])].filter((replica) =>
          this.#devices.isWelcome(replica),
        ),
      hasRelay: () => this.#progress.hasRelay,
      whisper: (to, signal) => {
        if (this.carried.send(to, signal)) return;
        const plain = encodeWhisperContent({ kind: "signal", signal });
        this.#effects.start(this.core.sealWhisper(plain, to), (sealed) =>
          this.presence.forward(sealed),
        );
      },
      onOpen: (session) =>
        this.#met([...session.proven], this.replica.exchange.sessions.size === 1),
    };
  }

  /** Whether that party has said what it holds, and all of it that counts is applied here. */
  hasAllOf(session: Session): boolean {
    return (
      session.isFollowing &&
      session.missing + this.#progress.backlog().missing === 0 &&
      this.replica.isAtRest &&
      this.#telling === 0
    );
  }

  /** Whether everything held is applied, and no register, key change or repair is waiting. */
  get isIdle(): boolean {
    const { missing, unknownDevices } = this.#progress.backlog();
    const { forks, holes } = this.#damage.facts;
    return (
      this.replica.isAtRest &&
      this.#telling + missing + unknownDevices + holes.length === 0 &&
      forks.every(({ healed }) => healed) &&
      this.#snapshots.facts.phase === "settled" &&
      Math.min(this.#desk.wakeAtMs(), this.keys.wakeAtMs()) === Infinity
    );
  }

  /** When the leases of files and snapshots are next renewed at the relay. */
  leasesDueMs(): Promise<number> {
    return this.#files.renewalDueMs();
  }

  status(network: Network, peers: PeerFacts): SpaceStatus {
    const sessions = [...this.replica.exchange.sessions];
    const { missing, unknownDevices } = this.#progress.backlog();
    return {
      network,
      sent: this.core.sent.get(),
      missing: Math.max(0, ...sessions.map((session) => session.missing)) + missing,
      equal: missing === 0 && sessions.some((session) => session.equal),
      unknownDevices,
      ...this.#damage.facts,
      ownLog: this.replica.ownLog,
      snapshots: this.#snapshots.facts,
      presence: this.presence.facts(),
      ignored: this.presence.ignored,
      peers,
      transfers: this.#files.transfers.facts,
      connections: this.connections.facts(),
      comparison: this.#states.facts,
    };
  }

  compareStates(isNew: boolean): void {
    this.#states.compare(isNew);
  }

  /** Under the space's first key, which everybody has. */
  #whisperToAll(to: ReplicaId | undefined, content: KeyContent): void {
    const { core } = this;
    const [firstKey = new Uint8Array()] = core.record.get().contentKeys;
    const first = epochIdOf(core.device.suite, firstKey);
    const sealed = core.sealWhisper(encodeWhisperContent(content), to, first);
    this.#effects.start(sealed, (whisper) => this.presence.forward(whisper));
  }

  #answer(from: ReplicaId, plea: Plea): void {
    // One answer is enough; a second owner's device is there in case the first one is not, and others now and then
    // in case both do not want to.
    const { random } = this.core.device.env;
    if (this.#devices.ownersFirst() > 1 && random.fraction() > othersAnswer) return;
    this.keys.answer(from, plea);
  }

  /** A relay let this device in: `present` are there to talk to. */
  metAtRelay(present: readonly ReplicaId[]): void {
    this.#met(present, true);
  }

  /** Others may see this device for the last time in a while. */
  beforeLeaving(): void {
    this.replica.beforeLeaving();
  }

  // What people in any tab of this device do

  markRead(document: DocumentId, vector: VersionVector): void {
    this.#effects.start(this.marks.read(document, vector), () => {});
  }

  /** Of another space's document, in the personal space. Resolves once it is on the disk. */
  async keepMark(document: DocumentId, vector: VersionVector): Promise<void> {
    const { core } = this;
    await core.know([{ kind: "read", document }]);
    await this.marks.read(document, vector);
    const isKept = () => dominates(core.board.readMark(document, core.replica), vector);
    await until(core.registersVersion, isKept);
  }

  setName(name: string): void {
    this.#desk.setProfile(name);
    this.replica.tick();
    this.#host.onChanged();
  }

  setPush(preferences: Uint8Array): void {
    if (!this.#desk.setPush(preferences)) return;
    this.replica.tick();
    this.#host.onDue();
  }

  /** Keys of conversations, for devices that have not come in yet. */
  handOver(handovers: readonly Handover[]): void {
    this.#desk.setHandovers(handovers);
    this.replica.tick();
    this.#host.onChanged();
  }

  /** Somebody waits for a document of which a part is still to come. */
  want(document: DocumentId): void {
    this.#snapshots.keeper.want(document);
  }

  /** Reading is what sets mending going (shared/sync/mending.ts), and is expected to fail. */
  mend(replica: ReplicaId, seq: number): void {
    this.replica.exchange.read(replica, seq, 1).catch(() => {});
  }

  moveFiles(wish: Extract<Wish, { kind: "send files" | "fetch file" | "leave file" }>): void {
    const { transfers } = this.#files;
    if (wish.kind === "send files") this.#effects.start(transfers.send(), () => {});
    else if (wish.kind === "fetch file") transfers.fetch(wish.object);
    else transfers.leave(wish.object);
  }

  tryFilesAgain(): void {
    this.#files.transfers.connected();
  }

  freeFiles({ objects }: { readonly objects: readonly ObjectRef[] }) {
    return this.#files.free(objects);
  }

  compare(): void {
    this.#files.connected();
    this.replica.exchange.compare();
  }

  wakeAtMs(): number {
    return this.#services.wakeAtMs();
  }

  tick(): void {
    this.#services.tick();
  }

  close(): void {
    this.#services.close();
  }

  // ReplicaHost

  /** What somebody says is seen before it is on the disk here; notes and all else are not. */
  onArriving(entry: ReadyEntry): boolean {
    const { core } = this;
    if (!entry.operations.some(({ kind }) => kind === postKind)) return false;
    if (!core.arriving(entry)) return false;
    core.device.tabs.post({ kind: "arriving", space: core.tag, entry });
    return true;
  }

  onApplied(entries: readonly ReadyEntry[], state: AppliedState): void {
    const { core } = this;
    core.device.tabs.post({
      kind: "applied",
      space: core.tag,
      entries: entries.map(withoutUpdates),
      state,
    });
    this.#telling++;
    const told = core.applied(entries, state).finally(() => this.#telling--);
    this.#effects.start(told, () => this.onChanged());
  }

  onChanged(): void {
    this.#comingIn.tick();
    this.#firstDevices.look();
    this.#host.onChanged();
  }

  onRegister(register: StoredRegister): void {
    const { core } = this;
    core.device.tabs.post({ kind: "register", space: core.tag, register });
    this.onStoredRegister.emit();
    this.#effects.start(core.registered(register), () => {
      if (register.name === this.#noticeName) this.#snapshots.keeper.onNotice();
      if (core.hasLeft) this.#comingIn.tick();
    });
    const topic = register.replica === core.replica ? this.#topics.get(register.name) : undefined;
    // Ours, from a time this device forgot: what it says counts, and its number is used.
    if (topic !== undefined) this.#effects.start(this.#desk.readBack(topic, register), () => {});
  }

  onWhisper(session: Session, publicKey: Uint8Array, whisper: Uint8Array): void {
    const { exchange } = this.replica;
    if (this.#passingOn.take(exchange.sessions, session, publicKey, whisper)) return;
    this.presence.hear(session, publicKey, whisper);
  }

  beforeLending(): Promise<void> | undefined {
    const [handing, telling] = [this.handing.begin(), this.keys.beforeLending()];
    if (handing === undefined || telling === undefined) return handing ?? telling;
    return handing.then(() => telling);
  }

  onOwnStored(): void {
    const { core } = this;
    const durable = [...this.replica.exchange.sessions].filter(
      (session) => session.keeps && session.isFollowing,
    );
    if (durable.length === 0) return;
    const storedTo = Math.max(...durable.map((session) => session.storedTo(core.log)));
    core.sentUpTo({ sentTo: storedTo, storedTo });
    this.#host.onChanged();
  }

  onFork(replica: ReplicaId): void {
    this.#damage.sawFork(replica);
  }

  onSplit(replica: ReplicaId): void {
    this.core.goesOnIn(this.replica.ownLog);
    this.#snapshots.keeper.onSplit();
    this.onFork(replica);
  }

  foundation(split: Split): Installation | undefined {
    return this.#snapshots.keeper.foundation(split);
  }

  onListed(session: Session, listed: Listed): void {
    this.#snapshots.keeper.onListed(session, listed);
    const hasAll = listed.kind === "equal" ? listed.what === "heads" : listed.kind === "heads";
    if (hasAll && session.isFollowing) this.#compared(session);
  }

  /** What was taken back here and had left all the same is asked for: see hollowing.ts. */
  #compared(session: Session): void {
    const compared = (doubt: Doubt | undefined): void => {
      if (doubt === undefined || !session.mayLend(doubt.log, doubt.to)) return;
      this.replica.exchange.askAgain(session, doubt.log, doubt.from, doubt.to);
    };
    // Where the disk refuses, the next comparison tries again.
    this.#effects.start(this.handing.compared(), compared, () => {});
  }

  async #bringBack(): Promise<void> {
    const { device, tag } = this.core;
    const doubt = await readDoubt(device.kv, tag);
    if (doubt === undefined) return;
    const { bringBack } = await import("../outbox/bringing-back.ts");
    const entries = await bringBack(this.core, doubt);
    if (entries.length > 0) this.onApplied(entries, this.replica.applied);
  }

  onHoles(replica: ReplicaId): void {
    this.#damage.sawHoles(replica);
    // The next comparison tries again.
    this.#effects.start(
      this.#bringBack(),
      () => {},
      () => {},
    );
  }

  onStoreTrouble(error: unknown): void {
    this.core.device.troubles.storage(`replica ${this.core.tag}`, error);
  }

  onDeposed(): void {
    this.#host.onDeposed();
  }

  /** The newest of our own register that anybody here holds: what is written next goes above it. */
  async #readBack(topic: RegisterTopic): Promise<void> {
    const { keyring, replica } = this.core;
    const name = await keyring.registerName(topicName(topic));
    if (this.#topics.has(name)) return;
    this.#topics.set(name, topic);
    const held = this.replica.exchange.holdings.register(replica, name);
    if (held !== undefined) await this.#desk.readBack(topic, held);
  }

  #met(present: readonly ReplicaId[], wasCutOff: boolean): void {
    this.presence.met(present);
    this.#files.connected();
    this.#expiry.connected();
    this.#receipts.met(present, wasCutOff);
  }
}
