/** Verifies presence updates, each only once even if several peers send it at the same time. */
import { compareRumours, type Rumour } from "../gossip/rumour.ts";
import type { ReplicaId } from "../id/id.ts";

export interface KeyedRumour {
  readonly rumour: Rumour;
  /** The public key of the replica that the update is about. */
  readonly key: Uint8Array;
}

interface Check {
  readonly rumour: Rumour;
  readonly isValid: Promise<boolean>;
}

export class RumourVerifier {
  readonly #verify: (update: KeyedRumour) => Promise<boolean>;
  /** The last check for each replica. Callers pass only members' updates, which bounds its size. */
  readonly #checks = new Map<ReplicaId, Check>();

  constructor(verify: (update: KeyedRumour) => Promise<boolean>) {
    this.#verify = verify;
  }

  /**
   * Returns the updates before the first forged one, since no honest device forwards those. The
   * batches double in size, so a long list takes few round trips and a forged one wastes few checks.
   */
  async validPrefix(updates: readonly KeyedRumour[]): Promise<readonly Rumour[]> {
    const valid: Rumour[] = [];
    while (valid.length < updates.length) {
      const batch = updates.slice(valid.length, 2 * valid.length + 1);
      const results = await Promise.all(batch.map((update) => this.#check(update)));
      for (const [index, { rumour }] of batch.entries()) {
        if (results[index] !== true) return valid;
        valid.push(rumour);
      }
    }
    return valid;
  }

  #check(update: KeyedRumour): Promise<boolean> {
    const { rumour } = update;
    const last = this.#checks.get(rumour.replica);
    if (last !== undefined && compareRumours(rumour, last.rumour) === 0) return last.isValid;
    const isValid = this.#verify(update);
    this.#checks.set(rumour.replica, { rumour, isValid });
    return isValid;
  }
}
