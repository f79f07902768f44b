/**
 * Runs a space's snapshots in the leader tab. It wraps `SnapshotKeeper`
 * (snapshot/coordinator.ts) and supplies what only the app has: CRDT engines that load on
 * demand, whether the user is idle, and an owner's keys.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { readErasures } from "@skein/shared/read-models/erasing.ts";
import { topicName } from "@skein/shared/device/register-board.ts";
import type { OwnRegisterStore } from "@skein/shared/device/register-desk.ts";
import type { KeptReplica } from "@skein/shared/device/snapshot/coordinator.ts";
import { SnapshotKeeper } from "@skein/shared/read-models/snapshot/keeper.ts";
import { type MemberOf, offersOf } from "@skein/shared/device/snapshot/notice.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { SnapshotStore } from "@skein/shared/device/snapshot/shelf.ts";
import type { RelayRequest, Answer } from "@skein/shared/device/link.ts";
import type { RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import {
  encodeTruncation,
  truncationLabel,
  type TruncationRow,
  truncationStatement,
} from "@skein/shared/log/truncation.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import { LeaderBackfill } from "../backfill/leader-backfill.ts";
import { mayOrderDrops } from "../chat/body-drops.ts";
import { lacksOldKeys } from "../core/key-record.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { LeaderHistories } from "../history/leader-pasts.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SnapshotFacts } from "../core/status.ts";
import { enginesOf } from "../peers/state-comparison.ts";
import { applyRebase } from "../core/rebased.ts";

/** @public */
export { enginesOf } from "../peers/state-comparison.ts";

export interface LeaderSnapshotsOptions {
  readonly core: SpaceCore;
  readonly leaderEpoch: number;
  readonly desk: OwnRegisterStore;
  readonly shelf: SnapshotStore;
  readonly noticeName: RegisterName;
  readonly replica: KeptReplica & { tick(): void };
  readonly isPartial: boolean;
  readonly onChanged: () => void;
  /**
   * Called when this device's log has forked, so that installing a snapshot would lose its entries.
   */
  readonly onOwnAtStake: () => void;
  /**
   * Called before a snapshot with that vector is installed. Resolves with a function to call
   * afterwards.
   */
  readonly beforeInstalling: (vector: VersionVector) => Promise<() => Promise<unknown>>;
  /** Called when disappearing entries that a snapshot covers were added to the read models. */
  readonly onBackfilled?: (entries: readonly ReadyEntry[]) => void;
  /** Sends a request to every connected relay of the space. */
  readonly request: (request: RelayRequest) => Promise<Answer>;
}

export class LeaderSnapshots {
  readonly keeper: SnapshotKeeper;
  readonly backfill: LeaderBackfill;
  readonly #options: LeaderSnapshotsOptions;
  readonly #histories: LeaderHistories;
  readonly #unsubscribers: (() => void)[] = [];
  /** The number of snapshot parts that are still to be downloaded. */
  readonly #pendingParts = new Cell(0);
  readonly #disputed = new Set<ReplicaId>();
  #arrived: SnapshotFacts["arrived"];
  #writtenAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: LeaderSnapshotsOptions) {
    this.#options = options;
    const { core, leaderEpoch, desk, shelf, noticeName, replica, isPartial, onChanged } = options;
    const { device, keyring, gate, board } = core;
    const { env, store, models, onBug } = device;
    const usual = device.platform.snapshots ?? snapshotPolicy;
    // A device that lacks old keys can get the content encrypted with them only from a snapshot.
    const isLacking = lacksOldKeys(device.suite, core.record.get());
    const policy = isLacking ? { ...usual, worthEntries: 1 } : usual;
    const idleAtMs = () => this.#writtenAtMs + policy.idleAfterMs;
    let afterInstalling: (() => Promise<unknown>) | undefined;
    this.backfill = new LeaderBackfill({
      core,
      exchange: replica.exchange,
      isSettled: () => this.keeper.phase === "settled",
      mayOrder: (log) => mayOrderDrops(core, log),
      onApplied: (entries) => {
        options.onBackfilled?.(entries);
        // Make open channels reload, to pick up amendments that were stored before these messages.
        for (const channel of new Set(entries.flatMap(({ document }) => document ?? [])))
          core.tellFilled(channel);
      },
      onChanged,
    });
    this.keeper = new SnapshotKeeper({
      env,
      self: core.replica,
      leaderEpoch,
      keyring,
      gate,
      store,
      models,
      shelf,
      board,
      desk,
      noticeName,
      replica,
      isPartial,
      sealer: core.sealer,
      ownStoredTo: core.sent.get().storedTo,
      policy,
      host: {
        isIdle: () => env.clock.now() >= idleAtMs(),
        mayWrite: () => core.record.get().seeds.role !== "reader",
        isOwner: () => core.record.get().seeds.role === "owner",
        memberOf: this.#memberOf,
        authorOf: (log) => authorsIn(core).memberOf(log),
        isByOwner: (operation) => core.rules.isByOwner(operation),
        erasures: () => readErasures(device.kv, core.tag),
        erasedDocuments: () => core.rules.deletions.erased.get(),
        onOwnAtStake: options.onOwnAtStake,
        onRebased: (rebased) => {
          device.tabs.post({ kind: "rebased", space: core.tag, rebased });
          applyRebase(core, rebased);
        },
        beforeInstalling: async (vector) => {
          await this.#storeHistories();
          afterInstalling = await options.beforeInstalling(vector);
        },
        engines: () => enginesOf(core),
        order: (number, snapshot, rows) => this.#orderPruning(number, snapshot, rows),
        onArrived: (author, witnesses) => {
          this.#arrived = { author, witnesses };
          this.#histories.arrived();
          this.backfill.restart();
          afterInstalling?.().catch((error: unknown) =>
            device.troubles.storage(`expiry ${core.tag}`, error),
          );
          afterInstalling = undefined;
          onChanged();
        },
        onFilled: (document) => core.tellFilled(document),
        onComing: (count) => this.#pendingParts.set(count),
        onKept: (job) => this.#histories.kept(job),
        onTrouble: (trouble) => {
          if (trouble.kind === "disputed") this.#disputed.add(trouble.author);
          onChanged();
        },
        onChanged: () => {
          // This device's snapshot register may need publishing.
          replica.tick();
          this.#histories.look();
          onChanged();
        },
        onBug,
      },
    });
    this.#histories = new LeaderHistories({
      core,
      desk,
      idleAtMs,
      sessions: () => replica.exchange.sessions,
      object: (ref) => this.keeper.object(ref),
      memberOf: this.#memberOf,
      isSettled: () => this.keeper.phase === "settled" && this.#pendingParts.get() === 0,
      onDue: () => replica.tick(),
    });
    this.#unsubscribers.push(
      core.onWritten.on(() => {
        this.#writtenAtMs = env.clock.now();
      }),
      // `onFilled` fires for a loaded snapshot part, but also when a channel's messages were
      // erased.
      core.onFilled.on(() => this.keeper.onErased()),
      this.#pendingParts.subscribe(onChanged),
    );
  }

  /**
   * Called after notes were erased, because the history that this device has published may contain
   * them.
   */
  notesErased(): void {
    this.#histories.kept("renewed");
  }

  /**
   * Stores the notes' version histories, which are derived from updates that the snapshot will
   * replace.
   */
  async #storeHistories(): Promise<void> {
    const { core } = this.#options;
    try {
      const { storeAllNoteHistories } = await import("../notes/past.ts");
      await storeAllNoteHistories(core);
    } catch (error) {
      // Install the snapshot anyway: current content matters more than history.
      core.device.onBug(error);
    }
  }

  get facts(): SnapshotFacts {
    const offers = offersOf(this.#options.core.board.notices, this.#memberOf);
    return {
      phase: this.keeper.phase,
      coming: Math.max(this.#pendingParts.get(), this.backfill.isPending ? 1 : 0),
      arrived: this.#arrived,
      disputed: [...this.#disputed],
      offers: offers.map(({ author, entries, witnesses, refusedBy }) => ({
        author,
        entries,
        witnesses: witnesses.length,
        refusedBy: refusedBy.length,
      })),
    };
  }

  /**
   * Removed members and revoked devices count neither as a snapshot's authors nor as its witnesses,
   * who confirm it.
   */
  readonly #memberOf: MemberOf = (replica) => {
    if (isRevokedLog(this.#options.core.membership.get(), replica)) return undefined;
    const { memberByReplica, members } = this.#options.core.membership.get();
    const member = memberByReplica.get(replica);
    return member && members.get(member)?.removedBy === undefined ? member : undefined;
  };

  close(): void {
    for (const undo of this.#unsubscribers) undo();
    this.#histories.close();
    this.backfill.close();
    this.keeper.close();
  }

  async #orderPruning(
    number: number,
    snapshot: Uint8Array,
    rows: readonly TruncationRow[],
  ): Promise<boolean> {
    const { core, request, replica } = this.#options;
    const { suite } = core.device;
    const { seeds } = core.record.get();
    if (seeds.role !== "owner") return false;
    const relays = [...replica.exchange.sessions].filter(
      (each) => each.withRelay && each.isFollowing,
    );
    const loaded = await import("../backfill/prune-limit.ts").catch(() => undefined);
    const limited = await loaded?.limitPruning(core, relays, { number, rows });
    // A closed session no longer knows what its relay holds.
    if (limited === undefined || relays.some(({ isClosed }) => isClosed)) return false;
    if (limited.rows.length === 0) return true;
    const { secret } = await suite.signingPairFromSeed(seeds.admin);
    const statement = { suite: suite.id, space: core.tag, snapshot, ...limited };
    const signature = await suite.sign(secret, truncationLabel, truncationStatement(statement));
    const order = encodeTruncation({ ...statement, signature });
    // The rows suit only the relay that they were limited for.
    if (relays.some(({ isClosed }) => isClosed)) return false;
    return (await request({ type: "truncate", order })).kind === "done";
  }
}

/** The opaque name of the `snapshot` register in this space. */
export const noticeNameOf = (core: SpaceCore): Promise<RegisterName> =>
  core.keyring.registerName(topicName({ kind: "snapshot" }));
