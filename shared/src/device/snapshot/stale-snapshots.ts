/** Withdraws or replaces snapshots that hold erased content, or a log since split in two. */
import { isMalformed } from "../../bytes/malformed.ts";
import { hasErasedPart, predatesErasure } from "./erasures.ts";
import { decodeManifest } from "./manifest.ts";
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
    // An offer is never just withdrawn: the relay may have pruned the entries that it covers.
    if (desk.notice.published !== undefined) return !host.mayWrite || this.#options.publish();
    await shelf.hold(undefined);
    await checkpoints.sweep();
    return true;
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
