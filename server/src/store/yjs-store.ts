/**
 * What a relay keeps of Yjs rooms: a snapshot and the updates that came after it, by the room's name and in
 * clear. Updates are numbered by room, 1 first, so that relays on one store know what they have missed.
 * `store.contract.ts` holds every implementation to the same rules.
 */
export interface YjsStore {
  /** What was appended after number `after`, with the snapshot if that reaches further. */
  read(room: string, after: number): Promise<StoredRoom>;

  /**
   * Appends to many rooms at once, each of them once, and answers for each in turn: with the number of its last update, or
   * "full" if the room would have grown beyond `bytesMax`; then nothing of it is kept. Durable when it
   * answers.
   */
  append(batches: readonly YjsBatch[], bytesMax: number): Promise<readonly (number | "full")[]>;

  /**
   * Puts the snapshot in the place of everything up to `snapshot.last`; false, and nothing changed, if the
   * room's snapshot is another than the one up to `base` (0: none).
   */
  compact(room: string, snapshot: StoredSnapshot, base: number): Promise<boolean>;

  /** What all rooms take up together, in bytes, and `roomBytes` for each. Looks at every one of them. */
  total(): Promise<number>;
}

/** What a room costs in which hardly anything is written: its name, its rows, their places in indexes. */
export const roomBytes = 4_096;

export interface YjsBatch {
  readonly room: string;
  /** In order, none of them empty. */
  readonly updates: readonly Uint8Array[];
}

export interface StoredSnapshot {
  /** It holds all updates up to this number. */
  readonly last: number;
  readonly bytes: Uint8Array;
}

export interface StoredRoom {
  readonly snapshot: StoredSnapshot | undefined;
  readonly updates: readonly Uint8Array[];
  /** The number of the newest update, 0 before there was one; the others' count down from it. */
  readonly last: number;
  /** What the room takes up. */
  readonly bytes: number;
}
