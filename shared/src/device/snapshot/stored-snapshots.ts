/**
 * Stores a device's newest checkpoint (local snapshot) and its encrypted chunks. The next one can
 * then continue from it, and a relay that lost a chunk can get it again. All writes use relaxed
 * durability, because lost data can be rebuilt or fetched.
 */
import type { BlobId, ReplicaId, SpaceTag } from "../../id/id.ts";
import type { Blob } from "../../crypto/encrypted-object.ts";
import { beginningWith, partOf } from "../key.ts";
import { keysIn, type Kv, type Writing } from "../kv.ts";
import { stores } from "../stores.ts";
import type { SnapshotBlobs } from "./checkpoint-builder.ts";

/** A snapshot that this device published or installed, and serves to others. */
export interface HeldSnapshot {
  /** The encoded list of the snapshot's parts (manifest.ts). */
  readonly manifest: Uint8Array;
  /** The chunks of the published manifest itself. */
  readonly root: readonly BlobId[];
}

interface Row {
  /** The newest manifest that was replayed or installed here, encoded. */
  readonly checkpoint: Uint8Array | undefined;
  readonly held: HeldSnapshot | undefined;
  /** An installed snapshot that no other member has confirmed. Later checkpoints depend on it. */
  readonly unconfirmed?: InstalledSnapshot | undefined;
}

/** A snapshot that this device installed without replaying it. */
export interface InstalledSnapshot {
  /** The canonical digest (manifest.ts). */
  readonly digest: Uint8Array;
  readonly author: ReplicaId;
}

/** Call in the transaction that installs a snapshot, so state and checkpoint stay consistent. */
export function putInstalledSnapshot(
  tx: Writing,
  space: SpaceTag,
  held: HeldSnapshot,
  unconfirmed: InstalledSnapshot | undefined,
): void {
  const row: Row = { checkpoint: held.manifest, held, unconfirmed };
  tx.put(stores.checkpoints, space, row);
}

export class SnapshotStore implements SnapshotBlobs {
  readonly #kv: Kv;
  readonly #space: SpaceTag;

  constructor(kv: Kv, space: SpaceTag) {
    this.#kv = kv;
    this.#space = space;
  }

  async get(id: BlobId): Promise<Uint8Array | undefined> {
    return this.#kv.read([stores.blobs], async (tx) => {
      const bytes = await tx.get(stores.blobs, [this.#space, id]);
      return bytes as Uint8Array | undefined;
    });
  }

  async put(blobs: readonly Blob[]): Promise<void> {
    await this.#kv.write([stores.blobs], "relaxed", async (tx) => {
      for (const { id, bytes } of blobs) tx.put(stores.blobs, [this.#space, id], bytes);
    });
  }

  /** The newest checkpoint's manifest, encoded. */
  async checkpoint(): Promise<Uint8Array | undefined> {
    return (await this.#row())?.checkpoint;
  }

  async held(): Promise<HeldSnapshot | undefined> {
    return (await this.#row())?.held;
  }

  async keep(checkpoint: Uint8Array | undefined): Promise<void> {
    await this.#change((row) => ({ held: undefined, ...row, checkpoint }));
  }

  async hold(held: HeldSnapshot | undefined): Promise<void> {
    await this.#change((row) => ({ checkpoint: undefined, ...row, held }));
  }

  async unconfirmed(): Promise<InstalledSnapshot | undefined> {
    return (await this.#row())?.unconfirmed;
  }

  /** Records that another member has confirmed the installed snapshot. */
  async confirm(): Promise<void> {
    await this.#change((row) => ({
      checkpoint: undefined,
      held: undefined,
      ...row,
      unconfirmed: undefined,
    }));
  }

  #row(): Promise<Row | undefined> {
    return this.#kv.read(
      [stores.checkpoints],
      async (tx) => (await tx.get(stores.checkpoints, this.#space)) as Row | undefined,
    );
  }

  async #change(change: (row: Row | undefined) => Row): Promise<void> {
    await this.#kv.write([stores.checkpoints], "relaxed", async (tx) => {
      const row = (await tx.get(stores.checkpoints, this.#space)) as Row | undefined;
      tx.put(stores.checkpoints, this.#space, change(row));
    });
  }

  /** Deletes all chunks not in `needed`, and returns how many it deleted. */
  async sweep(needed: ReadonlySet<BlobId>): Promise<number> {
    return this.#kv.write([stores.blobs], "relaxed", async (tx) => {
      const { from, before } = beginningWith(this.#space);
      const keys = await keysIn(tx, stores.blobs, from, before);
      const unused = keys.filter((key) => !needed.has(partOf<BlobId>(key, 1)));
      for (const key of unused) tx.delete(stores.blobs, key);
      return unused.length;
    });
  }
}
