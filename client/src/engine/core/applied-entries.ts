/**
 * Tracks in one tab which log entries of a space have been applied to the database, as reported by
 * the leader tab, and which are shown before they are stored.
 */
import { covers, dominates, entriesWithin } from "@skein/shared/clock/version-vector.ts";
import type { KeptMembershipOperation } from "@skein/shared/space/membership-gate.ts";
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import { Arrivals } from "./arrivals.ts";
import type { SpaceCore } from "./space-core.ts";
import type { SpaceMembers } from "./space-members.ts";

export class AppliedEntries {
  readonly arrivals: Arrivals;
  readonly #core: SpaceCore;
  readonly #members: SpaceMembers;
  readonly #stopHiding: () => void;
  #appliedVersion = 0;
  #closed = false;

  constructor(core: SpaceCore, members: SpaceMembers) {
    const { device } = core;
    this.arrivals = new Arrivals(() => this.#checkArrivals(), device.scheduler);
    this.#core = core;
    this.#members = members;
    members.onBranch.on((signer) =>
      this.#retract(this.arrivals.drop(({ replica }) => replica === signer)),
    );
    // Retract displayed messages whose author turns out to have been removed before writing them.
    const isCut = (entry: ReadyEntry) =>
      !["through", "alone"].includes(this.#members.rules.passes(entry));
    this.#core.membership.subscribe(() => this.#retract(this.arrivals.drop(isCut)));
    this.#stopHiding = device.platform.page.onHide(() => this.arrivals.hurry());
  }

  /** Takes the state read from the database, unless the leader has reported a newer one. */
  restore(applied: AppliedState): void {
    if (applied.version <= this.#appliedVersion) return;
    this.#appliedVersion = applied.version;
    this.#members.rules.cameOut(entriesWithin(applied.vector));
    this.#core.vector.set(applied.vector);
    this.arrivals.kept(applied.vector, []);
  }

  /** Displays an entry before it is stored, unless it already is. False if too many are pending. */
  arriving(entry: ReadyEntry): boolean {
    if (this.arrivals.isFull) return false;
    if (covers(this.#core.vector.get(), entry.replica, entry.seq)) return true;
    this.arrivals.came(entry);
    this.#core.onArriving.emit(entry);
    return true;
  }

  async applied(entries: readonly ReadyEntry[], state: AppliedState): Promise<void> {
    // The version counts applied batches. A notification is missed if a leader dies right after its
    // commit.
    const missed = state.version > this.#appliedVersion + (entries.length > 0 ? 1 : 0);
    const isReapplied = !dominates(state.vector, this.#core.vector.get());
    if (state.version > this.#appliedVersion) {
      this.#appliedVersion = state.version;
      this.#members.rules.cameOut(entriesWithin(state.vector));
      this.#core.vector.set(state.vector);
      this.#retract(this.arrivals.kept(state.vector, entries));
      if (isReapplied) this.#core.onAnew.emit();
    }
    this.#core.head.set(Math.max(this.#core.head.get(), state.vector.get(this.#core.log) ?? 0));
    for (const { replica, branch } of entries) {
      if (branch !== undefined) this.#members.knowBranch(replica, branch.signer);
    }
    const { membership, settings } = this.#core.documents;
    const ofMembers = entries.filter(({ document }) => document === membership);
    const operations = missed
      ? await this.#core.device.models.operations(this.#core.tag, membership)
      : ofMembers.flatMap(storedOperations);
    this.#core.follower?.addMembership(operations);
    await this.#members.rules.restore(operations);
    this.#members.publish();
    if (missed) await this.#core.follower?.readSettings();
    else
      this.#core.follower?.addSettings(
        entries.filter(({ document }) => document === settings).flatMap(storedOperations),
        isReapplied,
      );
    this.#core.onApplied.emit(entries);
    if (missed) this.#core.onMissed.emit();
  }

  close(): void {
    this.#closed = true;
    this.#stopHiding();
    this.arrivals.hurry();
  }

  /** Checks the database directly, since the leader may have died before announcing its commit. */
  #checkArrivals(): void {
    if (this.#closed) return;
    this.#core.device.store.applied(this.#core.tag).then(
      ({ vector }) => this.#retract(this.arrivals.kept(vector, [])),
      // The next applied batch catches up.
      () => {},
    );
  }

  /**
   * Retracts entries that were displayed before being stored, and were then replaced or moved to
   * another log.
   */
  #retract(shown: readonly ReadyEntry[]): void {
    for (const { document, replica, seq } of shown) {
      if (document === undefined) continue;
      this.#core.onErased.emit({ document, replica, seq, messages: [], objects: [] });
    }
  }
}

export const storedOperations = ({
  replica,
  seq,
  hash,
  lamport,
  deps,
  named,
  operations,
}: ReadyEntry): KeptMembershipOperation[] =>
  operations.map(({ kind, payload }, index) => ({
    id: { replica, seq, index },
    hash,
    lamport,
    kind,
    payload,
    deps: named ?? deps,
  }));
