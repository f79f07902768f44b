/**
 * Decides when a reader's device undoes the late entries of removed and demoted members and revoked
 * devices. It waits first, because a writer who has applied them too is about to make them count
 * (seen-entries-reporter.ts). The device's own entries stay until their text has been saved
 * elsewhere (audiences/unaccepted-changes.ts).
 */
import type { SnapshotCoordinator } from "@skein/shared/device/snapshot/coordinator.ts";
import { lateEntriesIn } from "@skein/shared/device/snapshot/rewind.ts";
import type { Dependency } from "@skein/shared/device/store.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { sameValue } from "../../platform/observable.ts";
import { backoffMs, type Timer } from "../../platform/scheduler.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { betweenReads } from "../core/steady-reads.ts";
import { addUpkeep } from "../core/upkeep.ts";

const waitMs = { first: 10_000, max: 600_000 };
const replayPollMs = 20;
/** A replay that a full disk has stopped must not block reads for ever. */
const replayMsMax = 120_000;

/** Starts once this device may only read. */
export function watchLateEntries(
  core: SpaceCore,
  replica: Replica,
  snapshots: SnapshotCoordinator,
): LeaderFeature {
  let late: LateEntries | undefined;
  const look = (): void => {
    if (core.mayOnlyRead) late ??= new LateEntries(core, replica, snapshots);
  };
  const unsubscribe = core.record.subscribe(look);
  look();
  return {
    connected: look,
    close() {
      unsubscribe();
      late?.close();
    },
  };
}

class LateEntries {
  readonly #core: SpaceCore;
  readonly #replica: Replica;
  readonly #snapshots: SnapshotCoordinator;
  readonly #waiting: Timer;
  readonly #unsubscribers: readonly (() => void)[];
  /** If these return, a writer's blocked entry depends on them, and another attempt is futile. */
  #undone: readonly Dependency[] = [];
  #failures = 0;
  #isClosed = false;

  constructor(core: SpaceCore, replica: Replica, snapshots: SnapshotCoordinator) {
    this.#core = core;
    this.#replica = replica;
    this.#snapshots = snapshots;
    this.#waiting = core.device.scheduler.timer();
    this.#unsubscribers = [
      ...[core.membership, core.vector, core.record].map((source) =>
        source.subscribe(() => this.#schedule()),
      ),
      // A short-lived program would never reach the end of the wait.
      addUpkeep(core, () => this.#undo()),
    ];
    this.#schedule();
  }

  close(): void {
    this.#isClosed = true;
    this.#waiting.cancel();
    for (const unsubscribe of this.#unsubscribers) unsubscribe();
  }

  #schedule(): void {
    // Own entries have had their wait before they were saved.
    const isDue = this.#core.undoesOwnEntries && this.#failures === 0;
    if (this.#waiting.isSet && !isDue) return;
    const late = this.#toUndo();
    if (late.length === 0) return;
    const isNow = isDue && late.some(({ replica }) => replica === this.#core.log);
    if (this.#waiting.isSet && !isNow) return;
    this.#waiting.start(isNow ? 0 : backoffMs(waitMs, this.#failures), () => void this.#undo());
  }

  async #undo(): Promise<void> {
    if (this.#toUndo().length > 0) await betweenReads(this.#core, () => this.#rewind());
  }

  async #rewind(): Promise<void> {
    const late = this.#toUndo();
    const isUndone = await this.#snapshots
      .rewind(() => this.#toUndo().length > 0)
      .catch((error: unknown) => this.#snapshots.onFailed(error));
    if (isUndone === true) {
      this.#undone = late;
      const isOver = (): boolean => this.#isClosed || this.#replica.isAtRest;
      await this.#core.device.scheduler.poll(replayPollMs, isOver, replayMsMax);
    }
    this.#failures = this.#toUndo().length === 0 ? 0 : this.#failures + 1;
    this.#schedule();
  }

  #toUndo(): readonly Dependency[] {
    const core = this.#core;
    const me = core.membership.get().members.get(core.me);
    if (this.#isClosed || !core.mayOnlyRead || me?.role !== "reader" || me.hasLeft) return [];
    return lateEntriesIn(this.#replica.applied, core.gate).filter(
      (entry) =>
        (core.undoesOwnEntries || ![core.replica, core.log].includes(entry.replica)) &&
        !this.#undone.some((each) => sameValue(each, entry)),
    );
  }
}
