/** Withdraws or replaces snapshots that hold erased content, or a log since split in two. */
import { isMalformed } from "../../bytes/malformed.ts";
import type { Session } from "../../sync/session.ts";
import { replaceErased } from "./erased-snapshots.ts";
import type { Leases } from "./leases.ts";
import { decodeManifest, type Manifest } from "./manifest.ts";
import type { Published } from "./notice.ts";
import type { Offer } from "./offers.ts";
import { erasedIn, type LocalCheckpoints } from "./local-checkpoints.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";

export interface StaleSnapshotsOptions extends SnapshotMaintenanceOptions {
  readonly checkpoints: LocalCheckpoints;
  readonly leases: Leases;
  /** The manifests that were already downloaded. */
  readonly manifests: WeakMap<Published, Manifest | "void">;
  /** The sessions with relays. */
  readonly connected: () => Session[];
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
  #publishedChecked = "";

  constructor(options: StaleSnapshotsOptions) {
    this.#options = options;
  }

  get isDue(): boolean {
    return this.#splitsChecked < this.#splits || this.#publishedChecked !== this.#published;
  }

  /** Identifies the snapshots that an owner must check. Any of them can predate an erasure. */
  get #published(): string {
    const { board, host } = this.#options;
    return host.isOwner ? [...board.snapshots.values()].map(({ root }) => root.chunks).join() : "";
  }

  checkAgain(): void {
    this.#splits++;
  }

  /** Withdraws a snapshot whose logs were split since, and replaces those with erased content. */
  async check(): Promise<boolean> {
    const { registerStore, shelf, suite, space, host, checkpoints } = this.#options;
    const [splits, published] = [this.#splits, this.#published];
    const held = registerStore.notice.published && (await shelf.held());
    const manifest = held && decodeManifest(suite, space, held.manifest);
    const isKnown = manifest !== undefined && !isMalformed(manifest);
    if (isKnown && !(await checkpoints.isOfOurLogs(manifest))) this.#options.withdraw();
    const erasures = (await host.erasures?.()) ?? [];
    const hasErasures = erasures.length + erasedIn(host).size > 0;
    if (hasErasures && !(await replaceErased(this.#options, erasures))) return false;
    this.#splitsChecked = splits;
    this.#publishedChecked = published;
    return true;
  }
}
