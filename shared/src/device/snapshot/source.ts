/**
 * Fetches snapshot objects from the local store or from connected peers. Downloaded chunks are
 * verified by hash and stored, because another relay may lack them.
 */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import type { Suite } from "../../crypto/suite.ts";
import type { BlobId, SpaceTag } from "../../id/id.ts";
import { blobIdOf } from "../../log/blob.ts";
import type { Session } from "../../sync/session.ts";
import {
  canonicalDigest,
  decodeManifest,
  entriesIn,
  type Manifest,
  manifestBytesMax,
  type PartRef,
} from "./manifest.ts";
import type { Published } from "./notice.ts";
import { type Compression, decryptPart } from "./decrypt-part.ts";
import type { SnapshotStore } from "./stored-snapshots.ts";

export interface SourceOptions {
  readonly suite: Suite;
  readonly compression?: Compression | undefined;
  readonly space: SpaceTag;
  readonly shelf: SnapshotStore;
  readonly sessions: () => Iterable<Session>;
}

export class SnapshotSource {
  readonly #options: SourceOptions;

  constructor(options: SourceOptions) {
    this.#options = options;
  }

  /** Undefined if no peer has it. @param shouldStore whether to store a downloaded chunk. */
  async blob(id: BlobId, shouldStore = true): Promise<Uint8Array | undefined> {
    const { suite, shelf, sessions } = this.#options;
    const held = await shelf.get(id);
    if (held !== undefined && blobIdOf(suite, held) === id) return held;
    for (const session of [...sessions()]) {
      if (session.isClosed) continue;
      const reply = await session.askForBlob({ type: "get", blob: id });
      if (reply.type !== "blob" || blobIdOf(suite, reply.bytes) !== id) continue;
      if (shouldStore) await shelf.put([{ id, bytes: reply.bytes.slice() }]);
      return reply.bytes;
    }
    return undefined;
  }

  /** Whether the connected peers together have these chunks. It downloads none. */
  async isAvailable(blobs: readonly BlobId[]): Promise<boolean> {
    for (const session of [...this.#options.sessions()]) {
      if (blobs.length === 0) break;
      const reply = await session.askForBlob({ type: "keep", blobs });
      if (reply.type === "lacking") blobs = reply.blobs;
    }
    return blobs.length === 0;
  }

  /** Undefined if a chunk is unavailable, and "void" if the object is invalid. */
  async object(ref: PartRef, shouldStore = true): Promise<Uint8Array | "void" | undefined> {
    const { suite, compression } = this.#options;
    const opened = await decryptPart(suite, compression, ref, (id) => this.blob(id, shouldStore));
    return opened === "void" || opened instanceof Uint8Array ? opened : undefined;
  }

  /** Fetches a snapshot's list of parts. Returns "void" if it is not what its author announced. */
  async manifest(
    { root, digest, entries }: Published,
    shouldStore = true,
  ): Promise<Manifest | "void" | undefined> {
    const { suite, space } = this.#options;
    if (root.size > manifestBytesMax) return "void";
    const plain = await this.object(root, shouldStore);
    if (!(plain instanceof Uint8Array)) return plain;
    const manifest = decodeManifest(suite, space, plain);
    // An inflated count would stop other devices from publishing a snapshot that is needed.
    if (isMalformed(manifest) || entriesIn(manifest) !== entries) return "void";
    return equalBytes(canonicalDigest(suite, manifest), digest) ? manifest : "void";
  }
}
