/**
 * The storage interface for Yjs rooms. Each room has a snapshot and the updates after it, in
 * plaintext. Updates are numbered from 1 per room, so that relays sharing a store can detect missed
 * ones. `yjs-store.contract.ts` tests every implementation.
 */
export interface YjsStore {
  /** Returns the updates after number `after`, and the snapshot if it covers any of that range. */
  read(room: string, after: number): Promise<StoredRoom>;

  /**
   * Durably appends to several distinct rooms. Returns each room's last update number, or "full" if
   * its batch would exceed `bytesMax` and was not stored.
   */
  append(batches: readonly YjsBatch[], bytesMax: number): Promise<readonly (number | "full")[]>;

  /**
   * Replaces everything up to `snapshot.last` with the snapshot. Returns false and changes nothing
   * unless the stored snapshot ends at `base` (0 for none).
   */
  compact(room: string, snapshot: StoredSnapshot, base: number): Promise<boolean>;

  /** The total size of all rooms in bytes, plus `roomBytes` for each. Scans every room. */
  total(): Promise<number>;
}

/** The fixed cost of a room: its name, rows and index entries. */
export const roomBytes = 4_096;

export interface YjsBatch {
  readonly room: string;
  /** In order, none of them empty. */
  readonly updates: readonly Uint8Array[];
}

export interface StoredSnapshot {
  /** The number of the last update that the snapshot includes. */
  readonly last: number;
  readonly bytes: Uint8Array;
}

export interface StoredRoom {
  readonly snapshot: StoredSnapshot | undefined;
  readonly updates: readonly Uint8Array[];
  /** The number of the newest update, or 0. `updates` are numbered consecutively up to it. */
  readonly last: number;
  /** The room's stored size. */
  readonly bytes: number;
}
