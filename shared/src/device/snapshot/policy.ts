/** When a device loads, publishes, verifies and renews snapshots. Tests use smaller numbers. */
export interface SnapshotPolicy {
  /** Below this many entries, fetching them takes no more round trips than a snapshot. */
  readonly worthEntries: number;
  /** How long a new device waits for snapshot offers after it has learned its peers' logs. */
  readonly decideWithinMs: number;
  /** How long the device must be idle before CPU-heavy work starts. */
  readonly idleAfterMs: number;
  /** A new snapshot is due when this many entries are in no snapshot. */
  readonly publishEntries: number;
  /**
   * In a space with connected documents, a new snapshot is also due when the entries in no snapshot
   * reach this size, and twice the size of the last one.
   */
  readonly publishBytes?: number;
  /**
   * An owner writes a key checkpoint, and then a snapshot, once it would drop this many bytes. A
   * skip command must save as many.
   */
  readonly retireBytes?: number;
  /** The maximum random delay before a due job, so that only one device does it. */
  readonly spreadMs: number;
  /** The entries that a checkpoint replays per step, which bounds its memory. */
  readonly stepEntries: number;
  /** How many other members should confirm a snapshot. */
  readonly witnesses: number;
  /** The most entries that are replayed from the start in order to confirm a snapshot. */
  readonly replayEntriesMax: number;
  /** How often to renew the leases that keep snapshots on relays, which expire after 30 days. */
  readonly renewEveryMs: number;
  /** An owner orders relays to prune once this many more entries can be pruned. */
  readonly pruneEntries: number;
  readonly againAfterMs: number;
}

export const snapshotPolicy: SnapshotPolicy = {
  worthEntries: 2_000,
  decideWithinMs: 5_000,
  idleAfterMs: 10_000,
  publishEntries: 2_000,
  publishBytes: 262_144,
  retireBytes: 16_384,
  spreadMs: 5 * 60_000,
  stepEntries: 10_000,
  witnesses: 2,
  replayEntriesMax: 200_000,
  renewEveryMs: 24 * 3_600_000,
  pruneEntries: 10_000,
  againAfterMs: 60_000,
};
