/**
 * The reads of a channel that are under way. An answer of the database may be from before an entry was taken back or
 * disappeared, and arrive after that was heard of: it would bring back what nobody tells of a second time.
 */
import type { OpId, Stamp } from "@skein/shared/crdt/crdt.ts";

type EntryId = Pick<OpId, "replica" | "seq">;

/** What has happened since a read began. To be asked in the very step that takes in what was read. */
export interface Read {
  /** All is applied anew, perhaps under other ids: nothing of it stands, and everything comes again by itself. */
  readonly isVoid: boolean;
  /** False for a message, amendment or file whose entry has gone since. */
  readonly stands: (found: Stamp) => boolean;
}

export class ChannelReads {
  readonly #open = new Set<OpenRead>();

  /** Nothing is remembered beyond it: an id that was shown ahead of the disk and taken back may come again. */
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

const keyOfEntry = ({ replica, seq }: EntryId): string => `${replica}:${seq}`;
