/**
 * Reads a relay's copy of one log up to the *base*, the last entry that a snapshot replaced on this
 * device, to find disappearing entries. They count only if their hash chain ends in the base, which
 * the snapshot's digest and the author's later signatures cover.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { CoveredEntry } from "@skein/shared/read-models/covered-rows.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { disappears } from "@skein/shared/read-models/expiring.ts";
import { decryptEntries, type Decryption } from "@skein/shared/device/decryption.ts";
import { ifBranch, ownFirst } from "@skein/shared/log/branch.ts";
import { chainHashes, zeroHash } from "@skein/shared/log/chain.ts";
import { lastSeq, type Batch, batchEntriesMax } from "@skein/shared/log/entry.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { fetchEntries, fetchHash } from "./relay-reads.ts";

export interface ScanResult {
  /** Entries before this seq were not read. */
  readonly first: number;
  readonly entries: CoveredEntry[];
  /** Some entries could not be decrypted. */
  lacksKeys: boolean;
}

interface Progress extends ScanResult {
  next: number;
  previous: Uint8Array;
}

export class LogScan {
  readonly #core: SpaceCore;
  readonly head: LogHead;
  readonly #isWanted: (entry: DecryptedEntry) => boolean;
  #progress: Progress | undefined;

  /** @param isWanted selects the entries to return. The default is disappearing ones. */
  constructor(
    core: SpaceCore,
    head: LogHead,
    isWanted: (entry: DecryptedEntry) => boolean = disappears,
  ) {
    this.#isWanted = isWanted;
    this.#core = core;
    this.head = head;
  }

  /** Undefined if the relay did not supply the right entries. An interrupted scan resumes at the next call. */
  async run(relay: Session): Promise<ScanResult | undefined> {
    const { device, tag } = this.#core;
    const { replica, branch, from } = this.head;
    const base = from - 1;
    const first = Math.max(ownFirst(branch), relay.holdsFrom(replica));
    if (first > base) return { first: from, entries: [], lacksKeys: false };
    if (this.#progress === undefined || this.#progress.next < first) {
      // Also asked for entry 1, because it reveals at once that the log is pruned.
      const hash = await fetchHash(device.scheduler, relay, replica, Math.max(1, first - 1));
      if (hash === undefined) return undefined;
      const previous = first === 1 ? zeroHash : hash;
      this.#progress = { first, next: first, previous, entries: [], lacksKeys: false };
    }
    const progress = this.#progress;
    while (progress.next <= base) {
      const last = Math.min(base, progress.next + batchEntriesMax - 1);
      const batch = await fetchEntries(device.scheduler, relay, replica, progress.next, last);
      if (batch === undefined) return undefined;
      await this.#read({ ...batch, ...ifBranch(branch) }, progress);
    }
    this.#progress = undefined;
    const [expected] = await device.store.hashes(tag, replica, base, base);
    return expected !== undefined && equalBytes(expected, progress.previous) ? progress : undefined;
  }

  async #read(batch: Batch, progress: Progress): Promise<void> {
    const { device, tag, keyring } = this.#core;
    const hashes = chainHashes(device.suite, tag, batch, progress.previous);
    const hashBefore = (seq: number): Uint8Array =>
      hashes[seq - batch.first - 1] ?? progress.previous;
    const decryption: Decryption = {
      keyring,
      sessionNonce: (log, seq) => device.store.sessionNonce(tag, log, seq),
    };
    for (let at = 0; at < batch.entries.length;) {
      const first = batch.first + at;
      const rest = { first, entries: batch.entries.slice(at), hashes: hashes.slice(at) };
      const { decrypted, unknownEpoch } = await decryptEntries(
        decryption,
        { ...batch, ...rest, previous: hashBefore(first) },
        new Map(),
      );
      for (const entry of decrypted.filter(this.#isWanted)) {
        progress.entries.push({ ...entry, previous: hashBefore(entry.seq) });
      }
      if (unknownEpoch === undefined) break;
      progress.lacksKeys = true;
      at += decrypted.length;
      while (batch.entries[at]?.epoch === unknownEpoch) at++;
    }
    progress.next = lastSeq(batch) + 1;
    progress.previous = hashBefore(progress.next);
  }
}
