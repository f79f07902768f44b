/**
 * Verifies a fork that lies in the pruned part of a local log, below its base. In a fork one key
 * signed two entries at one position, and the losing side (a branch) is accepted only beside the
 * winning entry. So this asks the peer that offers the branch for the entries from the fork up to
 * the base. They are authentic if their hash chain ends in the base's hash, and are then discarded.
 *
 *   asked ──batches that chain──▶ asked (further on) ──the last one ends in our base──▶ proven
 *     └──another hash, too much data, or three timeouts──▶ this peer is not asked again
 */
import { SparseMap } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import { chainHashes } from "../log/chain.ts";
import { type Batch, batchEntriesMax } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { flowBytes } from "./flow.ts";
import type { Holder } from "./log-repair.ts";

/** The hashes of an entry and of its predecessor. */
export interface Place {
  readonly before: Uint8Array;
  readonly hash: Uint8Array;
}

/** A request for the entries from `seq` up to `from`, the first entry of the local log. */
export interface Question {
  readonly log: ReplicaId;
  readonly seq: number;
  readonly from: number;
  /** `before` is the peer's hash before `seq`. `base` is the stored hash before `from`. */
  readonly before: Uint8Array;
  readonly base: Uint8Array;
}

/** A peer that offers a branch and has the log that it forked from. */
export interface Offerer extends Holder {
  holdsFrom(replica: ReplicaId): number;
  /** The last sequence number up to which both sides are known to have the same entries. */
  agreesTo(replica: ReplicaId): number;
}

interface Search extends Question {
  /** The last requested entry. */
  askedTo: number;
  /** The next entry, and the hash before it. */
  next: number;
  hash: Uint8Array;
  /** The hash of the entry at `seq`, once received. */
  found: Uint8Array | undefined;
}

/** How far below the base to search. An older fork must wait for a snapshot that has it. */
const depthMax = 16 * batchEntriesMax;
/** The limit on bytes per log and peer, so that the pruned history is not downloaded in full. */
const bytesMax = 4_194_304;
/** The limit on attempts when a peer does not reply or is interrupted. */
const triesMax = 3;
/** The limit on cached results. An honest space has fewer branches than this. */
const placesMax = 256;

export class Beneath {
  readonly #suite: VerifyingSuite;
  readonly #space: SpaceTag;
  /** Each peer has at most one search at a time. */
  readonly #searches = new WeakMap<Offerer, Search>();
  readonly #tries = new WeakMap<Offerer, Map<string, number>>();
  /** The bytes received, by peer and log. */
  readonly #spent = new WeakMap<Offerer, Map<ReplicaId, number>>();
  readonly #proven = new SparseMap<string, Place & Pick<Question, "base">>();

  constructor(suite: VerifyingSuite, space: SpaceTag) {
    this.#suite = suite;
    this.#space = space;
  }

  /** Returns the verified hashes at `seq`, if they were checked against this `base`. */
  place({ log, seq, base }: Pick<Question, "log" | "seq" | "base">): Place | undefined {
    const shown = this.#proven.get(`${log}/${seq}`);
    return shown !== undefined && equalBytes(shown.base, base) ? shown : undefined;
  }

  /**
   * Starts a search, but only if both sides agree at the base. Then the peer's entries belong to
   * the local log and count as acknowledged. Otherwise the branch is offered again when more of the
   * log has arrived.
   */
  ask(offerer: Offerer, question: Question): void {
    const { log, seq, from, before } = question;
    const busyWith = this.#searches.get(offerer)?.log;
    if (busyWith !== undefined && offerer.isLending(busyWith)) return;
    if (offerer.agreesTo(log) < from - 1 || offerer.holdsFrom(log) > seq) return;
    if (offerer.isLending(log) || !offerer.mayLend(log, from - 1)) return;
    const tries = this.#tries.get(offerer) ?? new Map<string, number>();
    const times = tries.get(nameOf(question)) ?? 0;
    const spent = this.#spent.get(offerer)?.get(log) ?? 0;
    if (times >= triesMax || from - seq > depthMax || spent >= bytesMax) return;
    this.#tries.set(offerer, tries.set(nameOf(question), times + 1));
    const search = { ...question, askedTo: 0, next: seq, hash: before, found: undefined };
    this.#searches.set(offerer, search);
    requestNextRange(offerer, search);
  }

  /** Whether this batch was requested for a search. */
  awaits(offerer: Offerer, batch: Batch): boolean {
    const search = this.#searches.get(offerer);
    return search?.log === batch.replica && search.next === batch.first;
  }

  /** Checks a batch that it `awaits`. Returns whether the entry at the fork is now verified. */
  look(offerer: Offerer, batch: Batch): boolean {
    const search = this.#searches.get(offerer);
    if (search === undefined) return false;
    const { log, seq, from, before, base } = search;
    const count = Math.min(batch.entries.length, from - search.next);
    const part = { ...batch, entries: batch.entries.slice(0, count) };
    const hashes = chainHashes(this.#suite, this.#space, part, search.hash);
    search.found ??= hashes[0];
    search.hash = hashes.at(-1) ?? search.hash;
    search.next += count;
    const spent = this.#spent.get(offerer) ?? new Map<ReplicaId, number>();
    const bytes = (spent.get(log) ?? 0) + flowBytes(batch);
    this.#spent.set(offerer, spent.set(log, bytes));
    if (search.next < from && bytes < bytesMax) {
      if (search.next > search.askedTo) requestNextRange(offerer, search);
      return false;
    }
    this.#searches.delete(offerer);
    this.#tries.get(offerer)?.set(nameOf(search), triesMax);
    if (search.next < from || search.found === undefined) return false;
    if (!equalBytes(search.hash, base)) return false;
    if (this.#proven.size >= placesMax) this.#proven.clear();
    this.#proven.set(`${log}/${seq}`, { before, hash: search.found, base });
    return true;
  }
}

/** Requests at most one batch's worth at a time, so that new entries are not held up. */
function requestNextRange(offerer: Offerer, search: Search): void {
  const { log, next, from } = search;
  search.askedTo = Math.min(from, next + batchEntriesMax) - 1;
  offerer.lend(log, next, search.askedTo);
}

const nameOf = ({ log, seq, from }: Question): string => `${log}/${seq}/${from}`;
