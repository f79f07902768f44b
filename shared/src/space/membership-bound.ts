/**
 * Each entry raises the Lamport bound. A ruling must be later than the operations it answers, so its
 * author first writes empty entries until the bound has passed any that were dated there.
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
