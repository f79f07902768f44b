/** Advances this device's stored checkpoint by replaying entries, and deletes unused chunks. */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import { entriesWithin, dominates, seqOf, type VersionVector } from "../../clock/version-vector.ts";
import type { BlobId } from "../../id/id.ts";
import { ownFirst } from "../../log/branch.ts";
import { advance } from "./checkpoint.ts";
import { type ErasedDocuments, hasErasedPart } from "./erased-content.ts";
import { blobsOf, decodeManifest, encodeManifest, type Manifest, vectorOf } from "./manifest.ts";
import type { UpkeepHost, UpkeepOptions } from "./upkeep.ts";

interface LocalCheckpointsOptions extends UpkeepOptions {
  isClosed(): boolean;
}

export class LocalCheckpoints {
  readonly #options: LocalCheckpointsOptions;

  constructor(options: LocalCheckpointsOptions) {
    this.#options = options;
  }

  /** The newest checkpoint here: what the next one goes on from. */
  async base(): Promise<Manifest | undefined> {
    const { shelf, suite, space } = this.#options;
    const row = await shelf.checkpoint();
    const manifest = row && decodeManifest(suite, space, row);
    if (manifest === undefined || isMalformed(manifest)) return undefined;
    return (await this.isOfOurLogs(manifest)) ? manifest : undefined;
  }

  /** What it has of each log is what the log has here, as far as that can be told. */
  async isOfOurLogs({ logs }: Manifest): Promise<boolean> {
    const { log } = await this.#options.host.checkpointPorts();
    const heads = new Map((await log.heads()).map((head) => [head.replica, head]));
    if ([...heads.values()].every(({ branch }) => branch === undefined)) return true;
    for (const { replica, seq, hash } of logs) {
      const head = heads.get(replica);
      if (head === undefined || head.to < seq) return false;
      const [held] = await log.hashes(replica, seq, seq);
      if (held !== undefined && !equalBytes(held, hash)) return false;
    }
    return true;
  }

  /** As far as entries can be replayed towards `target`. Undefined if nothing could be told. */
  async replay(base: Manifest | undefined, target: VersionVector): Promise<Manifest | undefined> {
    const { host, policy } = this.#options;
    const ports = await host.checkpointPorts();
    let at = base;
    let began = base === undefined;
    for (;;) {
      if (this.#options.isClosed()) return undefined;
      const step = await advance(ports, at, target, policy.stepEntries);
      switch (step.kind) {
        case "advanced": {
          const isThere = dominates(vectorOf(step.manifest), target);
          at = step.manifest;
          await this.#keep(at);
          if (isThere) return at;
          break;
        }
        case "stuck":
          // As far as it goes; what is missing comes in its time.
          return at;
        case "lacking":
        case "unusable":
          if (began) return this.cannot(step.kind === "lacking" ? "pieces are lost" : step.reason);
          // From the first entry, if that is still here.
          began = true;
          at = undefined;
          break;
        case "damaged":
          return this.cannot(`document ${step.document} is damaged`);
        case "too large":
          return this.cannot("a document is too large");
      }
    }
  }

  /**
   * What replaying comes to at `target`, or on the way there: from our checkpoint, if it lies below, or
   * from the first entry. Undefined if there is no way.
   */
  async reach(target: VersionVector, isOnFaith: boolean): Promise<Manifest | undefined> {
    const { host, policy } = this.#options;
    const base = await this.base();
    if (base !== undefined) {
      const from = vectorOf(base);
      const isThere = isSameVector(from, target);
      if (dominates(target, from) && !isThere) return this.replay(base, target);
      // Whoever has taken a snapshot in cannot confirm that very one; but others may confirm it here.
      if (isThere && isOnFaith) return base;
    }
    const ports = await host.checkpointPorts();
    const isWhole = (await ports.log.heads()).every(
      ({ replica, from, branch }) => seqOf(target, replica) === 0 || from <= ownFirst(branch),
    );
    if (!isWhole || entriesWithin(target) > policy.replayEntriesMax) return undefined;
    return this.replay(undefined, target);
  }

  /** As the newest checkpoint, unless one that reaches further is kept. */
  async #keep(manifest: Manifest): Promise<void> {
    // Another tab may lead now, and stand on other pieces.
    if (this.#options.isClosed()) return;
    const newest = await this.base();
    const isNewest =
      newest === undefined ||
      entriesWithin(vectorOf(newest)) < entriesWithin(vectorOf(manifest)) ||
      (isSameVector(vectorOf(newest), vectorOf(manifest)) &&
        hasErasedPart(newest, erasedIn(this.#options.host)));
    if (isNewest) await this.#options.shelf.keep(encodeManifest(manifest));
    await this.sweep(manifest);
  }

  cannot(reason: string): undefined {
    this.#options.host.onTrouble({ kind: "no checkpoint", reason });
    return undefined;
  }

  /** Drops pieces that nothing stands on: the checkpoint, the held snapshot, what is being made. */
  async sweep(making?: Manifest): Promise<void> {
    const { shelf, suite, space } = this.#options;
    const needed = new Set<BlobId>(making && blobsOf(making));
    const [checkpoint, held] = [await shelf.checkpoint(), await shelf.held()];
    for (const id of held?.root ?? []) needed.add(id);
    for (const bytes of [checkpoint, held?.manifest]) {
      const manifest = bytes && decodeManifest(suite, space, bytes);
      if (manifest === undefined || isMalformed(manifest)) continue;
      for (const id of blobsOf(manifest)) needed.add(id);
    }
    await shelf.sweep(needed);
  }
}

export const erasedIn = (host: UpkeepHost): ErasedDocuments => host.erasedDocuments ?? new Map();

export const isSameVector = (a: VersionVector, b: VersionVector): boolean =>
  dominates(a, b) && dominates(b, a);
