/** Withdraws or replaces snapshots that hold erased content, or a log since split in two. */
import { isMalformed } from "../../bytes/malformed.ts";
import { dominates } from "../../clock/version-vector.ts";
import { hasErasedPart, predatesErasure } from "./erasures.ts";
import { decodeManifest, vectorOf } from "./manifest.ts";
import type { Offer } from "./notice.ts";
import { erasedIn, type LocalCheckpoints } from "./local-checkpoints.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";

interface StaleSnapshotsOptions extends SnapshotMaintenanceOptions {
  readonly checkpoints: LocalCheckpoints;
  isClosed(): boolean;
  offers(): Offer[];
  publish(): Promise<boolean>;
  withdraw(): void;
}

export class StaleSnapshots {
  readonly #options: StaleSnapshotsOptions;
  /** Counts the events that may have outdated the published snapshot, and how many were checked. */
  #splits = 1;
  #splitsChecked = 0;

  constructor(options: StaleSnapshotsOptions) {
    this.#options = options;
  }

  get isDue(): boolean {
    return this.#splitsChecked < this.#splits;
  }

  checkAgain(): void {
    this.#splits++;
  }

  /** Withdraws a snapshot whose logs were split since, and replaces those with erased content. */
  async check(): Promise<boolean> {
    const { desk, shelf, suite, space, checkpoints } = this.#options;
    const splits = this.#splits;
    const held = desk.notice.published && (await shelf.held());
    const manifest = held && decodeManifest(suite, space, held.manifest);
    const isKnown = manifest !== undefined && !isMalformed(manifest);
    if (isKnown && !(await checkpoints.isOfOurLogs(manifest))) this.#options.withdraw();
    if (!(await this.#replaceErased())) return false;
    if ((await this.#isEveryOfferStale()) && !(await this.#options.publish())) return false;
    this.#splitsChecked = splits;
    return true;
  }

  /** Replaces snapshots with erased content. The new notice removes the old key from the relay. */
  async #replaceErased(): Promise<boolean> {
    const { desk, shelf, suite, space, host, checkpoints } = this.#options;
    const erasures = (await host.erasures?.()) ?? [];
    if (erasures.length + erasedIn(host).size === 0) return true;
    const isStale = (bytes: Uint8Array | undefined): boolean => {
      const manifest = bytes && decodeManifest(suite, space, bytes);
      return (
        manifest !== undefined &&
        !isMalformed(manifest) &&
        (predatesErasure(manifest, erasures) || hasErasedPart(manifest, erasedIn(host)))
      );
    };
    if (isStale(await shelf.checkpoint())) {
      const replayed = await checkpoints.replay(await checkpoints.base(), host.applied);
      if (replayed === undefined) return false;
    }
    if (this.#options.isClosed() || !isStale((await shelf.held())?.manifest)) return true;
    if (desk.notice.published !== undefined) {
      if (host.mayWrite) return this.#options.publish();
      // The relay may have pruned the entries that it covers, so a reader waits for a replacement.
      if (!(await this.#isReplaced())) return false;
      this.#options.withdraw();
    }
    await shelf.hold(undefined);
    await checkpoints.sweep();
    return true;
  }

  /** Whether another device's confirmed, undisputed snapshot covers the one that this device holds. */
  async #isReplaced(): Promise<boolean> {
    const { self, shelf, source, suite, space } = this.#options;
    const held = await shelf.held();
    const own = held && decodeManifest(suite, space, held.manifest);
    if (own === undefined || isMalformed(own)) return false;
    for (const offer of this.#options.offers()) {
      const isConfirmed = offer.witnesses.length > 0 || offer.isOwnWitness;
      if (offer.author === self || !isConfirmed || offer.refusedBy.length > 0) continue;
      const manifest = await source.manifest(offer);
      if (manifest === undefined || manifest === "void") continue;
      if (dominates(vectorOf(manifest), vectorOf(own))) return true;
    }
    return false;
  }

  /** Their publishers may stay away, so an owner publishes one without the erased notes. */
  async #isEveryOfferStale(): Promise<boolean> {
    const { host, source } = this.#options;
    let isStale = false;
    for (const offer of host.isOwner && erasedIn(host).size > 0 ? this.#options.offers() : []) {
      const manifest = await source.manifest(offer);
      if (manifest === undefined || manifest === "void") continue;
      isStale = hasErasedPart(manifest, erasedIn(host));
      if (!isStale) break;
    }
    return isStale;
  }
}
