/**
 * Raises the bound on Lamport times so that a ruling (a removal or role change) can be written. A
 * ruling must be later than the operations that it overrides, which may be dated at the bound. Each
 * entry raises the bound, so the author first writes empty entries.
 */
import type { MembershipOperation } from "./membership-operation.ts";
import type { Membership } from "./membership.ts";

/** Limits the work that forged times can cause for one ruling. */
const fillersMax = 64;

/** @param append resolves once the entry is applied. */
export async function passBound(
  membership: () => Membership,
  append: (filler: MembershipOperation) => Promise<void>,
): Promise<void> {
  for (let count = 0; count < fillersMax && membership().isAtBound === true; count++) {
    await append({ kind: "seen", logs: [] });
  }
}
