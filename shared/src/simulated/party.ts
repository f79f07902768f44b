/**
 * A simulated device built from the production core, without a browser or sockets. Conformance
 * tests, the simulator and the lab use it. A device has one disk and any number of tabs, one of
 * which is the leader.
 */
import type { VersionVector } from "../clock/version-vector.ts";
import { Keyring } from "../crypto/keyring.ts";
import type { EntryEncryptor } from "../crypto/entry-cipher.ts";
import type { SigningKey, SigningPair, Suite } from "../crypto/suite.ts";
import type { ModelOf } from "../read-models/operation-kinds.ts";
import { appStore } from "../read-models/device-store.ts";
import type { Gate } from "../device/gate.ts";
import { type Kv, KvFailure } from "../device/kv.ts";
import type { SpaceAccess } from "../device/link.ts";
import { RegisterValues, type RegisterTopic, topicName } from "../device/register-topics.ts";
import { OwnRegisterStore } from "../device/own-register-store.ts";
import type { RegisterPace } from "../device/register-pace.ts";
import type { CutLimits } from "../device/snapshot/channel-format.ts";
import type { SnapshotEngines } from "../device/snapshot/checkpoint-builder.ts";
import type { Installation } from "../device/snapshot/installation.ts";
import { readOnlySnapshotBlobs, SnapshotCoordinator } from "../device/snapshot/coordinator.ts";
import { snapshotRules } from "../read-models/snapshot/snapshot-rules.ts";
import type { MemberOf } from "../device/snapshot/offers.ts";
import type { SnapshotPolicy } from "../device/snapshot/policy.ts";
import { SnapshotStore } from "../device/snapshot/stored-snapshots.ts";
import type {
  SnapshotMaintenanceHost,
  SnapshotMaintenanceProblem,
} from "../device/snapshot/maintenance.ts";
import type { AppliedState, ReadyEntry } from "../device/store.ts";
import { type Lock, Writer } from "../device/writer.ts";
import type { Env } from "../env.ts";
import type { MemberId, RegisterName, ReplicaId } from "../id/id.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type { LogHead, Split, StoredRegister } from "../log/store.ts";
import { readReplicaBase } from "../device/replica-base.ts";
import { Replica, type ReplicaHost } from "../replica.ts";
import type { NewSpace } from "../space/new-space.ts";
import { type BlobShelf, noShelf } from "../sync/blob-requests.ts";
import type { Listed } from "../sync/comparison.ts";
import type { Session } from "../sync/session.ts";
import { isAddressed } from "../log/addressed.ts";
import type { ProjectingStore } from "../device/projecting-store.ts";
import { DocumentReads } from "../device/document-reads.ts";

/** Admits every device, for tests that are not about membership. */
const openGate: Gate = {
  know: () => {},
  admitted: () => true,
  cameOut: () => {},
  passes: () => "through",
  examine: async () => {},
  restore: async () => {},
};

export interface TabOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly kv: Kv;
  readonly space: NewSpace;
  readonly pair: SigningPair;
  readonly lock: Lock;
  readonly gate?: Gate;
  /** If set, the tab installs, publishes and confirms snapshots while it is the leader. */
  readonly snapshots?: SnapshotOptions;
  /** The operation kinds that this tab knows, to simulate another app version. */
  readonly known?: ModelOf;
  /** Overrides how often its delivery and read receipts are broadcast. */
  readonly pace?: RegisterPace;
  readonly onBug: (error: unknown) => void;
}

export interface SnapshotOptions {
  readonly policy: SnapshotPolicy;
  readonly engines: () => Promise<SnapshotEngines>;
  readonly cutLimits?: CutLimits;
  /** Whether its member owns the space, and signs truncation orders. */
  readonly isOwner?: boolean;
  /** Maps devices to members. By default, each device is a separate member. */
  readonly memberOf?: MemberOf;
  /** How far peers are known to store the own log. The default is all of it. */
  readonly ownStoredTo?: number;
}

/** One tab of a device. It can write, and can become the leader. */
export class Tab implements ReplicaHost {
  readonly store: ProjectingStore;
  readonly replicaId: ReplicaId;
  readonly writer: Writer;
  readonly keyring: Keyring;
  readonly board: RegisterValues;
  readonly encryptor: EntryEncryptor;
  replica: Replica | undefined;
  /** Publishes the values kept outside the log ("registers") while this tab is the leader. */
  registerStore: OwnRegisterStore | undefined;
  /** The last own seq that each peer has reported as stored. */
  readonly storedBy = new Map<Session, number>();
  readonly applied: ReadyEntry[] = [];
  readonly forks: ReplicaId[] = [];
  /** The logs that were split, each with its branch. */
  readonly splits: [ReplicaId, ReplicaId][] = [];
  /** Set while this tab is the leader and snapshots are enabled. */
  keeper: SnapshotCoordinator | undefined;
  readonly upkeepTroubles: SnapshotMaintenanceProblem[] = [];
  readonly arrivals: { readonly author: ReplicaId; readonly witnesses: number }[] = [];
  readonly troubles: unknown[] = [];
  deposed = false;
  /** The epoch from when it last became the leader. */
  leaderEpoch = 0;
  /** Called when this tab has committed an entry, to notify the other tabs. */
  onOwnHead: (head: LogHead) => void = () => {};
  /** Entries were applied on top of `before`. */
  onApply: (entries: readonly ReadyEntry[], before: VersionVector) => void = () => {};
  onStoredBy: (session: Session, seq: number) => void = () => {};
  /** Called when a wake time may have changed. */
  onChange: () => void = () => {};
  /** Called when that replica's register values may have changed. */
  onBoard: (replica: ReplicaId) => void = () => {};
  onEphemeralSent: (publicKey: Uint8Array, ephemeral: Uint8Array, from: Session) => Promise<void> =
    async () => {};
  /** Signs and sends a command to prune. */
  onPruneCommand: SnapshotMaintenanceHost["command"] = async () => false;
  onListing: (session: Session, listed: Listed) => void = () => {};
  /** The blob store that serves peers' requests. */
  shelf: BlobShelf = noShelf;
  onFenced: () => void = () => {};
  #topics = new Map<RegisterName, RegisterTopic>();
  #vector: VersionVector = new Map();
  /** Incremented by `lead` and `close`, to detect a superseded `lead` call. */
  #generation = 0;
  readonly #options: TabOptions;

  constructor(options: TabOptions) {
    this.#options = options;
    const { env, suite, kv, space, pair, lock, known } = options;
    this.store = appStore(kv, suite, known);
    this.replicaId = replicaIdOf(suite, pair.publicKey);
    this.keyring = new Keyring(suite, space.tag, space.contentKey);
    this.board = new RegisterValues(this.keyring);
    this.encryptor = {
      keyring: this.keyring,
      space: space.tag,
      replica: this.replicaId,
      publicKey: pair.publicKey,
      secret: pair.secret,
    };
    this.writer = new Writer({
      env,
      encryptor: this.encryptor,
      store: this.store,
      lock,
      leading: () => this.replica?.applier.commits,
      onAppended: ({ head }) => {
        this.replica?.ownAppended(head);
        this.onOwnHead(head);
      },
      onTrouble: (error) => this.onStoreTrouble(error),
    });
  }

  /**
   * Becomes the leader, the only tab that applies entries and talks to peers. Returns a closed
   * replica if `close` or `lead` was called meanwhile.
   */
  async lead(others: readonly RegisterTopic[] = [{ kind: "clock" }]): Promise<Replica> {
    const { env, suite, kv, space, gate, snapshots, pace, onBug } = this.#options;
    const topics = snapshots === undefined ? others : [...others, { kind: "snapshot" } as const];
    const generation = ++this.#generation;
    const leaderEpoch = await this.store.takeLeadership();
    this.leaderEpoch = leaderEpoch;
    await this.store.replayDeferred(space.tag, leaderEpoch);
    const base = await readReplicaBase(this.store, space.tag, this.replicaId);
    const registerStore = new OwnRegisterStore(env, this.encryptor, pace);
    await this.board.know(topics);
    for (const topic of topics) {
      const name = await this.keyring.registerName(topicName(topic));
      this.#topics.set(name, topic);
      const own = base.registers.find(
        (register) => register.replica === this.replicaId && register.name === name,
      );
      if (own !== undefined) await registerStore.readBack(topic, own);
    }
    for (const register of base.registers.filter(isAddressed)) {
      if (register.replica === this.replicaId) await registerStore.takeBack(register);
    }
    for (const register of base.registers) await this.board.take(register);
    if (snapshots !== undefined)
      this.shelf = readOnlySnapshotBlobs(new SnapshotStore(kv, space.tag));
    const replica = new Replica(
      {
        env,
        suite,
        tag: space.tag,
        self: this.replicaId,
        store: this.store,
        leaderEpoch,
        keyring: this.keyring,
        gate: gate ?? openGate,
        registers: registerStore,
        shelf: this.shelf,
        host: this,
        onBug,
      },
      base,
    );
    if (generation !== this.#generation) {
      replica.close();
      return replica;
    }
    this.deposed = false;
    this.#vector = base.applied.vector;
    this.registerStore = registerStore;
    this.replica = replica;
    if (snapshots !== undefined)
      await this.#keepSnapshots(snapshots, replica, registerStore, base.isPartial);
    return replica;
  }

  async #keepSnapshots(
    { policy, engines, isOwner, memberOf, ownStoredTo, cutLimits }: SnapshotOptions,
    replica: Replica,
    registerStore: OwnRegisterStore,
    isPartial: boolean,
  ): Promise<void> {
    const { env, kv, space, gate, onBug } = this.#options;
    this.keeper = new SnapshotCoordinator({
      rules: snapshotRules,
      env,
      self: this.replicaId,
      leaderEpoch: this.leaderEpoch,
      keyring: this.keyring,
      gate: gate ?? openGate,
      store: this.store,
      models: new DocumentReads(kv),
      shelf: new SnapshotStore(kv, space.tag),
      board: this.board,
      registerStore,
      noticeName: await this.keyring.registerName(topicName({ kind: "snapshot" })),
      replica,
      isPartial,
      ownStoredTo: ownStoredTo ?? Number.MAX_SAFE_INTEGER,
      policy,
      ...(cutLimits && { cutLimits }),
      host: {
        isIdle: () => true,
        mayWrite: () => true,
        isOwner: () => isOwner ?? false,
        memberOf: memberOf ?? ((replica) => replica as string as MemberId),
        onOwnAtStake: () => this.forks.push(this.replicaId),
        engines,
        command: (number, snapshot, rows) => this.onPruneCommand(number, snapshot, rows),
        onArrived: (author, witnesses) => this.arrivals.push({ author, witnesses }),
        onComing: () => this.onChange(),
        onFilled: () => {},
        onTrouble: (trouble) => this.upkeepTroubles.push(trouble),
        onChanged: () => {
          replica.tick();
          this.onChange();
        },
        onBug,
      },
    });
  }

  access(writeKey: SigningKey): SpaceAccess {
    const { space, pair } = this.#options;
    if (this.replica === undefined) throw new Error("only a leading tab speaks to a relay");
    return {
      tag: space.tag,
      mode: "write",
      certificates: [space.certificate],
      accessKey: writeKey,
      replica: this.replicaId,
      replicaPublicKey: pair.publicKey,
      replicaKey: pair.secret,
      exchange: this.replica.exchange,
    };
  }

  /** The highest own seq that any peer has stored. */
  get sentTo(): number {
    return Math.max(0, ...this.storedBy.values());
  }

  close(): void {
    this.#generation++;
    this.keeper?.close();
    this.keeper = undefined;
    this.replica?.close();
    this.replica = undefined;
    this.registerStore = undefined;
  }

  // ReplicaHost

  onApplied(entries: readonly ReadyEntry[], state: AppliedState): void {
    this.applied.push(...entries);
    this.onApply(entries, this.#vector);
    this.#vector = state.vector;
  }
  isReceipt(register: StoredRegister): boolean {
    const { kind } = this.#topics.get(register.name) ?? {};
    return isAddressed(register) || kind === "clock" || kind === "read";
  }
  onChanged(): void {
    this.onChange();
  }
  onRegister(register: StoredRegister): void {
    const { registerStore } = this;
    const topic = register.replica === this.replicaId ? this.#topics.get(register.name) : undefined;
    this.board
      .take(register)
      .then(async () => {
        this.onBoard(register.replica);
        this.keeper?.onNotice();
        // An own register may predate a restore, so merge its value and version number.
        if (topic !== undefined) await registerStore?.readBack(topic, register);
        if (register.replica === this.replicaId && isAddressed(register)) {
          await registerStore?.takeBack(register);
          this.onChange();
        }
      })
      .catch(this.#options.onBug);
  }
  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void {
    this.onEphemeralSent(publicKey, ephemeral, session).catch(this.#options.onBug);
  }
  onOwnStored(session: Session, seq: number): void {
    this.storedBy.set(session, seq);
    this.onStoredBy(session, seq);
  }
  onFork(replica: ReplicaId): void {
    this.forks.push(replica);
  }
  onSplit(replica: ReplicaId, branch: ReplicaId): void {
    this.splits.push([replica, branch]);
    this.keeper?.onSplit();
  }
  foundation(split: Split): Installation | undefined {
    return this.keeper?.foundation(split);
  }
  onHoles(): void {
    this.keeper?.onHoles();
  }
  onListed(session: Session, listed: Listed): void {
    this.keeper?.onListed(session, listed);
    this.onListing(session, listed);
  }
  onStoreTrouble(error: unknown): void {
    // Storage failures are expected. Any other error is a bug.
    if (error instanceof KvFailure) this.troubles.push(error);
    else if (error !== undefined) this.#options.onBug(error);
  }
  onDeposed(): void {
    this.deposed = true;
    this.keeper?.close();
    this.keeper = undefined;
    this.replica = undefined;
    this.registerStore = undefined;
    this.onFenced();
  }
}
