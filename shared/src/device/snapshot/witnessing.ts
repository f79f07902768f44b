/**
 * Verifies ("witnesses") the snapshots that other devices offer. It replays the same entries
 * locally, and publishes whether the result was the same.
 *
 * Invariant: a device confirms only what it has replayed itself, from the first entry or from a
 * snapshot that more than one member vouches for.
 */
import { equalBytes, toHex } from "../../bytes/bytes.ts";
import { dominates } from "../../clock/version-vector.ts";
import type { ReplicaId } from "../../id/id.ts";
import { signerOf } from "../../log/branch.ts";
import { type Reproduced, withBareSegments } from "./bare-segments.ts";
import { hasErasedPart, predatesErasure } from "./erasures.ts";
import { canonicalDigest, isBareChannel, type Manifest, vectorOf } from "./manifest.ts";
import type { SnapshotNotice } from "./notice.ts";
import { type Offer, offerKey, verdictsOn, withVerdict } from "./offers.ts";
import { hasSameContent } from "./same-content.ts";
import type { InstalledSnapshot } from "./stored-snapshots.ts";
import { erasedIn, isSameVector, type LocalCheckpoints } from "./local-checkpoints.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";

interface WitnessingOptions extends SnapshotMaintenanceOptions {
  readonly checkpoints: LocalCheckpoints;
  isClosed(): boolean;
  notices(): ReadonlyMap<ReplicaId, SnapshotNotice>;
  offers(): Offer[];
  /** When to return to an offer that cannot be judged yet. */
  retryAtMs(): number;
  hasOnlyDocuments(): boolean;
}

export class Witnessing {
  readonly #options: WitnessingOptions;
  /** When to retry each snapshot that could not be replayed here, by `offerKey`. */
  readonly #skippedUntilMs = new Map<string, number>();
  /** Offers that could not be loaded, by `offerKey`. They do not count as covering any entries. */
  readonly #useless = new Set<string>();

  constructor(options: WitnessingOptions) {
    this.#options = options;
  }

  isUseless(offer: Offer): boolean {
    return this.#useless.has(offerKey(offer));
  }

  toWitness(): Offer | undefined {
    const { self, registerStore, policy, env } = this.#options;
    const now = env.clock.now();
    const judged = new Set(registerStore.notice.verdicts.map(({ digest }) => toHex(digest)));
    return this.#options.offers().find(
      (offer) =>
        offer.author !== self &&
        !this.#isSuperseded(offer) &&
        // Each refusal requires one more witness, so that a single device cannot decide.
        offer.witnesses.length < policy.witnesses + offer.refusedBy.length &&
        !judged.has(toHex(offer.digest)) &&
        now >= (this.#skippedUntilMs.get(offerKey(offer)) ?? Number.NEGATIVE_INFINITY),
    );
  }

  async witness(): Promise<boolean> {
    const { suite, registerStore, source, host, shelf, checkpoints } = this.#options;
    this.#forgetOld();
    const offer = this.toWitness();
    if (offer === undefined) return true;
    const skip = (untilMs = Number.POSITIVE_INFINITY): true => {
      this.#skippedUntilMs.set(offerKey(offer), untilMs);
      return true;
    };
    const manifest = await source.manifest(offer);
    if (this.#options.isClosed()) return false;
    if (manifest === undefined || manifest === "void") {
      this.#useless.add(offerKey(offer));
      // Delete an invalid manifest's chunks, which could pile up with every notice.
      if (manifest === "void") await checkpoints.sweep();
      // An invalid one gets no verdict. An unavailable one is retried without blocking others.
      return skip(manifest === "void" ? undefined : this.#options.retryAtMs());
    }
    this.#useless.delete(offerKey(offer));
    const target = vectorOf(manifest);
    // Some entries that it covers are not applied here yet.
    if (!dominates(host.applied, target)) return skip(this.#options.retryAtMs());
    const installed = await this.#unconfirmedBase();
    // Documents have frequent snapshots, and a history that is too large to replay for each.
    const mayRestart = !this.#options.hasOnlyDocuments();
    const replayed = await checkpoints.reach(target, installed !== undefined, mayRestart);
    if (replayed === undefined || this.#options.isClosed()) return skip();
    // The entries that began a pause may have arrived after this job started.
    if (host.isPaused === true) return skip(this.#options.retryAtMs());
    if (!isSameVector(vectorOf(replayed), target)) return skip();
    // It follows the other side of a fork (conflicting entries by one signer), which is not its
    // author's fault. Once the fork is known, no device installs it, so it covers nothing.
    if (!isOfSameLogs(replayed, manifest)) {
      if (await this.#isForkKnown(replayed, manifest)) this.#useless.add(offerKey(offer));
      return skip(this.#options.retryAtMs());
    }
    const ours = await this.#inFormatOf(manifest, replayed);
    if (ours === undefined) return skip(this.#options.retryAtMs());
    const agrees =
      equalBytes(canonicalDigest(suite, ours.manifest), offer.digest) ||
      (await this.#agreesInContent(ours, manifest));
    if (agrees === "never known") return skip();
    if (agrees === undefined) return skip(this.#options.retryAtMs());
    if (installed !== undefined) {
      // Our replay builds on an unconfirmed snapshot, so its author must not be the only backer.
      if (!this.#hasIndependentBacker(offer, installed)) return skip(this.#options.retryAtMs());
      if (!agrees) {
        host.onTrouble({ kind: "disputed", ...installed });
        return skip();
      }
      await shelf.confirm();
    }
    registerStore.setNotice(withVerdict(registerStore.notice, { digest: offer.digest, agrees }));
    host.onChanged();
    if (!agrees) host.onTrouble({ kind: "disputed", author: offer.author, digest: offer.digest });
    return true;
  }

  /**
   * Withdraws the confirmations of snapshots that this device's own has replaced. New devices prefer
   * a confirmed snapshot, and would download all history since its author's last visit.
   */
  withdrawSuperseded(): void {
    const { registerStore } = this.#options;
    const old = this.#options.offers().filter((offer) => this.#isSuperseded(offer));
    const verdicts = registerStore.notice.verdicts.filter(
      ({ digest, agrees }) => !agrees || !old.some((offer) => equalBytes(offer.digest, digest)),
    );
    if (verdicts.length < registerStore.notice.verdicts.length)
      registerStore.setNotice({ ...registerStore.notice, verdicts });
  }

  #isSuperseded({ entries }: Offer): boolean {
    const own = this.#options.registerStore.notice.published?.entries ?? 0;
    return entries < own && this.#options.hasOnlyDocuments();
  }

  /** Forgets snapshots that are no longer offered. */
  #forgetOld(): void {
    const offered = new Set(this.#options.offers().map(offerKey));
    for (const key of this.#skippedUntilMs.keys()) {
      if (!offered.has(key)) this.#skippedUntilMs.delete(key);
    }
    for (const key of this.#useless) if (!offered.has(key)) this.#useless.delete(key);
  }

  /** Undefined if the replayed snapshot cannot be converted now. */
  async #inFormatOf(theirs: Manifest, ours: Manifest): Promise<Reproduced | undefined> {
    const { suite, source } = this.#options;
    const isBare = theirs.parts.some(isBareChannel);
    if (ours.parts.some(isBareChannel)) return isBare ? { manifest: ours } : undefined;
    if (!isBare) return { manifest: ours };
    return withBareSegments(suite, ours, theirs, (ref) => source.object(ref, false));
  }

  /** Compares the content of snapshots whose digests differ. Undefined if not decidable yet. */
  async #agreesInContent(
    { manifest: ours, objects }: Reproduced,
    theirs: Manifest,
  ): Promise<boolean | "never known" | undefined> {
    const { suite, source, host } = this.#options;
    const erasures = (await host.erasures?.()) ?? [];
    if (predatesErasure(theirs, erasures)) return "never known";
    if ([ours, theirs].some((each) => hasErasedPart(each, erasedIn(host)))) return "never known";
    return hasSameContent(
      suite,
      ours,
      theirs,
      async (ref) => objects?.get(ref) ?? source.object(ref, false),
      erasures.length + erasedIn(host).size > 0,
    );
  }

  /** Whether every log in which the two differ is known to have forked. */
  async #isForkKnown(ours: Manifest, theirs: Manifest): Promise<boolean> {
    const { log } = await this.#options.host.checkpointPorts();
    const forked = new Set((await log.heads()).flatMap(({ branch }) => branch?.signer ?? []));
    return ours.logs.every(
      (each, at) =>
        equalBytes(each.hash, theirs.logs[at]?.hash ?? new Uint8Array(0)) ||
        forked.has(signerOf(each)),
    );
  }

  /** The installed snapshot that local replays build on, unless another member has confirmed it. */
  async #unconfirmedBase(): Promise<InstalledSnapshot | undefined> {
    const { shelf, host } = this.#options;
    const installed = await shelf.unconfirmed();
    if (installed === undefined) return undefined;
    const found = verdictsOn(installed.digest, this.#options.notices(), host.memberOf);
    const author = host.memberOf(installed.author);
    if (author !== undefined && found.get(author) === true) found.delete(author);
    const isConfirmed = found.size > 0 && ![...found.values()].includes(false);
    if (isConfirmed) await shelf.confirm();
    return isConfirmed ? undefined : installed;
  }

  /** Whether the offer is undisputed, and backed by a member other than the author of `installed`. */
  #hasIndependentBacker(
    { author, witnesses, refusedBy }: Offer,
    installed: InstalledSnapshot,
  ): boolean {
    const { memberOf } = this.#options.host;
    const theirs = memberOf(installed.author);
    const backers = [memberOf(author), ...witnesses];
    return (
      refusedBy.length === 0 && backers.some((backer) => backer !== undefined && backer !== theirs)
    );
  }
}

/** @param b must have the same vector as `a`. */
const isOfSameLogs = (a: Manifest, b: Manifest): boolean =>
  a.logs.every(({ hash }, at) => equalBytes(hash, b.logs[at]?.hash ?? new Uint8Array(0)));
