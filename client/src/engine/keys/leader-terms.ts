/**
 * Stores each change of a space's primary owner on this device, so that its signers cannot replace
 * it with a backdated one. A charter is the signed operation that names a primary owner, and a term
 * is the period that it starts.
 */
import { entriesWithin } from "@skein/shared/clock/version-vector.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import { termsToKeep } from "@skein/shared/space/membership-terms.ts";
import { foundingOf } from "../core/founding.ts";
import { addWorkSource, namesWhere } from "../core/pending-work.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { Timer } from "../../platform/scheduler.ts";

const delayMs = 200;

export class LeaderTerms {
  readonly #core: SpaceCore;
  readonly #isInSync: () => boolean;
  readonly #undo: readonly (() => void)[];
  readonly #timer: Timer;
  #storing = 0;

  /**
   * @param isInSync whether this device is in sync with a relay. With only part of the history, a
   * removed owner's charter can look valid.
   */
  constructor(core: SpaceCore, isInSync: () => boolean) {
    this.#core = core;
    this.#isInSync = isInSync;
    this.#timer = core.device.scheduler.timer();
    this.#undo = [
      core.membership.subscribe(() => this.#schedule()),
      addWorkSource(core.device, () => ({
        pending: namesWhere({
          "storing the primary owner": this.#storing > 0 || (this.#timer.isSet && isInSync()),
        }),
      })),
    ];
    this.#schedule();
  }

  close(): void {
    this.#timer.cancel();
    for (const undo of this.#undo) undo();
  }

  #schedule(): void {
    const { membership, record } = this.#core;
    if (this.#timer.isSet || termsToKeep(membership.get(), record.get().terms) === undefined)
      return;
    this.#timer.start(delayMs, () => {
      if (!this.#isInSync()) return this.#schedule();
      this.#storing++;
      // After a storage error, the next membership change or start tries again.
      void this.#store()
        .catch(() => {})
        .finally(() => this.#storing--);
    });
  }

  async #store(): Promise<void> {
    const { device, tag, record, membership, vector, documents } = this.#core;
    const synced = membership.get();
    // The tab's membership also includes operations from snapshots that were refused, so the
    // applied operations alone must show the same first term. Later terms need only their
    // signatures.
    const gate = new MembershipGate({
      suite: device.suite,
      space: tag,
      ...foundingOf(record.get()),
    });
    for (const [branch, signer] of synced.signers ?? []) gate.know(branch, signer);
    gate.cameOut(entriesWithin(vector.get()));
    gate.keepTerms(record.get().terms);
    await gate.restore(await device.models.operations(tag, documents.membership));
    const first = gate.membership.ranks?.terms[0];
    if (first === undefined || first.digest !== synced.ranks?.terms[0]?.digest) return;
    await this.#core.changeRecord((held) => {
      const terms = termsToKeep(synced, held.terms);
      return terms === undefined ? held : { ...held, terms };
    });
  }
}
