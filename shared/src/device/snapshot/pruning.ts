/**
 * Commands relays to prune the entries that an owner's snapshot covers.
 *
 * Invariant: a command cites only its author's own snapshot, refused by no device. Another device has
 * confirmed it, unless the space has only connected documents and the author holds every entry.
 */
import { ifBranch } from "../../log/branch.ts";
import type { Session } from "../../sync/session.ts";
import type { DocumentHistory } from "./document-history.ts";
import type { Leases } from "./leases.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";
import type { Offer } from "./offers.ts";

interface PruningOptions extends SnapshotMaintenanceOptions {
  readonly history: DocumentHistory;
  readonly leases: Leases;
  offers(): Offer[];
  /** The sessions with relays. */
  connected(): Session[];
}

export class Pruning {
  readonly #options: PruningOptions;
  /** The number of entries that the last command covered. */
  #orderedTo = 0;
  /** The offer for which an early command was last considered. */
  #consideredEarly: string | undefined;

  constructor(options: PruningOptions) {
    this.#options = options;
  }

  get isDue(): boolean {
    const { host, history } = this.#options;
    const offer = host.isOwner ? this.#undisputed() : undefined;
    if (offer === undefined) return false;
    const isNew = history.share !== "none" && stateOf(offer) !== this.#consideredEarly;
    return isNew || this.#isPruningDue(offer);
  }

  /** Makes an early command due again. */
  reconsider(): void {
    this.#consideredEarly = undefined;
  }

  /** This device's own offer, unless a member has refused it. */
  #undisputed(): Offer | undefined {
    const { self } = this.#options;
    return this.#options
      .offers()
      .find(({ author, refusedBy }) => author === self && refusedBy.length === 0);
  }

  #isPruningDue(offer: Offer): boolean {
    const { pruneEntries } = this.#options.policy;
    return isConfirmed(offer) && offer.entries - this.#orderedTo >= pruneEntries;
  }

  async command(): Promise<boolean> {
    const { env, host, source, history, leases } = this.#options;
    const offer = this.#undisputed();
    const manifest = offer && (await source.manifest(offer));
    if (offer === undefined || manifest === undefined || manifest === "void") return false;
    if (!this.#isPruningDue(offer) && !(await history.mayPruneEarly(isConfirmed(offer)))) {
      this.#consideredEarly = stateOf(offer);
      return true;
    }
    // A relay that is being refilled gets the snapshot and the entries first.
    const isRefilling =
      leases.isDue(env.clock.now()) ||
      this.#options
        .connected()
        .some((relay) => manifest.logs.some(({ replica, seq }) => relay.holdsTo(replica) < seq));
    if (isRefilling && !isConfirmed(offer)) return false;
    const rows = manifest.logs.map(({ publicKey, seq, hash, branch }) => ({
      publicKey,
      seq,
      hash,
      ...ifBranch(branch),
    }));
    // The entry count serves as the command's number, because one author's snapshots only grow.
    if (!(await host.command(offer.entries, offer.digest, rows))) return false;
    this.#orderedTo = offer.entries;
    this.#consideredEarly = stateOf(offer);
    return true;
  }
}

const isConfirmed = ({ witnesses, isOwnWitness }: Offer): boolean =>
  witnesses.length > 0 || isOwnWitness;

const stateOf = (offer: Offer): string => `${offer.entries} ${isConfirmed(offer)}`;
