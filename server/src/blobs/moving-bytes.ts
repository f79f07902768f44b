/**
 * Migrates blob contents from an old location to a new one while the relay runs. Reads try both
 * locations, and writes go to the new one.
 */
import type { BlobBytes, CopyName } from "./blob-bytes.ts";

interface FormerPlace extends Pick<BlobBytes, "get" | "delete"> {
  /** Lists some of the remaining names. Empty once all have moved. */
  some(countMax: number): Promise<readonly CopyName[]>;
}

export class MovingBytes implements BlobBytes {
  readonly #from: FormerPlace;
  readonly #to: BlobBytes;

  constructor(from: FormerPlace, to: BlobBytes) {
    this.#from = from;
    this.#to = to;
  }

  /** Moves one batch and returns its size. Less than `countMax` means it was the last. */
  async move(countMax: number): Promise<number> {
    const names = await this.#from.some(countMax);
    for (const name of names) {
      const bytes = await this.#from.get(name);
      if (bytes !== undefined) await this.#to.put(name, bytes);
    }
    await this.#from.delete(names);
    return names.length;
  }

  put(name: CopyName, bytes: Uint8Array): Promise<void> {
    return this.#to.put(name, bytes);
  }

  async get(name: CopyName): Promise<Uint8Array | undefined> {
    const found = (await this.#to.get(name)) ?? (await this.#from.get(name));
    // The blob may have moved between the two reads.
    return found ?? this.#to.get(name);
  }

  async delete(names: readonly CopyName[]): Promise<void> {
    await this.#from.delete(names);
    await this.#to.delete(names);
  }

  /** Lists only the new location. */
  list(countMax: number, after?: CopyName): Promise<readonly CopyName[]> {
    return this.#to.list(countMax, after);
  }
}
