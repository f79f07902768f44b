/**
 * The snapshots of one space in the leading tab (shared/device/snapshot/keeper.ts) with what only a
 * browser has around them: engines that are loaded when they are needed, a person who may be busy, and an
 * owner's keys.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { readErasures } from "@skein/shared/device/erasing.ts";
import { topicName } from "@skein/shared/device/register-board.ts";
import type { RegisterDesk } from "@skein/shared/device/register-desk.ts";
import { type KeptReplica, SnapshotKeeper } from "@skein/shared/device/snapshot/keeper.ts";
import { type MemberOf, offersOf } from "@skein/shared/device/snapshot/notice.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { SnapshotShelf } from "@skein/shared/device/snapshot/shelf.ts";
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
import { LeaderPasts } from "../history/leader-pasts.ts";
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
  readonly desk: RegisterDesk;
  readonly shelf: SnapshotShelf;
  readonly noticeName: RegisterName;
  readonly replica: KeptReplica & { tick(): void };
  readonly isPartial: boolean;
  readonly onChanged: () => void;
  /** The log of this device has forked: what it wrote would be lost by taking a snapshot in. */
  readonly onOwnAtStake: () => void;
  /** Resolves with what is to be done once a snapshot of that vector is taken in. */
  readonly beforeInstalling: (vector: VersionVector) => Promise<() => Promise<unknown>>;
  /** Disappearing entries that a snapshot covers were added to the read models. */
  readonly onBackfilled?: (entries: readonly ReadyEntry[]) => void;
  /** Asks every relay of the space that is connected. */
  readonly request: (request: RelayRequest) => Promise<Answer>;
}

export class LeaderSnapshots {
  readonly keeper: SnapshotKeeper;
  readonly backfill: LeaderBackfill;
  readonly #options: LeaderSnapshotsOptions;
  readonly #pasts: LeaderPasts;
  readonly #undo: (() => void)[] = [];
  /** Parts that are still to come. */
  readonly #coming = new Cell(0);
  readonly #disputed = new Set<ReplicaId>();
  #arrived: SnapshotFacts["arrived"];
  #writtenAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: LeaderSnapshotsOptions) {
    this.#options = options;
    const { core, leaderEpoch, desk, shelf, noticeName, replica, isPartial, onChanged } = options;
    const { device, keyring, gate, board } = core;
    const { env, store, models, onBug } = device;
    const usual = device.platform.snapshots ?? snapshotPolicy;
    // What was written under keys that it lacks a device has from a snapshot alone.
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
        // Open channels read the changes that were stored before these messages.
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
          await this.#keepPasts();
          afterInstalling = await options.beforeInstalling(vector);
        },
        engines: () => enginesOf(core),
        order: (number, snapshot, rows) => this.#order(number, snapshot, rows),
        onArrived: (author, witnesses) => {
          this.#arrived = { author, witnesses };
          this.#pasts.arrived();
          this.backfill.restart();
          afterInstalling?.().catch((error: unknown) =>
            device.troubles.storage(`expiry ${core.tag}`, error),
          );
          afterInstalling = undefined;
          onChanged();
        },
        onFilled: (document) => core.tellFilled(document),
        onComing: (count) => this.#coming.set(count),
        onKept: (job) => this.#pasts.kept(job),
        onTrouble: (trouble) => {
          if (trouble.kind === "disputed") this.#disputed.add(trouble.author);
          onChanged();
        },
        onChanged: () => {
          // A notice of ours may be due.
          replica.tick();
          this.#pasts.look();
          onChanged();
        },
        onBug,
      },
    });
    this.#pasts = new LeaderPasts({
      ...{ core, desk, idleAtMs },
      sessions: () => replica.exchange.sessions,
      object: (ref) => this.keeper.object(ref),
      memberOf: this.#memberOf,
      isSettled: () => this.keeper.phase === "settled" && this.#coming.get() === 0,
      onDue: () => replica.tick(),
    });
    this.#undo.push(
      core.onWritten.on(() => {
        this.#writtenAtMs = env.clock.now();
      }),
      // Erasing announces its channel in the same way as a snapshot part does.
      core.onFilled.on(() => this.keeper.onErased()),
      this.#coming.subscribe(onChanged),
    );
  }

  /** The history that this device has published may contain them. */
  notesErased(): void {
    this.#pasts.kept("renewed");
  }

  /** What notes said earlier follows from updates that are about to go. */
  async #keepPasts(): Promise<void> {
    const { core } = this.#options;
    try {
      const { keepPasts } = await import("../notes/past.ts");
      await keepPasts(core);
    } catch (error) {
      // What the notes say now matters more.
      core.device.onBug(error);
    }
  }

  get facts(): SnapshotFacts {
    const offers = offersOf(this.#options.core.board.notices, this.#memberOf);
    return {
      phase: this.keeper.phase,
      coming: Math.max(this.#coming.get(), this.backfill.isPending ? 1 : 0),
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

  /** Who was removed has no voice. */
  readonly #memberOf: MemberOf = (replica) => {
    if (isRevokedLog(this.#options.core.membership.get(), replica)) return undefined;
    const { memberByReplica, members } = this.#options.core.membership.get();
    const member = memberByReplica.get(replica);
    return member && members.get(member)?.removedBy === undefined ? member : undefined;
  };

  close(): void {
    for (const undo of this.#undo) undo();
    this.#pasts.close();
    this.backfill.close();
    this.keeper.close();
  }

  async #order(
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

/** What a `snapshot` register is called in the space. */
export const noticeNameOf = (core: SpaceCore): Promise<RegisterName> =>
  core.keyring.registerName(topicName({ kind: "snapshot" }));
