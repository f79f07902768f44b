/**
 * Measures the history of a space with connected documents (docs/protocol/documents.md). Their
 * entries can be large and few, so the entry counts of `SnapshotPolicy` say little about it.
 */
import { seqOf } from "../../clock/version-vector.ts";
import { ownFirst } from "../../log/branch.ts";
import { bodyBytes, lastSeq } from "../../log/entry.ts";
import type { Exchange } from "../../sync/exchange.ts";
import type { Session } from "../../sync/session.ts";
import type { LogBase } from "../../log/store.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";
import { sizeOf, vectorOf } from "./manifest.ts";
import type { Offer } from "./offers.ts";

/** `some`: the space also has chat or notes. */
export type DocumentShare = "none" | "some" | "only";

export interface DocumentPorts {
  readonly exchange: Exchange;
  share(): Promise<DocumentShare>;
  /** Whether the space has one relay, which keeps snapshots however long their authors stay away. */
  relayKeepsSnapshots(): Promise<boolean>;
  /** Deletes this device's entries up to these positions. */
  trim(bases: readonly LogBase[]): Promise<void>;
  /** Lets the relay delete replaced snapshots. */
  reclaim(relay: Session): Promise<void>;
}

/** Snapshots of a document of constant size then add at most half to the uploaded bytes. */
const historyFactor = 2;
const readBytes = 262_144;

export class DocumentHistory {
  /** As of the last measurement. */
  share: DocumentShare = "none";
  readonly #options: SnapshotMaintenanceOptions;
  /** How many more bytes of entries make a snapshot due. */
  #leftBytes = Infinity;
  /** The updates since the last measurement. */
  #addedBytes = 0;
  #hasUpdates = false;
  #isStale = true;

  constructor(options: SnapshotMaintenanceOptions) {
    this.#options = options;
  }

  get isLong(): boolean {
    return this.#leftBytes <= 0;
  }

  get needsMeasuring(): boolean {
    if (this.#options.documents === undefined) return false;
    return this.#isStale || (!this.isLong && this.#addedBytes >= this.#leftBytes);
  }

  onUpdates(bytes: number): void {
    this.#isStale ||= !this.#hasUpdates && this.share === "none";
    this.#hasUpdates = true;
    this.#addedBytes += bytes;
  }

  onOffersChanged(): void {
    this.#isStale ||= this.isLong;
  }

  /** @param newest the snapshot whose entries do not count. */
  async measure(newest: Offer | undefined): Promise<true> {
    const { documents, source, policy } = this.#options;
    const { publishBytes = Infinity } = policy;
    this.#isStale = false;
    this.#addedBytes = 0;
    this.#leftBytes = publishBytes;
    this.share = (await documents?.share()) ?? "none";
    if (documents === undefined || this.share === "none") return true;
    const manifest = newest && (await source.manifest(newest));
    // Witnessing rules out an offer that stays unreadable.
    if (manifest === "void" || (newest !== undefined && manifest === undefined)) return true;
    const covered = vectorOf(manifest ?? { logs: [] });
    let left = Math.max(publishBytes, manifest ? historyFactor * sizeOf(manifest) : 0);
    for (const { replica, from } of documents.exchange.holdings.logs.values()) {
      const last = seqOf(this.#options.host.applied, replica);
      let seq = Math.max(from, seqOf(covered, replica) + 1);
      while (seq <= last && left > 0) {
        const run = await documents.exchange.read(replica, seq, readBytes);
        if (run === undefined) break;
        left -= bodyBytes({ entries: run.entries.slice(0, last - seq + 1) });
        seq = lastSeq(run) + 1;
      }
    }
    this.#leftBytes = left;
    return true;
  }

  /** Whether an owner may order pruning before it would in a space without documents. */
  async mayPruneEarly(isConfirmed: boolean): Promise<boolean> {
    const { documents } = this.#options;
    if (documents === undefined) return false;
    const isWhole = [...documents.exchange.holdings.logs.values()].every(
      ({ from, branch }) => from <= ownFirst(branch),
    );
    const isSafe = isConfirmed || (isWhole && (await documents.share()) === "only");
    return isSafe && documents.relayKeepsSnapshots();
  }
}
