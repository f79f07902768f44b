/**
 * Runs a space's snapshots in the leader tab. It gives the `SnapshotCoordinator` what only the
 * runtime has: the members, whether the user is idle, and an owner's keys.
 */
import { entriesWithin } from "@skein/shared/clock/version-vector.ts";
import { topicName } from "@skein/shared/device/register-topics.ts";
import {
  type KeeperHost,
  type KeeperOptions,
  SnapshotCoordinator,
} from "@skein/shared/device/snapshot/coordinator.ts";
import type {
  DocumentPorts,
  DocumentShare,
} from "@skein/shared/device/snapshot/document-history.ts";
import { type MemberOf, offersOf } from "@skein/shared/device/snapshot/offers.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import type { PruneRow, PruneStatement } from "@skein/shared/log/prune-command.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { lacksOldKeys } from "../core/key-record.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SnapshotFacts } from "../core/status.ts";
import { applyRebase } from "../core/rebased.ts";
import { hasOnlyDocuments } from "../core/only-documents.ts";
import { kindOf } from "../core/space-kind.ts";
import { addUpkeep, onUpdateBytes, upkeepMsMax } from "../core/upkeep.ts";
import { deleteBlobs } from "../relays/delete-blobs.ts";
import { relayStorage } from "../relays/relay-storage.ts";
import { watchAbsence } from "../spaces/absence-watch.ts";
import { compress, expand } from "../spaces/object-compression.ts";
import { signPruning } from "../spaces/prune-commands.ts";
import type { EngineServices } from "./engine-services.ts";

const finishPollMs = 10;
const appliedWithinMs = 1_000;

type Pruning = Pick<PruneStatement, "number" | "rows">;
type ContentHooks =
  | "engines"
  | "canReplay"
  | "isPaused"
  | "firstChannel"
  | "authorOf"
  | "isByOwner"
  | "erasures"
  | "erasedDocuments"
  | "beforeInstalling"
  | "onKept";

/** The part of snapshots that depends on what a space contains. */
export interface SnapshotContent
  extends Pick<KeeperHost, ContentHooks>, Pick<KeeperOptions, "rules"> {
  /** Excludes the entries that relays must keep. Undefined postpones the pruning. */
  limitPruning(relays: readonly Session[], pruning: Pruning): Promise<Pruning | undefined>;
  /** Whether the space has connected documents, whose snapshots follow bytes as well as entries. */
  hasDocuments?(): Promise<boolean>;
  /** Frees the relay's storage of replaced snapshots, unless another service does. */
  reclaim?(relay: Session): Promise<void>;
  /** Whether content that the installed snapshot omits is still being fetched. */
  isPending?(): boolean;
  /** Whether the space may have such content, so that a snapshot would save no download. */
  needsEntries?(): Promise<boolean>;
  onArrived?(): void;
  onChanged?(): void;
}

/** Each member comes from one feature, except that several can act around an installation. */
export function combineContent(parts: readonly Partial<SnapshotContent>[]): SnapshotContent {
  const fallback: SnapshotContent = {
    engines: async () => ({ advance: async () => undefined }),
    limitPruning: async () => undefined,
  };
  return {
    ...parts.reduce<SnapshotContent>((all, part) => ({ ...all, ...part }), fallback),
    async beforeInstalling(vector, installation) {
      for (const part of parts) await part.beforeInstalling?.(vector, installation);
    },
    onArrived: () => parts.forEach((part) => part.onArrived?.()),
  };
}

export class EngineSnapshots {
  readonly keeper: SnapshotCoordinator;
  /** The time from which the user counts as idle. */
  readonly idleAtMs: () => number;
  readonly #services: EngineServices;
  readonly #content: SnapshotContent;
  readonly #unsubscribers: (() => void)[] = [];
  /** The number of snapshot parts that are still to be downloaded. */
  readonly #pendingParts = new Cell(0);
  readonly #disputed = new Set<ReplicaId>();
  #arrived: SnapshotFacts["arrived"];
  /** The last failure to build a snapshot, and the number of entries that were applied then. */
  #failed: { readonly reason: string; readonly entries: number } | undefined;
  #hasUpdates = false;
  #writtenAtMs = Number.NEGATIVE_INFINITY;

  constructor(content: SnapshotContent, services: EngineServices, isPartial: boolean) {
    this.#services = services;
    this.#content = content;
    const { core, leader, registerStore, shelf, noticeName, replica } = services;
    const onChanged = (): void => leader.changed();
    const { device, keyring, gate, board } = core;
    const { env, store, models, onBug } = device;
    const usual = device.platform.snapshots ?? snapshotPolicy;
    // A device that lacks old keys can get the content encrypted with them only from a snapshot.
    const isLacking = lacksOldKeys(device.suite, core.record.get());
    const policy = isLacking ? { ...usual, worthEntries: 1 } : usual;
    this.idleAtMs = () => this.#writtenAtMs + policy.idleAfterMs;
    this.keeper = new SnapshotCoordinator({
      ...(content.rules && { rules: content.rules }),
      env,
      self: core.replica,
      leaderEpoch: leader.epoch,
      keyring,
      gate,
      store,
      models,
      shelf,
      board,
      registerStore,
      noticeName,
      replica,
      isPartial,
      encryptor: core.encryptor,
      ownStoredTo: core.sent.get().storedTo,
      policy,
      compression: { compress, expand },
      ...(kindOf(core) === "workspace" && { documents: this.#documentPorts() }),
      host: {
        ...content,
        isIdle: () => env.clock.now() >= this.idleAtMs() && !content.isPaused?.(),
        mayWrite: () => core.record.get().seeds.role !== "reader",
        isOwner: () => core.record.get().seeds.role === "owner",
        memberOf: this.memberOf,
        // This device's log has forked, so that installing a snapshot would lose its entries.
        onOwnAtStake: () => services.damage.sawSnapshotRefused(),
        onRebased: (rebased) => {
          device.tabs.post({ kind: "rebased", space: core.tag, rebased });
          applyRebase(core, rebased);
        },
        command: (number, snapshot, rows) => this.#sendPruneCommand(number, snapshot, rows),
        deleteBlobs: (ids) => deleteBlobs(core, ids),
        onArrived: (author, witnesses) => {
          this.#arrived = { author, witnesses };
          content.onArrived?.();
          onChanged();
        },
        onFilled: (document) => core.tellFilled(document),
        onComing: (count) => this.#pendingParts.set(count),
        onTrouble: (trouble) => {
          if (trouble.kind === "disputed") this.#disputed.add(trouble.author);
          if (trouble.kind === "no checkpoint")
            this.#failed = { reason: trouble.reason, entries: entriesWithin(this.keeper.applied) };
          onChanged();
        },
        onChanged: () => {
          // This device's snapshot register may need publishing.
          replica.tick();
          content.onChanged?.();
          onChanged();
        },
        onBug,
      },
    });
    const needsEntries = async (): Promise<boolean> =>
      // Refilling a relay and restoring erased notes depend on the owners' entries.
      core.record.get().seeds.role === "owner" || (await content.needsEntries?.()) === true;
    this.#unsubscribers.push(
      watchAbsence(core, policy, (absence) => this.keeper.onAbsence({ ...absence, needsEntries })),
      core.onWritten.on(() => {
        this.#writtenAtMs = env.clock.now();
      }),
      // `onFilled` fires for a loaded snapshot part, but also when a channel's messages were
      // erased.
      core.onFilled.on(() => this.keeper.onErased()),
      this.#pendingParts.subscribe(onChanged),
      onUpdateBytes(core, (bytes) => {
        this.#hasUpdates = true;
        this.keeper.onUpdates(bytes);
      }),
      addUpkeep(core, () => this.#finish().catch((error: unknown) => this.keeper.onFailed(error))),
    );
  }

  /** Whether no snapshot is being loaded, and all parts of the last one are stored. */
  get isSettled(): boolean {
    return this.keeper.phase === "settled" && this.#pendingParts.get() === 0;
  }

  get facts(): SnapshotFacts {
    const offers = offersOf(this.#services.core.board.notices, this.memberOf);
    const isOvertaken = offers.some(
      ({ entries, refusedBy }) => refusedBy.length === 0 && entries >= (this.#failed?.entries ?? 0),
    );
    return {
      phase: this.keeper.phase,
      coming: Math.max(this.#pendingParts.get(), this.#content.isPending?.() === true ? 1 : 0),
      arrived: this.#arrived,
      disputed: [...this.#disputed],
      failure: isOvertaken ? undefined : this.#failed?.reason,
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
  readonly memberOf: MemberOf = (replica) => {
    if (isRevokedLog(this.#services.core.membership.get(), replica)) return undefined;
    const { memberByReplica, members } = this.#services.core.membership.get();
    const member = memberByReplica.get(replica);
    return member && members.get(member)?.removedBy === undefined ? member : undefined;
  };

  close(): void {
    for (const undo of this.#unsubscribers) undo();
    this.keeper.close();
  }

  #documentPorts(): DocumentPorts {
    const { core, replica } = this.#services;
    return {
      exchange: replica.exchange,
      share: () => this.#documentShare(),
      relayKeepsSnapshots: async () => {
        if (core.record.get().relays.length > 1) return false;
        const usage = await (await relayStorage(core)).usage();
        return typeof usage === "object" && usage.idleFileDays === null;
      },
      trim: async (bases) => {
        for (const { head } of await core.device.store.begin(core.tag, bases))
          replica.exchange.began(head);
      },
      reclaim: async (relay) => this.#content.reclaim?.(relay),
    };
  }

  async #documentShare(): Promise<DocumentShare> {
    const isOnly = await hasOnlyDocuments(this.#services.core);
    // Looking among the notes would slow down every start.
    if (!(isOnly || this.#hasUpdates) || !(await this.#content.hasDocuments?.())) return "none";
    return isOnly ? "only" : "some";
  }

  /** Resolves once the due jobs are done, and their notice is stored and on its way. */
  async #finish(): Promise<void> {
    const { core, registerStore, replica } = this.#services;
    if (kindOf(core) !== "workspace" || (await this.#documentShare()) === "none") return;
    await core.untilApplied(core.head.get(), appliedWithinMs);
    const isAnnounced = (): boolean =>
      core.board.notices.get(core.replica)?.published?.entries ===
      registerStore.notice.published?.entries;
    const isDone = (): boolean =>
      replica.exchange.sessions.size === 0 || (!this.keeper.hurry() && isAnnounced());
    await core.device.scheduler.poll(finishPollMs, isDone, upkeepMsMax);
  }

  async #sendPruneCommand(
    number: number,
    snapshot: Uint8Array,
    rows: readonly PruneRow[],
  ): Promise<boolean> {
    const { core, host, replica } = this.#services;
    const { suite } = core.device;
    const { seeds } = core.record.get();
    if (seeds.role !== "owner") return false;
    const relays = [...replica.exchange.sessions].filter(
      (each) => each.withRelay && each.isFollowing,
    );
    const limited = await this.#content.limitPruning(relays, { number, rows });
    // A closed session no longer knows what its relay holds.
    if (limited === undefined || relays.some(({ isClosed }) => isClosed)) return false;
    if (limited.rows.length === 0) return true;
    const statement = { suite: suite.id, space: core.tag, snapshot, ...limited };
    for (const command of await signPruning(suite, seeds.admin, statement, relays)) {
      // The rows suit only the relay that they were limited for.
      if (relays.some(({ isClosed }) => isClosed)) return false;
      if ((await host.request({ type: "command", command })).kind !== "done") return false;
    }
    return true;
  }
}

/** The opaque name of the `snapshot` register in this space. */
export const noticeNameOf = (core: SpaceCore): Promise<RegisterName> =>
  core.keyring.registerName(topicName({ kind: "snapshot" }));
