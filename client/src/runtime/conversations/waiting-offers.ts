/**
 * Holds the conversation key offers in one space that could not be accepted yet, and lists those
 * that need the user's consent.
 */
import type { MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import { sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceRecord } from "../../engine/core/space-records.ts";
import type { Deferral, Offer } from "../../engine/devices/judge-offer.ts";

interface Waiting extends Offer {
  readonly deferral?: Deferral;
}

/** How many withdrawn offers are kept per sending device. */
const withdrawnMax = 256;

export class WaitingOffers {
  readonly #core: SpaceCore;
  readonly #bySender = new Map<ReplicaId, readonly Waiting[]>();
  #isDue = true;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /**
   * Whether an offer waits for this device to delete its earlier copy of the conversation. Nothing
   * reports the end of that, so it has to be polled.
   */
  get awaitsDeletion(): boolean {
    return [...this.#bySender.values()].flat().some(({ deferral }) => deferral === "leaving");
  }

  /** Call when records or settings have changed. */
  invalidate(): void {
    this.#isDue = true;
  }

  replace(sender: ReplicaId, offers: readonly Offer[]): void {
    // The local copy that is being deleted can acknowledge a readmission, which makes the sender
    // withdraw the offer too early.
    const withdrawn = (this.#bySender.get(sender) ?? []).filter(
      ({ tag, deferral }) => deferral === "leaving" && !offers.some((offer) => offer.tag === tag),
    );
    this.#bySender.set(sender, [...withdrawn.slice(-withdrawnMax), ...offers]);
    this.invalidate();
  }

  async settle(judge: (offer: Offer) => Promise<Deferral | void>): Promise<void> {
    for (const sender of this.#bySender.keys()) {
      if (!isRevokedLog(this.#core.membership.get(), sender)) continue;
      this.#bySender.delete(sender);
      this.invalidate();
    }
    if (!this.#isDue && !this.awaitsDeletion) return;
    this.#isDue = false;
    try {
      const requests = new Map<SpaceTag, MemberId>();
      for (const [sender, offers] of this.#bySender) {
        const waiting: Waiting[] = [];
        for (const offer of offers) {
          const deferral = await judge(offer);
          const { handedBy } = offer.entrance;
          if (deferral) waiting.push({ ...offer, deferral });
          if (deferral === "request" && handedBy !== undefined) requests.set(offer.tag, handedBy);
        }
        this.#bySender.set(sender, waiting);
      }
      await this.#list(requests);
    } catch (error) {
      this.invalidate();
      throw error;
    }
  }

  /** The space's record carries the list to the other tabs, and the user's answer back. */
  async #list(senders: ReadonlyMap<SpaceTag, MemberId>): Promise<void> {
    const updated = ({ requests = [] }: SpaceRecord): NonNullable<SpaceRecord["requests"]> =>
      Array.from(
        senders,
        ([tag, by]) => requests.find((each) => each.tag === tag) ?? { tag, by, isAccepted: false },
      );
    const current = this.#core.record.get();
    if (sameValue(current.requests ?? [], updated(current))) return;
    await this.#core.changeRecord((record) => ({ ...record, requests: updated(record) }));
  }
}
