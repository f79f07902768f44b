/**
 * Messages of others that are shown while they are on their way to the disk. Two things wait until they are
 * there: read marks, since others take what was read for delivered, and what this person says next, since
 * that comes after what they have seen.
 *
 * Nearly always that is some milliseconds. While the disk refuses it takes longer, and where the tab that was
 * bringing them has died they come again from others.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { covers } from "@skein/shared/clock/version-vector.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";

/** Nobody's words wait longer for those of others. */
const patienceMs = 1_000;
/** More than people see come by: the others are shown when they are on the disk. */
const arrivalsMax = 256;

interface Place {
  readonly replica: ReplicaId;
  readonly seq: number;
}

export class Arrivals {
  #entries: readonly ReadyEntry[] = [];
  /** Those among them that words still wait for. */
  readonly #awaited = new Map<ReadyEntry, ReturnType<typeof setTimeout>>();
  #waiting: (() => void)[] = [];
  readonly #onLate: () => void;

  /** @param onLate one has not come to the disk for long, or nobody has told that it has. */
  constructor(onLate: () => void) {
    this.#onLate = onLate;
  }

  get isFull(): boolean {
    return this.#entries.length >= arrivalsMax;
  }

  /** The latest Lamport time that people see, and the disk does not know; 0 if there is none. */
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
    this.#awaited.set(entry, setTimeout(late, patienceMs));
  }

  /**
   * So much is on the disk, `applied` last.
   *
   * @returns those that were shown and turned out to be others: their log has forked.
   */
  kept(vector: VersionVector, applied: readonly ReadyEntry[]): readonly ReadyEntry[] {
    const isOther = (shown: ReadyEntry) =>
      applied.some((entry) => isSamePlace(entry, shown) && !equalBytes(entry.hash, shown.hash));
    const others = this.#entries.filter(isOther);
    this.drop(({ replica, seq }) => covers(vector, replica, seq));
    return others;
  }

  /** Those that are not to be waited for any more. */
  drop(isGone: (entry: ReadyEntry) => boolean): readonly ReadyEntry[] {
    const gone = this.#entries.filter(isGone);
    if (gone.length === 0) return gone;
    this.#entries = this.#entries.filter((entry) => !gone.includes(entry));
    this.#forget(gone);
    return gone;
  }

  /** Resolves when the entry is on the disk, however long that takes; undefined if it is. */
  untilKept(place: Place): Promise<void> | undefined {
    const isComing = () => this.#entries.some((entry) => isSamePlace(entry, place));
    return isComing() ? this.#until(() => !isComing()) : undefined;
  }

  /** Resolves when what is seen now is on the disk, or after a while; undefined if it is. */
  untilSeen(): Promise<void> | undefined {
    const seen = [...this.#awaited.keys()];
    if (seen.length === 0) return undefined;
    return this.#until(() => !seen.some((entry) => this.#awaited.has(entry)));
  }

  /** This tab may be gone in a moment: nobody's words wait any more. */
  hurry(): void {
    this.#forget([...this.#awaited.keys()]);
  }

  async #until(isSo: () => boolean): Promise<void> {
    while (!isSo()) await new Promise<void>((next) => this.#waiting.push(next));
  }

  #forget(entries: readonly ReadyEntry[]): void {
    for (const entry of entries) {
      clearTimeout(this.#awaited.get(entry));
      this.#awaited.delete(entry);
    }
    this.#wake();
  }

  #wake(): void {
    for (const next of this.#waiting.splice(0)) next();
  }
}

const isSamePlace = (a: Place, b: Place): boolean => a.replica === b.replica && a.seq === b.seq;
