/**
 * Decides when this device publishes a snapshot, and publishes it.
 *
 * Invariant: a published snapshot was replayed from entries (checkpoint-builder.ts), and a relay
 * has all its chunks before the notice that offers it is sent.
 */
import { isMalformed } from "../../bytes/malformed.ts";
import { covers, entriesWithin, type VersionVector } from "../../clock/version-vector.ts";
import type { OpId } from "../../crdt/crdt.ts";
import { objectKeyBytes } from "../../crypto/encrypted-object.ts";
import { encryptObject } from "../../crypto/object-cipher.ts";
import type { DocumentHistory } from "./document-history.ts";
import type { Leases } from "./leases.ts";
import type { LocalCheckpoints } from "./local-checkpoints.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";
import {
  canonicalDigest,
  decodeManifest,
  encodeManifest,
  entriesIn,
  manifestBytesMax,
  vectorOf,
} from "./manifest.ts";
import { largeHistoryMark, withVerdict } from "./offers.ts";
import type { HeldSnapshot } from "./stored-snapshots.ts";
import type { Witnessing } from "./witnessing.ts";

interface PublishingOptions extends SnapshotMaintenanceOptions {
  readonly checkpoints: LocalCheckpoints;
  readonly history: DocumentHistory;
  readonly leases: Leases;
  readonly witnessing: Witnessing;
  /** The minimum time between two snapshots that members ask for. */
  readonly requestIntervalMs: number;
  isClosed(): boolean;
  /** The number of entries in the largest usable snapshot. */
  coveredEntries(): number;
}

export class Publishing {
  readonly #options: PublishingOptions;
  /** A snapshot is due until one covers this operation, whatever the number of new entries. */
  #required: OpId | undefined;
  #publishedAtMs = Number.NEGATIVE_INFINITY;
  #publishedEntries = 0;

  constructor(options: PublishingOptions) {
    this.#options = options;
  }

  isDue(nowMs: number): boolean {
    const { history, host, policy } = this.#options;
    return (
      this.#required !== undefined ||
      history.isLong ||
      entriesWithin(host.applied) - this.#options.coveredEntries() >= policy.publishEntries ||
      this.#isAskedForMore(nowMs)
    );
  }

  /** Makes a snapshot due, unless the one that this device holds covers the operation. */
  async require(id: OpId): Promise<void> {
    const { shelf, suite, space } = this.#options;
    const held = await shelf.held();
    const manifest = held && decodeManifest(suite, space, held.manifest);
    this.#required = id;
    if (manifest !== undefined && !isMalformed(manifest)) this.#noteCovered(vectorOf(manifest));
  }

  #noteCovered(vector: VersionVector): void {
    const required = this.#required;
    if (required && covers(vector, required.replica, required.seq)) this.#required = undefined;
  }

  /** Whether a member asks for a snapshot, and a new one would cover more than our last. */
  #isAskedForMore(nowMs: number): boolean {
    const { board, registerStore, host } = this.#options;
    // Rate-limit this, because a device could ask forever.
    if (nowMs < this.#publishedAtMs + this.#options.requestIntervalMs) return false;
    const isAsked = [...board.notices].some(
      ([replica, { wants }]) => wants && host.memberOf(replica) !== undefined,
    );
    return isAsked && entriesWithin(host.applied) > (registerStore.notice.published?.entries ?? 0);
  }

  async publish(): Promise<boolean> {
    const { env, suite, registerStore, shelf, host, policy } = this.#options;
    const { checkpoints, history, leases, witnessing } = this.#options;
    const base = await checkpoints.base();
    const target = host.applied;
    const made = await checkpoints.replay(base, target);
    if (made === undefined || this.#options.isClosed()) return false;
    const vector = vectorOf(made);
    const left = entriesWithin(host.applied) - entriesWithin(vector);
    // Back off, or the entries that could not be replayed would make it due again at once.
    if (left >= policy.publishEntries) return false;
    // Likewise, if it would not shorten the history.
    if (history.isLong && entriesIn(made) === this.#publishedEntries) return false;
    const manifest = encodeManifest(made);
    if (manifest.length > manifestBytesMax) {
      checkpoints.cannot("its list of parts is too long");
      return false;
    }
    const root = await encryptObject(suite, env.random.bytes(objectKeyBytes), manifest);
    await shelf.put(root.blobs);
    const held: HeldSnapshot = { manifest, root: root.ref.chunks };
    if (!(await leases.bring(made, held.root))) return false;
    if (this.#options.isClosed() || !(await checkpoints.isOfOurLogs(made))) return false;
    await shelf.hold(held);
    await checkpoints.sweep(made);
    const digest = canonicalDigest(suite, made);
    const published = { digest, root: root.ref, entries: entriesIn(made) };
    const notice = { ...registerStore.notice, published };
    registerStore.setNotice(history.isLong ? withVerdict(notice, largeHistoryMark) : notice);
    witnessing.withdrawSuperseded();
    history.onOffersChanged();
    this.#publishedEntries = published.entries;
    // The operation may have been written during the replay. One that cannot be replayed is given up.
    this.#noteCovered(target);
    this.#publishedAtMs = env.clock.now();
    host.onKept("published");
    host.onChanged();
    return true;
  }
}
