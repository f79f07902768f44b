/**
 * When two copies of a device sign conflicting entries (a fork), one side is split off as a branch
 * and all state is rebuilt. If logs are pruned, this finds a "foundation": a snapshot to start
 * from.
 */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import { seqOf } from "../../clock/version-vector.ts";
import type { BlobId, ReplicaId } from "../../id/id.ts";
import { ownFirst } from "../../log/branch.ts";
import type { LogHead, Split } from "../../log/store.ts";
import type { SnapshotBootstrap } from "./bootstrap.ts";
import type { Installation } from "./installation.ts";
import { blobsOf, decodeManifest, type Manifest, vectorOf } from "./manifest.ts";
import { offersOf } from "./offers.ts";
import type { InstalledSnapshot } from "./stored-snapshots.ts";
import type { SnapshotSource } from "./source.ts";
import type { PartLoader } from "./part-loader.ts";
import type { KeeperOptions, SnapshotCoordinator } from "./coordinator.ts";

type Keeper = Pick<SnapshotCoordinator, "heads" | "memberOf" | "wantSnapshot" | "onFailed">;

export class Foundations {
  readonly #options: KeeperOptions;
  readonly #keeper: Keeper;
  readonly #source: SnapshotSource;
  readonly #parts: PartLoader;
  readonly #arrival: SnapshotBootstrap;
  /** Prepared snapshots, keyed by the branch that is to be split off. */
  readonly #foundations = new Map<ReplicaId, Installation>();
  #preparing = false;
  #hasFoundation = false;
  /** No suitable snapshot exists, so other devices are asked to publish one. */
  #needsFoundation = false;

  constructor(
    options: KeeperOptions,
    keeper: Keeper,
    source: SnapshotSource,
    parts: PartLoader,
    arrival: SnapshotBootstrap,
  ) {
    this.#options = options;
    this.#keeper = keeper;
    this.#source = source;
    this.#parts = parts;
    this.#arrival = arrival;
  }

  get isNeeded(): boolean {
    return this.#needsFoundation;
  }

  /** Returns whether the split used a foundation. */
  onSplit(): boolean {
    const hadFoundation = this.#hasFoundation;
    this.#needsFoundation = false;
    this.#hasFoundation = false;
    return hadFoundation;
  }

  /**
   * The starting state for a device that joined from a snapshot and must reapply everything. It is
   * the device's newest checkpoint if that predates the branch, or another device's snapshot that
   * includes the branch. Undefined until its parts are loaded; the logs are then compared again.
   */
  foundation(split: Split): Installation | undefined {
    const ready = this.#foundations.get(split.into);
    this.#foundations.clear();
    if (ready !== undefined) {
      this.#hasFoundation = true;
      return { ...ready, appliedAtMs: this.#options.env.clock.now() };
    }
    if (this.#preparing) return undefined;
    this.#preparing = true;
    this.find((manifest) => this.#excludesBranch(split, manifest), split.replica)
      .then((found) => {
        this.#preparing = false;
        this.#needsFoundation = found === undefined;
        if (found === undefined) return this.#keeper.wantSnapshot(true);
        this.#foundations.set(split.into, found);
        this.#options.replica.exchange.compare();
      })
      .catch((error: unknown) => {
        this.#preparing = false;
        this.#keeper.onFailed(error);
      });
    return undefined;
  }

  /**
   * Loads a suitable snapshot that the stored logs continue, preferably this device's checkpoint.
   * @param splitting a log that may be shorter here than in the snapshot.
   */
  async find(
    isSuitable: (manifest: Manifest) => boolean | Promise<boolean>,
    splitting?: ReplicaId,
  ): Promise<Installation | undefined> {
    const { shelf, keyring, board, gate } = this.#options;
    const fits = async (manifest: Manifest): Promise<boolean> =>
      isFoundation(manifest, splitting, [...this.#keeper.heads]) && isSuitable(manifest);
    const row = await shelf.checkpoint();
    const own = row && decodeManifest(keyring.suite, keyring.space, row);
    const taken = await shelf.unconfirmed();
    if (
      own !== undefined &&
      !isMalformed(own) &&
      (await this.#hasAllChunks(own)) &&
      (await fits(own))
    ) {
      const found = await this.#installationFrom(own, (await shelf.held())?.root ?? [], taken);
      if (found !== undefined) return found;
    }
    for (const offer of offersOf(board.notices, this.#keeper.memberOf)) {
      if (offer.refusedBy.length > 0) continue;
      const manifest = await this.#source.manifest(offer);
      if (manifest === undefined || manifest === "void" || !(await fits(manifest))) continue;
      const { author, digest, root, witnesses } = offer;
      const unconfirmed = witnesses.length === 0 ? { digest, author } : undefined;
      const found = await this.#installationFrom(manifest, root.chunks, unconfirmed);
      if (found === undefined) continue;
      for (const { replica, branch } of manifest.logs) {
        if (branch !== undefined) gate.know(replica, branch.signer);
      }
      return found;
    }
    return undefined;
  }

  async #installationFrom(
    manifest: Manifest,
    root: readonly BlobId[],
    unconfirmed: InstalledSnapshot | undefined,
  ): Promise<Installation | undefined> {
    const given = await this.#parts.gather(manifest);
    return given && { manifest, given, appliedAtMs: 0, root, unconfirmed };
  }

  /** Whether all its chunks are stored here. No peer may have those of a local checkpoint. */
  async #hasAllChunks(manifest: Manifest): Promise<boolean> {
    const { shelf } = this.#options;
    for (const id of blobsOf(manifest)) if ((await shelf.get(id)) === undefined) return false;
    return true;
  }

  /** Whether the manifest has none of the branch's entries under the id of the log being split. */
  async #excludesBranch({ replica, branch, into }: Split, { logs }: Manifest): Promise<boolean> {
    const { store, keyring } = this.#options;
    const log = logs.find((each) => each.replica === replica);
    if (log === undefined || log.seq < branch.seq) return true;
    if (logs.some((each) => each.replica === into)) return true;
    const [ours] = await store.hashes(keyring.space, replica, log.seq, log.seq);
    return ours === undefined ? this.#arrival.isOfOther(log) : !equalBytes(ours, log.hash);
  }
}

/** Whether there is no gap between the manifest and the stored logs. */
function isFoundation(
  manifest: Manifest,
  splitting: ReplicaId | undefined,
  heads: readonly LogHead[],
): boolean {
  const vector = vectorOf(manifest);
  return heads.every((head) => {
    const begins = head.from <= ownFirst(head.branch) ? 0 : head.from - 1;
    const covered = seqOf(vector, head.replica);
    return covered >= begins && (covered <= head.to || head.replica === splitting);
  });
}
