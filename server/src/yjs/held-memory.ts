/**
 * Limits the memory that open Yjs rooms cannot simply evict: updates since their snapshots, and
 * awareness. Over the limit, the largest room is closed. It is compacted by the time its clients
 * reconnect.
 */
export interface MemoryHolder {
  /** Disconnects the room's clients, and frees its memory once everything is stored. */
  giveUp(): void;
}

/** The fixed memory cost of an open room. */
export const emptyRoomBytes = 4_096;

export class HeldMemory {
  readonly #bytesMax: number;
  readonly #bytesByHolder = new Map<MemoryHolder, number>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Whether another room can open without closing one. */
  get hasRoom(): boolean {
    return this.#bytes + emptyRoomBytes <= this.#bytesMax;
  }

  /** Records the holder's current size. */
  use(holder: MemoryHolder, bytes: number): void {
    this.#bytes += bytes - (this.#bytesByHolder.get(holder) ?? 0);
    this.#bytesByHolder.set(holder, bytes);
    while (this.#bytes > this.#bytesMax) this.#giveUpLargest();
  }

  release(holder: MemoryHolder): void {
    this.#bytes -= this.#bytesByHolder.get(holder) ?? 0;
    this.#bytesByHolder.delete(holder);
  }

  #giveUpLargest(): void {
    let largest: MemoryHolder | undefined;
    let bytesMost = -1;
    for (const [holder, bytes] of this.#bytesByHolder) {
      if (bytes <= bytesMost) continue;
      largest = holder;
      bytesMost = bytes;
    }
    if (largest === undefined)
      throw new Error(`${this.#bytes} bytes are counted but belong to no room`);
    this.release(largest);
    largest.giveUp();
  }
}
