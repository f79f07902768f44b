/**
 * Leaves retired registers (protocol/retirement.ts) out of a device's comparisons with one peer. The
 * device still stores and accepts them. It includes those that the peer lists, so the digests match
 * even while the two disagree about who has left.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { RegisterDigest } from "../log/digest.ts";
import type { RetiredReplicas } from "../protocol/retirement.ts";
import type { StoredRegister } from "../log/store.ts";
import type { VersionRow } from "../protocol/messages.ts";
import type { Holdings } from "../sync/holdings.ts";
import { declinedHash, type RegisterView } from "../sync/retirement-rules.ts";

/** More than a relay stores for one space. */
const listedMax = 262_144;

export class WithholdingView implements RegisterView {
  readonly #holdings: Holdings;
  readonly #retired: () => RetiredReplicas;
  /** The retired registers in the peer's latest list. */
  readonly #listed = new Set<string>();
  #isListComplete = true;

  constructor(holdings: Holdings, retired: () => RetiredReplicas) {
    this.#holdings = holdings;
    this.#retired = retired;
  }

  get registers(): readonly StoredRegister[] {
    const retired = this.#retired();
    return [...this.#holdings.registers].filter(
      (each) => !retired.covers(each) || this.#listed.has(each.replica + each.name),
    );
  }

  registerDigest(): Uint8Array {
    const digest = new RegisterDigest();
    for (const { bodyHash } of this.registers) digest.add(bodyHash);
    return digest.value();
  }

  onListed(rows: readonly VersionRow[], isComplete: boolean): void {
    if (this.#isListComplete) this.#listed.clear();
    this.#isListComplete = isComplete;
    const retired = this.#retired();
    for (const row of rows) {
      if (!retired.covers(row) || equalBytes(row.hash8, declinedHash)) continue;
      if (this.#listed.size < listedMax) this.#listed.add(row.replica + row.name);
    }
  }
}
