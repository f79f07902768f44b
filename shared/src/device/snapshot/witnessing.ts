/** Replays the snapshots that others offer, and publishes whether the result was the same. */
import { equalBytes, toHex } from "../../bytes/bytes.ts";
import { dominates } from "../../clock/version-vector.ts";
import type { ReplicaId } from "../../id/id.ts";
import { signerOf } from "../../log/branch.ts";
import { hasErasedPart, hasSameContent, predatesErasure } from "./erased-content.ts";
import { canonicalDigest, type Manifest, vectorOf } from "./manifest.ts";
import { type Offer, offerKey, type SnapshotNotice, verdictsOn, withVerdict } from "./notice.ts";
import type { Taken } from "./shelf.ts";
import { erasedIn, isSameVector, type LocalCheckpoints } from "./local-checkpoints.ts";
import type { UpkeepOptions } from "./upkeep.ts";

interface WitnessingOptions extends UpkeepOptions {
  readonly checkpoints: LocalCheckpoints;
  isClosed(): boolean;
  notices(): ReadonlyMap<ReplicaId, SnapshotNotice>;
  offers(): Offer[];
  /** When to return to an offer that cannot be judged yet. */
  retryAtMs(): number;
}

export class Witnessing {
  readonly #options: WitnessingOptions;
  /** Until when nothing is done about a snapshot that cannot be replayed here, or not yet; by `offerKey`. */
  readonly #passedUntilMs = new Map<string, number>();
  /** Snapshots that could not be loaded: they cover nothing. Of those that are on offer, by `offerKey`. */
  readonly #useless = new Set<string>();

  constructor(options: WitnessingOptions) {
    this.#options = options;
  }

  isUseless(offer: Offer): boolean {
    return this.#useless.has(offerKey(offer));
  }

  toWitness(): Offer | undefined {
    const { self, desk, policy, env } = this.#options;
    const now = env.clock.now();
    const judged = new Set(desk.notice.verdicts.map(({ digest }) => toHex(digest)));
    return this.#options.offers().find(
      (offer) =>
        offer.author !== self &&
        // Each refusal asks for one word more: one device alone must not settle it.
        offer.witnesses.length < policy.witnesses + offer.refusedBy.length &&
        !judged.has(toHex(offer.digest)) &&
        now >= (this.#passedUntilMs.get(offerKey(offer)) ?? Number.NEGATIVE_INFINITY),
    );
  }

  async witness(): Promise<boolean> {
    const { suite, desk, source, host, shelf, checkpoints } = this.#options;
    this.#forgetOld();
    const offer = this.toWitness();
    if (offer === undefined) return true;
    const pass = (untilMs = Number.POSITIVE_INFINITY): true => {
      this.#passedUntilMs.set(offerKey(offer), untilMs);
      return true;
    };
    const manifest = await source.manifest(offer);
    if (this.#options.isClosed()) return false;
    if (manifest === undefined || manifest === "void") {
      this.#useless.add(offerKey(offer));
      // A void one is no reason to keep its pieces, of which there may be more with every notice.
      if (manifest === "void") await checkpoints.sweep();
      // What its own author's digest denies says nothing. What is nowhere may be had later; the others
      // do not wait for it.
      return pass(manifest === "void" ? undefined : this.#options.retryAtMs());
    }
    this.#useless.delete(offerKey(offer));
    const target = vectorOf(manifest);
    // Not everything it covers is here yet: later.
    if (!dominates(host.applied, target)) return pass(this.#options.retryAtMs());
    const taken = await this.#takenOnFaith();
    const replayed = await checkpoints.reach(target, taken !== undefined);
    if (replayed === undefined || this.#options.isClosed()) return pass();
    if (!isSameVector(vectorOf(replayed), target)) return pass();
    // Of another branch of a log: that is no fault of its author's. Once all know of the fork nobody
    // comes in by it, and it covers nothing.
    if (!isOfSameLogs(replayed, manifest)) {
      if (await this.#isForkKnown(replayed, manifest)) this.#useless.add(offerKey(offer));
      return pass(this.#options.retryAtMs());
    }
    const agrees =
      equalBytes(canonicalDigest(suite, replayed), offer.digest) ||
      (await this.#agreesAfterErasure(replayed, manifest));
    if (agrees === "never known") return pass();
    if (agrees === undefined) return pass(this.#options.retryAtMs());
    if (taken !== undefined) {
      // As yet this would say no more than that one author agrees with themselves.
      if (!this.#isOfAnother(offer, taken)) return pass(this.#options.retryAtMs());
      if (!agrees) {
        host.onTrouble({ kind: "disputed", ...taken });
        return pass();
      }
      await shelf.confirm();
    }
    desk.setNotice(withVerdict(desk.notice, { digest: offer.digest, agrees }));
    host.onChanged();
    if (!agrees) host.onTrouble({ kind: "disputed", author: offer.author, digest: offer.digest });
    return true;
  }

  /** What is no longer on offer need not be remembered. */
  #forgetOld(): void {
    const offered = new Set(this.#options.offers().map(offerKey));
    for (const key of this.#passedUntilMs.keys()) {
      if (!offered.has(key)) this.#passedUntilMs.delete(key);
    }
    for (const key of this.#useless) if (!offered.has(key)) this.#useless.delete(key);
  }

  /** For snapshots whose digests differ. Undefined if it cannot be decided yet. */
  async #agreesAfterErasure(
    ours: Manifest,
    theirs: Manifest,
  ): Promise<boolean | "never known" | undefined> {
    const { suite, source, host } = this.#options;
    const erasures = (await host.erasures?.()) ?? [];
    if (predatesErasure(theirs, erasures)) return "never known";
    if ([ours, theirs].some((each) => hasErasedPart(each, erasedIn(host)))) return "never known";
    return (
      erasures.length + erasedIn(host).size > 0 &&
      hasSameContent(suite, ours, theirs, (ref) => source.object(ref, false))
    );
  }

  /** Every log in which the two differ is known to have forked. */
  async #isForkKnown(ours: Manifest, theirs: Manifest): Promise<boolean> {
    const { log } = await this.#options.host.checkpointPorts();
    const forked = new Set((await log.heads()).flatMap(({ branch }) => branch?.signer ?? []));
    return ours.logs.every(
      (each, at) =>
        equalBytes(each.hash, theirs.logs[at]?.hash ?? new Uint8Array(0)) ||
        forked.has(signerOf(each)),
    );
  }

  /** What is replayed here goes on from this snapshot, for which nobody but its author's person stands. */
  async #takenOnFaith(): Promise<Taken | undefined> {
    const { shelf, host } = this.#options;
    const taken = await shelf.unconfirmed();
    if (taken === undefined) return undefined;
    const found = verdictsOn(taken.digest, this.#options.notices(), host.memberOf);
    const author = host.memberOf(taken.author);
    if (author !== undefined && found.get(author) === true) found.delete(author);
    const isConfirmed = found.size > 0 && ![...found.values()].includes(false);
    if (isConfirmed) await shelf.confirm();
    return isConfirmed ? undefined : taken;
  }

  /** Somebody stands for it who is not the person that we took the other one from. */
  #isOfAnother({ author, witnesses, refusedBy }: Offer, taken: Taken): boolean {
    const { memberOf } = this.#options.host;
    const theirs = memberOf(taken.author);
    const voices = [memberOf(author), ...witnesses];
    return (
      refusedBy.length === 0 && voices.some((voice) => voice !== undefined && voice !== theirs)
    );
  }
}

/** @param b of the same vector. */
const isOfSameLogs = (a: Manifest, b: Manifest): boolean =>
  a.logs.every(({ hash }, at) => equalBytes(hash, b.logs[at]?.hash ?? new Uint8Array(0)));
