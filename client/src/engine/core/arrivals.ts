/**
 * Tracks incoming messages that are displayed before they are stored. Two things wait for the
 * commit: read marks, because others treat read as delivered, and the user's next message, because
 * it must be ordered after what the user has seen.
 *
 * The wait is usually a few milliseconds, and longer while storage fails. If the receiving tab
 * dies, peers send the messages again.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { covers } from "@skein/shared/clock/version-vector.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { Scheduler, type Cancel } from "../../platform/scheduler.ts";

/** The longest that the user's own message waits for incoming ones to be stored. */
const waitMsMax = 1_000;
/** More than a user can follow. Further messages are displayed once they are stored. */
const arrivalsMax = 256;

interface LogPosition {
  readonly replica: ReplicaId;
  readonly seq: number;
}

export class Arrivals {
  #entries: readonly ReadyEntry[] = [];
  /** The entries that the user's own messages still wait for, with their timeouts. */
  readonly #awaited = new Map<ReadyEntry, Cancel>();
  #waiting: (() => void)[] = [];
  readonly #onLate: () => void;
  readonly #scheduler: Scheduler;

  /** @param onLate called if an entry has not been reported as stored within `waitMsMax`. */
  constructor(onLate: () => void, scheduler = new Scheduler()) {
    this.#onLate = onLate;
    this.#scheduler = scheduler;
  }

  get isFull(): boolean {
    return this.#entries.length >= arrivalsMax;
  }

  /** The highest Lamport time that is displayed but not stored, or 0. */
  get lamport(): number {
    return Math.max(0, ...this.#entries.map(({ lamport }) => lamport));
  }

  came(entry: ReadyEntry): void {
    this.#entries = [...this.#entries, entry];
    const late = () => {
      this.#awaited.delete(entry);
      this.#wake();
      this.#onLate();
    };
    this.#awaited.set(entry, this.#scheduler.deadline(waitMsMax, late));
  }

  /**
   * Reports that everything in `vector` is stored. `applied` is the latest batch.
   *
   * @returns the displayed entries that differ from the stored ones, because their log forked.
   */
  kept(vector: VersionVector, applied: readonly ReadyEntry[]): readonly ReadyEntry[] {
    const isOther = (shown: ReadyEntry) =>
      applied.some((entry) => isSamePosition(entry, shown) && !equalBytes(entry.hash, shown.hash));
    const others = this.#entries.filter(isOther);
    this.drop(({ replica, seq }) => covers(vector, replica, seq));
    return others;
  }

  /** Stops tracking the matching entries, and returns them. */
  drop(isGone: (entry: ReadyEntry) => boolean): readonly ReadyEntry[] {
    const gone = this.#entries.filter(isGone);
    if (gone.length === 0) return gone;
    this.#entries = this.#entries.filter((entry) => !gone.includes(entry));
    this.#forget(gone);
    return gone;
  }

  /** Resolves when the entry is stored, with no timeout. Undefined if it is already stored. */
  untilKept(place: LogPosition): Promise<void> | undefined {
    const isComing = () => this.#entries.some((entry) => isSamePosition(entry, place));
    return isComing() ? this.#until(() => !isComing()) : undefined;
  }

  /**
   * Resolves when all currently displayed entries are stored or have timed out. Undefined if there
   * are none.
   */
  untilSeen(): Promise<void> | undefined {
    const seen = [...this.#awaited.keys()];
    if (seen.length === 0) return undefined;
    return this.#until(() => !seen.some((entry) => this.#awaited.has(entry)));
  }

  /** Releases the user's waiting messages, because the tab may be about to close. */
  hurry(): void {
    this.#forget([...this.#awaited.keys()]);
  }

  async #until(condition: () => boolean): Promise<void> {
    while (!condition()) await new Promise<void>((next) => this.#waiting.push(next));
  }

  #forget(entries: readonly ReadyEntry[]): void {
    for (const entry of entries) {
      this.#awaited.get(entry)?.();
      this.#awaited.delete(entry);
    }
    this.#wake();
  }

  #wake(): void {
    for (const next of this.#waiting.splice(0)) next();
  }
}

const isSamePosition = (a: LogPosition, b: LogPosition): boolean =>
  a.replica === b.replica && a.seq === b.seq;
