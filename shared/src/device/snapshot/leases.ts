/** Uploads a snapshot's chunks to relays and renews their leases, without which they expire. */
import { isMalformed } from "../../bytes/malformed.ts";
import type { BlobId } from "../../id/id.ts";
import { limits } from "../../protocol/limits.ts";
import type { Session } from "../../sync/session.ts";
import { blobsOf, decodeManifest, type Manifest } from "./manifest.ts";
import type { Offer } from "./offers.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";

/** New devices use the next offered snapshot if the best one has missing chunks. */
const renewedOffersMax = 2;
/** Most notes are a small chunk, and share a round trip. Several large ones could time out. */
const smallChunkBytes = 16_384;

interface LeasesOptions extends SnapshotMaintenanceOptions {
  isClosed(): boolean;
  offers(): Offer[];
  /** The sessions with relays. */
  connected(): Session[];
}

export class Leases {
  readonly #options: LeasesOptions;
  #renewedAtMs = Number.NEGATIVE_INFINITY;
  /** The sessions whose relays were included in the last renewal. */
  #renewedWith = new WeakSet<Session>();

  constructor(options: LeasesOptions) {
    this.#options = options;
  }

  isDue(nowMs: number): boolean {
    const { policy } = this.#options;
    return (
      Math.abs(nowMs - this.#renewedAtMs) >= policy.renewEveryMs ||
      this.#options.connected().some((session) => !this.#renewedWith.has(session))
    );
  }

  async renew(): Promise<boolean> {
    const { shelf, env, suite, space, host } = this.#options;
    const sessions = this.#options.connected();
    const held = await shelf.held();
    const manifest = held && decodeManifest(suite, space, held.manifest);
    if (held !== undefined && manifest !== undefined && !isMalformed(manifest)) {
      if (!(await this.bring(manifest, held.root))) return false;
    }
    this.#renewedAtMs = env.clock.now();
    this.#renewedWith = new WeakSet([...sessions]);
    host.onKept("renewed");
    return true;
  }

  /**
   * Renews the snapshots that a new device would use, whoever made them. Their author may be
   * offline for longer than a lease, after the relay has pruned the entries. The chunks need not be
   * on this device. False if the relay did not reply.
   */
  async renewOffered(relay: Session): Promise<boolean> {
    let left = renewedOffersMax;
    for (const offer of this.#options.offers()) {
      const manifest = await this.#options.source.manifest(offer);
      if (manifest === undefined || manifest === "void") continue;
      const ids = [...new Set([...offer.root.chunks, ...blobsOf(manifest)])];
      for (let at = 0; at < ids.length; at += limits.blobsMax) {
        const blobs = ids.slice(at, at + limits.blobsMax);
        if ((await relay.askForBlob({ type: "keep", blobs })).type !== "lacking") return false;
      }
      if (--left === 0) break;
    }
    return !relay.isClosed;
  }

  /** Uploads missing chunks to all relays. True if at least one relay has them all. */
  async bring(manifest: Manifest, root: readonly BlobId[]): Promise<boolean> {
    const ids = [...new Set([...root, ...blobsOf(manifest)])];
    const sessions = this.#options.connected();
    let kept = false;
    for (const session of sessions) kept = (await this.#uploadTo(session, ids)) || kept;
    return kept;
  }

  async #uploadTo(session: Session, ids: readonly BlobId[]): Promise<boolean> {
    const { host } = this.#options;
    for (let at = 0; at < ids.length; at += limits.blobsMax) {
      const blobs = ids.slice(at, at + limits.blobsMax);
      const reply = await session.askForBlob({ type: "keep", blobs });
      if (reply.type !== "lacking") return false;
      // Relays accept no uploads from read-only members.
      if (!host.mayWrite) continue;
      for (const lacking = [...reply.blobs]; lacking.length > 0;) {
        const batch = await this.#takeBatch(lacking);
        if (batch === undefined || this.#options.isClosed()) return false;
        const uploads = batch.map((bytes) => session.askForBlob({ type: "blob", bytes }));
        for (const kept of await Promise.all(uploads)) {
          if (kept.type !== "kept") return false;
          if (kept.code !== 0) {
            host.onTrouble({ kind: "not kept", code: kept.code });
            return false;
          }
        }
      }
    }
    return true;
  }

  /** Removes the next chunks to upload from `ids` and reads them. Undefined if one is missing. */
  async #takeBatch(ids: BlobId[]): Promise<Uint8Array[] | undefined> {
    const batch: Uint8Array[] = [];
    for (const id of ids.slice(0, limits.blobRequestsMax)) {
      const bytes = await this.#options.shelf.get(id);
      if (bytes === undefined) return undefined;
      batch.push(bytes);
      if (bytes.length > smallChunkBytes) break;
    }
    ids.splice(0, batch.length);
    return batch;
  }
}
