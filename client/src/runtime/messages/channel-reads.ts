/**
 * Tracks a channel's database reads that are in progress. A read can see an entry just before it is
 * cancelled or erased, and finish after the notification. Using that result would bring the entry
 * back for good, because no second notification follows.
 */
import type { OpId, Stamp } from "@skein/shared/crdt/crdt.ts";

type EntryId = Pick<OpId, "replica" | "seq">;

/**
 * What has changed since a read started. Check it in the same synchronous step that uses the
 * result.
 */
export interface Read {
  /**
   * The logs are being reapplied, possibly under other ids. The whole result is stale, and the
   * entries will be announced again.
   */
  readonly isVoid: boolean;
  /** Returns false for a message, amendment or file whose entry has been removed since. */
  readonly stands: (found: Stamp) => boolean;
}

export class ChannelReads {
  readonly #open = new Set<OpenRead>();

  /**
   * Removals are remembered only during `body`: an entry that was shown before its commit and then
   * withdrawn may arrive again.
   */
  async run<T>(body: (read: Read) => Promise<T>): Promise<T> {
    const read = new OpenRead();
    this.#open.add(read);
    try {
      return await body(read);
    } finally {
      this.#open.delete(read);
    }
  }

  remove(entry: EntryId): void {
    for (const { gone } of this.#open) gone.add(keyOfEntry(entry));
  }

  beginAnew(): void {
    for (const read of this.#open) read.isVoid = true;
  }
}

class OpenRead implements Read {
  isVoid = false;
  readonly gone = new Set<string>();
  readonly stands = ({ id }: Stamp): boolean => !this.isVoid && !this.gone.has(keyOfEntry(id));
}

export const keyOfEntry = ({ replica, seq }: EntryId): string => `${replica}:${seq}`;
